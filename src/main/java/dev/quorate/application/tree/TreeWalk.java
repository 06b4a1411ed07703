package dev.quorate.application.tree;

import dev.quorate.zookeeper.AclEntry;
import dev.quorate.zookeeper.Permission;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.TreeSession;
import dev.quorate.zookeeper.ZnodeBrowser;
import dev.quorate.zookeeper.ZnodeWithAcl;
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
 * Visits all znodes of a managed subtree, updates their ACLs and counts the znodes that are open to
 * every client. It works from the leaves up, so that a client that is using the subtree is not
 * locked out of znodes that it still needs.
 */
final class TreeWalk {
  /** The number of znodes that are requested together. */
  private static final int BATCH_SIZE = 200;

  /** How often an ACL update is attempted if another client changes the ACL concurrently. */
  private static final int MAX_ATTEMPTS = 5;

  private static final Set<Permission> READ = Set.of(Permission.READ);

  private final TreeSession session;
  private final DesiredSubtree tree;
  private final UserIdentities userIdentities;
  private final Supplier<Set<String>> currentNestedPaths;
  private final SortedMap<String, UserIdentity> aclUsers = new TreeMap<>();
  private TreeWalkResult.OpenZnodes worldWritable = TreeWalkResult.OpenZnodes.NONE;
  private TreeWalkResult.OpenZnodes worldReadable = TreeWalkResult.OpenZnodes.NONE;
  private UngrantedEntries found = UngrantedEntries.NONE;
  private UngrantedEntries remaining = UngrantedEntries.NONE;
  private int descendants;
  private boolean hasMixedLogins;
  private boolean complete = true;

  private TreeWalk(TreeSession session, WalkTarget target) {
    this.session = session;
    tree = target.tree();
    userIdentities = target.userIdentities();
    currentNestedPaths = target.currentNestedPaths();
  }

  static TreeWalkResult run(TreeSession session, WalkTarget target, InstantSource clock)
      throws RequestFailedException {
    var walk = new TreeWalk(session, target);
    var tree = target.tree();
    // Use the monotonic clock. A change of the wall clock during the walk would delay the next
    // walk.
    long startNanos = System.nanoTime();
    tree.aclPolicy().grantedUsers().forEach(walk::recordUser);
    walk.walkDescendants(tree.path());
    walk.updateAcls(session.readAcl(List.of(tree.path())), walk.tree.aclPolicy()::aclForRoot);

    return new TreeWalkResult(
        tree,
        walk.aclUsers,
        walk.descendants,
        walk.worldWritable,
        walk.worldReadable,
        new TreeWalkResult.Ungranted(walk.found, walk.remaining),
        walk.hasMixedLogins,
        walk.complete,
        clock.instant(),
        Duration.ofNanos(System.nanoTime() - startNanos));
  }

  /**
   * Updates the ACLs of the given znodes.
   *
   * @param paths may include znodes that were deleted or belong to other resources
   */
  static void updateZnodes(TreeSession session, WalkTarget target, Collection<String> paths)
      throws RequestFailedException {
    var tree = target.tree();
    var descendants = paths.stream().filter(path -> !path.equals(tree.path())).toList();
    new TreeWalk(session, target)
        .updateAcls(session.readAcl(descendants), tree.aclPolicy()::aclForDescendant);
  }

  private void walkDescendants(String path) throws RequestFailedException {
    var children =
        session.children(path).stream()
            .map(child -> path + "/" + child)
            .filter(child -> !tree.neighbors().nestedPaths().contains(child))
            .toList();
    descendants += children.size();
    for (int from = 0; from < children.size(); from += BATCH_SIZE) {
      var batch = children.subList(from, Math.min(from + BATCH_SIZE, children.size()));
      var nodes = session.readAcl(batch);
      for (var node : nodes.entrySet()) {
        if (node.getValue().children() > 0) {
          walkDescendants(node.getKey());
        }
      }
      updateAcls(nodes, tree.aclPolicy()::aclForDescendant);
    }
  }

  private interface AclFunction {
    List<AclEntry> apply(List<AclEntry> current, UserIdentities userIdentities);
  }

  /** Applies the function to the ACLs and records the resulting users and open znodes. */
  private void updateAcls(Map<String, ZnodeWithAcl> nodes, AclFunction rule)
      throws RequestFailedException {
    var pending = nodes;
    for (int attempt = 0; attempt < MAX_ATTEMPTS && !pending.isEmpty(); attempt++) {
      var changes = new HashMap<String, TreeSession.AclChange>();
      for (var node : withoutNestedSubtrees(pending)) {
        var current = node.getValue().acl();
        var desired = tree.restrict(node.getKey(), rule.apply(current, userIdentities));
        desired.forEach(this::recordUser);
        if (attempt == 0) {
          countIfOpen(node.getKey(), desired);
          found = found.plus(findUngranted(node.getKey(), current));
          remaining = remaining.plus(findUngranted(node.getKey(), desired));
        }
        if (!AclPolicy.isEquivalent(desired, current)) {
          changes.put(node.getKey(), new TreeSession.AclChange(node.getValue(), desired));
        }
      }
      if (!changes.isEmpty()) {
        changes.keySet().removeAll(session.setAcl(changes));
      }
      pending = changes.isEmpty() ? Map.of() : session.readAcl(changes.keySet());
    }
    complete &= pending.isEmpty();
  }

  /** A resource exists before its ACLs do, so the ACLs must be read before this check. */
  private List<Map.Entry<String, ZnodeWithAcl>> withoutNestedSubtrees(
      Map<String, ZnodeWithAcl> nodes) {
    var nested = currentNestedPaths.get();
    return nodes.entrySet().stream()
        .filter(node -> Collections.disjoint(ZnodeBrowser.pathAndAncestors(node.getKey()), nested))
        .toList();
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
