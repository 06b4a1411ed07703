package dev.quorate.runtime.write;

import dev.quorate.model.Sha256;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.EventOccurrence;
import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes {@link ClusterEvent} objects as Kubernetes Events on the resource. Equal events have
 * the same name, so a recurring event increases a count instead of creating more objects.
 * Publishing is best effort: a failure never fails the reconciliation, and consecutive failures are
 * logged once. The listener is notified even after a failure, unless the namespace is being
 * deleted.
 */
public final class EventPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(EventPublisher.class);
  private static final String COMPONENT = "quorate";
  private static final int HASH_CHARACTERS = 16;

  private final KubernetesClient client;
  private final InstantSource clock;
  private final Consumer<EventOccurrence> listener;
  private final AtomicBoolean failing = new AtomicBoolean();

  /**
   * Creates a publisher.
   *
   * @param listener also receives each event; must not block
   */
  public EventPublisher(
      KubernetesClient client, InstantSource clock, Consumer<EventOccurrence> listener) {
    this.client = client;
    this.clock = clock;
    this.listener = listener;
  }

  /**
   * Publishes the events in order.
   *
   * @param resource the resource that the events are about; must have a UID
   */
  public void publish(HasMetadata resource, List<ClusterEvent> clusterEvents) {
    try {
      publishOrEndReconciliation(resource, clusterEvents);
    } catch (KubernetesClientException e) {
      LOG.debug("dropped events: {}", ApiRejection.message(e));
    }
  }

  /**
   * Like {@link #publish}, for a caller that stops when its namespace is deleted.
   *
   * @throws KubernetesClientException only if the namespace is terminating or no longer exists
   */
  public void publishOrEndReconciliation(HasMetadata resource, List<ClusterEvent> clusterEvents) {
    for (var clusterEvent : clusterEvents) {
      var eventOccurrence = eventOccurrence(resource, clusterEvent);
      write(resource, eventOccurrence);
      listener.accept(eventOccurrence);
    }
  }

  private EventOccurrence eventOccurrence(HasMetadata resource, ClusterEvent clusterEvent) {
    return new EventOccurrence(
        resource.getMetadata().getNamespace(),
        resource.getMetadata().getName(),
        identity(resource, clusterEvent),
        clusterEvent,
        clock.instant());
  }

  private void write(HasMetadata resource, EventOccurrence eventOccurrence) {
    try {
      write(event(resource, eventOccurrence));
      failing.set(false);
    } catch (KubernetesClientException e) {
      if (ApiRejection.isNamespaceTerminating(e) || ApiRejection.isDeleted(resource, e)) {
        throw e;
      }
      if (failing.compareAndSet(false, true)) {
        LOG.atWarn()
            .addKeyValue("reason", eventOccurrence.clusterEvent().reason().text())
            .log(
                "cannot write a Kubernetes event; further failures are not logged until a write"
                    + " succeeds: {}",
                ApiRejection.message(e));
      }
    }
  }

  private void write(Event event) {
    var events = client.v1().events().inNamespace(event.getMetadata().getNamespace());
    try {
      events.resource(event).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      var eventResource = events.withName(event.getMetadata().getName());
      var existing = eventResource.get();
      if (existing == null) {
        events.resource(event).create();
      } else {
        eventResource.patch(
            PatchContext.of(PatchType.JSON_MERGE), countIncrementPatch(event, existing));
      }
    }
  }

  private static String countIncrementPatch(Event event, Event existing) {
    int count = existing.getCount() == null ? 1 : existing.getCount();
    return MergePatch.of("count", count + 1)
        .with("lastTimestamp", event.getLastTimestamp())
        .toJson();
  }

  private static Event event(HasMetadata resource, EventOccurrence eventOccurrence) {
    var clusterEvent = eventOccurrence.clusterEvent();
    String namespace = eventOccurrence.namespace();
    String now = Timestamps.format(eventOccurrence.at());
    return new EventBuilder()
        .withNewMetadata()
        .withName(eventOccurrence.cluster() + "." + eventOccurrence.identity())
        .withNamespace(namespace)
        .endMetadata()
        .withInvolvedObject(involvedObject(resource))
        .withRelated(clusterEvent.member().map(pod -> podReference(namespace, pod)).orElse(null))
        .withType(clusterEvent.type())
        .withReason(clusterEvent.reason().text())
        .withMessage(clusterEvent.message())
        .withNewSource()
        .withComponent(COMPONENT)
        .endSource()
        .withFirstTimestamp(now)
        .withLastTimestamp(now)
        .withCount(1)
        .build();
  }

  private static ObjectReference involvedObject(HasMetadata resource) {
    return new ObjectReferenceBuilder()
        .withApiVersion(resource.getApiVersion())
        .withKind(resource.getKind())
        .withNamespace(resource.getMetadata().getNamespace())
        .withName(resource.getMetadata().getName())
        .withUid(resource.getMetadata().getUid())
        .build();
  }

  private static ObjectReference podReference(String namespace, String pod) {
    return new ObjectReferenceBuilder()
        .withApiVersion("v1")
        .withKind("Pod")
        .withNamespace(namespace)
        .withName(pod)
        .build();
  }

  private static String identity(HasMetadata resource, ClusterEvent clusterEvent) {
    var text =
        String.join(
            "\n",
            resource.getMetadata().getUid(),
            clusterEvent.reason().text(),
            clusterEvent.member().orElse(""),
            clusterEvent.message());
    return HexFormat.of().formatHex(Sha256.of(text)).substring(0, HASH_CHARACTERS);
  }
}
