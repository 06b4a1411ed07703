package dev.quorate.tenant.znode;

import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Creates the ancestors of a subtree's root znode, and lets its owner reach the root through them.
 * Other subtrees share these znodes.
 *
 * @param isDeletedUser whether the user with a given name was deleted, so that its ACL entries can
 *     be removed
 * @param isForeignUser whether the user with a given name came with adopted data, and must lose its
 *     entries in the ancestors that the operator has created
 */
record AncestorZnodes(
    TreeSession session,
    DesiredSubtree tree,
    UserIdentities users,
    Predicate<String> isDeletedUser,
    Predicate<String> isForeignUser) {

  /** The data of the ancestor znodes that the operator has created. */
  private static final String MANAGED_MARKER = "paths of ZookeeperZnodes";

  /** Subtrees share their ancestors, so concurrent reconciliations can conflict on an ACL. */
  private static final int MAX_ATTEMPTS = 10;

  private static final List<AclEntry> READ_ONLY =
      List.of(AclEntry.forAnyone(Set.of(Permission.READ)));

  /**
   * Many clients start by creating each segment of their path, and servers check the permission
   * before they report that the znode exists.
   */
  private static final Set<Permission> READ_AND_CREATE = Set.of(Permission.READ, Permission.CREATE);

  /**
   * Returns whether the top znode of a path exists, but was not created as an ancestor. Unrelated
   * data can have a path that equals the name of a namespace.
   */
  static boolean hasUnmanagedTop(TreeSession session, String path) throws RequestFailedException {
    var top = ZnodeBrowser.pathAndAncestors(path).first();
    var znode = session.readAcl(top);
    return znode.isPresent() && !isManaged(session, top, znode.get());
  }

  /** A client could write the marker into an existing znode, but that raises its version. */
  private static boolean isManaged(TreeSession session, String path, ZnodeWithAcl znode)
      throws RequestFailedException {
    return znode.version() == 0
        && znode.bytes() == MANAGED_MARKER.length()
        && session.read(path).equals(Optional.of(MANAGED_MARKER));
  }

  /** Creates the top znode for the paths of a tenant. Returns false if it exists. */
  static boolean createTop(TreeSession session, String path) throws RequestFailedException {
    return session.create(path, READ_ONLY, MANAGED_MARKER);
  }

  /**
   * Only owners may create children in an ancestor. Any other client could otherwise occupy the
   * paths of other resources. In the subtree of a different resource, a new ancestor gets no
   * identity that its parent lacks.
   */
  void create() throws RequestFailedException {
    var acl = aclOfManaged(List.of());
    for (var path : tree.ancestors()) {
      session.create(path, acl.isEmpty() ? READ_ONLY : acl, MANAGED_MARKER);
      if (tree.neighbors().foreignAncestors().contains(path)) {
        var entries = session.readAcl(path).stream().flatMap(node -> node.acl().stream());
        acl =
            AclPolicy.limit(
                entries.filter(entry -> !entry.isForAnyone()).toList(), READ_AND_CREATE);
      }
    }
  }

  /** Gives the owner access to the ancestors, and removes deleted users from their ACLs. */
  void updateAcls() throws RequestFailedException {
    for (var path : tree.ancestors()) {
      boolean isDone = tree.neighbors().foreignAncestors().contains(path);
      for (int attempt = 0; attempt < MAX_ATTEMPTS && !isDone; attempt++) {
        isDone = tryToUpdateAcl(path);
      }
    }
  }

  /** Returns false if the ACL was changed concurrently. */
  private boolean tryToUpdateAcl(String path) throws RequestFailedException {
    var znode = session.readAcl(path).orElse(null);
    if (znode == null) {
      return true;
    }
    boolean isManaged = isManaged(session, path, znode);
    if (!isManaged && !path.equals(tree.parent())) {
      return true;
    }
    var desired = isManaged ? aclOfManaged(znode.acl()) : aclOfUnmanagedParent(znode.acl());
    return desired.isEmpty()
        || AclPolicy.isEquivalent(desired, znode.acl())
        || session.setAcl(path, znode, desired);
  }

  private List<AclEntry> aclOfManaged(List<AclEntry> current) {
    var retained =
        current.stream()
            .filter(entry -> users.findUserName(entry).filter(isForeignUser).isEmpty())
            .toList();
    return AclPolicy.aclForAncestor(
        retained, tree.ownership().owner(), READ_AND_CREATE, isDeletedUser, users);
  }

  private List<AclEntry> aclOfUnmanagedParent(List<AclEntry> current) {
    boolean everybodyMayCreate =
        current.stream()
            .anyMatch(
                entry -> entry.isForAnyone() && entry.permissions().contains(Permission.CREATE));
    var added = everybodyMayCreate ? Set.<Permission>of() : Set.of(Permission.CREATE);
    return AclPolicy.aclForAncestor(current, tree.ownership().owner(), added, _ -> false, users);
  }
}
