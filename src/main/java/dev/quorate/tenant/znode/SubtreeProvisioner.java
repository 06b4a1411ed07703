package dev.quorate.tenant.znode;

import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.walk.TreeWalk;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeQuota;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Creates or adopts the root znode of a ZookeeperZnode's subtree, and maintains its ACL, its quota
 * and the ACLs of its ancestors. {@link TreeWalk} handles the znodes below the root.
 *
 * @param isDeletedUser whether the user with a given name was deleted, so that its ACL entries can
 *     be removed
 * @param isForeignUser whether the user with a given name came with adopted data, and must lose its
 *     entries in the ancestors that the operator has created
 */
public record SubtreeProvisioner(
    TreeSession session,
    UserIdentities userIdentities,
    Predicate<String> isDeletedUser,
    Predicate<String> isForeignUser,
    Instant now) {
  private static final Set<Permission> READ = Set.of(Permission.READ);
  private static final Set<Permission> CREATE = Set.of(Permission.CREATE);
  private static final Set<Permission> DELETE_OR_ADMIN =
      Set.of(Permission.DELETE, Permission.ADMIN);

  /**
   * Many clients start by creating each segment of their path, and servers check the permission
   * before they report that the znode exists.
   */
  private static final Set<Permission> READ_AND_CREATE = Set.of(Permission.READ, Permission.CREATE);

  /** The data of the ancestor znodes that the operator has created. */
  private static final String MANAGED_ANCESTOR_MARKER = "paths of ZookeeperZnodes";

  /** The result of provisioning a subtree. */
  public sealed interface Result {
    /**
     * The root znode exists.
     *
     * @param tree the desired subtree, updated with existing owners that keep their access for the
     *     grace period
     * @param changed whether the ACL of the root znode was changed
     * @param origin the origin of the root znode
     */
    record Provisioned(DesiredSubtree tree, boolean changed, RootZnodeOrigin origin)
        implements Result {}

    /** The root znode was neither created nor adopted. */
    record Rejected(ConditionValue condition) implements Result {}
  }

  /** Returns the entries of the root's ACL that the spec does not grant, before any is removed. */
  public UngrantedEntries findUngrantedEntries(DesiredSubtree tree) throws RequestFailedException {
    return session
        .readAcl(tree.path())
        .map(root ->
            UngrantedEntries.find(tree.path(), root.acl(), tree.aclPolicy(), userIdentities))
        .orElse(UngrantedEntries.NONE);
  }

  /**
   * Returns a Protected condition if a client other than the owner can delete the root znode and
   * create it again. Higher ancestors allow no more, because servers delete no znode with children.
   */
  public Optional<ConditionValue> findParentGap(DesiredSubtree tree, ResourceNames names)
      throws RequestFailedException {
    var parent = tree.ancestors().isEmpty() ? "/" : tree.ancestors().getLast();
    var owner = Optional.of(tree.ownership().owner());
    var others =
        session.readAcl(parent).stream()
            .flatMap(node -> node.acl().stream())
            .filter(entry -> !Collections.disjoint(entry.permissions(), DELETE_OR_ADMIN))
            .filter(entry -> !userIdentities.findUserName(entry).equals(owner))
            .filter(entry -> !UserIdentity.isPlaceholder(entry))
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    boolean isOpen = others.stream().anyMatch(AclEntry::isForAnyone);
    var remedy =
        isOpen && parent.equals("/")
            ? "if no client has to delete top-level znodes, run: "
                + ShellLine.format(
                    "kubectl zk shell %s -n %s --superuser setAcl / world:anyone:cr",
                    names.cluster(), names.namespace())
            : "remove its permissions Delete and Admin there, or use a path with a different parent";
    var client =
        isOpen
            ? "any client"
            : UngrantedEntries.describe(others.getFirst(), tree.aclPolicy(), userIdentities);
    return Optional.of(
        ConditionValue.ofFalse(
            isOpen ? Reason.OPEN_NODES : Reason.UNGRANTED_ACCESS,
            "the ACL of %s lets %s delete and replace %s whenever it has no children; %s"
                .formatted(parent, client, tree.path(), remedy)));
  }

  /** Creates the top znode for the paths of a tenant, unless it exists. */
  public void createNamespaceRoot(String path) throws RequestFailedException {
    if (session.readAcl(path).isEmpty()) {
      session.create(path, List.of(AclEntry.forAnyone(READ)), MANAGED_ANCESTOR_MARKER);
    }
  }

  /** Provisions a new subtree. */
  public Result provision(DesiredSubtree tree) throws RequestFailedException {
    return provision(tree, Optional.empty());
  }

  /** Maintains a subtree, given the saved origin of its root znode. */
  public Result maintain(DesiredSubtree tree, RootZnodeOrigin origin)
      throws RequestFailedException {
    return provision(tree, Optional.of(origin));
  }

  private Result provision(DesiredSubtree tree, Optional<RootZnodeOrigin> knownOrigin)
      throws RequestFailedException {
    if (tree.isCrossNamespace() && hasUnmanagedRoot(session, tree.path())) {
      return rejected(
          Reason.PATH_TAKEN,
          ("znode %s contains data that the operator does not manage; create the ZookeeperZnode"
                  + " in the ensemble's namespace instead")
              .formatted(tree.ancestors().getFirst()));
    }
    var current = session.readAcl(tree.path());
    if (current.isEmpty()) {
      createAncestors(tree);
      if (!session.create(tree.path(), tree.aclPolicy().aclForNewRoot(userIdentities), "")) {
        return provision(tree, knownOrigin.map(_ -> RootZnodeOrigin.FOUND));
      }
      return updateAcls(tree, RootZnodeOrigin.MADE);
    } else if (current.get().ephemeral()) {
      return rejected(
          Reason.INVALID_SPEC,
          ("spec.path: %s is an ephemeral znode, which is deleted when its client's session"
                  + " ends; choose a different path")
              .formatted(tree.path()));
    }
    return knownOrigin.isPresent()
        ? updateAcls(tree, knownOrigin.get())
        : adopt(tree, current.get());
  }

  private static Result rejected(Reason reason, String message) {
    return new Result.Rejected(ConditionValue.ofFalse(reason, message));
  }

  private Result updateAcls(DesiredSubtree tree, RootZnodeOrigin origin)
      throws RequestFailedException {
    boolean changed =
        updateAcl(tree.path(), current -> tree.aclPolicy().aclForRoot(current, userIdentities));
    updateAncestorAcls(tree);
    return new Result.Provisioned(tree, changed, origin);
  }

  private Result adopt(DesiredSubtree tree, ZnodeWithAcl current) throws RequestFailedException {
    if (current.isEmpty()) {
      // Replace the ACL of an empty znode unless it is adopted. Otherwise its creator could
      // continue to use it.
      var acl =
          tree.adopt()
              ? tree.aclPolicy().aclForRoot(current.acl(), userIdentities)
              : tree.aclPolicy().aclForNewRoot(userIdentities);
      boolean isUpdated =
          current.unused()
              ? session.recreate(tree.path(), current, acl)
              : session.setAcl(tree.path(), current, acl);
      if (isUpdated) {
        return updateAcls(tree, current.unused() ? RootZnodeOrigin.MADE : RootZnodeOrigin.FOUND);
      }
    }
    if (!tree.isCrossNamespace() && !tree.adopt() && !aclContainsOwner(current, tree)) {
      return rejected(
          Reason.PATH_TAKEN,
          ("znode %s already exists and contains data; set spec.adopt to true to manage it, or"
                  + " choose a different spec.path")
              .formatted(tree.path()));
    }
    return updateAcls(
        tree.withOwnership(ownershipOfExisting(current, tree), now), RootZnodeOrigin.FOUND);
  }

  /** Determines the ownership of a subtree that existed before its resource. */
  private SubtreeOwnership ownershipOfExisting(ZnodeWithAcl current, DesiredSubtree tree) {
    var desired = tree.ownership();
    if (!desired.hasUserOwner()) {
      boolean isOpen =
          current.acl().stream()
              .anyMatch(e -> e.isForAnyone() && e.permissions().equals(Permission.ALL));
      return SubtreeOwnership.of(
          isOpen && !tree.adopt() ? SubtreeOwnership.EVERYBODY : SubtreeOwnership.OTHERS);
    }
    if (tree.adopt() || aclContainsOwner(current, tree)) {
      return desired;
    }
    var previousOwners =
        ownersOf(current).filter(name -> userIdentities.find(name).isPresent()).toList();
    return desired.withExpiringUnmanaged(previousOwners, now);
  }

  /** A deleted resource may have left the subtree to the same owner. */
  private boolean aclContainsOwner(ZnodeWithAcl current, DesiredSubtree tree) {
    return ownersOf(current).anyMatch(tree.ownership().owner()::equals);
  }

  private Stream<String> ownersOf(ZnodeWithAcl znode) {
    return znode.acl().stream()
        .filter(entry -> entry.permissions().equals(Permission.ALL))
        .flatMap(entry -> userIdentities.findUserName(entry).stream());
  }

  /**
   * Only owners may create children in an ancestor. Any other client could otherwise occupy the
   * paths of other resources. In the subtree of a different resource, a new ancestor gets no
   * identity that its parent lacks.
   */
  private void createAncestors(DesiredSubtree tree) throws RequestFailedException {
    var acl = aclForManagedAncestor(List.of(), tree.ownership().owner());
    for (var path : tree.ancestors()) {
      session.create(
          path, acl.isEmpty() ? List.of(AclEntry.forAnyone(READ)) : acl, MANAGED_ANCESTOR_MARKER);
      if (tree.neighbors().foreignAncestors().contains(path)) {
        var entries = session.readAcl(path).stream().flatMap(node -> node.acl().stream());
        acl =
            AclPolicy.limit(
                entries.filter(entry -> !entry.isForAnyone()).toList(), READ_AND_CREATE);
      }
    }
  }

  /**
   * Returns whether the top znode of a tenant's path exists, but was not created for its namespace.
   * Unrelated data can have a path that equals the name of a namespace.
   */
  public static boolean hasUnmanagedRoot(TreeSession session, String path)
      throws RequestFailedException {
    var root = ZnodeBrowser.pathAndAncestors(path).first();
    return session.readAcl(root).isPresent() && !isManagedAncestor(session, root);
  }

  /** A client could write the marker into an existing znode, but that raises its version. */
  private static boolean isManagedAncestor(TreeSession session, String path)
      throws RequestFailedException {
    return session.read(path).filter(MANAGED_ANCESTOR_MARKER::equals).isPresent()
        && session.readAcl(path).filter(node -> node.version() == 0).isPresent();
  }

  /**
   * Gives the owner access to the ancestors of its path, and removes deleted users from their ACLs.
   */
  public void updateAncestorAcls(DesiredSubtree tree) throws RequestFailedException {
    var owner = tree.ownership().owner();
    for (var path : tree.ancestors()) {
      if (tree.neighbors().foreignAncestors().contains(path)) {
        continue;
      }
      if (isManagedAncestor(session, path)) {
        updateAcl(path, current -> aclForManagedAncestor(current, owner));
      } else if (path.equals(tree.ancestors().getLast())) {
        updateAcl(path, current -> aclForUnmanagedParent(current, owner));
      }
    }
  }

  private List<AclEntry> aclForManagedAncestor(List<AclEntry> current, String owner) {
    var retained =
        current.stream()
            .filter(entry -> userIdentities.findUserName(entry).filter(isForeignUser).isEmpty())
            .toList();
    return AclPolicy.aclForAncestor(
        retained, owner, READ_AND_CREATE, isDeletedUser, userIdentities);
  }

  private List<AclEntry> aclForUnmanagedParent(List<AclEntry> current, String owner) {
    boolean everybodyMayCreate =
        current.stream()
            .anyMatch(e -> e.isForAnyone() && e.permissions().contains(Permission.CREATE));
    return AclPolicy.aclForAncestor(
        current, owner, everybodyMayCreate ? Set.of() : CREATE, _ -> false, userIdentities);
  }

  private boolean updateAcl(String path, UnaryOperator<List<AclEntry>> update)
      throws RequestFailedException {
    var node = session.readAcl(path);
    if (node.isEmpty()) {
      return false;
    }
    var desired = update.apply(node.get().acl());
    // The next reconciliation handles a concurrent change of the ACL.
    return !desired.isEmpty()
        && !AclPolicy.isEquivalent(desired, node.get().acl())
        && session.setAcl(path, node.get(), desired);
  }

  /** Sets or removes the quota. Returns a condition if the desired quota cannot be applied. */
  public Optional<ConditionValue> applyQuota(DesiredSubtree tree) throws RequestFailedException {
    return switch (tree.quota()) {
      case DesiredQuota.None _ -> {
        TreeQuota.removeIfManaged(session, tree.path());
        yield Optional.empty();
      }
      case DesiredQuota.Invalid(ConditionValue condition) -> Optional.of(condition);
      case DesiredQuota.Conflicting(ConditionValue condition) -> {
        TreeQuota.removeIfManaged(session, tree.path());
        yield Optional.of(condition);
      }
      case DesiredQuota.Limited(TreeQuota limits) -> {
        // A tenant's resource may be rejected or deleted, and then does not remove its own quota.
        if (!tree.isCrossNamespace() && !hasUnmanagedRoot(session, tree.path())) {
          TreeQuota.removeManagedAboveAndBelow(session, tree.path());
        }
        yield applyQuota(tree.path(), limits);
      }
    };
  }

  private Optional<ConditionValue> applyQuota(String path, TreeQuota limits)
      throws RequestFailedException {
    var conflictingPath = TreeQuota.findAncestorWithQuota(session, path);
    if (conflictingPath.isEmpty()) {
      conflictingPath = TreeQuota.findDescendantWithUnmanagedQuota(session, path);
    }
    if (conflictingPath.isPresent()) {
      return Optional.of(
          ConditionValue.invalidSpec(
              ("spec.quota: %s already has a quota, and ZooKeeper does not support nested quotas;"
                      + " remove one of the two quotas")
                  .formatted(conflictingPath.get())));
    }
    limits.set(session, path);
    return Optional.empty();
  }
}
