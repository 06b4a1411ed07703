package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which problems are reported after a series of samples. */
class DiagnosisTest {
  private static final int LEADER = 2;

  private static EnsembleSampleBuilder corrupt() {
    return EnsembleSampleBuilder.healthy()
        .withMember(
            3, m -> m.setCrashLooping(new Exit(1, "Error", "Unable to load database on disk"), 0));
  }

  /**
   * Returns a sample in which each fsync of the member takes the given time, with four fsyncs per
   * sample.
   */
  private static EnsembleSampleBuilder diskWithLatency(int id, int sample, double milliseconds) {
    return EnsembleSampleBuilder.healthy()
        .withMetric(DiagnosticMetric.FSYNC_COUNT, 4 * sample)
        .withMetric(DiagnosticMetric.FSYNC_TIME, 4 * sample)
        .withMetric(id, DiagnosticMetric.FSYNC_TIME, 4 * sample * milliseconds);
  }

  private static DiagnosisDriver slowDisk(int id, DiagnosisDriver driver) {
    for (int sample = 0; sample < 30; sample++) {
      int now = sample;
      driver.addSamples(
          1,
          () ->
              diskWithLatency(id, now, 50 + now / 2.0)
                  .withMetric(DiagnosticMetric.UPDATE_COUNT, 40 * now)
                  .withMetric(3, DiagnosticMetric.UPDATE_P99, 400));
    }
    return driver;
  }

  @Test
  void healthyEnsembleHasNoProblems() throws IOException {
    var sample = UnevaluatedRulesTest.idle(3, "3.9.5", "-prometheus");
    var driver = new DiagnosisDriver().addSamplesForMinutes(61, () -> sample);
    assertThat(driver.problems()).isEmpty();
    assertThat(driver.diagnosis().isClear()).isEqualTo(Probed.known(true));
    assertThat(driver.rootCause()).isEmpty();
  }

  @Test
  void crashesOfAPodEndWithThatPod() {
    var exit = new Exit(137, "OOMKilled", "INFO Reading snapshot");
    var driver = new DiagnosisDriver().addSamples(1, EnsembleSampleBuilder::healthy);
    driver.addSamples(
        9, () -> EnsembleSampleBuilder.healthy().withMember(3, m -> m.setCrashLooping(exit, 2)));
    assertThat(driver.diagnosis().problems().toString())
        .contains("OOMKilled", "ContainerRestarted")
        .doesNotContain("Reading snapshot");

    driver.addSamples(1, () -> EnsembleSampleBuilder.healthy().withState(s -> s.podMissing(3)));

    assertThat(driver.diagnosis().problems().toString())
        .doesNotContain("KilledForMemory", "ContainerRestarted");
  }

  @Test
  void resultIsUnknownBeforeFourSamples() {
    assertThat(Diagnosis.empty().isClear()).isInstanceOf(Probed.Unknown.class);
    assertThat(
            new DiagnosisDriver()
                .addSamples(3, EnsembleSampleBuilder::healthy)
                .diagnosis()
                .isClear())
        .isInstanceOf(Probed.Unknown.class);
    assertThat(
            new DiagnosisDriver()
                .addSamples(4, EnsembleSampleBuilder::healthy)
                .diagnosis()
                .isClear())
        .isEqualTo(Probed.known(true));
  }

  @Test
  void windowedRulesAreUndecidedUntilTheWindowIsSampled() {
    assertThat(
            new DiagnosisDriver()
                .addSamples(5, EnsembleSampleBuilder::healthy)
                .diagnosis()
                .undecidedRules())
        .contains("LeaderFlapping", "ContainerRestarted", "SlowLogDisk")
        .doesNotContain("NoQuorum", "DiskFull");
    assertThat(
            new DiagnosisDriver()
                .addSamplesForMinutes(12, EnsembleSampleBuilder::healthy)
                .diagnosis()
                .undecidedRules())
        .doesNotContain("LeaderFlapping", "ContainerRestarted", "SlowLogDisk");
  }

  @Test
  void resultIsUnknownWhileNoServerResponds() {
    var driver =
        new DiagnosisDriver()
            .addSamples(
                40,
                () ->
                    EnsembleSampleBuilder.healthy()
                        .withState(s ->
                            s.readyButUnreachable(1)
                                .readyButUnreachable(2)
                                .readyButUnreachable(3)));
    assertThat(driver.diagnosis().isClear()).isInstanceOf(Probed.Unknown.class);
  }

