package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which ensembles are in steady state, so that a quick check can replace a full
 * reconciliation. A reconciliation depends only on the resource and the observed state, and equal
 * input gives equal output (invariant I12). So if both are unchanged since a full reconciliation
 * found nothing to do, there is still nothing to do. The quick check verifies that the caches hold
 * the same object versions and that the {@code Sampler} has seen nothing new on the members. An
 * ensemble whose change is not yet allowed to start also counts as being in steady state.
 *
 * <p>The quick check makes no other decision. Any difference causes a full reconciliation, and so
 * does an unknown fact, which counts as unsafe (invariant I2). A full reconciliation also runs
 * after {@link SteadyStateResult#MAX_QUICK_CHECKS} quick checks, to find what they cannot see.
 */
final class SteadyStateCache {
  private final Map<ResourceID, SteadyStateResult> results;

  SteadyStateCache(PerClusterState memory) {
    this.results = memory.newMap();
  }

  /**
   * Returns the cached result and counts one quick check; empty if a full reconciliation is
   * required.
   */
  Optional<SteadyStateResult> findReusable(
      ZookeeperCluster cluster, DiagnosisResult diagnosisResult) {
    var result = results.get(ResourceID.fromResource(cluster));
    if (result == null
        || result.remainingQuickChecks() == 0
        || !result.resourceVersion().equals(resourceVersion(cluster))
        || !result.diagnosisResult().equals(diagnosisResult)) {
      return Optional.empty();
    }
    results.put(ResourceID.fromResource(cluster), result.withOneCheckUsed());
    return Optional.of(result);
  }

  /**
   * Records the result of a full reconciliation.
   *
   * @param diagnosisResult the diagnosis results that it reported
   * @param status the status that it computed
   */
  void update(
      ZookeeperCluster cluster,
      ReconcileSummary reconcileSummary,
      DiagnosisResult diagnosisResult,
      ZookeeperClusterStatus status) {
    SteadyStateResult.from(reconcileSummary, diagnosisResult, resourceVersion(cluster))
        .filter(_ -> status.equals(cluster.getStatus()))
        .ifPresentOrElse(
            result -> results.put(ResourceID.fromResource(cluster), result),
            () -> results.remove(ResourceID.fromResource(cluster)));
  }

  private static String resourceVersion(ZookeeperCluster cluster) {
    return cluster.getMetadata().getResourceVersion();
  }
}
