package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.reconcile.ClusterOwnershipTracker.Ownership;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.runtime.write.EventPublisher;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Ensures that only one reconciliation acts on a {@code ZookeeperCluster} name at a time. It guards
 * against two cases that the SDK does not cover: a second installation of the operator that watches
 * the same resource, and a reconciliation of a deleted resource that is still running when a new
 * resource of the same name is created.
 */
final class ReconcileGuard {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final ClusterOwnershipTracker ownership;
  private final EventPublisher events;
  private final Consumer<ResourceID> onOwnedElsewhere;
  private final Set<ResourceID> running = ConcurrentHashMap.newKeySet();

  /**
   * @param onOwnedElsewhere called once when another installation turns out to own a resource
   */
  ReconcileGuard(
      ClusterOwnershipTracker ownership,
      EventPublisher events,
      Consumer<ResourceID> onOwnedElsewhere) {
    this.ownership = ownership;
    this.events = events;
    this.onOwnedElsewhere = onOwnedElsewhere;
  }

  /** Passes the latest version of the resource to {@code reconcile}, or requeues the resource. */
  UpdateControl<ZookeeperCluster> run(
      ZookeeperCluster cluster,
      Context<ZookeeperCluster> context,
      Function<ZookeeperCluster, UpdateControl<ZookeeperCluster>> reconcile) {
    var id = ResourceID.fromResource(cluster);
    if (!running.add(id)) {
      return retrySoon();
    }
    try {
      return switch (ownership.resolve(cluster, context)) {
        case Ownership.Owned(ZookeeperCluster latest, Optional<String> otherOperator) -> {
          otherOperator.ifPresent(
              name -> events.publish(latest, List.of(otherOperatorEvent(name))));
          yield reconcile.apply(latest);
        }
        case Ownership.NotOwned(Duration delay, boolean ownerChanged) -> {
          if (ownerChanged) {
            onOwnedElsewhere.accept(id);
          }
          yield UpdateControl.<ZookeeperCluster>noUpdate().rescheduleAfter(delay);
        }
      };
    } finally {
      running.remove(id);
    }
  }

  /**
   * Returns whether the resource was deleted, and perhaps recreated, during this reconciliation.
   */
  static boolean wasDeleted(ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    return context
        .getPrimaryCache()
        .get(ResourceID.fromResource(cluster))
        .filter(cached -> cached.getMetadata().getUid().equals(cluster.getMetadata().getUid()))
        .isEmpty();
  }

  /** Requeues the name, for a new resource that may have replaced a deleted one. */
  static UpdateControl<ZookeeperCluster> retrySoon() {
    return UpdateControl.<ZookeeperCluster>noUpdate().rescheduleAfter(RETRY_AFTER);
  }

  private static ClusterEvent otherOperatorEvent(String other) {
    return ClusterEvent.of(
        Reason.OTHER_OPERATOR,
        ("another operator installation, %s, also watches this cluster but does not manage it;"
                + " remove one installation, or let them watch different namespaces")
            .formatted(other));
  }
}