  @Test
  void informationalProblemLeavesTheDiagnosisClear() {
    var driver =
        new DiagnosisDriver().addSamplesForMinutes(6, () -> EnsembleSampleBuilder.healthy(1));
    assertThat(driver.problems()).containsExactly("FewVoters");
    assertThat(driver.diagnosis().isClear()).isEqualTo(Probed.known(true));
  }

  @Test
  void corruptDataIsTheRootCauseOfTheOtherProblems() {
    var driver =
        new DiagnosisDriver()
            .addSamples(4, EnsembleSampleBuilder::healthy)
            .addSamplesForMinutes(3, DiagnosisTest::corrupt);
    assertThat(driver.problems())
        .containsExactly("CorruptData of zk-2", "OneFailureFromOutage", "MemberMissing of zk-2");
    var cause = driver.rootCause().orElseThrow();
    assertThat(cause.consequenceOf()).isEmpty();
    assertThat(cause.rule()).isEqualTo("D41");
    assertThat(cause.level()).isEqualTo(Severity.CRITICAL);
    assertThat(cause.member()).contains("zk-2");
    assertThat(cause.message())
        .isEqualTo(
            "zk-2 cannot load its snapshot or transaction log (exit code 1; termination message:"
                + " Unable to load database on disk)");
    assertThat(cause.command()).isEqualTo("kubectl logs zk-2 -n ns --previous --tail=50");
    assertThat(cause.runbook()).isEqualTo("docs/runbooks/CorruptData.md");
    assertThat(driver.problem("OneFailureFromOutage").consequenceOf()).contains("CorruptData");
  }

  @Test
  void problemClearsAfterOneHealthyMinute() {
    var driver =
        new DiagnosisDriver()
            .addSamplesForMinutes(3, DiagnosisTest::corrupt)
            .addSamples(3, EnsembleSampleBuilder::healthy);
    assertThat(driver.problems()).isNotEmpty();
    assertThat(driver.addSamples(1, EnsembleSampleBuilder::healthy).problems()).isEmpty();
    assertThat(driver.diagnosis().isClear()).isEqualTo(Probed.known(true));
  }

  @Test
  void memberMissingClearsAfterOneHealthySample() {
    var driver =
        new DiagnosisDriver()
            .addSamples(4, EnsembleSampleBuilder::healthy)
            .addSamplesForMinutes(
                3, () -> EnsembleSampleBuilder.healthy().withState(s -> s.podMissing(3)));
    assertThat(driver.problems()).contains("MemberMissing of zk-2", "OneFailureFromOutage");
    assertThat(driver.addSamples(1, EnsembleSampleBuilder::healthy).problems()).isEmpty();
  }

  @Test
  void messageSaysThatAllVotersShareOneNode() {
    var driver =
        new DiagnosisDriver()
            .addSamplesForMinutes(
                6,
                () ->
                    EnsembleSampleBuilder.healthy()
                        .withMember(1, m -> m.node = "a")
                        .withMember(2, m -> m.node = "a")
                        .withMember(3, m -> m.node = "a"));
    assertThat(driver.problem("FewVoters").message())
        .isEqualTo("The ensemble has all voters on one node (3 of 3 voters are on node a)");
  }

  @Test
  void slowLeaderDiskExplainsSlowWritesOnOtherMembers() {
    var driver = slowDisk(LEADER, new DiagnosisDriver());
    assertThat(driver.problems()).containsExactly("SlowLogDisk of zk-1", "SlowWrites of zk-2");
    assertThat(driver.problem("SlowWrites").consequenceOf()).contains("SlowLogDisk");
  }

  @Test
  void slowFollowerDiskDoesNotExplainSlowWritesOnOtherMembers() {
    var driver = slowDisk(1, new DiagnosisDriver());
    assertThat(driver.problem("SlowWrites").consequenceOf()).isEmpty();
    assertThat(driver.problem("SlowLogDisk").member()).contains("zk-0");
  }

  @Test
  void messageIsUnchangedWhileTheValueFluctuates() {
    var driver = slowDisk(LEADER, new DiagnosisDriver());
    var before = driver.problem("SlowLogDisk");
    driver.addSamples(
        1, () -> diskWithLatency(LEADER, 31, 66).withMetric(3, DiagnosticMetric.UPDATE_P99, 400));
    assertThat(driver.problem("SlowLogDisk")).isEqualTo(before);
  }

  @Test
  void customThresholdOverridesTheDefault() {
    var relaxed = Thresholds.defaults().withOverrides(Map.of("SlowLogDisk", 200.0));
    assertThat(slowDisk(LEADER, new DiagnosisDriver().withThresholds(relaxed)).problems())
        .containsExactly("SlowWrites of zk-2");
  }

