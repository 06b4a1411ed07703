package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An outage is reported as NoQuorum while it lasts, and not as a slow election afterwards. */
class OutageRulesTest {
  @Test
  void silentMajorityWithUnreadyPodsHasNoQuorum() {
    var sample =
        EnsembleSampleBuilder.healthy().withState(s -> s.electing(1).unreachable(2).unreachable(3));

    assertThat(severity("NoQuorum", sample)).contains(Severity.CRITICAL);
  }

  @Test
  void silentSingleVoterWithAnUnreadyPodHasNoQuorum() {
    assertThat(
            severity("NoQuorum", EnsembleSampleBuilder.healthy(1).withState(s -> s.unreachable(1))))
        .contains(Severity.CRITICAL);
  }

  @Test
  void waitingForAMajorityIsNoSlowElection() {
    assertThat(severity("SlowElection", elections(1, 200), elections(2, 50_200))).isEmpty();
  }

  @Test
  void slowElectionAfterAnOutageIsReported() {
    assertThat(
            severity("SlowElection", elections(1, 200), elections(2, 50_200), elections(3, 55_200)))
        .contains(Severity.WARNING);
  }

  private static EnsembleSampleBuilder elections(int count, int totalMillis) {
    return EnsembleSampleBuilder.healthy()
        .withMetric(DiagnosticMetric.ELECTION_COUNT, count)
        .withMetric(DiagnosticMetric.ELECTION_TIME, totalMillis);
  }

  private static Optional<Severity> severity(String rule, EnsembleSampleBuilder... history) {
    return RuleEvaluations.severityOf(RuleEvaluations.evaluate(rule, List.of(history), 1));
  }
}
