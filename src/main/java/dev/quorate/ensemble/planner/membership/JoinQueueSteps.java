package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.desired.pod.JoinQueueTemplate;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the changes of the {@link JoinQueue}. The new pods of a role are created together, because
 * each may wait minutes for a node and a volume. Their servers start one at a time, each after the
 * checks of the disruption policy, so that the leader sends only one snapshot at a time.
 */
public final class JoinQueueSteps {
  private static final int MIN_FAULT_TOLERANT_VOTERS = 3;
  private static final Set<Reason> ROLLING_RESTART =
      Set.of(Reason.RESTARTING_MEMBERS, Reason.VERSION_MISMATCH);

  private JoinQueueSteps() {}

  /** Returns the action that lets the joiner start, and queues the members that follow it. */
  static Action.AddPod start(PlanInput input, MemberId joiner, String message) {
    var state = input.state();
    var records = input.topology().data().memberRecords();
    var waiting = new TreeMap<>(records.joinQueue().waitingPods());
    var startTimes = new TreeMap<>(records.joinQueue().startTimes());
    waiting.remove(joiner);
    if (state.waitsToJoin(joiner)) {
      startTimes.put(joiner, state.now().toString());
    }
    int replicas = Math.max(state.replicas(joiner.role()), state.numbering().ordinal(joiner) + 1);
    var following = findFollowingMembers(input, joiner.role(), replicas);
    following.forEach(id -> waiting.put(id, input.podName(id)));

    var set = StatefulSetScaling.withReplicas(joiner.role(), input, replicas + following.size());
    if (!following.isEmpty()) {
      set.getSpec().setTemplate(JoinQueueTemplate.applyTo(set.getSpec().getTemplate()));
    }
    var membership =
        Optional.of(records.with(new JoinQueue(waiting, startTimes)))
            .filter(updated -> !updated.equals(records))
            .map(updated ->
                new ConfigMapBuilder(input.desired().membership())
                    .removeFromData(records.toData())
                    .addToData(updated.toData())
                    .build());
    return new Action.AddPod(joiner, membership, set, message);
  }

  /** A StatefulSet has no gaps, so the list ends before the first member that cannot get a pod. */
  private static List<MemberId> findFollowingMembers(PlanInput input, Role role, int replicas) {
    return input.ensemble().desiredIds(role).stream()
        .limit(mayStopAtThreeVoters(input) ? MIN_FAULT_TOLERANT_VOTERS : Long.MAX_VALUE)
        .skip(replicas)
        .takeWhile(id ->
            input.committedConfig().server(id).isEmpty()
                && input.pod(id).isEmpty()
                && input.state().member(id).pvc().filter(DataPvcFacts::beingDeleted).isEmpty())
        .toList();
  }

  /** The way to three voters can be exempt from approvals and windows, but no further member is. */
  private static boolean mayStopAtThreeVoters(PlanInput input) {
    var ensemble = input.ensemble();
    return (RecoveryRule.awaitsSecondVoter(input) || input.quorum().hasTwoManagedVoters())
        && (ensemble.approval().required()
            || !ensemble.rollout().windows().isOpen(input.state().now()));
  }

  /**
   * Drops the entries that have served their purpose. A desired member without a pod keeps its
   * entry, because the cache may show the queue before it shows the scaled StatefulSet.
   *
   * @param listed the managed members of the membership ConfigMap
   */
  static JoinQueue prune(
      JoinQueue queue, Ensemble ensemble, ObservedState state, List<MemberId> listed) {
    var waiting = new TreeMap<>(queue.waitingPods());
    waiting.keySet().removeIf(id -> listed.contains(id) || !mayHavePod(ensemble, state, id));
    var startTimes = new TreeMap<>(queue.startTimes());
    startTimes
        .keySet()
        .removeIf(id ->
            state.member(id).pod().map(pod -> pod.ready() && listed.contains(id)).orElse(true));
    return new JoinQueue(waiting, startTimes);
  }

  private static boolean mayHavePod(Ensemble ensemble, ObservedState state, MemberId id) {
    return state.member(id).pod().isPresent()
        || state.isWithinReplicas(id)
        || (state.quorum().isAvailable() && ensemble.desiredIds(id.role()).contains(id));
  }

