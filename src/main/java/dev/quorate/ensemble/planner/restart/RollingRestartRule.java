package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.BegunRollout;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.AddMemberRule;
import dev.quorate.ensemble.planner.membership.BrokenPods;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.planner.volume.TerminatingPvcs;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Restarts one member whose pod is outdated. Observers restart first, then followers, and the
 * leader last, so that a rolling restart costs one election (invariant I6). The rule reads the next
 * member from the pods in each reconciliation, so a newer change can supersede a rolling restart at
 * any point (invariant I9).
 *
 * <p>Although members are outdated, the rule yields to the later rules in these cases:
 *
 * <ul>
 *   <li>A member is joining. It finishes first.
 *   <li>There are two voters, which tolerate no failure. A third one joins first.
 *   <li>A restore or recovery still waits for its second voter.
 *   <li>The only voter would lose its data, and the spec asks for more voters. They copy it first.
 * </ul>
 *
 * <p>It waits if an updated member runs the wrong version, if the only voter would lose its data
 * and stays alone, if the rollout is paused, or if the {@link RestartGate} is closed. The restart
 * of a broken member is a repair, which skips the pause and the disruption policy.
 */
public record RollingRestartRule(RestartGate gate) implements PlanningRule {
  private static final Duration MAX_RECONNECT_TIME = Duration.ofMinutes(1);

  @Override
  public RuleResult evaluate(PlanInput input) {
    if (isMemberJoining(input)
        || toleratesNoFailure(input)
        || RecoveryRule.awaitsSecondVoter(input)) {
      return RuleResult.notApplicable();
    }
    var mismatches = findVersionMismatches(input);
    var outdated = outdatedMembersInOrder(input);
    if (outdated.isEmpty() || !mismatches.isEmpty()) {
      return RuleResult.waitIfBlocked(mismatches);
    }
    // New members copy the data, after which the first one can restart without losing it.
    return restartWouldLoseData(input) && input.ensemble().voters() > 1
        ? RuleResult.notApplicable()
        : restartOrWait(input, outdated);
  }

  private static List<MemberId> outdatedMembersInOrder(PlanInput input) {
    return input.state().members().values().stream()
        .filter(member -> input.committedConfig().server(member.id()).isPresent())
        .filter(member -> MemberAvailability.restartReason(input, member).isPresent())
        .map(ObservedMember::id)
        .sorted(restartOrder(input))
        .toList();
  }

  /** The members whose restart disturbs the least come first. False sorts before true. */
  private static Comparator<MemberId> restartOrder(PlanInput input) {
    Comparator<MemberId> observersFirst = Comparator.comparing(id -> id.role() == Role.VOTER);
    Comparator<MemberId> unsyncedFirst =
        Comparator.comparing(id -> input.health().get(id).isSynced());
    Comparator<MemberId> withoutClientsFirst =
        Comparator.comparing(
            id -> !MemberAvailability.servesNoClients(input, input.state().member(id)));
    Comparator<MemberId> leaderLast = Comparator.comparing(input::isLeader);
    Comparator<MemberId> lowestIdFirst = Comparator.naturalOrder();
    // Observers that skip TLS stages could not connect to the voter until it has done the same.
    boolean skipsTlsStages = input.topology().security().has(Security.Flag.SKIPS_TLS_STAGES);
    return (skipsTlsStages ? observersFirst.reversed() : observersFirst)
        .thenComparing(unsyncedFirst)
        .thenComparing(withoutClientsFirst)
        .thenComparing(leaderLast)
        .thenComparing(lowestIdFirst);
  }

  /**
   * A new voter whose turn has come, or a new observer that has synced, joins before any member
   * restarts.
   */
  private static boolean isMemberJoining(PlanInput input) {
    return MembershipDiff.of(Role.VOTER, input.committedConfig(), input.ensemble())
            .isJoinInProgress(input.state())
        || MembershipDiff.nextJoiner(input.committedConfig(), input.ensemble())
            .filter(joiner -> AddMemberRule.prepareJoiner(input, joiner).isEmpty())
            .isPresent();
  }

  /** An ensemble of two voters needs both, so a third voter joins before they restart. */
  private static boolean toleratesNoFailure(PlanInput input) {
    return input.committedConfig().voters().size() > 1
        && input.quorum().areAllVotersSynced()
        && input.quorum().tolerableFailures() == 0;
  }

  private static boolean restartWouldLoseData(PlanInput input) {
    var voters = input.committedConfig().voters();
    return voters.size() == 1
        && (input.ensemble().hasEphemeralStorage()
            || input.state().member(voters.first()).losesPvcWithPod());
  }

