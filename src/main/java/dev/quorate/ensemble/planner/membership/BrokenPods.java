package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.health.RevisionChange;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a broken pod that can be deleted without disrupting the ensemble: one that has terminated,
 * or one that is stuck on a pod template that has since been corrected. A StatefulSet does not
 * replace such a pod automatically. A pod never counts as broken while its server is serving, or
 * while a backup tool's init container restores its files.
 */
public final class BrokenPods {
  /** A server that can restart with its current template and data does so within this time. */
  private static final Duration RESTART_GRACE_PERIOD = Duration.ofMinutes(1);

  private static final Duration LOADING_GRACE_PERIOD = Duration.ofMinutes(5);

  private BrokenPods() {}

  public static Optional<Action> findPodToReplace(PlanInput input) {
    return input.state().members().values().stream()
        .filter(member -> member.pod().filter(pod -> !pod.terminating()).isPresent())
        .flatMap(member -> replacement(input, member.id(), member.pod().orElseThrow()).stream())
        .findFirst();
  }

  /** Explains why a corrected spec does not reach voters whose data would end with their pods. */
  public static Optional<String> describeKeptPods(PlanInput input) {
    var kept =
        input.state().members().values().stream()
            .filter(m -> m.pod().isPresent() && wouldLoseNeededData(input, m.id()))
            .filter(m -> !input.runsDesiredRevision(m))
            .map(m -> input.podName(m.id()))
            .toList();
    return Optional.of(
            "without a quorum, the operator does not replace outdated pods (%s), because they would lose their ephemeral data or a terminating PVC"
                .formatted(String.join(", ", kept)))
        .filter(_ -> !kept.isEmpty());
  }

  private static Optional<Action> replacement(PlanInput input, MemberId id, PodFacts pod) {
    return findReplacementReason(input, id, pod)
        .map(message -> Action.DeletePod.of(id, pod, Reason.HEALING, message));
  }

  private static Optional<String> findReplacementReason(
      PlanInput input, MemberId id, PodFacts pod) {
    if (pod.isInTerminalPhase()) {
      return Optional.of(
          "the pod has terminated: " + pod.startDelay().problem().orElse("no reason reported"));
    }
    if (pod.startDelay().injectedInitContainer().isPresent()
        || input.state().member(id).serving().isPresent()) {
      return Optional.empty();
    }
    var desired = input.desired().revisions().forMember(id);
    boolean outdated =
        desired.isPresent()
            && input.desired().revisions().acceptedFor(id.role()).noneMatch(pod::runsRevision);
    return outdated
            && !awaitsContainerRestart(input, pod)
            && !PendingTemplate.protects(input, id)
            && isStuck(input, id, pod)
            && !wouldLoseNeededData(input, id)
        ? Optional.of(
            "the pod %s the outdated revision %s; the current revision is %s"
                    .formatted(describeWait(input, id), pod.describeRevision(), desired.get())
                + RevisionChange.of(input.state().member(id), input.desired().revisions())
                    .map(change -> ", because " + change.describe())
                    .orElse(""))
        : Optional.empty();
  }

  private static String describeWait(PlanInput input, MemberId id) {
    return input.state().waitsToJoin(id) ? "waits to join, but has" : "is stuck on";
  }

  /**
   * Ephemeral data or a terminating PVC outlives a container restart, but not the pod. A voter that
   * starts empty cannot vote until a leader has sent it the data, so without a quorum only the old
   * pod can help.
   */
  private static boolean wouldLoseNeededData(PlanInput input, MemberId id) {
    return (input.ensemble().hasEphemeralStorage() || input.state().member(id).losesPvcWithPod())
        && id.role() == Role.VOTER
        && input.formationState().isFormed()
        && !input.quorum().isAvailable();
  }

  /**
   * A pod that is not running is replaced even while another pod is terminating, because
   * termination never completes on a lost node.
   */
  private static boolean isStuck(PlanInput input, MemberId id, PodFacts pod) {
    if (!isRunning(pod)) {
      return !hasExitedWithin(RESTART_GRACE_PERIOD, input, pod) || isSafeToRecreate(input, id);
    }
    return !isAnyPodTerminating(input)
        && ((hasNeverServed(input, id, pod) && isSafeToRecreate(input, id))
            || cannotRejoin(input, id, pod));
  }

