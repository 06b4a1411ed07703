package dev.quorate.model.quorum;

import dev.quorate.model.Timestamps;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The new members whose pods were created ahead of their turn to join. Such a pod gets its node,
 * volumes and image, and then waits in an init container.
 *
 * @param waitingPods the pods that must not start their server yet; the init container reads these
 * @param startTimes when a member's turn came; kept until the member has joined and is ready
 */
public record JoinQueue(Map<MemberId, String> waitingPods, Map<MemberId, String> startTimes) {
  public static final JoinQueue EMPTY = new JoinQueue(Map.of(), Map.of());

  /** The name of the init container. */
  public static final String CONTAINER = "quorate-join-queue";

  /** Returns when the member's turn came; empty if it still waits, or never had to. */
  public Optional<Instant> startTime(MemberId id) {
    return Optional.ofNullable(startTimes.get(id)).flatMap(Timestamps::parse);
  }
}
