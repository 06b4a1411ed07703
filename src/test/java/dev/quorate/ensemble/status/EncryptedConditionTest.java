package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.TlsMetrics;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests how the TLS stage affects the conditions of an ensemble whose members are all healthy. */
class EncryptedConditionTest {
  private static final Ensemble ENCRYPTED = Ensembles.of(3).tls(true).build();

  private static List<String> conditions(Ensemble ensemble, TlsStage stage) {
    return conditions(
        ensemble,
        TlsSecrets.addTo(ObservedStates.healthy(3).tls(stage).rejectingPlaintext(true), ensemble));
  }

  private static List<String> conditions(Ensemble ensemble, ObservedStates states) {
    return conditions(ReconcileSummaries.planned(ensemble, states));
  }

  private static List<String> conditions(ReconcileSummary reconcileSummary) {
    return new StatusComputer()
        .compute(null, 1, reconcileSummary, ObservedStates.NOW).conditions().stream()
            .filter(c -> List.of("Ready", "UpToDate", "Encrypted").contains(c.type()))
            .map(EncryptedConditionTest::text)
            .toList();
  }

  private static String text(Condition condition) {
    return "%s=%s %s".formatted(condition.type(), condition.status(), condition.reason());
  }

  /** Otherwise a tool that waits for Ready would continue in the middle of the switch. */
  @Test
  void ensembleIsNotReadyBetweenTlsStages() {
    for (var stage : List.of(TlsStage.PLAIN, TlsStage.ACCEPTING, TlsStage.DIALLING)) {
      assertThat(conditions(ENCRYPTED, stage))
          .containsExactly(
              "Ready=False SwitchingTls",
              "UpToDate=False SwitchingTls",
              "Encrypted=False SwitchingTls");
    }
    assertThat(conditions(Ensembles.three(), TlsStage.ACCEPTING))
        .contains("Ready=False SwitchingTls");
  }

  @Test
  void encryptedIsFalseWhileOneMemberIsAStageBehind() {
    var states = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(true);
    states.change(1, m -> m.tls = TlsStage.DIALLING);

    assertThat(conditions(ENCRYPTED, TlsSecrets.addTo(states, ENCRYPTED)))
        .contains("Encrypted=False SwitchingTls");
  }

  /** Otherwise clients would be sent to a port that rejects them. */
  @Test
  void endpointKeepsTheTlsPortWhileNoPodExists() {
    var states =
        TlsSecrets.addTo(ObservedStates.healthy(3), ENCRYPTED).templateTls(TlsStage.REQUIRED);
    for (int id = 1; id <= 3; id++) {
      states.podMissing(id);
    }
    var status =
        new StatusComputer()
            .compute(
                null,
                1,
                ReconcileSummaries.planned(ENCRYPTED, states.replicas(3)),
                ObservedStates.NOW);
    assertThat(status.endpoint()).endsWith(":2281");
  }

  @Test
  void ensembleIsReadyAtTheTargetTlsStage() {
    assertThat(conditions(ENCRYPTED, TlsStage.REQUIRED))
        .containsExactly(
            "Ready=True EnsembleReady", "UpToDate=True UpToDate", "Encrypted=True AsExpected");
    assertThat(conditions(Ensembles.three(), TlsStage.PLAIN))
        .containsExactly("Ready=True EnsembleReady", "UpToDate=True UpToDate");
  }

  /** A tool that waits for Encrypted may send passwords next. */
  @Test
  void encryptedIsFalseUntilRequiredTlsIsEnforced() {
    var accepting = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(false);
    accepting.revision("without");

    assertThat(conditions(ENCRYPTED, TlsSecrets.addTo(accepting, ENCRYPTED)))
        .contains("Encrypted=False SwitchingTls");
    accepting.revision(ObservedStates.REVISION);
    assertThat(conditionsOfInvalidSpec(accepting, true)).contains("Encrypted=False SwitchingTls");
    assertThat(conditionsOfInvalidSpec(accepting, false)).contains("Encrypted=True AsExpected");
    assertThat(conditionsOfInvalidSpec(accepting.rejectingPlaintext(true), true))
        .contains("Encrypted=True AsExpected");
  }

