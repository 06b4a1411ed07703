package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.ConsecutiveSamples;
import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a rule fires, when it clears, and which evidence is reported in between. */
class RuleStateTest {
  private static final ConsecutiveSamples THREE_TO_FIRE_TWO_TO_CLEAR =
      new ConsecutiveSamples(3, 2, 0, Duration.ZERO, false);
  private static final Evaluation MATCH = Evaluation.match(Severity.WARNING, "slow", "slow: 7 ms");

  private RuleState state = RuleState.INACTIVE;
  private ConsecutiveSamples required = THREE_TO_FIRE_TWO_TO_CLEAR;
  private int samples;

  private RuleStateTest evaluate(Evaluation... evaluations) {
    for (Evaluation evaluation : evaluations) {
      state = state.next(evaluation, ObservedStates.NOW.plusSeconds(samples++), required);
    }
    return this;
  }

  private Optional<String> reportedEvidence() {
    return state.reported().map(Evaluation.Match::evidence);
  }

  @Test
  void ruleFiresAfterEnoughConsecutiveMatches() {
    assertThat(evaluate(MATCH, MATCH).reportedEvidence()).isEmpty();
    assertThat(evaluate(MATCH).reportedEvidence()).contains("slow: 7 ms");
    assertThat(state.firstMatchAt()).contains(ObservedStates.NOW);
  }

  @Test
  void oneGoodSampleResetsThePendingCount() {
    assertThat(evaluate(MATCH, MATCH, Evaluation.noMatch(), MATCH, MATCH).reportedEvidence())
        .isEmpty();
    assertThat(evaluate(MATCH).reportedEvidence()).isPresent();
    assertThat(state.firstMatchAt()).contains(ObservedStates.NOW.plusSeconds(3));
  }

  @Test
  void unknownResultNeitherFiresNorClears() {
    assertThat(
            evaluate(MATCH, MATCH, Evaluation.unknown(), Evaluation.unknown()).reportedEvidence())
        .isEmpty();
    assertThat(evaluate(MATCH).reportedEvidence()).isPresent();
    assertThat(
            evaluate(Evaluation.noMatch(), Evaluation.unknown(), Evaluation.unknown())
                .reportedEvidence())
        .isPresent();
    assertThat(evaluate(Evaluation.noMatch()).reportedEvidence()).isEmpty();
  }

  @Test
  void ruleClearsAfterEnoughConsecutiveGoodSamples() {
    evaluate(MATCH, MATCH, MATCH);
    assertThat(evaluate(Evaluation.noMatch(), MATCH, Evaluation.noMatch()).reportedEvidence())
        .isPresent();
    assertThat(evaluate(Evaluation.noMatch()).state).isEqualTo(RuleState.INACTIVE);
  }

  @Test
  void changedValueKeepsTheReportedEvidence() {
    evaluate(MATCH, MATCH, MATCH, Evaluation.match(Severity.WARNING, "slow", "slow: 9 ms"));
    assertThat(reportedEvidence()).contains("slow: 7 ms");
  }

  @Test
  void changedKindOrSeverityUpdatesTheEvidence() {
    evaluate(MATCH, MATCH, MATCH, Evaluation.match(Severity.WARNING, "gone", "gone"));
    assertThat(reportedEvidence()).contains("gone");
    evaluate(Evaluation.match(Severity.CRITICAL, "gone", "gone for good"));
    assertThat(reportedEvidence()).contains("gone for good");
  }

  /** Otherwise a value near the critical limit would be reported again after every sample. */
  @Test
  void criticalIsDowngradedOnlyAfterConsecutiveMilderSamples() {
    var worst = Evaluation.match(Severity.CRITICAL, "slow", "slow: 99 ms");
    evaluate(worst, worst, worst, MATCH, worst, MATCH);
    assertThat(reportedEvidence()).contains("slow: 99 ms");
    assertThat(evaluate(MATCH).reportedEvidence()).contains("slow: 7 ms");
  }

  @Test
  void oneGoodSampleDoesNotResetTheEscalation() {
    required = new ConsecutiveSamples(1, 2, 4, Duration.ZERO, false);
    evaluate(MATCH, MATCH, MATCH, Evaluation.noMatch(), MATCH);
    assertThat(state.reported().orElseThrow().severity()).isEqualTo(Severity.CRITICAL);
  }

  @Test
  void persistentProblemEscalatesToCritical() {
    required = new ConsecutiveSamples(1, 2, 4, Duration.ZERO, false);
    evaluate(MATCH, MATCH, MATCH);
    assertThat(state.reported().orElseThrow().severity()).isEqualTo(Severity.WARNING);
    evaluate(MATCH);
    assertThat(state.reported().orElseThrow().severity()).isEqualTo(Severity.CRITICAL);
  }
}
