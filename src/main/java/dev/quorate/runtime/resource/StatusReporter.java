package dev.quorate.runtime.resource;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.Condition;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.EventOccurrence;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.write.EventPublisher;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the status of a {@code ZookeeperUser}, {@code ZookeeperZnode}, {@code ZookeeperBackup} or
 * {@code ZookeeperBackupSchedule}, and publishes an event when its Ready condition changes.
 */
public record StatusReporter(EventPublisher events) {
  private static final Logger LOG = LoggerFactory.getLogger(StatusReporter.class);

  /**
   * Returns a reporter whose events also reach the event sink, with the name of their ensemble.
   *
   * @param resources supplies the cached resources of one kind
   */
  public static <S> StatusReporter of(
      KubernetesClient client,
      InstantSource clock,
      Consumer<Notification> eventSink,
      Supplier<Stream<? extends CustomResource<S, ?>>> resources,
      Function<S, ClusterReferenceSpec> clusterRef) {
    Consumer<EventOccurrence> listener =
        event -> {
          var id = new ResourceID(event.cluster(), event.namespace());
          resources
              .get()
              .filter(resource -> ResourceID.fromResource(resource).equals(id))
              .findFirst()
              .ifPresent(resource -> {
                var cluster =
                    Optional.ofNullable(resource.getSpec())
                        .map(clusterRef)
                        .map(ClusterReferenceSpec::name)
                        .map(String::strip)
                        .orElse(null);
                eventSink.accept(new Notification(event, resource.getKind(), cluster));
              });
        };
    return new StatusReporter(new EventPublisher(client, clock, listener));
  }

  /**
   * Writes the status unless it is unchanged or the resource has been deleted.
   *
   * @param patch a new, empty object, because server-side apply treats every field in it as desired
   */
  public <S, P extends CustomResource<?, S>> void updateStatus(
      P resource, P patch, S status, Context<P> context) {
    boolean isDeleted = context.getPrimaryCache().get(ResourceID.fromResource(resource)).isEmpty();
    if (isDeleted || status.equals(resource.getStatus())) {
      return;
    }
    applyStatus(resource, patch, status, context);
  }

  /** The patch is a new object, because server-side apply takes ownership of every field in it. */
  public static <S, P extends CustomResource<?, S>> void applyStatus(
      P resource, P patch, S status, Context<P> context) {
    patch.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(resource.getMetadata().getNamespace())
            .withName(resource.getMetadata().getName())
            .withUid(resource.getMetadata().getUid())
            .build());
    patch.setStatus(status);
    context
        .resourceOperations()
        .serverSideApplyPrimaryStatus(patch, ResourceOperations.Options.cacheOnly());
  }

  /**
   * Logs the Ready condition and publishes it as an event if its status or reason changed.
   *
   * @param previous the conditions of the previous status; null if there was none
   */
  public void publishEventIfChanged(
      HasMetadata resource, List<Condition> previous, ConditionValue ready) {
    if (StatusConditions.hasReadyChanged(previous, ready)) {
      LOG.atInfo().addKeyValue("reason", ready.reason().text()).log(ready.message());
      events.publish(resource, List.of(ClusterEvent.of(ready.reason(), ready.message())));
    }
  }
}