  @Test
  void statusOffersNoPlaintextWhileMembersRejectIt() {
    var accepted = Ensembles.of(3).tls(false).build();
    var states = ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(true);
    var status = status(accepted, TlsSecrets.addTo(states, accepted));
    assertThat(status.endpoint()).endsWith(":2281");
    assertThat(status.conditions()).noneMatch(c -> c.message().contains("TLS or plaintext"));
  }

  /** A user who sees no rotation repeats the request, which starts the next step. */
  @Test
  void caRotationIsReportedDuringATlsSwitch() {
    for (var stage : List.of(TlsStage.DIALLING, TlsStage.REQUIRED)) {
      var states =
          TlsSecrets.addTo(ObservedStates.healthy(3).tls(stage), ENCRYPTED)
              .certificates(TlsFactsBuilder.of(ENCRYPTED).caFacts(RotationStep.INTRODUCED).build());
      states.revision("without");
      assertThat(status(ENCRYPTED, states).conditions())
          .filteredOn(c -> text(c).equals("Encrypted=False SwitchingTls"))
          .anyMatch(c -> c.message().contains("CA rotation"));
    }
  }

  private static ZookeeperClusterStatus status(Ensemble ensemble, ObservedStates states) {
    return new StatusComputer()
        .compute(null, 1, ReconcileSummaries.planned(ensemble, states), ObservedStates.NOW);
  }

  private static List<String> conditionsOfInvalidSpec(ObservedStates states, boolean tlsOnly) {
    var violation = new Violation("spec.tls.clients", "there are users with passwords", "wait");
    return conditions(
        new ReconcileSummary.InvalidSpec(
            ENCRYPTED.names(),
            new ValidationResult.Invalid(List.of(violation), tlsOnly),
            states.build(),
            Optional.empty()));
  }

  /** The spec is applied, even though manual action will be needed soon. */
  @Test
  void ensembleStaysReadyWhileCertificateAwaitsRenewal() {
    var source = new CertificateSource("company", Optional.empty());
    var withCompanyCa =
        Ensembles.of(3)
            .tls(
                new TlsSettings(
                    true, new TreeSet<>(), Optional.of(source), false, TlsMetrics.PLAINTEXT))
            .build();
    var old =
        TlsFactsBuilder.certificate(
            "old", CertificateHostNames.all(withCompanyCa), ObservedStates.NOW);
    var states =
        TlsSecrets.addTo(
            ObservedStates.healthy(3).tls(TlsStage.REQUIRED).rejectingPlaintext(true),
            withCompanyCa);

    assertThat(
            conditions(
                withCompanyCa,
                states.certificates(TlsFactsBuilder.of(withCompanyCa).server(old).build())))
        .contains("Ready=True EnsembleReady");
    assertThat(
            conditions(
                withCompanyCa,
                states.certificates(
                    TlsFactsBuilder.of(withCompanyCa)
                        .server(old)
                        .offered(new ExternalCertificate.Unusable("it is over"))
                        .build())))
        .contains("Ready=False CertificateInvalid");
  }

  /** The StatefulSet of removed observers stays, and its template is no longer updated. */
  @Test
  void stoppedEnsembleIgnoresTheTemplateOfRemovedObservers() {
    var stopped = Ensembles.of(3).tls(true).stopped().build();
    var states =
        TlsSecrets.addTo(ObservedStates.healthy(3), stopped)
            .replicas(0)
            .templateTls(TlsStage.REQUIRED)
            .observerReplicas(0)
            .observerTemplateTls(TlsStage.PLAIN);
    List.of(1, 2, 3).forEach(states::podMissing);
    var summary = ReconcileSummaries.planned(stopped, states);

    assertThat(conditions(summary)).contains("Encrypted=True AsExpected");
    assertThat(new StatusComputer().compute(null, 1, summary, ObservedStates.NOW).endpoint())
        .endsWith(":2281");
  }
}
