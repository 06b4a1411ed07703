package dev.quorate.backup.subtree;

import dev.quorate.zookeeper.znode.ZnodeState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;

/**
 * The writes that are still needed to restore a subtree. The plan depends only on the source and
 * the live subtree, so a new plan continues an interrupted restore.
 */
final class RestorePlan {
  /** The data of a znode while its version is being raised. It identifies an unfinished znode. */
  private static final byte[] UNFINISHED = "quorate:restoring".getBytes(StandardCharsets.UTF_8);

  private static final String COUNTER_CHILD = "/quorate-restore-counter";

  /**
   * Operations that must be in the same multi, repeated with the numbers from {@code from} to
   * before {@code to}.
   */
  record Step(int from, int to, IntFunction<List<Op>> operations) {
    static Step of(Op operation) {
      return new Step(0, 1, _ -> List.of(operation));
    }
  }

  final List<Step> steps = new ArrayList<>();
  final Map<String, List<ACL>> aclChanges = new TreeMap<>();
  final NavigableMap<String, ZnodeState> created = new TreeMap<>();
  final NavigableMap<String, ZnodeState> deleted = new TreeMap<>();

  /** The change of the data size of each znode that is updated in place. */
  final Map<String, Integer> growth = new TreeMap<>();

  /** The znodes that need a temporary child to raise their counter. */
  final Set<String> raisedCounters = new TreeSet<>();

  final Set<String> conflicts = new TreeSet<>();

  /** The znodes that have the placeholder of an earlier restore even after this one. */
  final NavigableSet<String> placeholders = new TreeSet<>();

  private final NavigableMap<String, ZnodeState> source;
  private final NavigableMap<String, ZnodeState> kept;

  /** The znodes with the placeholder whose version cannot be raised to the wanted one. */
  private final NavigableSet<String> unfinished = new TreeSet<>();

  RestorePlan(
      NavigableMap<String, ZnodeState> source,
      NavigableMap<String, ZnodeState> live,
      boolean replace) {
    this.source = source;
    this.kept = new TreeMap<>(live);
    live.forEach((path, znode) -> compare(path, znode, replace));
    // Children come first, so that a parent whose children are all unfinished becomes a leaf.
    for (var path : List.copyOf(unfinished.descendingSet())) {
      finish(path, live.get(path));
    }
    deleted
        .descendingMap()
        .forEach((path, znode) -> steps.add(Step.of(Op.delete(path, znode.version()))));
    var newChildren = new HashMap<String, Integer>();
    // Parents are older than their children, and applications may rely on the order of siblings.
    var byAge =
        Comparator.<String>comparingLong(path -> source.get(path).czxid())
            .thenComparing(Comparator.naturalOrder());
    for (var path : source.keySet().stream().sorted(byAge).toList()) {
      var parent = ZnodePaths.parent(path);
      if (!kept.containsKey(path) && (path.equals(source.firstKey()) || canHaveChildren(parent))) {
        create(path, source.get(path));
        newChildren.merge(parent, 1, Integer::sum);
      }
    }
    // Counters come last, because servers delete a container that is empty after a counter step.
    source.keySet().stream()
        .filter(this::canHaveChildren)
        .forEach(path -> raiseCounter(path, newChildren.getOrDefault(path, 0)));
    source.keySet().stream()
        .filter(path -> isUnfinished(source.get(path)) && (replace || !conflicts.contains(path)))
        .forEach(placeholders::add);
  }

  private boolean canHaveChildren(String path) {
    return created.containsKey(path)
        || (kept.containsKey(path) && !kept.get(path).mode().isEphemeral());
  }

  private void compare(String path, ZnodeState live, boolean replace) {
    var wanted = source.get(path);
    if (isUnfinished(live) && wanted != null && live.version() < wanted.version()) {
      update(path, live, wanted);
    } else if (isUnfinished(live) && !replace && (wanted == null || !isUnfinished(wanted))) {
      unfinished.add(path);
    } else {
      compareFinished(path, live, wanted, replace);
    }
  }

  private static boolean isUnfinished(ZnodeState znode) {
    return !znode.mode().isEphemeral() && Arrays.equals(znode.data(), UNFINISHED);
  }

  /**
   * Removes the placeholder of a restore to a different time. A znode with children cannot be
   * created again without them, so it gets the wanted data with a higher version.
   */
  private void finish(String path, ZnodeState live) {
    var wanted = source.get(path);
    if (ZnodePaths.below(kept, path).isEmpty()) {
      delete(path);
      return;
    }
    conflicts.add(path);
    if (wanted == null) {
      placeholders.add(path);
    } else {
      update(path, live, wanted);
      steps.add(Step.of(Op.setData(path, wanted.data(), live.version())));
    }
  }

  private void compareFinished(String path, ZnodeState live, ZnodeState wanted, boolean replace) {
    if (wanted == null) {
      if (replace) {
        conflicts.add(path);
        delete(path);
      }
    } else if (live.mode().isEphemeral()
        || !live.hasSameDataAs(wanted)
        || !live.acl().equals(wanted.acl())) {
      conflicts.add(path);
      if (replace) {
        reset(path, live, wanted);
      }
    }
  }

  /** A version can only be lowered by deleting the znode, and with it all its descendants. */
  private void reset(String path, ZnodeState live, ZnodeState wanted) {
    if (live.version() >= wanted.version() && !live.hasSameDataAs(wanted)) {
      delete(path);
    } else {
      update(path, live, wanted);
    }
  }

  private void delete(String path) {
    if (kept.containsKey(path)) {
      deleted.put(path, kept.remove(path));
      var descendants = ZnodePaths.below(kept, path);
      deleted.putAll(descendants);
      descendants.clear();
    }
  }

  private void update(String path, ZnodeState live, ZnodeState wanted) {
    if (kept.containsKey(path)) {
      growth.put(path, wanted.size() - live.size());
      raiseVersion(path, live.version(), wanted);
      if (!live.acl().equals(wanted.acl())) {
        aclChanges.put(path, wanted.acl());
      }
    }
  }

  private void create(String path, ZnodeState znode) {
    created.put(path, znode);
    byte[] data = znode.version() > 0 ? UNFINISHED : znode.data();
    steps.add(
        Step.of(
            znode.mode().isTTL()
                ? Op.create(path, data, znode.acl(), znode.mode(), znode.ttl())
                : Op.create(path, data, znode.acl(), znode.mode())));
    raiseVersion(path, 0, znode);
  }

  private void raiseVersion(String path, int from, ZnodeState wanted) {
    if (from < wanted.version()) {
      int last = wanted.version() - 1;
      IntFunction<List<Op>> write =
          version ->
              List.of(Op.setData(path, version == last ? wanted.data() : UNFINISHED, version));
      steps.add(new Step(from, wanted.version(), write));
    }
  }

  private void raiseCounter(String path, int newChildren) {
    int reached = newChildren + (kept.containsKey(path) ? kept.get(path).counter() : 0);
    if (reached < source.get(path).counter()) {
      raisedCounters.add(path);
      var child = path + COUNTER_CHILD;
      var create = Op.create(child, null, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
      var createAndDelete = List.of(create, Op.delete(child, -1));
      steps.add(new Step(reached, source.get(path).counter(), _ -> createAndDelete));
    }
  }

  /** Returns the number of writes, counting a counter step as one. */
  long writes() {
    return aclChanges.size() + steps.stream().mapToLong(step -> step.to() - step.from()).sum();
  }
}
