package dev.quorate.tenant.acl;

import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * The validated desired state of the subtree that a ZookeeperZnode manages.
 *
 * @param ownership the current and previous owners
 * @param aclPolicy the policy that computes the ACLs
 * @param adopt whether the resource may take over znodes that already exist
 * @param isCrossNamespace whether the resource is outside the ensemble's namespace; such a
 *     namespace has one top-level znode for all its subtrees
 * @param neighbors what other resources own above and below the path
 * @param history identifies the lineage of the ensemble's data, which changes with a restore or
 *     recovery, so that all ACLs are then checked again
 */
public record DesiredSubtree(
    String path,
    SubtreeOwnership ownership,
    AclPolicy aclPolicy,
    DesiredQuota quota,
    boolean adopt,
    boolean isCrossNamespace,
    Neighbors neighbors,
    String history) {
  /**
   * The effects of other resources on a subtree.
   *
   * @param nestedPaths the paths below this subtree that belong to other resources
   * @param requestedPaths the paths below this subtree that other resources request but do not
   *     manage yet. The grants of this subtree could lock out their clients, but rotations and
   *     revocations must reach them.
   * @param guardedParents the znodes in a tenant's subtree with a child that a resource of the
   *     ensemble's namespace manages, and that the tenant must not delete
   * @param foreignAncestors the ancestors whose ACLs this resource must not change, because a
   *     different resource manages them, or the members protect them as part of a different subtree
   */
  public record Neighbors(
      Set<String> nestedPaths,
      Set<String> requestedPaths,
      Set<String> guardedParents,
      Set<String> foreignAncestors) {
    public Neighbors {
      nestedPaths = Set.copyOf(nestedPaths);
      requestedPaths = Set.copyOf(requestedPaths);
      guardedParents = Set.copyOf(guardedParents);
      foreignAncestors = Set.copyOf(foreignAncestors);
    }
  }

  /** Removes Delete and Admin from a guarded parent, whose ACL decides who may delete a child. */
  public List<AclEntry> restrict(String znode, List<AclEntry> acl) {
    return neighbors.guardedParents().contains(znode)
        ? AclPolicy.limit(acl, Set.of(Permission.READ, Permission.WRITE, Permission.CREATE))
        : acl;
  }

  /** Returns whether the root itself is one of the guarded parents. */
  public boolean hasGuardedRoot() {
    return neighbors.guardedParents().contains(path);
  }

  public DesiredSubtree withOwnership(SubtreeOwnership newOwnership, Instant now) {
    var newPolicy = aclPolicy.withOwnership(newOwnership, now);
    return new DesiredSubtree(
        path, newOwnership, newPolicy, quota, adopt, isCrossNamespace, neighbors, history);
  }

  /** Returns whether the owner, or a login of a user with permissions here, is being replaced. */
  public boolean hasRotationInProgress(UserIdentities userIdentities) {
    return !aclPolicy.previousOwners().isEmpty()
        || aclPolicy
            .grantedUsers()
            .anyMatch(name ->
                userIdentities.find(name).filter(user -> user.logins().size() > 1).isPresent());
  }

  public String parent() {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Returns the paths of all ancestors except {@code /}, shortest first. */
  public List<String> ancestors() {
    return List.copyOf(ZnodeBrowser.pathAndAncestors(path).headSet(path));
  }
}
