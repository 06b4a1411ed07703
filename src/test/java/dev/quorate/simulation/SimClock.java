package dev.quorate.simulation;

import dev.quorate.testing.ObservedStates;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The time in the simulation, in seconds, and when each pod was created and became ready.
 *
 * @param isRunning false in exhaustive searches, where time would make all states different
 * @param skew how far the clock of the node is ahead of the operator's and the API server's
 */
record SimClock(boolean isRunning, int now, int skew, Map<Integer, PodTimes> pods) {
  static final SimClock STILL = new SimClock(false, 0, 0, Map.of());

  /** The true times of one pod. */
  record PodTimes(int uid, int createdAt, boolean isReady, int since) {}

  static SimClock running(int skew) {
    return new SimClock(true, 0, skew, Map.of());
  }

  SimClock advance(int seconds) {
    return new SimClock(isRunning, now + seconds, skew, pods);
  }

  /** Records the pods that are new, or whose readiness has changed. */
  SimClock observe(SimState state) {
    if (!isRunning) {
      return this;
    }
    Map<Integer, PodTimes> times = new HashMap<>();
    for (int i = 0; i < state.members().size(); i++) {
      var pod = state.member(i).pod();
      if (pod.isPresent()) {
        times.put(i, update(i, pod.get()));
      }
    }
    return times.equals(pods) ? this : new SimClock(true, now, skew, times);
  }

  private PodTimes update(int ordinal, Member.Pod pod) {
    var known = pods.get(ordinal);
    boolean isReady = pod.isReportedReady();
    if (known == null || known.uid() != pod.uid()) {
      return new PodTimes(pod.uid(), now, isReady, now);
    }
    return known.isReady() == isReady
        ? known
        : new PodTimes(pod.uid(), known.createdAt(), isReady, now);
  }

  Instant instant() {
    return ObservedStates.NOW.plusSeconds(now);
  }

  int age(int ordinal) {
    return now - pods.get(ordinal).createdAt();
  }

  Instant createdAt(int ordinal) {
    return ObservedStates.NOW.plusSeconds(
        pods.containsKey(ordinal) ? pods.get(ordinal).createdAt() : now);
  }

  /** Returns the time according to the node. */
  Optional<Instant> readySince(int ordinal) {
    return Optional.ofNullable(pods.get(ordinal))
        .filter(PodTimes::isReady)
        .map(pod -> ObservedStates.NOW.plusSeconds((long) pod.since() + skew));
  }
}
