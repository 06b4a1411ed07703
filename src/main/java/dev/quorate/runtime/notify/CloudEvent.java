package dev.quorate.runtime.notify;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.api.ZookeeperCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;

/**
 * The webhook payload: an event about a custom resource as a CloudEvent 1.0 in structured JSON
 * mode.
 *
 * @param id stays the same across delivery attempts, and differs when the same thing happens again
 * @param source the URL path of the resource in the Kubernetes API
 * @param subject the pod name of the affected member, or otherwise the name of the resource
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record CloudEvent(
    String specversion,
    String id,
    String source,
    String type,
    String subject,
    String time,
    String datacontenttype,
    Data data) {
  static final String MEDIA_TYPE = "application/cloudevents+json";

  private static final String TYPE_PREFIX = "dev.quorate.";
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /**
   * The details of the event.
   *
   * @param severity the type of the Kubernetes event: Normal or Warning
   * @param remedy what the user can do
   * @param member the pod name of the affected member; null if the event concerns no single member
   * @param kind the kind of the resource
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Data(
      String reason,
      String severity,
      String message,
      String remedy,
      String namespace,
      String cluster,
      String member,
      String kind) {}

  static CloudEvent of(Notification notification) {
    var eventOccurrence = notification.occurrence();
    var event = eventOccurrence.clusterEvent();
    var member = event.member();
    return new CloudEvent(
        "1.0",
        eventOccurrence.identity() + "-" + eventOccurrence.at().toEpochMilli(),
        "/apis/%s/namespaces/%s/%ss/%s"
            .formatted(
                HasMetadata.getApiVersion(ZookeeperCluster.class),
                eventOccurrence.namespace(),
                notification.kind().toLowerCase(Locale.ROOT),
                eventOccurrence.cluster()),
        TYPE_PREFIX + event.reason().text(),
        member.orElse(eventOccurrence.cluster()),
        eventOccurrence.at().toString(),
        "application/json",
        new Data(
            event.reason().text(),
            event.type(),
            event.message(),
            event.reason().remedy(),
            eventOccurrence.namespace(),
            notification.cluster(),
            member.orElse(null),
            notification.kind()));
  }

  String toJson() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize the CloudEvent as JSON", e);
    }
  }
}
