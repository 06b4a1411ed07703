package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what the condition, the problem and the metric report about a CA rotation. */
class CaRotationNoticeTest {
  private static final Ensemble ENSEMBLE = Ensembles.of(3).tls(true).build();
  private static final Instant IN_30_DAYS = NOW.plus(Duration.ofDays(30));

  @Test
  void automaticRotationIsAnnounced30DaysBeforeItStarts() {
    var facts = facts(RotationStep.SETTLED);
    var start = facts.build().cas().orElseThrow().renewalTime();
    var announcement = start.minus(Duration.ofDays(30));

    assertNoRotation(planned(members(facts).at(announcement.minusSeconds(1))));
    assertReported(planned(members(facts).at(announcement)), "adds a new CA at " + start, start);
  }

  @Test
  void eachStepShowsItsDeadline() {
    assertReported(
        planned(members(facts(RotationStep.INTRODUCED).issuedAt(NOW))),
        "starts signing certificates at " + IN_30_DAYS,
        IN_30_DAYS);
    assertReported(
        planned(members(facts(RotationStep.REPLACED).issuedAt(NOW))),
        "trust in the old CA ends at " + IN_30_DAYS,
        IN_30_DAYS);
  }

  @Test
  void dueStepNamesWhatItWaitsFor() {
    assertReported(
        planned(members(facts(RotationStep.INTRODUCED).outdated(2))),
        "as soon as every member has loaded the current certificates, which can take five minutes (waiting for zk-1)",
        NOW);
    assertReported(
        planned(members(facts(RotationStep.INTRODUCED)).podMissing(3)),
        "as soon as every member is ready (waiting for zk-2)",
        NOW);
    assertReported(
        ReconcileSummaries.planned(
            Ensembles.of(3).tls(true).paused().build(), members(facts(RotationStep.INTRODUCED))),
        "as soon as spec.paused is false",
        NOW);
    assertReported(
        ReconcileSummaries.invalidSpec(
            members(facts(RotationStep.INTRODUCED)), new Violation("spec.a", "is wrong", "fix it")),
        "as soon as the spec is valid",
        NOW);
  }

  @Test
  void rotationIsNotCompleteWhileAMemberIsOutdatedOrDown() {
    for (var states :
        List.of(
            members(facts(RotationStep.REMOVED).outdated(3)),
            members(facts(RotationStep.REMOVED)).podMissing(3))) {
      assertReported(planned(states), "members may still accept the old CA", Instant.EPOCH);
      assertReported(planned(states), "(waiting for zk-2)", Instant.EPOCH);
    }
  }

  /** Applications must not restart before their Secrets have changed. */
  @Test
  void stepHasNoDeadlineUntilItIsInTheSecrets() {
    for (var step : RotationStep.values()) {
      assertReported(
          planned(members(facts(step).alsoTrusts("CN=gone"))),
          "updates the Secrets",
          Instant.EPOCH);
    }
  }

  @Test
  void lostCaSecretDoesNotLookLikeACompleteRotation() {
    assertReported(
        planned(members(facts(RotationStep.REPLACED).withoutCaSecret())),
        "until you restore Secret zk-ca",
        Instant.EPOCH);
    assertNoRotation(planned(members(facts(RotationStep.SETTLED).withoutCaSecret())));
  }

  /** A step that became due meanwhile runs as soon as the members are back. */
  @Test
  void stoppedEnsembleKeepsTheProblem() {
    var states = members(facts(RotationStep.REPLACED)).replicas(0).templateTls(TlsStage.REQUIRED);
    List.of(1, 2, 3).forEach(states::podMissing);

    assertReported(
        ReconcileSummaries.planned(Ensembles.of(3).tls(true).stopped().build(), states),
        "trust in the old CA ends as soon as spec.stopped is false",
        NOW);
  }

  @Test
  void ensembleWithoutTlsIgnoresItsRemainingCas() {
    var states = ObservedStates.healthy(3).certificates(facts(RotationStep.REPLACED).build());
    assertNoRotation(ReconcileSummaries.threeVoters(states));
  }

  @Test
  void problemKeepsItsStartTime() {
    var states = members(facts(RotationStep.INTRODUCED).issuedAt(NOW));
    var first = status(planned(states));
    var later = NOW.plusSeconds(60);

    assertThat(new StatusComputer().compute(first, 1, planned(states.at(later)), later).problems())
        .isNotEmpty()
        .isEqualTo(first.problems());
  }

  private static TlsFactsBuilder facts(RotationStep step) {
    return TlsFactsBuilder.of(ENSEMBLE).caFacts(step);
  }

  private static ObservedStates members(TlsFactsBuilder facts) {
    var states = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(true);
    return TlsSecrets.addTo(states, ENSEMBLE).certificates(facts.build());
  }

  private static ReconcileSummary planned(ObservedStates states) {
    return ReconcileSummaries.planned(ENSEMBLE, states);
  }

  private static ZookeeperClusterStatus status(ReconcileSummary summary) {
    return new StatusComputer().compute(null, 1, summary, summary.state().now());
  }

  private static void assertReported(ReconcileSummary summary, String text, Instant deadline) {
    var status = status(summary);
    assertThat(StatusView.of(status).condition(ConditionType.ENCRYPTED).orElseThrow().message())
        .contains("; CA rotation: ", text);
    assertThat(status.problems())
        .extracting(ProblemStatus::rule, ProblemStatus::level, ProblemStatus::runbook)
        .containsExactly(tuple("CaRotation", "Warning", "docs/runbooks/CaRotation.md"));
    assertThat(status.problems().getFirst().message()).contains(text);
    assertThat(deadlineMetric(summary)).contains(deadline);
  }

  private static void assertNoRotation(ReconcileSummary summary) {
    assertThat(status(summary).toString()).doesNotContain("CA rotation:");
    assertThat(deadlineMetric(summary)).isEmpty();
  }

  private static Optional<Instant> deadlineMetric(ReconcileSummary summary) {
    var meters = new ClusterMeters(() -> NOW);
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.getPrometheusRegistry().register(meters);
    meters.recordCaRotation("default", "zk", summary);
    return registry
        .scrape()
        .lines()
        .filter(line -> line.startsWith("quorate_cluster_ca_rotation_deadline_timestamp_seconds"))
        .map(line -> Double.parseDouble(line.substring(line.indexOf("} ") + 2)))
        .map(seconds -> Instant.ofEpochSecond(seconds.longValue()))
        .findFirst();
  }
}
