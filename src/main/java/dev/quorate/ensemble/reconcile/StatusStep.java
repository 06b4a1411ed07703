package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.RequestReport;
import dev.quorate.ensemble.status.StatusEvents;
import dev.quorate.runtime.resource.StatusReporter;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last step of {@link ClusterReconciler}: computes the new status, writes it if it has changed,
 * and records the changes as Kubernetes events.
 */
final class StatusStep {
  private static final Logger LOG = LoggerFactory.getLogger(StatusStep.class);

  private static final Duration ESTIMATES_RETRY_DELAY = Duration.ofHours(1);

  private final ReconcilerComponents components;
  private final ClusterOwnershipTracker ownership;
  private final StatusDebouncer debouncer;
  private final PlannedElectionEventFilter elections;
  private volatile Instant nextEstimatesAttempt = Instant.MIN;

  StatusStep(
      ReconcilerComponents components, ClusterOwnershipTracker ownership, PerClusterState memory) {
    this.components = components;
    this.ownership = ownership;
    this.debouncer = new StatusDebouncer(memory, System::nanoTime);
    this.elections = new PlannedElectionEventFilter(memory);
  }

  /** Returns the status that was computed last, which may not have been written yet. */
  ZookeeperClusterStatus latest(ZookeeperCluster cluster) {
    return debouncer.latest(cluster);
  }

  /** Returns the new status. */
  ZookeeperClusterStatus update(
      ZookeeperCluster cluster,
      ZookeeperClusterStatus previous,
      ReconcileSummary result,
      DiagnosisResult diagnosis,
      RequestReport requests,
      Context<ZookeeperCluster> context) {
    var now = result.state().now();
    var computed =
        components
            .statusComputer()
            .compute(
                previous, cluster.getMetadata().getGeneration(), result, diagnosis, requests, now);
    var status = now.isBefore(nextEstimatesAttempt) ? computed.withoutEstimates() : computed;
    if (debouncer.shouldWrite(cluster, status)) {
      write(cluster, status, context, now);
      ownership.recordOwnerIfAbsent(cluster, context);
    }
    var events =
        StatusEvents.of(previous, status, result.state(), completedActions(result)).stream()
            .filter(event -> !requests.explains(event))
            .toList();
    components
        .events()
        .publish(cluster, elections.filter(ResourceID.fromResource(cluster), events, status, now));
    return status;
  }

  /** A CRD from an earlier release has no {@code status.estimates}, and rejects the whole apply. */
  private void write(
      ZookeeperCluster cluster,
      ZookeeperClusterStatus status,
      Context<ZookeeperCluster> context,
      Instant now) {
    try {
      context
          .resourceOperations()
          .serverSideApplyPrimaryStatus(
              statusPatch(cluster, status.withoutOperator()),
              ResourceOperations.Options.cacheOnly());
    } catch (KubernetesClientException e) {
      if (status.estimates() == null || !StatusReporter.isMissingFromCrd("estimates", e)) {
        throw e;
      }
      LOG.warn("the ZookeeperCluster CRD has no status.estimates; upgrade the CRDs");
      nextEstimatesAttempt = now.plus(ESTIMATES_RETRY_DELAY);
      write(cluster, status.withoutEstimates(), context, now);
    }
  }

  /** Builds a new object, because server-side apply takes ownership of every field in it. */
  private static ZookeeperCluster statusPatch(
      ZookeeperCluster cluster, ZookeeperClusterStatus status) {
    var patch = new ZookeeperCluster();
    patch.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(cluster.getMetadata().getNamespace())
            .withName(cluster.getMetadata().getName())
            .withUid(cluster.getMetadata().getUid())
            .build());
    patch.setStatus(status);
    return patch;
  }

  private static List<Action> completedActions(ReconcileSummary result) {
    return result instanceof ReconcileSummary.Planned planned
        ? planned.executionResult().done()
        : List.of();
  }
}
