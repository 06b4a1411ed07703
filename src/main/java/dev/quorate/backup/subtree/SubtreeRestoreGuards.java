package dev.quorate.backup.subtree;

import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.SubtreeSession;
import dev.quorate.zookeeper.znode.ZnodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;

/**
 * Rejects a subtree restore that the ensemble would stop halfway, or that would disturb a running
 * application.
 */
record SubtreeRestoreGuards(SubtreeSession session, SubtreeTask task) {

  /**
   * Checks a plan without changing a znode.
   *
   * @throws IOException with the cause and the remedy
   */
  void check(RestorePlan plan, NavigableMap<String, ZnodeState> live)
      throws IOException, RequestFailedException {
    var root = task.request().path();
    var parent = ZnodePaths.parent(root);
    if (live.isEmpty() && session.session().readAcl(parent).isEmpty()) {
      throw new IOException(
          "spec.path: the parent znode %s does not exist; restore that path instead, or create it"
              .formatted(parent));
    }
    var ephemeral =
        live.keySet().stream().filter(path -> live.get(path).mode().isEphemeral()).findFirst();
    if (task.request().replace() && ephemeral.isPresent()) {
      throw new IOException(
          "spec.mode: cannot replace %s, because a client holds the ephemeral znode %s; stop the application, or restore only the missing znodes"
              .formatted(root, ephemeral.get()));
    }
    checkSizes(plan);
    checkTypesAndAcls(plan);
    checkQuotas(plan);
  }

  private void checkSizes(RestorePlan plan) throws IOException {
    for (var step : plan.steps) {
      var largest = step.operations().apply(step.to() - 1);
      int bytes = BatchWriter.size(largest) + BatchWriter.ENVELOPE_BYTES;
      if (bytes > task.target().maxBuffer()) {
        throw new IOException(
            "znode %s needs a request of %d bytes, but the members accept %d; raise jute.maxbuffer in spec.config of the ZookeeperCluster"
                .formatted(largest.getFirst().getPath(), bytes, task.target().maxBuffer()));
      }
    }
  }

  private void checkTypesAndAcls(RestorePlan plan) throws IOException, RequestFailedException {
    var acls = new TreeMap<>(plan.aclChanges);
    for (var znode : plan.created.entrySet()) {
      if (znode.getValue().mode().isTTL() && !task.target().supportsTtl()) {
        throw new IOException(
            "%s is a TTL znode; set extendedTypesEnabled: \"true\" in spec.config of the ZookeeperCluster"
                .formatted(znode.getKey()));
      }
      acls.put(znode.getKey(), znode.getValue().acl());
    }
    var schemes = new HashSet<String>();
    for (var acl : acls.entrySet()) {
      for (var entry : acl.getValue()) {
        if (schemes.add(entry.getId().getScheme())
            && !session.accepts(new ArrayList<>(List.of(entry)))) {
          throw new IOException(
              "the ACL of %s uses the scheme %s, which the members do not accept; enable that kind of authentication first"
                  .formatted(acl.getKey(), entry.getId().getScheme()));
        }
      }
    }
  }

  /**
   * Servers check a multi against the usage before it, so they would let a batch exceed a hard
   * quota.
   */
  private void checkQuotas(RestorePlan plan) throws IOException, RequestFailedException {
    var quotas = session.read(Quotas.quotaZookeeper);
    for (var key :
        quotas.keySet().stream().filter(path -> path.endsWith("/" + Quotas.limitNode)).toList()) {
      var path = ZnodePaths.parent(key).substring(Quotas.quotaZookeeper.length());
      var usage = quotas.get(Quotas.statPath(path));
      if (usage != null) {
        checkQuota(
            plan, path, new StatsTrack(quotas.get(key).data()), new StatsTrack(usage.data()));
      }
    }
  }

  private static void checkQuota(RestorePlan plan, String path, StatsTrack limits, StatsTrack usage)
      throws IOException {
    boolean needsSpareZnode =
        limits.getCountHardLimit() >= 0
            && plan.raisedCounters.stream().anyMatch(raised -> ZnodePaths.isWithin(raised, path));
    long znodes =
        sum(plan.created, path, _ -> 1)
            - sum(plan.deleted, path, _ -> 1)
            + (needsSpareZnode ? 1 : 0);
    long bytes =
        sum(plan.created, path, ZnodeState::size)
            - sum(plan.deleted, path, ZnodeState::size)
            + sum(plan.growth, path, Integer::longValue);
    long maxZnodes = Math.max(limits.getCount(), limits.getCountHardLimit());
    long maxBytes = Math.max(limits.getBytes(), limits.getByteHardLimit());
    checkLimit(path, "znodes", usage.getCount(), znodes, maxZnodes);
    checkLimit(path, "bytes", usage.getBytes(), bytes, maxBytes);
  }

  private static <T> long sum(Map<String, T> znodes, String root, ToLongFunction<T> value) {
    return znodes.entrySet().stream()
        .filter(znode -> ZnodePaths.isWithin(znode.getKey(), root))
        .map(Map.Entry::getValue)
        .mapToLong(value)
        .sum();
  }

  private static void checkLimit(String path, String unit, long used, long added, long limit)
      throws IOException {
    if (limit >= 0 && added > 0 && used + added > limit) {
      throw new IOException(
          "the restore needs %d %s under %s, but the quota allows %d; raise the quota first"
              .formatted(used + added, unit, path, limit));
    }
  }
}
