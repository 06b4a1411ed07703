package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the rule RulesNotEvaluated with the recorded metrics of real servers. */
class UnevaluatedRulesTest {
  private static final String RULE = "RulesNotEvaluated";
  private static final String VERSIONS = "dev.quorate.ensemble.diagnosis.MetricValuesTest#versions";

  private final DiagnosisDriver driver = new DiagnosisDriver();

  static EnsembleSampleBuilder idle(int voters, String version, String provider)
      throws IOException {
    var sample =
        EnsembleSampleBuilder.healthy(voters)
            .withDivergence(0, 1)
            .withEffectiveSetting("tickTime", "2000")
            .withEffectiveSetting("initLimit", "10");
    for (int id = 1; id <= voters; id++) {
      String role = id == Math.min(2, voters) ? "leader" : "follower";
      var file =
          Path.of("src/test/resources/zookeeper/words", version, role + provider, "mntr.txt");
      sample.withMntr(id, Files.readString(file)).withVolumeUsage(id, 1);
    }
    return sample;
  }

  @ParameterizedTest
  @MethodSource(VERSIONS)
  void healthyEnsembleHasNoUnevaluatedRules(String version) throws IOException {
    for (int voters : List.of(1, 3)) {
      var sample = idle(voters, version, "-prometheus");

      assertThat(
              new DiagnosisDriver().addSamplesForMinutes(20, () -> sample).diagnosis().problems())
          .noneMatch(problem -> problem.reason().equals(RULE));
    }
  }

  @Test
  void missingMetricsAreReportedAfterFifteenMinutesUntilTheyReturn() throws IOException {
    var withoutHeap = idle(3, "3.9.5", "");
    var complete = idle(3, "3.9.5", "-prometheus");

    assertThat(driver.addSamplesForMinutes(14, () -> withoutHeap).problems()).doesNotContain(RULE);
    assertThat(driver.addSamplesForMinutes(2, () -> withoutHeap).problem(RULE).message())
        .endsWith("(HeapFilling, HeapPressure; affected members: zk-0, zk-1, zk-2)");
    assertThat(driver.diagnosis().isClear()).isEqualTo(Probed.known(false));
    assertThat(driver.addSamples(2, () -> complete).problems()).doesNotContain(RULE);
    assertThat(driver.addSamplesForMinutes(14, () -> withoutHeap).problems()).doesNotContain(RULE);
  }

  @Test
  void memberThatIsDownIsOnlyReportedAsMissing() throws IOException {
    var sample = idle(3, "3.9.5", "-prometheus").withState(s -> s.unreachable(3));

    assertThat(driver.addSamplesForMinutes(20, () -> sample).problems())
        .contains("MemberMissing of zk-2")
        .doesNotContain(RULE);
  }

  @Test
  void outageIsNotAlsoReportedAsUnevaluatedRules() {
    driver.addSamplesForMinutes(
        20, () -> EnsembleSampleBuilder.healthy().withState(s -> s.electing()));

    assertThat(driver.problems()).containsExactly("NoQuorum");
  }

  @Test
  void quorumThatCannotBeCheckedIsReported() {
    driver.addSamplesForMinutes(
        20,
        () ->
            EnsembleSampleBuilder.healthy()
                .withState(
                    s -> s.readyButUnreachable(1).readyButUnreachable(2).readyButUnreachable(3)));

    assertThat(driver.problem(RULE).message()).contains("NoQuorum");
  }
}
