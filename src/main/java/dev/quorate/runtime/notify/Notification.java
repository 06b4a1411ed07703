package dev.quorate.runtime.notify;

import dev.quorate.model.kubernetes.EventOccurrence;

/**
 * An event for the webhook, with the resource that it is about.
 *
 * @param kind the kind of that resource
 * @param cluster the name of the {@code ZookeeperCluster} that the resource is or refers to
 */
public record Notification(EventOccurrence occurrence, String kind, String cluster) {
  /** Creates the notification for an event of a {@code ZookeeperCluster}. */
  public static Notification ofCluster(EventOccurrence occurrence) {
    return new Notification(occurrence, "ZookeeperCluster", occurrence.cluster());
  }
}