  private RuleResult restartOrWait(PlanInput input, List<MemberId> outdated) {
    var next = outdated.getFirst();
    var blockers = new ArrayList<Blocker>();
    if (next.role() == Role.VOTER && restartWouldLoseData(input)) {
      blockers.add(
          Blocker.of(
              Reason.RESTART_WOULD_LOSE_DATA, input.podName(next), describeDataLoss(input, next)));
    }
    if (input.ensemble().rollout().paused() && !isBroken(input, next)) {
      blockers.add(
          Blocker.of(
              Reason.ROLLOUT_PAUSED,
              input.podName(next),
              "spec.rollout.paused is true; set it to false to continue the rolling restart"
                  + BegunRollout.describe(input.state())
                      .map("; %s; to revert it, restore the previous spec"::formatted)
                      .orElse("")));
    }
    var closedGate = gate.findBlocker(input, next);
    closedGate.map(Named::value).ifPresent(blockers::add);
    return blockers.isEmpty()
        ? restart(input, outdated)
        : waitFor(input, outdated, blockers, closedGate.map(Named::name));
  }

  private static String describeDataLoss(PlanInput input, MemberId onlyVoter) {
    return input.ensemble().hasEphemeralStorage()
        ? "it is the only voter and has ephemeral storage, so a restart would delete all data; revert"
            + " the change or remove the annotation that requests the restart, set spec.replicas to 3,"
            + " or delete the ZookeeperCluster and create it again to start empty"
        : "it is the only voter and has a terminating PVC, so a restart would delete all data; "
            + TerminatingPvcs.remedy(
                input.ensemble(), input.state(), input.state().member(onlyVoter));
  }

  private static RuleResult waitFor(
      PlanInput input,
      List<MemberId> outdated,
      List<Blocker> blockers,
      Optional<String> closedGate) {
    String scaleUp =
        MembershipDiff.nextJoiner(input.committedConfig(), input.ensemble()).isPresent()
            ? "; new members join after the rolling restart"
            : "";
    var stage =
        stage(input, outdated, blockers.getFirst().fullMessage() + scaleUp)
            .withDecidedBy(closedGate.stream().toList());
    boolean onlyCanarySoaks = blockers.stream().allMatch(b -> b.reason() == Reason.CANARY_SOAKING);
    return CanaryCheck.findFor(input, outdated.getFirst())
        .filter(_ -> onlyCanarySoaks)
        .<RuleResult>map(canaryCheck -> new RuleResult.Held(stage, blockers, canaryCheck.soakEnd()))
        .orElseGet(() -> new RuleResult.Wait(stage, blockers));
  }

  private static RuleResult restart(PlanInput input, List<MemberId> outdated) {
    var next = outdated.getFirst();
    var member = input.state().member(next);
    var pod = member.pod().orElseThrow();
    String description =
        "restarting %s: %s"
            .formatted(
                pod.name(),
                MemberAvailability.restartReason(input, member).orElseThrow().message());
    boolean outage = next.role() == Role.VOTER && input.committedConfig().voters().size() == 1;
    var stage = stage(input, outdated, description);
    var evict = Action.EvictPod.of(next, pod, outage, description);
    return isBroken(input, next)
        ? new RuleResult.Act(stage, evict)
        : new RuleResult.Disrupt(stage, evict);
  }

  /**
   * The restart of a broken member is a repair. A working one also stops serving in an election.
   */
  private static boolean isBroken(PlanInput input, MemberId id) {
    var pod = input.pod(id).orElseThrow();
    var limit = input.state().now().minus(MAX_RECONNECT_TIME);
    return !input.isServing(id)
        && !BrokenPods.awaitsContainerRestart(input, pod)
        && !PendingTemplate.protects(input, id)
        && (!pod.process().wasReadySinceStart()
            || pod.serverUnreadySince().filter(limit::isAfter).isPresent());
  }

  private static Stage stage(PlanInput input, List<MemberId> outdated, String description) {
    return input.stage(
        Reason.RESTARTING_MEMBERS,
        "%d of %d members still have to restart; %s"
            .formatted(outdated.size(), input.committedConfig().servers().size(), description));
  }

  /**
   * Detects members that run the desired revision but a ZooKeeper version other than {@code
   * spec.version}, which means that the image does not match the spec.
   */
  public static List<Blocker> findVersionMismatches(PlanInput input) {
    return input.state().members().values().stream()
        .filter(input::runsDesiredRevision)
        .flatMap(member -> findVersionMismatch(input, member).stream())
        .toList();
  }

  private static Optional<Blocker> findVersionMismatch(PlanInput input, ObservedMember member) {
    var desired = input.ensemble().version();
    return member
        .serving()
        .flatMap(s -> ZooKeeperVersion.parse(s.version()))
        .filter(running -> !running.equals(desired))
        .map(running ->
            Blocker.of(
                Reason.VERSION_MISMATCH,
                input.podName(member.id()),
                "spec.version is %s, but the image contains ZooKeeper %s; correct spec.version or spec.image"
                    .formatted(desired, running)));
  }
}
