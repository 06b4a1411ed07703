package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.membership.MemberRemoval;
import dev.quorate.ensemble.planner.restart.MemberAvailability;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The steps that {@link DataRepairRule} and {@link ReplaceMemberRule} share to remove a member from
 * the configuration temporarily, so that it rejoins with fresh data. They apply only while every
 * other voter is synced (invariant I1): the ensemble then has all data without this member, and its
 * fault tolerance does not drop.
 */
final class RejoinSteps {
  private RejoinSteps() {}

  /**
   * Returns the step for the first member that has one, whose pod is not terminating and that the
   * ensemble can do without. Divergent members are first, then those without clients, and the
   * leader is last (invariant I6).
   */
  static RuleResult findFirstStep(
      PlanInput input, Function<ObservedMember, Optional<RuleResult>> step) {

    var quarantine = input.state().memberRecords().quarantine();
    return input.state().members().values().stream()
        .sorted(
            Comparator.comparing((ObservedMember m) -> input.isLeader(m.id()))
                .thenComparing(m -> !quarantine.isDivergent(m.id()))
                .thenComparing(m -> input.isServing(m.id()))
                .thenComparing(m -> !MemberAvailability.servesNoClients(input, m)))
        .filter(m -> input.ensemble().desiredIds(m.id().role()).contains(m.id()))
        .filter(m -> !input.quorum().external().contains(m.id()))
        .filter(m -> m.pod().filter(pod -> !pod.terminating()).isPresent())
        .filter(m -> othersAreSynced(input, m.id()))
        .flatMap(m -> step.apply(m).stream())
        .findFirst()
        .orElse(RuleResult.notApplicable());
  }

  private static boolean othersAreSynced(PlanInput input, MemberId id) {
    SortedSet<MemberId> others = new TreeSet<>(input.committedConfig().voters());
    others.remove(id);
    return input.quorum().synced().containsAll(others)
        && others.stream()
            .filter(other -> !input.quorum().external().contains(other))
            .allMatch(other -> input.health().get(other).isSynced());
  }

  static boolean isConfigured(PlanInput input, ObservedMember member) {
    return input.committedConfig().server(member.id()).isPresent();
  }

  static RuleResult.Act removeTemporarily(
      PlanInput input, ObservedMember member, Reason reason, String detail) {
    String message =
        "%s leaves the ensemble temporarily: %s".formatted(input.podName(member.id()), detail);
    return act(input, reason, message, MemberRemoval.of(input, member.id(), message));
  }

  static RuleResult.Act act(PlanInput input, Reason reason, String message, Action action) {
    return new RuleResult.Act(input.stage(reason, message), action);
  }

  static RuleResult waitResult(PlanInput input, Reason reason, String name, String detail) {
    return RuleResult.waitFor(input.stage(reason, detail), reason, name, detail);
  }
}
