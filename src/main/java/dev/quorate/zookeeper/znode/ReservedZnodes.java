package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.Quotas;

/**
 * Makes {@code /zookeeper} and its quota tree read-only for clients. By default any client can
 * write there, and so lift a quota or, before ZooKeeper 3.8.8 and 3.9.7, stop all servers
 * (CVE-2026-100300). No client gains a permission, and a second call writes nothing.
 */
public final class ReservedZnodes {
  private static final Set<Permission> READ = Set.of(Permission.READ);
  static final List<AclEntry> READ_ONLY = List.of(AclEntry.forAnyone(READ));

  /** Grants nothing, because no password has this digest. */
  private static final AclEntry PLACEHOLDER = AclEntry.of("digest:super:none", READ);

  private ReservedZnodes() {}

  /** Leaves the other children of {@code /zookeeper} alone. Requires a superuser session. */
  public static void lock(TreeSession session) throws RequestFailedException {
    lockZnode(session, Quotas.procZookeeper);
    lockQuotaTree(session, Quotas.quotaZookeeper);
  }

  /**
   * Locks the znodes that {@code setquota} has created, which any client can change. Does nothing
   * while the quota tree itself is still open.
   */
  public static void lockNewQuotas(TreeSession session) throws RequestFailedException {
    if (session.readAcl(Quotas.quotaZookeeper).filter(ReservedZnodes::isReadOnly).isPresent()) {
      lockQuotaTree(session, Quotas.quotaZookeeper);
    }
  }

  /**
   * Locks each znode before listing its children, so that no client can add one unnoticed. Does not
   * recurse, because clients choose the depth.
   */
  static void lockQuotaTree(TreeSession session, String root) throws RequestFailedException {
    var remaining = new ArrayDeque<>(List.of(root));
    while (!remaining.isEmpty()) {
      var path = remaining.remove();
      lockZnode(session, path);
      session.children(path).forEach(child -> remaining.add(path + "/" + child));
    }
  }

  private static boolean isReadOnly(ZnodeWithAcl znode) {
    return znode.acl().stream().allMatch(entry -> READ.containsAll(entry.permissions()));
  }

  static void lockZnode(TreeSession session, String path) throws RequestFailedException {
    var znode = session.readAcl(path).orElse(null);
    if (znode == null || isReadOnly(znode)) {
      return;
    }
    if (!session.setAcl(path, znode, withOnlyRead(path, znode.acl()))) {
      throw new RequestFailedException("another client has just changed " + path);
    }
  }

  /**
   * The placeholder keeps an ACL from becoming empty, also if the servers no longer know the
   * schemes of its entries. On a quota's limits, it shows that {@link TreeQuota} did not set them.
   */
  private static List<AclEntry> withOnlyRead(String path, List<AclEntry> acl) {
    var readers =
        new ArrayList<>(
            acl.stream()
                .filter(entry -> entry.permissions().contains(Permission.READ))
                .map(entry -> AclEntry.of(entry.identity(), READ))
                .distinct()
                .toList());
    if (!readers.equals(READ_ONLY) || path.endsWith("/" + Quotas.limitNode)) {
      readers.add(PLACEHOLDER);
    }
    return readers;
  }
}
