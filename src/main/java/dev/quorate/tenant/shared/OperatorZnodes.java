package dev.quorate.tenant.shared;

import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/**
 * Stores text in znodes below {@code /zookeeper/quorate}, so that it survives the loss of
 * Kubernetes objects and is part of every backup. Only the superuser can read or write them. If a
 * client could have tampered with that parent, reads find nothing, and the next write replaces it.
 */
public record OperatorZnodes(TreeSession session) {
  private static final String PARENT = "/zookeeper/quorate";
  private static final List<AclEntry> READ_ONLY =
      List.of(AclEntry.forAnyone(Set.of(Permission.READ)));

  /** No password has this digest. */
  private static final List<AclEntry> SUPERUSER_ONLY =
      List.of(AclEntry.of("digest:super:none", Set.of(Permission.READ)));

  public Optional<String> read(String name) throws RequestFailedException {
    return isParentTrusted() ? session.read(PARENT + "/" + name) : Optional.empty();
  }

  /** Returns the names of the children of a znode; empty if it does not exist. */
  List<String> children(String name) throws RequestFailedException {
    return isParentTrusted() ? session.children(PARENT + "/" + name) : List.of();
  }

  /** Deletes a znode with all znodes below it. */
  void deleteRecursively(String name) throws RequestFailedException {
    session.deleteRecursively(PARENT + "/" + name);
  }

  public void write(String name, String text) throws RequestFailedException {
    if (!create(name, text)) {
      session.write(PARENT + "/" + name, text);
    }
  }

  /** Returns false, and changes nothing, if the znode exists. */
  boolean create(String name, String text) throws RequestFailedException {
    if (session.readAcl(PARENT).filter(parent -> !isTrusted(parent)).isPresent()) {
      session.deleteRecursively(PARENT);
    }
    session.create(PARENT, READ_ONLY, "");
    for (int end = name.indexOf('/'); end > 0; end = name.indexOf('/', end + 1)) {
      session.create(PARENT + "/" + name.substring(0, end), SUPERUSER_ONLY, "");
    }
    boolean isNew = session.create(PARENT + "/" + name, SUPERUSER_ONLY, text);
    if (!isParentTrusted()) {
      throw new RequestFailedException("a client has just created " + PARENT);
    }
    return isNew;
  }

  /** Writes new znodes that have the same parent, with few requests. */
  void writeSiblings(SortedMap<String, String> texts) throws RequestFailedException {
    write(texts.firstKey(), texts.get(texts.firstKey()));
    for (var batch : texts.keySet().stream().skip(1).gather(Gatherers.windowFixed(500)).toList()) {
      var data = new TreeMap<String, String>();
      batch.forEach(name -> data.put(PARENT + "/" + name, texts.get(name)));
      if (!session.create(data, SUPERUSER_ONLY)) {
        for (var name : batch) {
          write(name, texts.get(name));
        }
      }
    }
  }

  private boolean isParentTrusted() throws RequestFailedException {
    return session.readAcl(PARENT).filter(OperatorZnodes::isTrusted).isPresent();
  }

  /**
   * By default, any client can create the parent. If it has always been read-only, only the
   * superuser can have created its children, and they keep others from deleting it.
   */
  private static boolean isTrusted(ZnodeWithAcl parent) {
    return parent.aclVersion() == 0 && parent.acl().equals(READ_ONLY) && !parent.ephemeral();
  }
}