  /**
   * Puts off a member's turn by one reconciliation if this one records the previous join. A second
   * write of the membership ConfigMap would be rejected as a conflict.
   */
  public static RuleResult afterPreviousJoinIsRecorded(PlanInput input, RuleResult result) {
    return result.findAction().orElse(null) instanceof Action.AddPod add && isEarly(input, add)
        ? new RuleResult.Wait(result.findStage().orElseThrow(), List.of())
        : result;
  }

  private static boolean isEarly(PlanInput input, Action.AddPod add) {
    var state = input.state();
    var topology = input.topology();
    return state.waitsToJoin(add.member())
        && (!ServerLine.voterIds(state.recordedServers()).containsAll(topology.voterIds())
            || state.recordedServers().size() != topology.servers().size()
            || !state.memberRecords().equals(topology.data().memberRecords()));
  }

  /**
   * Removes the waiting pods while changes are held back, and keeps their PVCs. The PDB counts
   * these pods as unavailable, so they would block node drains, and the restart or replacement that
   * ends the hold. They stay during the short wait for a change slot, and on the way to three
   * voters.
   */
  public static Optional<RuleResult> removeWaitingPods(PlanInput input, RuleResult.Held held) {
    if (held.blockers().stream().anyMatch(blocker -> blocker.reason() == Reason.WAITING_FOR_TURN)
        || !input.quorum().isAvailable()
        || input.committedConfig().voters().size() < MIN_FAULT_TOLERANT_VOTERS) {
      return Optional.empty();
    }
    return Stream.of(Role.values())
        .flatMap(role -> scaleDown(input, role, "while changes are held back").stream())
        .findFirst();
  }

  /**
   * Deletes a queued pod that is no longer desired, if Kubernetes rejects the joiner's pod. The
   * queued pod may hold the quota that the joiner needs, and a StatefulSet deletes no pod while it
   * cannot create one.
   */
  static Optional<RuleResult> releaseQuota(PlanInput input, MemberId joiner) {
    var state = input.state();
    if (MemberHealthCheck.of(state.member(joiner), state).reason() != Reason.POD_REFUSED) {
      return Optional.empty();
    }
    return state.members().keySet().stream()
        .filter(id -> state.isQueued(id) && !state.isWithinReplicas(id))
        .filter(id -> input.committedConfig().server(id).isEmpty())
        .filter(id -> input.pod(id).filter(pod -> !pod.terminating()).isPresent())
        .findFirst()
        .map(id -> deleteSurplusPod(input, id));
  }

  private static RuleResult deleteSurplusPod(PlanInput input, MemberId id) {
    String message = input.podName(id) + " has not joined, and is no longer needed";
    return new RuleResult.Act(
        input.stage(Reason.REMOVING_MEMBER, message),
        Action.DeletePod.of(id, input.pod(id).orElseThrow(), Reason.REMOVING_MEMBER, message));
  }

  /**
   * Removes the waiting pods of voters before a rolling restart waits or restarts a member, because
   * the PDB would allow no restart with them. The restart that spreads the voters has the same
   * stage, and the same need.
   */
  public static RuleResult yieldToRollingRestart(PlanInput input, RuleResult result) {
    return result
        .findStage()
        .filter(stage -> ROLLING_RESTART.contains(stage.reason()))
        .flatMap(_ -> scaleDown(input, Role.VOTER, "before the rolling restart"))
        .orElse(result);
  }

  private static Optional<RuleResult> scaleDown(PlanInput input, Role role, String when) {
    var state = input.state();
    var listed = input.topology().servers().stream().map(ServerLine::id).toList();
    var removed =
        state.numbering().idsOfOrdinalRange(role, 0, state.replicas(role)).reversed().stream()
            .takeWhile(id -> state.waitsToJoin(id) && !listed.contains(id))
            .sorted()
            .toList();
    if (removed.isEmpty()) {
      return Optional.empty();
    }
    String message =
        removed.stream().map(input::podName).collect(Collectors.joining(", "))
            + " cannot join "
            + when;
    var set = StatefulSetScaling.withReplicas(role, input, state.replicas(role) - removed.size());
    return Optional.of(
        new RuleResult.Act(
            input.stage(Reason.ADDING_MEMBER, message),
            new Action.RemovePods(
                removed, Optional.empty(), set, ContactPoints.of(input), message)));
  }
}