  /**
   * A server that has served can keep running without ever syncing again, for example if its own
   * log has a record above its size limit. The quorum works without it, but no rolling restart
   * starts until it is back.
   */
  private static boolean cannotRejoin(PlanInput input, MemberId id, PodFacts pod) {
    return input.quorum().canCommitWrites()
        && !pod.ready()
        && input.state().member(id).isElecting()
        && pod.serverUnreadySince()
            .filter(since -> since.plus(RESTART_GRACE_PERIOD).isBefore(input.state().now()))
            .isPresent()
        && (isSafeToRecreate(input, id) || isTemplateProven(input, id));
  }

  private static boolean isAnyPodTerminating(PlanInput input) {
    return input.health().values().stream().anyMatch(h -> h.reason() == Reason.POD_TERMINATING);
  }

  /**
   * The server may have been serving until it exited, so its old template may be better than the
   * new one.
   */
  private static boolean hasExitedWithin(Duration period, PlanInput input, PodFacts pod) {
    var exit = pod.latestExit();
    return exit.isPresent()
        && pod.serverUnreadySince()
            .or(() -> exit.flatMap(Exit::finishedAt))
            .filter(since -> since.plus(period).isAfter(input.state().now()))
            .isPresent();
  }

  /** One exit of a container must not apply a change that the user or a canary may hold back. */
  public static boolean awaitsContainerRestart(PlanInput input, PodFacts pod) {
    var rollout = input.ensemble().rollout();
    boolean mayBeHeld =
        rollout.paused()
            || rollout.canarySoakSeconds() > 0
            || !rollout.windows().isOpen(input.state().now())
            || input.ensemble().approval().required();
    var grace = isRunning(pod) ? LOADING_GRACE_PERIOD : RESTART_GRACE_PERIOD;
    return mayBeHeld && input.quorum().isAvailable() && hasExitedWithin(grace, input, pod);
  }

  private static boolean isRunning(PodFacts pod) {
    return pod.ready() || pod.container() instanceof ContainerState.Running;
  }

  /**
   * Requires evidence from both the kubelet and the server, so that a member that only the operator
   * cannot reach is not deleted.
   */
  private static boolean hasNeverServed(PlanInput input, MemberId id, PodFacts pod) {
    return !pod.ready()
        && !pod.process().wasReadySinceStart()
        && (input.state().member(id).isElecting()
            || pod.container().equals(new ContainerState.Running(false)));
  }

  /**
   * The server may be loading data or electing, so the quorum must not depend on it: either all
   * other voters are synced, or the ensemble has never formed. Without a quorum, another member
   * must have served on the new template, because a change made during an outage could otherwise
   * break one member after another.
   */
  private static boolean isSafeToRecreate(PlanInput input, MemberId id) {
    if (!input.formationState().isFormed()) {
      return true;
    }
    return input.quorum().isAvailable()
        ? Set.of(id).containsAll(input.quorum().unsyncedVoters())
        : isTemplateProven(input, id) || differsOnlyInAddresses(input, id);
  }

  /** The new pod has the same settings as the old one, so it cannot break anything. */
  private static boolean differsOnlyInAddresses(PlanInput input, MemberId id) {
    var desired = input.desired().revisions().forMember(id);
    return input
        .pod(id)
        .flatMap(PodFacts::revision)
        .equals(desired.map(hash -> Revision.parse(hash).withStaleAddresses(true)));
  }

  private static boolean isTemplateProven(PlanInput input, MemberId id) {
    return input.state().members().values().stream()
        .anyMatch(m -> !m.id().equals(id) && hasServedOnDesiredRevision(input, m));
  }

  private static boolean hasServedOnDesiredRevision(PlanInput input, ObservedMember member) {
    return input.runsDesiredRevision(member)
        && member.pod().filter(facts -> facts.process().wasReadySinceStart()).isPresent();
  }
}