  @Test
  void problemListIsLimitedToTheMostSevere() {
    var driver =
        new DiagnosisDriver()
            .addSamplesForMinutes(
                6,
                () ->
                    EnsembleSampleBuilder.healthy(9)
                        .withMetric(DiagnosticMetric.OUTSTANDING_REQUESTS, 50)
                        .withMetric(DiagnosticMetric.WATCHES, 500_000)
                        .withDivergence(1, 1, 2, 3, 4, 5, 6, 7, 8, 9));
    assertThat(driver.problems()).hasSize(Diagnosis.MAX_PROBLEMS).doesNotHaveDuplicates();
    assertThat(driver.problems().subList(0, 9)).allMatch(p -> p.startsWith("DataDivergence of "));
  }

  @Test
  void manyWarningsDoNotHideACriticalConsequence() {
    var driver = new DiagnosisDriver();
    for (int i = 0; i < 30; i++) {
      var sample =
          EnsembleSampleBuilder.healthy(7)
              .withMetric(DiagnosticMetric.WATCHES, 500_000)
              .withMetric(DiagnosticMetric.ZNODES, 2_000_000)
              .withMetric(DiagnosticMetric.FSYNC_COUNT, 4 * i)
              .withMetric(DiagnosticMetric.FSYNC_TIME, 4 * i * 50)
              .withMetric(DiagnosticMetric.UPDATE_COUNT, 40 * i)
              .withMetric(1, DiagnosticMetric.UPDATE_P99, 10_000);
      driver.addSamples(1, () -> sample);
    }
    assertThat(driver.problems()).hasSize(Diagnosis.MAX_PROBLEMS).endsWith("SlowWrites of zk-0");
  }

  @Test
  void problemOrderIsStable() {
    var driver = new DiagnosisDriver().addSamplesForMinutes(6, DiagnosisTest::corrupt);
    List<String> before = driver.problems();
    assertThat(driver.addSamples(5, DiagnosisTest::corrupt).problems()).isEqualTo(before);
  }

  @Test
  void noQuorumIsRankedBeforeItsConsequences() {
    var driver =
        new DiagnosisDriver()
            .addSamples(4, EnsembleSampleBuilder::healthy)
            .addSamplesForMinutes(
                2, () -> EnsembleSampleBuilder.healthy().withState(s -> s.unreachable(3)))
            .addSamplesForMinutes(
                1,
                () ->
                    EnsembleSampleBuilder.healthy()
                        .withState(s -> s.podMissing(3).electing(1).electing(2)));
    assertThat(driver.problems().getFirst()).isEqualTo("NoQuorum");
    assertThat(driver.problem("OneFailureFromOutage").consequenceOf()).contains("NoQuorum");
  }

  @Test
  void problemsOfRemovedMemberAreDropped() {
    var five =
        new DiagnosisDriver()
            .addSamplesForMinutes(
                2,
                () ->
                    EnsembleSampleBuilder.healthy(5).withMetric(5, DiagnosticMetric.WATCHES, 2e5));
    assertThat(five.problems()).containsExactly("TooManyWatches of zk-4");
    assertThat(five.addSamples(1, EnsembleSampleBuilder::healthy).problems()).isEmpty();
  }

  @Test
  void sampleThatIsNotNewerIsIgnored() {
    var driver = new DiagnosisDriver().addSamples(2, EnsembleSampleBuilder::healthy);
    var again = driver.diagnosis().next(corrupt().buildAt(driver.time()));
    assertThat(again).isSameAs(driver.diagnosis());
  }

  @Test
  void historyKeepsAboutTenMinutesOfSamples() {
    var driver = new DiagnosisDriver().addSamplesForMinutes(60, EnsembleSampleBuilder::healthy);
    var past = driver.diagnosis().samples().orElseThrow().past();
    assertThat(past).hasSizeBetween(10, 12);
    assertThat(past.getFirst().at()).isAfterOrEqualTo(driver.time().minusSeconds(11 * 60));
  }

  @Test
  void configDriftIsSilentWhileTheRolloutIsOnHold() {
    var drifted =
        EnsembleSampleBuilder.healthy()
            .withEffectiveSetting("tickTime", "2000")
            .withDesiredSetting("tickTime", "3000");

    assertThat(RuleEvaluations.evaluate("ConfigDrift", drifted, 1))
        .isInstanceOf(Evaluation.Match.class);
    assertThat(RuleEvaluations.evaluate("ConfigDrift", drifted.withRolloutOnHold(), 1))
        .isEqualTo(Evaluation.noMatch());
  }
}
