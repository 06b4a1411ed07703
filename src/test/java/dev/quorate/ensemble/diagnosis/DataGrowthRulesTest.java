package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import org.junit.jupiter.api.Test;

/** Tests the rules that warn before the data outgrows the heap or {@code initLimit}. */
class DataGrowthRulesTest {
  private static EnsembleSampleBuilder inOneGibibyteOfHeap(int znodes, int watches) {
    return EnsembleSampleBuilder.healthy()
        .withMetric(DiagnosticMetric.OLD_HEAP_LARGEST, 1 << 30)
        .withMetric(DiagnosticMetric.ZNODES, znodes)
        .withMetric(DiagnosticMetric.DATA_BYTES, 330.0 * znodes)
        .withMetric(DiagnosticMetric.WATCHES, watches);
  }

  private static Evaluation heapFilling(EnsembleSampleBuilder before, EnsembleSampleBuilder now) {
    return RuleEvaluations.evaluate("HeapFilling", before, now, 1);
  }

  private static void assertEvidenceEndsWith(Evaluation evaluation, String text) {
    assertThat(evaluation)
        .isInstanceOfSatisfying(
            Evaluation.Match.class, match -> assertThat(match.evidence()).endsWith(text));
  }

  @Test
  void growingDataIsReportedAtASizeThatIsHarmlessWithoutGrowth() {
    var now = inOneGibibyteOfHeap(700_000, 0);
    assertThat(heapFilling(now, now)).isEqualTo(Evaluation.noMatch());
    assertEvidenceEndsWith(
        heapFilling(inOneGibibyteOfHeap(550_000, 0), now), "recommended memory: 4Gi");
  }

  @Test
  void watchesCountButTheirGrowthIsNotExtrapolated() {
    var before = inOneGibibyteOfHeap(700_000, 0);
    assertThat(heapFilling(before, inOneGibibyteOfHeap(700_000, 400_000)))
        .isEqualTo(Evaluation.noMatch());
    assertThat(heapFilling(before, inOneGibibyteOfHeap(700_000, 900_000)))
        .isInstanceOf(Evaluation.Match.class);
  }

  @Test
  void shortInitLimitIsReportedBeforeAnySyncWasSlow() {
    var sample =
        EnsembleSampleBuilder.healthy()
            .withState(states -> states.data(3_000_000, 8000, 12_000))
            .withMetric(DiagnosticMetric.SYNC_TIME, 100)
            .withMetric(DiagnosticMetric.SYNC_COUNT, 1)
            .withEffectiveSetting("tickTime", "2000")
            .withEffectiveSetting("initLimit", "10");
    assertEvidenceEndsWith(
        RuleEvaluations.evaluate("SlowSync", sample, 1), "recommended initLimit: 40");
  }
}
