package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Expands a volume that is smaller than the spec requires, even while the planner waits for
 * something else. The disk may be full, and raising the request of a PVC does not disturb any
 * member.
 */
public final class UrgentExpansion {
  private UrgentExpansion() {}

  /** Expands the volume of an unsynced member instead of only waiting for that member. */
  public static Optional<RuleResult> expandForUnsyncedMember(PlanInput input, Stage stage) {
    return VolumeExpansion.all(input)
        .filter(expansion -> expansion.findViolations().isEmpty())
        .flatMap(expansion -> pendingExpansions(input, expansion))
        .findFirst()
        .map(action -> new RuleResult.Act(stage, action));
  }

  /**
   * Expands the next volume while another rule waits. All voters must be synced, because a failed
   * expansion could otherwise cost the quorum.
   */
  public static Optional<RuleResult.Disrupt> expandWhileWaiting(
      PlanInput input, RuleResult result) {
    return waitingStage(result)
        .filter(_ -> input.quorum().areAllVotersSynced() && input.areManagedVotersSynced())
        .flatMap(stage ->
            new VolumeExpansionRule().evaluate(input)
                    instanceof RuleResult.Disrupt(Stage _, Action.GrowClaim action)
                ? Optional.of(new RuleResult.Disrupt(stage, action))
                : Optional.empty());
  }

  private static Optional<Stage> waitingStage(RuleResult result) {
    return switch (result) {
      case RuleResult.Wait wait -> Optional.of(wait.stage());
      case RuleResult.Held held -> Optional.of(held.stage());
      default -> Optional.empty();
    };
  }

  private static Stream<Action> pendingExpansions(PlanInput input, VolumeExpansion expansion) {
    return expansion.volumes().stream()
        .filter(v -> input.health().containsKey(v.member()) && !input.isServing(v.member()))
        .filter(expansion::needsNewRequest)
        .map(expansion::expand);
  }
}
