package dev.quorate.backup.subtree;

import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.ZnodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.zookeeper.data.ACL;

/**
 * Finds the ACL identities to which a restore gives permissions that the live znodes do not grant,
 * for example those of a user whose access was revoked after the target time.
 */
final class RegainedAccess {
  private RegainedAccess() {}

  /**
   * Compares the ACL of each written znode with that of the same live znode, or else of its nearest
   * live ancestor. Clients usually create open znodes under a restricted parent, so world:anyone
   * counts on a deleted znode only if its access has been restricted since.
   *
   * @param parentAcl the live ACL of the parent of the subtree
   * @return the identities as {@code scheme:id}, without password digests
   */
  static SortedSet<String> find(
      SubtreeSource source,
      RestorePlan plan,
      Map<String, ZnodeState> live,
      List<AclEntry> parentAcl) {
    var written = new HashMap<>(plan.aclChanges);
    plan.created.forEach((path, znode) -> written.put(path, znode.acl()));
    var identities = new TreeSet<String>();
    written.forEach((path, acl) -> {
      var nearest = path;
      while (!live.containsKey(nearest) && !nearest.equals("/")) {
        nearest = ZnodePaths.parent(nearest);
      }
      var granted = live.containsKey(nearest) ? toEntries(live.get(nearest).acl()) : parentAcl;
      boolean checksAnyone = live.containsKey(path) || source.mayHaveRestrictedAnyone();
      toEntries(acl).stream()
          .filter(entry -> checksAnyone || !entry.isForAnyone())
          .filter(entry -> !isGranted(entry, granted))
          .forEach(entry -> identities.add(displayName(entry)));
    });
    return identities;
  }

  /** Returns whether a change of an ACL takes permissions from world:anyone. */
  static boolean restrictsAnyone(List<ACL> before, List<ACL> after) {
    return toEntries(before).stream()
        .anyMatch(entry -> entry.isForAnyone() && !isGranted(entry, toEntries(after)));
  }

  private static List<AclEntry> toEntries(List<ACL> acl) {
    return acl.stream().map(AclEntry::of).toList();
  }

  private static boolean isGranted(AclEntry entry, List<AclEntry> acl) {
    return acl.stream()
        .filter(other -> other.isForAnyone() || other.identity().equals(entry.identity()))
        .flatMap(other -> other.permissions().stream())
        .toList()
        .containsAll(entry.permissions());
  }

  /** Only the schemes whose IDs are known to have no secret are shown in full. */
  private static String displayName(AclEntry entry) {
    return List.of("world", "ip", "x509", "sasl").contains(entry.scheme())
        ? entry.identity()
        : entry.scheme() + ":" + entry.id().split(":", -1)[0];
  }
}
