package dev.quorate.ensemble.state;

import dev.quorate.model.Timestamps;
import java.time.Instant;
import java.util.Optional;

/**
 * An annotation on a member's data PVC that records a data repair: the current pod has to be
 * deleted, and the next pod sets the data aside (moves it to a separate directory on the volume)
 * and copies the leader's. The annotation survives an operator restart and remains as the record of
 * the last repair.
 *
 * @param podUid UID of the pod to delete
 */
public record RepairMark(String podUid, Instant startedAt) {

  /** Parses the annotation value; empty if it is not in the operator's format. */
  public static Optional<RepairMark> parse(String text) {
    String[] parts = text.split(" ", -1);
    return parts.length == 2
        ? Timestamps.parse(parts[1]).map(time -> new RepairMark(parts[0], time))
        : Optional.empty();
  }

  public String toAnnotationValue() {
    return podUid + " " + startedAt;
  }
}
