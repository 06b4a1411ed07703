package dev.quorate.tenant.walk;

import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.RemainingAccess;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.acl.UngrantedEntries;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeWithAcl;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Visits all znodes of a managed subtree, updates their ACLs, and collects the users, the entries
 * that the spec does not grant, and the znodes that are open to every client. It updates a znode
 * before it lists the children, because a client that is losing its access can create children
 * until then.
 */
public final class TreeWalk {
  /** The number of znodes that are requested together. */
  private static final int BATCH_SIZE = 200;

  /** How often an ACL update is attempted if another client changes the ACL concurrently. */
  private static final int MAX_ATTEMPTS = 5;

  private static final Set<Permission> READ = Set.of(Permission.READ);

  private final TreeSession session;
  private final DesiredSubtree tree;
  private final UserIdentities userIdentities;
  private final Supplier<DesiredSubtree.Neighbors> currentNeighbors;
  private final SortedMap<String, UserIdentity> aclUsers = new TreeMap<>();
  private TreeWalkResult.OpenZnodes worldWritable = TreeWalkResult.OpenZnodes.NONE;
  private TreeWalkResult.OpenZnodes worldReadable = TreeWalkResult.OpenZnodes.NONE;
  private UngrantedEntries found = UngrantedEntries.NONE;
  private UngrantedEntries remaining = UngrantedEntries.NONE;
  private RemainingAccess remainingAccess = RemainingAccess.NONE;
  private int descendants;
  private boolean hasMixedLogins;
  private boolean complete = true;

  private TreeWalk(TreeSession session, WalkTarget target) {
    this.session = session;
    tree = target.tree();
    userIdentities = target.userIdentities();
    currentNeighbors = target.currentNeighbors();
  }

  static TreeWalkResult run(TreeSession session, WalkTarget target, InstantSource clock)
      throws RequestFailedException {
    var walk = new TreeWalk(session, target);
    var tree = target.tree();
    // With the wall clock, a change of the time during this walk would delay the next one.
    long startNanos = System.nanoTime();
    tree.aclPolicy().grantedUsers().forEach(walk::recordUser);
    walk.visit(List.of(tree.path()));

    return new TreeWalkResult(
        tree,
        walk.aclUsers,
        walk.descendants,
        walk.worldWritable,
        walk.worldReadable,
        new TreeWalkResult.Ungranted(walk.found, walk.remaining, walk.remainingAccess),
        walk.hasMixedLogins,
        walk.complete,
        clock.instant(),
        Duration.ofNanos(System.nanoTime() - startNanos));
  }

  /** Updates only the given znodes, which may have been deleted or belong to other resources. */
  static void updateZnodes(TreeSession session, WalkTarget target, Collection<String> paths)
      throws RequestFailedException {
    var descendants = paths.stream().filter(path -> !path.equals(target.tree().path())).toList();
    new TreeWalk(session, target).updateAcls(session.readAcl(descendants));
  }

  /**
   * Gives the users their current logins in a subtree and its ancestors, and changes no grant.
   *
   * @return whether every ACL was updated
   */
  public static boolean updateLogins(TreeSession session, String path, UserIdentities users)
      throws RequestFailedException {
    var none = new DesiredSubtree.Neighbors(Set.of(), Set.of(), Set.of(), Set.of());
    var tree =
        new DesiredSubtree(
            path,
            SubtreeOwnership.UNKNOWN,
            AclPolicy.LOGINS_ONLY,
            new DesiredQuota.None(),
            /* adopt= */ false,
            /* isCrossNamespace= */ false,
            none,
            /* history= */ "");
    var walk = new TreeWalk(session, new WalkTarget(tree, users, () -> none));
    walk.updateAcls(session.readAcl(tree.ancestors()));
    walk.visit(List.of(path));
    return walk.complete;
  }

  private void visit(List<String> paths) throws RequestFailedException {
    var nodes = session.readAcl(paths);
    if (updateAcls(nodes)) {
      // Children may have been created before the update.
      nodes = session.readAcl(paths);
    }
    for (var node : nodes.entrySet()) {
      if (node.getValue().children() > 0) {
        walkDescendants(node.getKey());
      }
    }
  }

