package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;

/**
 * The quota of a znode subtree. Servers store quotas in znodes below {@code /zookeeper/quota},
 * which any client can change by default, so this class makes them read-only.
 *
 * @param nodes the maximum number of znodes, including the root of the subtree
 * @param bytes the maximum bytes of data
 * @param hard whether servers reject writes that exceed the quota, instead of only logging them
 */
public record TreeQuota(OptionalLong nodes, OptionalLong bytes, boolean hard) {
  private static final List<AclEntry> READ_ONLY_ACL = ReservedZnodes.READ_ONLY;

  /** Creates or updates the quota of a path. */
  public void set(TreeSession session, String path) throws RequestFailedException {
    // A client may have created these znodes before the first quota, and kept its permissions.
    for (var ancestor :
        ZnodeBrowser.pathAndAncestors(Quotas.quotaZookeeper + path)
            .tailSet(Quotas.quotaZookeeper)) {
      ReservedZnodes.lockZnode(session, ancestor);
    }
    markAsManaged(session, Quotas.limitPath(path));
    ReservedZnodes.lockQuotaTree(session, Quotas.quotaZookeeper + path);
    var limits = formatLimits();
    var current = session.read(Quotas.limitPath(path));
    boolean hasStatZnode = session.readAcl(Quotas.statPath(path)).isPresent();
    if (current.isPresent() && hasStatZnode) {
      if (!current.get().equals(limits)) {
        session.write(Quotas.limitPath(path), limits);
      }
      return;
    }
    // Servers enforce nothing if only one of the limit and stat znodes exists, so both are created
    // together.
    session.deleteRecursively(Quotas.limitPath(path));
    session.deleteRecursively(Quotas.statPath(path));
    for (var ancestor : ZnodeBrowser.pathAndAncestors(path)) {
      session.create(Quotas.quotaZookeeper + ancestor, READ_ONLY_ACL, "");
    }
    // When the second znode appears, the server counts the existing data.
    var quotaZnodes = new TreeMap<String, String>();
    quotaZnodes.put(Quotas.limitPath(path), limits);
    quotaZnodes.put(Quotas.statPath(path), new StatsTrack().toString());
    session.create(quotaZnodes, READ_ONLY_ACL);
  }

  /**
   * Removes a quota that {@link #set} created. A quota that another client has set is left in
   * place.
   */
  public static void removeIfManaged(TreeSession session, String path)
      throws RequestFailedException {
    if (session.readAcl(Quotas.limitPath(path)).filter(TreeQuota::isManaged).isPresent()) {
      remove(session, path);
    }
  }

  /** Removes the quotas that {@link #set} created for the ancestors and descendants of a path. */
  public static void removeManagedAboveAndBelow(TreeSession session, String path)
      throws RequestFailedException {
    for (var ancestor : ZnodeBrowser.pathAndAncestors(path).headSet(path)) {
      removeIfManaged(session, ancestor);
    }
    removeManagedBelow(session, path);
  }

  private static void removeManagedBelow(TreeSession session, String path)
      throws RequestFailedException {
    for (var child : session.children(Quotas.quotaZookeeper + path)) {
      removeManagedBelow(session, path + "/" + child);
      removeIfManaged(session, path + "/" + child);
    }
  }

  private static boolean isManaged(ZnodeWithAcl limits) {
    return limits.acl().equals(READ_ONLY_ACL);
  }

  private static void remove(TreeSession session, String path) throws RequestFailedException {
    session.deleteRecursively(Quotas.limitPath(path));
    session.deleteRecursively(Quotas.statPath(path));
    for (var ancestor : List.copyOf(ZnodeBrowser.pathAndAncestors(path)).reversed()) {
      if (session
          .readAcl(Quotas.quotaZookeeper + ancestor)
          .filter(n -> n.children() == 0)
          .isPresent()) {
        session.deleteRecursively(Quotas.quotaZookeeper + ancestor);
      }
    }
  }

  /** Returns an ancestor of this path that has a quota. Servers check only the nearest quota. */
  public static Optional<String> findAncestorWithQuota(TreeSession session, String path)
      throws RequestFailedException {
    for (var ancestor : ZnodeBrowser.pathAndAncestors(path).headSet(path)) {
      if (session.readAcl(Quotas.limitPath(ancestor)).isPresent()) {
        return Optional.of(ancestor);
      }
    }
    return Optional.empty();
  }

  /** Returns a descendant of this path for which another client has set a quota. */
  public static Optional<String> findDescendantWithUnmanagedQuota(TreeSession session, String path)
      throws RequestFailedException {
    for (var child : session.children(Quotas.quotaZookeeper + path)) {
      var descendant = path + "/" + child;
      if (child.equals(Quotas.limitNode) || child.equals(Quotas.statNode)) {
        continue;
      }
      var limits = session.readAcl(Quotas.limitPath(descendant));
      var found =
          limits.isPresent() && !isManaged(limits.get())
              ? Optional.of(descendant)
              : findDescendantWithUnmanagedQuota(session, descendant);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** The ACL of the limits shows who has set a quota. */
  private static void markAsManaged(TreeSession session, String znode)
      throws RequestFailedException {
    var current = session.readAcl(znode);
    if (current.isPresent() && !current.get().acl().equals(READ_ONLY_ACL)) {
      session.setAcl(znode, current.get(), READ_ONLY_ACL);
    }
  }

  private String formatLimits() {
    var limits = new StatsTrack();
    if (hard) {
      nodes.ifPresent(limits::setCountHardLimit);
      bytes.ifPresent(limits::setByteHardLimit);
    } else {
      nodes.ifPresent(limits::setCount);
      bytes.ifPresent(limits::setBytes);
    }
    return limits.toString();
  }
}
