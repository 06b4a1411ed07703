package dev.quorate.ensemble.status;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the events of one reconciliation in order, and truncates their messages. */
final class EventCollector {
  private final List<ClusterEvent> events = new ArrayList<>();

  void add(Reason reason, String message) {
    add(reason, null, message);
  }

  /** Adds an event about a member's pod, or about the whole ensemble if the pod is null. */
  void add(Reason reason, String pod, String message) {
    events.add(new ClusterEvent(reason, Optional.ofNullable(pod), BoundedText.truncate(message)));
  }

  List<ClusterEvent> toList() {
    return List.copyOf(events);
  }
}
