package dev.quorate.model.kubernetes;

import dev.quorate.model.Reason;
import java.util.Optional;

/**
 * Something that happened to one of the operator's custom resources and that users may want to
 * know, such as a leader election or a failed backup. The resource can be of any kind, not only a
 * {@code ZookeeperCluster}. The event is published as a Kubernetes Event on the resource.
 *
 * @param member the pod name of the affected member; empty if the event is not about one member
 */
public record ClusterEvent(Reason reason, Optional<String> member, String message) {

  public static ClusterEvent of(Reason reason, String message) {
    return new ClusterEvent(reason, Optional.empty(), message);
  }

  public static ClusterEvent of(Reason reason, String member, String message) {
    return new ClusterEvent(reason, Optional.of(member), message);
  }

  /** Returns the Kubernetes event type: Normal or Warning. */
  public String type() {
    return reason.isWarning() ? "Warning" : "Normal";
  }
}
