package dev.quorate.reconcile;

import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.NewHistory;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.status.Pass;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Members that the operator restarts itself, until they are synced again or have had the time that
 * this takes: a minute to stop, and two to begin. A restore restarts all members.
 */
record Restarts(Map<MemberId, Restart> begun) {
  static final Restarts NONE = new Restarts(Map.of());
  static final Duration LONGEST = Duration.ofMinutes(3);

  Restarts {
    begun = Map.copyOf(begun);
  }

  /**
   * One of them.
   *
   * @param pod uid of the pod that was evicted; empty in a restore
   */
  record Restart(String pod, Instant at) {}

  /** With what a pass has seen and done. */
  Restarts after(Pass pass) {
    Map<MemberId, Restart> now = new HashMap<>(begun);
    now.entrySet().removeIf(restart -> isOver(restart.getKey(), restart.getValue(), pass.state()));
    if (pass instanceof Pass.Planned planned) {
      for (Action action : planned.outcomes().done()) {
        if (action instanceof Action.EvictPod evicted) {
          now.put(evicted.member(), new Restart(evicted.uid(), pass.state().now()));
        }
      }
      restoring(planned, now);
    }
    return new Restarts(now);
  }

  private static void restoring(Pass.Planned pass, Map<MemberId, Restart> restarts) {
    if (pass.plan().stage().reason() != Reason.RECOVERING
        || pass.validated().ensemble().newHistory().flatMap(NewHistory::backup).isEmpty()) {
      return;
    }
    var restart = new Restart("", pass.state().now());
    pass.state().members().keySet().forEach(id -> restarts.putIfAbsent(id, restart));
  }

  private static boolean isOver(MemberId id, Restart restart, ObservedState seen) {
    boolean isAnotherPod =
        seen.member(id)
            .pod()
            .map(PodFacts::uid)
            .filter(uid -> !uid.equals(restart.pod()))
            .isPresent();
    return isAnotherPod && seen.quorum().synced().contains(id);
  }

  /** Who is on the way at that time. */
  Set<MemberId> at(Instant time) {
    return begun.entrySet().stream()
        .filter(restart -> !restart.getValue().at().plus(LONGEST).isBefore(time))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }
}
