package dev.quorate.planner.repair;

import dev.quorate.facts.ClaimFacts;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.RepairMark;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.model.Role;
import dev.quorate.plan.Action;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.PlanningRule;
import dev.quorate.plan.RuleResult;
import dev.quorate.planner.volume.ClaimRecords;
import java.time.Duration;
import java.util.Optional;

/**
 * Is there a member that will not be synced with the data that it has? That is marked on its claim,
 * it leaves, and in a new pod it sets its data aside and joins again.
 */
public final class RepairRule implements PlanningRule {
  /** A member that breaks again sooner has another trouble than its data. */
  static final Duration NOT_AGAIN_WITHIN = Duration.ofHours(1);

  @Override
  public RuleResult evaluate(PlanInput input) {
    return Rejoin.first(
        input,
        member ->
            Rejoin.isListed(input, member) ? begin(input, member) : setDataAside(input, member));
  }

  private static Optional<RuleResult> setDataAside(PlanInput input, ObservedMember member) {
    return member
        .pod()
        .filter(_ -> member.isInRepair())
        .map(pod ->
            newPod(
                input,
                member,
                "%s left the configuration; in a new pod it sets its data aside and copies the leader's"
                    .formatted(pod.name())));
  }

  private static Optional<RuleResult> begin(PlanInput input, ObservedMember member) {
    var patience = Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
    var ledSince =
        input
            .state()
            .quorum()
            .leading()
            .filter(_ -> othersFollowLikeIt(input, member))
            .flatMap(leader -> input.state().member(leader).pod().flatMap(PodFacts::readySince));
    return Damage.of(member, ledSince, input.state().now(), patience)
        .map(damage ->
            member
                .claim()
                .map(claim -> repair(input, member, claim, damage))
                .orElseGet(() -> newPod(input, member, damage + "; its data goes with the pod")));
  }

  /** As long as no voter does well on its revision, a setting may keep it away, not its data. */
  private static boolean othersFollowLikeIt(PlanInput input, ObservedMember member) {
    var revision = member.pod().flatMap(PodFacts::revision);
    return member.id().role() == Role.OBSERVER
        || input.state().quorum().synced().stream()
            .map(input.state()::member)
            .anyMatch(other -> other.pod().flatMap(PodFacts::revision).equals(revision));
  }

  private static RuleResult repair(
      PlanInput input, ObservedMember member, ClaimFacts claim, String damage) {
    if (member.isInRepair()) {
      return Rejoin.leave(input, member, Reason.REPAIRING_MEMBER, damage);
    }
    return claim
        .repair()
        .filter(last -> last.at().plus(NOT_AGAIN_WITHIN).isAfter(input.state().now()))
        .map(last -> refuse(input, member, last, damage))
        .orElseGet(() -> mark(input, member, claim, damage));
  }

  private static RuleResult refuse(
      PlanInput input, ObservedMember member, RepairMark last, String damage) {
    String name = input.name(member.id());
    String why =
        "%s: %s, although it was repaired at %s; check its disk, or give it new volumes: kubectl annotate pod %s -n %s %s=true"
            .formatted(
                name,
                damage,
                last.at(),
                name,
                input.ensemble().names().namespace(),
                Labels.REPLACE);
    return Rejoin.wait(input, Reason.REPAIR_FAILED, name, why);
  }

  private static RuleResult mark(
      PlanInput input, ObservedMember member, ClaimFacts claim, String damage) {
    var uid = member.pod().map(PodFacts::uid).orElseThrow();
    return Rejoin.act(
        input,
        Reason.REPAIRING_MEMBER,
        "%s needs repair: %s".formatted(input.name(member.id()), damage),
        ClaimRecords.marked(claim, new RepairMark(uid, input.state().now())));
  }

  private static RuleResult newPod(PlanInput input, ObservedMember member, String why) {
    var pod = member.pod().orElseThrow();
    return Rejoin.act(
        input,
        Reason.REPAIRING_MEMBER,
        why,
        Action.DeletePod.of(member.id(), pod, Reason.REPAIRING_MEMBER, why));
  }
}