  private void walkDescendants(String path) throws RequestFailedException {
    var children =
        session.children(path).stream()
            .map(child -> path + "/" + child)
            .filter(child -> !tree.neighbors().nestedPaths().contains(child))
            .toList();
    descendants += children.size();
    for (int from = 0; from < children.size(); from += BATCH_SIZE) {
      visit(children.subList(from, Math.min(from + BATCH_SIZE, children.size())));
    }
  }

  /** Updates the ACLs, and returns whether any was outdated. */
  private boolean updateAcls(Map<String, ZnodeWithAcl> nodes) throws RequestFailedException {
    var changes = findChanges(nodes, /* isFirstAttempt= */ true);
    boolean wasOutdated = !changes.isEmpty();
    for (int attempt = 0; attempt < MAX_ATTEMPTS && !changes.isEmpty(); attempt++) {
      changes.keySet().removeAll(session.setAcl(changes));
      changes = findChanges(session.readAcl(changes.keySet()), /* isFirstAttempt= */ false);
    }
    complete &= changes.isEmpty();
    return wasOutdated;
  }

  /** Also records the users in the ACLs, and on the first attempt the findings for the status. */
  private Map<String, TreeSession.AclChange> findChanges(
      Map<String, ZnodeWithAcl> nodes, boolean isFirstAttempt) {
    // Get the nested ZookeeperZnodes after the ACLs were read. A new one exists before it writes an
    // ACL, so this order keeps the walk from overwriting that ACL.
    var neighbors = currentNeighbors.get();
    var changes = new HashMap<String, TreeSession.AclChange>();
    nodes.forEach((path, node) -> {
      var lineage = ZnodeBrowser.pathAndAncestors(path);
      if (!Collections.disjoint(lineage, neighbors.nestedPaths())) {
        return;
      }
      // In a path that a different resource has only requested, just the logins are updated.
      boolean isOwn = Collections.disjoint(lineage, neighbors.requestedPaths());
      var desired = tree.restrict(path, desiredAcl(path, node.acl(), isOwn));
      desired.forEach(this::recordUser);
      if (isFirstAttempt && isOwn) {
        countIfOpen(path, desired);
        found = found.plus(findUngranted(path, node.acl()));
        remaining = remaining.plus(findUngranted(path, desired));
        desired.forEach(entry ->
            remainingAccess = remainingAccess.plus(entry, tree.aclPolicy(), userIdentities));
      }
      if (!AclPolicy.isEquivalent(desired, node.acl())) {
        changes.put(path, new TreeSession.AclChange(node, desired));
      }
    });
    return changes;
  }

  private List<AclEntry> desiredAcl(String path, List<AclEntry> current, boolean isOwn) {
    var policy = isOwn ? tree.aclPolicy() : AclPolicy.LOGINS_ONLY;
    return path.equals(tree.path())
        ? policy.aclForRoot(current, userIdentities)
        : policy.aclForDescendant(current, userIdentities);
  }

  private UngrantedEntries findUngranted(String path, List<AclEntry> acl) {
    return UngrantedEntries.find(path, acl, tree.aclPolicy(), userIdentities);
  }

  private void countIfOpen(String path, List<AclEntry> acl) {
    var everybody = acl.stream().filter(AclEntry::isForAnyone).toList();
    if (everybody.stream().anyMatch(entry -> !entry.permissions().equals(READ))) {
      worldWritable = worldWritable.plus(path);
    } else if (!everybody.isEmpty()) {
      worldReadable = worldReadable.plus(path);
    }
  }

  private void recordUser(AclEntry entry) {
    userIdentities
        .findUserName(entry)
        .flatMap(userIdentities::find)
        .ifPresent(user -> {
          recordUser(user.name());
          // A login that was never recorded also stays valid for one day.
          hasMixedLogins |= !user.logins().contains(entry.identity());
        });
  }

  /** Records a user. After the walk, every ACL that contains the user has its current login. */
  private void recordUser(String name) {
    userIdentities
        .find(name)
        .ifPresent(user -> {
          aclUsers.put(name, user);
          hasMixedLogins |= user.logins().size() > 1;
        });
  }
}
