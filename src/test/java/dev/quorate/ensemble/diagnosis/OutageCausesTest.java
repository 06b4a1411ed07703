package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.testing.Ensembles;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which problems explain a lost or endangered quorum. */
class OutageCausesTest {
  private static final PodFacts.Exit CRASH = new PodFacts.Exit(1, "Error", "");

  private final DiagnosisDriver driver =
      new DiagnosisDriver().addSamples(4, EnsembleSampleBuilder::healthy);

  private static EnsembleSampleBuilder afterRestartsOfFirstMember() {
    return EnsembleSampleBuilder.healthy()
        .withMember(
            1,
            member -> {
              member.recordExit(CRASH);
              member.restarts = 3;
              member.served = true;
            });
  }

  private static EnsembleSampleBuilder withObserver() {
    var names = Ensembles.three().names();
    var servers =
        Stream.of(1, 2, 3, 101)
            .map(MemberId::new)
            .map(id -> names.serverLine(id, id.role()))
            .toList();
    return EnsembleSampleBuilder.healthy()
        .withState(s ->
            s.committed(new QuorumConfig(0x300000001L, servers)).observerReplicas(1).synced(101));
  }

  @Test
  void restartFromWhichTheMemberRecoveredDoesNotExplainALaterOutage() {
    driver
        .addSamples(4, OutageCausesTest::afterRestartsOfFirstMember)
        .addSamples(
            4,
            () ->
                afterRestartsOfFirstMember()
                    .withState(s -> s.electing().podMissing(2).podMissing(3)));

    assertThat(driver.problems()).containsExactly("NoQuorum", "ContainerRestarted of zk-0");
    assertThat(driver.problem("NoQuorum").consequenceOf()).isEmpty();
  }

  @Test
  void connectionLimitAndNotAnEarlierRestartExplainsAFullMember() {
    String rejected = "ERROR ServerCnxnFactory - Too many connections 10 - max is 10";
    driver
        .addSamples(4, OutageCausesTest::afterRestartsOfFirstMember)
        .addSamplesForMinutes(
            3, () -> afterRestartsOfFirstMember().withState(s -> s.full(1)).withLog(1, rejected));

    assertThat(driver.problems()).contains("ContainerRestarted of zk-0");
    assertThat(driver.problem("MemberMissing").consequenceOf()).hasValue("ConnectionLimit");
  }

  @Test
  void causeOfAnOutagePrecedesAnOlderCriticalProblem() {
    driver
        .addSamples(4, OutageCausesTest::afterRestartsOfFirstMember)
        .addSamples(
            4,
            () ->
                afterRestartsOfFirstMember()
                    .withState(s -> s.electing().podMissing(2).crashLooping(3, 1, 1)));

    assertThat(driver.problems()).startsWith("ContainerRestarted of zk-2");
    assertThat(driver.problem("NoQuorum").consequenceOf()).hasValue("ContainerRestarted");
  }

  @Test
  void observerThatStaysDownIsAWarning() {
    driver.addSamplesForMinutes(2, () -> withObserver().withState(s -> s.unreachable(101)));

    assertThat(driver.problems()).containsExactly("MemberMissing of zk-observer-0");
    assertThat(driver.problem("MemberMissing").level()).isEqualTo(Severity.WARNING);
    assertThat(driver.addSamples(1, OutageCausesTest::withObserver).problems()).isEmpty();
  }

  @Test
  void crashingObserverDoesNotExplainAnEndangeredQuorum() {
    driver
        .addSamplesForMinutes(2, OutageCausesTest::withObserver)
        .addSamplesForMinutes(2, () -> withObserver().withState(s -> s.crashLooping(101, 1, 3)))
        .addSamples(
            4, () -> withObserver().withState(s -> s.crashLooping(101, 1, 3).podMissing(3)));

    assertThat(driver.problem("OneFailureFromOutage").consequenceOf()).isEmpty();
  }
}
