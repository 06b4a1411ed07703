package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.NewHistoryRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Speeds up pod starts that are stuck in the kubelet. The kubelet syncs a pod when the pod changes,
 * and otherwise only after 10 to 90 s. Until then it may have given up on a volume that was bound
 * slightly too late, or may not have seen the annotation that tells the member whether it may start
 * empty. A start retry changes an annotation on the pod, which triggers a new sync without
 * restarting anything. It is repeated each time the pod's age has quadrupled.
 */
public final class PodStartRetry {
  /**
   * A pod normally gets its IP and starts its first container within this time, once its volumes
   * are available.
   */
  private static final Duration POD_IP_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The server's JVM normally starts within this time, and an earlier retry would compete with it
   * for CPU.
   */
  private static final Duration SERVER_START_TIMEOUT = Duration.ofSeconds(12);

  /** The kubelet may not have had the new membership ConfigMap at the first sync. */
  private static final Duration JOIN_QUEUE_TIMEOUT = Duration.ofSeconds(1);

  private static final int REFRESH_INTERVAL_SECONDS = 5;

  private PodStartRetry() {}

  public static Stream<Action> of(PlanInput input) {
    if (input.topology().data().needsEmptyConfirmation()) {
      return refreshMembership(input, EphemeralData::isUnconfirmed);
    }
    return isRecoveringInRunningPods(input)
        ? refreshMembership(input, ObservedMember::isElecting)
        : retryStuckStarts(input);
  }

  /** The servers of an ephemeral recovery restart only after they have the new membership list. */
  private static boolean isRecoveringInRunningPods(PlanInput input) {
    var request = input.ensemble().requests().newHistory().filter(r -> r.backup().isEmpty());
    return input.ensemble().hasEphemeralStorage()
        && !input.quorum().isAvailable()
        && input.topology().voterIds().size() == 1
        && request.isPresent()
        && input.state().history().equals(request.map(NewHistoryRequest::marker));
  }

  /** A sync also updates the mounted membership ConfigMap, which otherwise takes a minute. */
  private static Stream<Action> refreshMembership(
      PlanInput input, Predicate<ObservedMember> needsIt) {
    return input.state().members().values().stream()
        .filter(needsIt)
        .flatMap(member -> member.pod().stream())
        .flatMap(pod -> {
          long age = Duration.between(pod.createdAt(), input.state().now()).toSeconds();
          return syncOnce(pod, (age - age % REFRESH_INTERVAL_SECONDS) + "s").stream();
        });
  }

  private static Stream<Action> retryStuckStarts(PlanInput input) {
    return input.state().members().values().stream()
        .filter(member -> member.server().ifKnown().isEmpty())
        .flatMap(member ->
            member
                .pod()
                .filter(pod -> !pod.terminating() && pod.placement().node().isPresent())
                .flatMap(pod -> retry(input.state(), member.id(), pod))
                .stream());
  }

  /** A pod in the join queue sees that its turn has come only after a sync. */
  private static Optional<Action> retry(ObservedState state, MemberId id, PodFacts pod) {
    var turn = state.memberRecords().joinQueue().startTime(id);
    if (turn.isPresent() && pod.ip().isPresent() && pod.phase() == PodFacts.Phase.PENDING) {
      var elapsed = elapsedRetryStep(JOIN_QUEUE_TIMEOUT, Duration.between(turn.get(), state.now()));
      return syncOnce(pod, elapsed.orElse("0s"));
    }
    var age = Duration.between(pod.createdAt(), state.now());
    return findTimeout(pod)
        .flatMap(timeout -> elapsedRetryStep(timeout, age))
        .flatMap(elapsed -> syncOnce(pod, elapsed));
  }

  private static Optional<Action> syncOnce(PodFacts pod, String elapsed) {
    return pod.startDelay().startRetryMark().equals(Optional.of(elapsed))
        ? Optional.empty()
        : Optional.of(new Action.RetryStart(pod.name(), pod.uid(), elapsed));
  }

  /** Returns how long the start may take; empty for a pod that waits for something else. */
  private static Optional<Duration> findTimeout(PodFacts pod) {
    return switch (pod.container()) {
      case ContainerState.NotReported _, ContainerState.Waiting _ ->
          Optional.of(POD_IP_TIMEOUT).filter(_ -> pod.ip().isEmpty());
      case ContainerState.Running(boolean started) ->
          Optional.of(SERVER_START_TIMEOUT).filter(_ -> !started && isFirstStart(pod));
      case ContainerState.Terminated _ -> Optional.empty();
    };
  }

  /** A member waits for the bootstrap answer only on its first start. */
  private static boolean isFirstStart(PodFacts pod) {
    return pod.bootstrap().allowed().isPresent() && pod.process().restarts() == 0;
  }

  /**
   * Returns the largest of timeout, 4 times timeout, 16 times timeout and so on that has elapsed;
   * empty before the first.
   */
  private static Optional<String> elapsedRetryStep(Duration timeout, Duration age) {
    return Stream.iterate(timeout, last -> last.multipliedBy(4))
        .takeWhile(next -> next.compareTo(age) <= 0)
        .reduce((_, later) -> later)
        .map(elapsed -> elapsed.toSeconds() + "s");
  }
}
