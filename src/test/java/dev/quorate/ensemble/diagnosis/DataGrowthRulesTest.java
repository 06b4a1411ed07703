package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  private static EnsembleSampleBuilder reporting(String... metrics) {
    return EnsembleSampleBuilder.healthy(1)
        .withMntr(
            1,
            "zk_version\t3.9.6-0, built on 2026-01-01\nzk_server_state\tleader\nzk_znode_count\t6\n"
                + "zk_jvm_memory_bytes_max{area=\"heap\"}\t6.4E8\nzk_"
                + String.join("\nzk_", metrics)
                + "\n");
  }

  private static Evaluation heapFillingAfter(long large, long small, long reads) {
    return heapFilling(afterRequests(0, 0, 0), afterRequests(large, small, reads));
  }

  private static EnsembleSampleBuilder afterRequests(long large, long small, long reads) {
    return reporting(
        "jvm_memory_pool_bytes_max{pool=\"G1 Old Gen\"}\t6.4E8",
        "max_proposal_size\t600000",
        "bytes_received_count\t" + (600_000 * large + 100 * (small + reads)),
        "write_final_proc_time_ms_count\t" + (large + small),
        "read_final_proc_time_ms_count\t" + reads);
  }

  @Test
  void rewritingOneLargeZnodeIsReportedLongBeforeTheHeapIsFull() {
    assertThat(heapFillingAfter(80, 0, 0))
        .isInstanceOfSatisfying(
            Evaluation.Match.class,
            match -> assertThat(match.evidence()).contains("last 500 transactions", "586 KiB"));
    assertEvidenceEndsWith(heapFillingAfter(80, 0, 0), "recommended memory: 4Gi");
  }

  @ParameterizedTest
  @CsvSource({"5, 0, 0", "1000, 100000, 0", "1, 400, 10000000"})
  void largeWritesAreHarmlessIfFewOfThemStayInTheHeap(long large, long small, long reads) {
    assertThat(heapFillingAfter(large, small, reads)).isEqualTo(Evaluation.noMatch());
  }

  @ParameterizedTest
  @ValueSource(strings = {"HeapFilling", "HeapPressure"})
  void collectorWithoutAnOldGenerationIsJudgedByTheWholeHeap(String rule) {
    var full = reporting("jvm_memory_bytes_used{area=\"heap\"}\t6E8", "approximate_data_size\t5E8");

    assertThat(RuleEvaluations.evaluate(rule, full, full, 1)).isInstanceOf(Evaluation.Match.class);
  }
}
