package dev.quorate.zookeeper.znode;

import dev.quorate.model.DataSize;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.Quotas;

/**
 * The size of the whole tree, and whether everyone may use all of it.
 *
 * @param restricted the path of a znode whose ACL does not grant everything to everyone; empty if
 *     there is none
 */
public record TreeSurvey(DataSize size, Optional<String> restricted) {
  private static final int BATCH_SIZE = 1000;

  /** Reads the ACL of every znode outside {@code /zookeeper}, but no data. */
  public static TreeSurvey of(TreeSession session) throws RequestFailedException {
    long znodes = 0;
    long bytes = 0;
    Optional<String> restricted = Optional.empty();
    var pending = new ArrayDeque<>(List.of("/"));
    while (!pending.isEmpty()) {
      var batch =
          Stream.generate(pending::pop).limit(Math.min(BATCH_SIZE, pending.size())).toList();
      for (var entry : new TreeMap<>(session.readAcl(batch)).entrySet()) {
        String path = entry.getKey();
        var znode = entry.getValue();
        znodes++;
        bytes += path.length() + znode.bytes();
        if (!isOpen(znode)) {
          restricted = restricted.or(() -> Optional.of(path));
        }
        if (znode.children() > 0) {
          session.children(path).stream()
              .map(child -> ZKPaths.makePath(path, child))
              .filter(child -> !child.equals(Quotas.procZookeeper))
              .forEach(pending::push);
        }
      }
    }
    return new TreeSurvey(new DataSize(znodes, bytes, 0), restricted);
  }

  private static boolean isOpen(ZnodeWithAcl znode) {
    return znode.acl().stream()
        .filter(AclEntry::isForAnyone)
        .flatMap(entry -> entry.permissions().stream())
        .collect(Collectors.toSet())
        .containsAll(Permission.ALL);
  }
}
