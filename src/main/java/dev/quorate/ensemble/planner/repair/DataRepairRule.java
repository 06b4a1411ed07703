package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.volume.PvcRecords;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.util.Optional;

/**
 * Repairs a member that cannot sync with its current data, or an observer with divergent data. The
 * repair is recorded in an annotation on the member's PVC, and the member leaves the configuration.
 * In a new pod, it sets its data aside (moves it to a separate directory on the volume), copies the
 * leader's data and rejoins.
 */
public final class DataRepairRule implements PlanningRule {
  /** If a member breaks again within this time, its data is not the cause. */
  static final Duration MIN_REPAIR_INTERVAL = Duration.ofHours(1);

  @Override
  public RuleResult evaluate(PlanInput input) {
    if (DivergenceGate.isDisputed(input)) {
      return RuleResult.notApplicable();
    }
    return RejoinSteps.findFirstStep(
        input,
        member ->
            RejoinSteps.isConfigured(input, member)
                ? startRepair(input, member)
                : setDataAside(input, member));
  }

  private static Optional<RuleResult> setDataAside(PlanInput input, ObservedMember member) {
    String message =
        input.podName(member.id())
            + " has left the ensemble for repair; its new pod sets the old"
            + " data aside and copies the leader's data";
    return member.isInRepair()
        ? Optional.of(recreatePod(input, member, message))
        : Optional.empty();
  }

  private static Optional<RuleResult> startRepair(PlanInput input, ObservedMember member) {
    var timeout = Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
    var leader = input.quorum().knownLeader().flatMap(input::pod);
    var leaderSince = leader.flatMap(pod -> pod.readiness().readySince());
    return DataDamageCheck.findDamage(member, leaderSince, input.state().now(), timeout)
        .or(() -> findDivergence(input, member))
        .map(damage -> repair(input, member, damage));
  }

  /** The replacement of a divergent voter is the user's decision (decision 26). */
  private static Optional<String> findDivergence(PlanInput input, ObservedMember member) {
    return member.id().role() == Role.OBSERVER
            && input.recent().dataComparison().provesDivergenceOf(member)
        ? Optional.of("its data differs from that of the majority of the voters")
        : Optional.empty();
  }

  private static RuleResult repair(PlanInput input, ObservedMember member, String damage) {
    if (member.pvc().isEmpty()) {
      return recreatePod(
          input, member, damage + "; recreating the pod discards its ephemeral data");
    }
    var pvc = member.pvc().get();
    if (member.isInRepair()) {
      return RejoinSteps.removeTemporarily(input, member, Reason.REPAIRING_MEMBER, damage);
    }
    return pvc.repair()
        .filter(last -> last.startedAt().plus(MIN_REPAIR_INTERVAL).isAfter(input.state().now()))
        .map(last -> waitAfterFailedRepair(input, member, last, damage))
        .orElseGet(() -> markForRepair(input, member, pvc, damage));
  }

  private static RuleResult waitAfterFailedRepair(
      PlanInput input, ObservedMember member, RepairMark last, String damage) {
    String name = input.podName(member.id());
    String message =
        "%s: %s, although the member was repaired at %s; check its disk, or replace its volumes: %s"
            .formatted(name, damage, last.startedAt(), input.replaceCommand(member.id()));
    return RejoinSteps.waitResult(input, Reason.REPAIR_FAILED, name, message);
  }

  private static RuleResult markForRepair(
      PlanInput input, ObservedMember member, DataPvcFacts pvc, String damage) {
    var uid = member.pod().map(PodFacts::uid).orElseThrow();
    return RejoinSteps.act(
        input,
        Reason.REPAIRING_MEMBER,
        "%s needs repair: %s".formatted(input.podName(member.id()), damage),
        PvcRecords.withRepairMark(pvc, new RepairMark(uid, input.state().now())));
  }

  private static RuleResult recreatePod(PlanInput input, ObservedMember member, String message) {
    var pod = member.pod().orElseThrow();
    return RejoinSteps.act(
        input,
        Reason.REPAIRING_MEMBER,
        message,
        Action.DeletePod.of(member.id(), pod, Reason.REPAIRING_MEMBER, message));
  }
}
