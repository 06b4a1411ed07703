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

  /**
   * Expands a volume instead of only waiting for an unsynced member: first that member's volume,
   * and then those of serving members that are filling up.
   */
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
    var volumes = expansion.volumes();
    return Stream.concat(
            volumes.stream().filter(volume -> !input.isServing(volume.member())),
            volumes.stream().filter(volume -> AutomaticExpansion.isFilling(volume, input.recent())))
        .filter(volume -> input.health().containsKey(volume.member()))
        .filter(expansion::needsNewRequest)
        .map(expansion::expand);
  }
}
