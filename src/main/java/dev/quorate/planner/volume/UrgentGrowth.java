package dev.quorate.planner.volume;

import dev.quorate.facts.VolumeFacts;
import dev.quorate.plan.Action;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.RuleResult;
import dev.quorate.plan.Stage;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Is there a member that has less room than the specification gives it? Its disk may be full, and a
 * larger claim disturbs nobody; so it is not kept waiting for something else.
 */
public final class UrgentGrowth {
  private UrgentGrowth() {}

  /** Instead of waiting for members that are away. */
  public static Optional<RuleResult> make(PlanInput input, Stage stage) {
    return ClaimTemplates.all(input)
        .map(templates -> new VolumeGrowth(input, templates))
        .filter(growth -> growth.refused().isEmpty())
        .flatMap(growth -> larger(input, growth))
        .findFirst()
        .map(grow -> new RuleResult.Act(stage, grow));
  }

  /**
   * While something else is waited for, the next volume grows. Not while a voter is away: a growth
   * that goes wrong could then take the quorum.
   */
  public static Optional<RuleResult.Begin> meanwhile(PlanInput input, RuleResult result) {
    return waitsAt(result)
        .filter(_ -> input.state().quorum().isWhole() && input.oursAreSynced())
        .flatMap(stage ->
            new VolumeRule().evaluate(input)
                    instanceof RuleResult.Begin(Stage _, Action.GrowClaim grow)
                ? Optional.of(new RuleResult.Begin(stage, grow))
                : Optional.empty());
  }

  private static Optional<Stage> waitsAt(RuleResult result) {
    return switch (result) {
      case RuleResult.Wait wait -> Optional.of(wait.stage());
      case RuleResult.Held held -> Optional.of(held.stage());
      default -> Optional.empty();
    };
  }

  private static Stream<Action> larger(PlanInput input, VolumeGrowth growth) {
    return growth.volumes().stream()
        .filter(volume -> isAway(input, volume))
        .filter(growth::needsNewRequest)
        .map(growth::grow);
  }

  private static boolean isAway(PlanInput input, VolumeFacts volume) {
    var health = input.health().get(volume.member());
    return health != null && !health.isSynced();
  }
}
