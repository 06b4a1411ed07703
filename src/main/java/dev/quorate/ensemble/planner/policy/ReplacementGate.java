package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.repair.DivergenceGate;
import dev.quorate.ensemble.planner.restart.MemberAvailability;
import dev.quorate.ensemble.planner.restart.RestartGate;
import dev.quorate.ensemble.planner.restart.RollingRestartRule;
import dev.quorate.ensemble.planner.volume.VolumeExpansionRule;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * Holds a replacement or a file system resize wherever a rolling restart would wait, because both
 * give one member after another a new pod. A member without clients loses none, and different data
 * is settled only by a replacement, so neither waits.
 */
public record ReplacementGate(RestartGate restartGate) implements DisruptionPolicy.Gate {
  @Override
  public Optional<DisruptionBlocker> findBlocker(PlanInput input, RuleResult.Disrupt disruption) {
    var reason = disruption.stage().reason();
    return disruption
        .action()
        .onlyMember()
        .filter(_ -> reason == Reason.REPLACING_MEMBER || reason == Reason.GROWING_VOLUMES)
        .filter(_ -> DivergenceGate.findBlocker(input).isEmpty())
        .filter(id -> !MemberAvailability.servesNoClients(input, input.state().member(id)))
        .flatMap(id -> findFailedCheck(input, id))
        .map(failed ->
            new DisruptionBlocker(failed.value(), input.state().now(), Optional.of(failed.name())));
  }

  private Optional<Named<Blocker>> findFailedCheck(PlanInput input, MemberId id) {
    var violations = VolumeExpansionRule.findViolations(input);
    var mismatches = RollingRestartRule.findVersionMismatches(input);
    return first("VolumeExpansionRule.findViolations", violations)
        .or(() -> first("RollingRestartRule.findVersionMismatches", mismatches))
        .or(() -> restartGate.findBlocker(input, id));
  }

  private static Optional<Named<Blocker>> first(String check, List<Blocker> blockers) {
    return blockers.stream().findFirst().map(blocker -> new Named<>(check, blocker));
  }
}
