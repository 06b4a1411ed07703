package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

/**
 * Tests when an ensemble takes the next step to enable or disable TLS, and how certificates affect
 * that.
 */
class TlsChangeTest {
  private static final Ensemble ENCRYPTED = Ensembles.of(3).tls(true).build();
  private static final Ensemble PLAIN = Ensembles.three();

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates members(TlsStage stage, String... secrets) {
    return TlsSecrets.addTo(ObservedStates.healthy(3).tls(stage), ENCRYPTED, secrets);
  }

  private static TlsFacts certificate(SortedSet<String> names, Duration left) {
    return TlsFactsBuilder.of(ENCRYPTED).member(names, ObservedStates.NOW.plus(left)).build();
  }

  /** Returns the TLS stage of new pods. */
  private TlsStage nextStage(Ensemble ensemble, ObservedStates states) {
    steps.planWithActualRevisions(ensemble, states);
    return steps.lastTopology().tls();
  }

  private static boolean issuesCertificates(Plan plan) {
    return plan.actions().contains(new Action.CreateCertificates());
  }

  @Test
  void takesOneStepAtATime() {
    assertThat(nextStage(ENCRYPTED, members(TlsStage.PLAIN))).isEqualTo(TlsStage.ACCEPTING);
    assertThat(nextStage(ENCRYPTED, members(TlsStage.ACCEPTING))).isEqualTo(TlsStage.DIALLING);
    assertThat(nextStage(PLAIN, members(TlsStage.REQUIRED))).isEqualTo(TlsStage.DIALLING);
    assertThat(nextStage(PLAIN, members(TlsStage.ACCEPTING))).isEqualTo(TlsStage.ACCEPTING);
    assertThat(nextStage(PLAIN, accepting())).isEqualTo(TlsStage.PLAIN);
  }

  /** An ensemble that cannot advance must still be able to roll back. */
  @Test
  void advancingNeedsAllMembersButRollingBackDoesNot() {
    assertThat(nextStage(ENCRYPTED, members(TlsStage.ACCEPTING).unreachable(1)))
        .isEqualTo(TlsStage.ACCEPTING);
    assertThat(
            nextStage(PLAIN, members(TlsStage.DIALLING).unreachable(1).podCreatedAt(1, longAgo())))
        .isEqualTo(TlsStage.ACCEPTING);
  }

  /** The clients of such a member are about to reconnect, and no other member counts them yet. */
  @Test
  void tlsStaysOnWhileAMemberDoesNotServe() {
    for (var states :
        List.of(accepting().electing(), accepting().unreachable(1), accepting().terminating(1))) {
      assertThat(nextStage(PLAIN, states)).isEqualTo(TlsStage.ACCEPTING);
      assertThat(steps.plan(PLAIN, states).blockers().toString())
          .contains("unknown on zk-0", "To continue anyway");
    }
  }

  @Test
  void failureOfTheFirstMemberWithTlsCanBeReverted() {
    var states = members(TlsStage.PLAIN).templateTls(TlsStage.ACCEPTING).unreachable(1);
    states.change(1, member -> member.tls = TlsStage.ACCEPTING);
    assertThat(nextStage(PLAIN, states)).isEqualTo(TlsStage.PLAIN);
  }

  private static ObservedStates accepting() {
    var states = members(TlsStage.ACCEPTING, "zk-ca", "zk-tls", "zk-client-tls");
    List.of(1, 2, 3).forEach(id -> states.podCreatedAt(id, longAgo()));
    return states.tls(TlsStage.ACCEPTING, ClientTls.CLOSING);
  }

  /** The pod remains until it is force-deleted. */
  @Test
  void lostNodeDoesNotBlockARollback() {
    var lost = members(TlsStage.DIALLING).templateTls(TlsStage.DIALLING).podCreatedAt(3, longAgo());
    assertThat(nextStage(PLAIN, lost.terminating(3).unreachable(3))).isEqualTo(TlsStage.ACCEPTING);
  }

  /**
   * The updated pod has terminated or does not exist yet, and the other pods alone show no change.
   */
  @Test
  void startedStepContinuesWhileAMemberIsDown() {
    for (var down : List.of(1, 2, 3)) {
      var plain = members(TlsStage.PLAIN).templateTls(TlsStage.ACCEPTING);
      assertThat(nextStage(ENCRYPTED, plain.podMissing(down))).isEqualTo(TlsStage.ACCEPTING);
      var encrypted = members(TlsStage.REQUIRED).templateTls(TlsStage.DIALLING);
      assertThat(nextStage(PLAIN, encrypted.podMissing(down))).isEqualTo(TlsStage.DIALLING);
    }
  }

  /** The member that was down last may not have the settings that the next step needs. */
  @Test
  void noStepStartsBeforeTheLastMemberIsBack() {
    assertThat(
            nextStage(
                PLAIN, members(TlsStage.DIALLING).templateTls(TlsStage.DIALLING).podMissing(3)))
        .isEqualTo(TlsStage.DIALLING);
    assertThat(
            nextStage(ENCRYPTED, members(TlsStage.PLAIN).templateTls(TlsStage.PLAIN).unreachable()))
        .isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void noStepStartsWhileAFailedPodIsTerminating() {
    var states =
        members(TlsStage.DIALLING).templateTls(TlsStage.DIALLING).podCreatedAt(3, longAgo());
    assertThat(nextStage(PLAIN, states.terminating(3).podFailed(3, "evicted").unreachable(3)))
        .isEqualTo(TlsStage.DIALLING);
  }

  @Test
  void certificateIsNotReissuedInANamespaceThatStartsWithADigit() {
    var ensemble = Ensembles.of(3).tls(true).inNamespace("1st-team").build();
    var hosts = CertificateHostNames.all(ensemble);
    var issued = EnsembleCas.create(ObservedStates.NOW).issueForMembers(hosts, ObservedStates.NOW);
    var member = CertificateReader.read(issued.get(ResourceKeys.MEMBER_PEM));
    var states =
        members(TlsStage.REQUIRED, "zk-ca", "zk-tls", "zk-client-tls")
            .certificates(certificate(member.dnsNames(), Duration.ofDays(1)));
    assertThat(issuesCertificates(steps.plan(ensemble, states))).isFalse();
  }

  /** The rolling restart can wait for days, for an approval or a maintenance window. */
  @Test
  void connectionDetailsKeepTlsWhileAMemberRejectsPlaintext() {
    for (var ensemble : List.of(Ensembles.of(3).tls(false).build(), PLAIN)) {
      var states = members(TlsStage.REQUIRED);
      states.change(3, member -> member.rejectsPlaintext = true);
      steps.planWithActualRevisions(ensemble, states);
      var entries = ConnectionDetails.entries(ensemble, steps.lastTopology(), "");
      assertThat(entries.get("endpoint")).endsWith(":2281").isEqualTo(entries.get("tls.endpoint"));
      assertThat(
              ConnectionDetails.entriesWithoutCertificate(ensemble, steps.lastTopology(), "")
                  .values())
          .noneMatch(value -> value.contains("keyStore"));

      steps.planWithActualRevisions(ensemble, states.rejectingPlaintext(false));
      assertThat(ConnectionDetails.entries(ensemble, steps.lastTopology(), "").get("endpoint"))
          .endsWith(":2181");
    }
  }

  private static Instant longAgo() {
    return ObservedStates.NOW.minusSeconds(600);
  }

  @Test
  void versionChangeComesFirst() {
    var newer = Ensembles.of(3).tls(true).version("3.9.4").build();
    assertThat(nextStage(newer, members(TlsStage.PLAIN))).isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void missingSecretsAreIssuedWithTheExistingCa() {
    var complete = new String[] {"zk-ca", "zk-tls", "zk-client-tls"};
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, members(TlsStage.PLAIN)))).isTrue();
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, members(TlsStage.REQUIRED, "zk-ca"))))
        .isTrue();
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, members(TlsStage.REQUIRED, complete))))
        .isFalse();
    assertThat(issuesCertificates(steps.plan(PLAIN, members(TlsStage.PLAIN)))).isFalse();
  }

  @Test
  void memberCertificateIsRenewedWhenDueOrWhenHostsChange() {
    var complete = new String[] {"zk-ca", "zk-tls", "zk-client-tls"};
    var hosts = CertificateHostNames.all(ENCRYPTED);
    var old = members(TlsStage.REQUIRED, complete).certificates(certificate(hosts, Duration.ZERO));
    var other =
        members(TlsStage.REQUIRED, complete)
            .certificates(certificate(hosts.headSet("zk"), Duration.ofDays(30)));

    assertThat(issuesCertificates(steps.plan(ENCRYPTED, old))).isTrue();
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, other))).isTrue();
  }

  @Test
  void missingCaSecretIsReportedButDoesNotBlockRestarts() {
    var old =
        members(TlsStage.REQUIRED, "zk-tls", "zk-client-tls")
            .certificates(certificate(CertificateHostNames.all(ENCRYPTED), Duration.ZERO));

    assertThat(steps.plan(ENCRYPTED, old).blockers())
        .singleElement()
        .satisfies(b -> assertThat(b.message()).contains("the CA Secret zk-ca is missing"));
    assertThat(steps.nextStepsWithActualRevisions(ENCRYPTED, old.revision("old")))
        .containsExactly("evict zk-0", "wait for CertificatesLost");
  }

  /** The other members would not trust a member with a certificate from a new CA. */
  @Test
  void noMemberRestartsWhenTheCertificatesAreLost() {
    var lost = members(TlsStage.REQUIRED, "zk-client-tls");
    var plan = steps.planWithActualRevisions(ENCRYPTED, lost.revision("old"));

    assertThat(issuesCertificates(plan)).isFalse();
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers())
        .anySatisfy(blocker ->
            assertThat(blocker.message())
                .startsWith("the TLS Secrets zk-ca and zk-tls are missing"));
  }

  /** Deleting the pods is not enough, because the StatefulSet recreates them immediately. */
  @Test
  void lostCasAreReplacedOnlyAfterTheEnsembleWasStopped() {
    var stopRequested = Ensembles.of(3).tls(true).stopped().build();
    var lost = members(TlsStage.REQUIRED, "zk-client-tls");
    assertThat(steps.plan(ENCRYPTED, lost).blockers())
        .anySatisfy(blocker -> assertThat(blocker.message()).contains("set spec.stopped to true"));
    assertThat(steps.plan(stopRequested, lost).actions())
        .anyMatch(Action.StopMembers.class::isInstance);

    var running = ObservedStates.healthy(3).tls(TlsStage.REQUIRED);
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, running))).isFalse();

    var stopped =
        ObservedStates.healthy(3)
            .tls(TlsStage.REQUIRED)
            .podMissing(1)
            .podMissing(2)
            .podMissing(3)
            .replicas(0);
    assertThat(issuesCertificates(steps.plan(ENCRYPTED, stopped))).isTrue();
  }

  /** The unmanaged Secret would be mounted into every member. */
  @Test
  void unmanagedSecretWithTheSameNameBlocksThePlan() {
    var unmanaged =
        new LiveObjectBuilder("Secret", "zk-tls")
            .uid("u")
            .resourceVersion("1")
            .managed(false)
            .build();
    var plan = steps.plan(ENCRYPTED, members(TlsStage.PLAIN).object(unmanaged));

    assertThat(plan.actions()).isEmpty();
    assertThat(plan.stage().message()).contains("Secret zk-tls already exists and is not managed");
  }

  /** A backup may no longer have the Secret when the renewal is due, months later. */
  @Test
  void missingCaSecretIsReportedBeforeTheRenewalIsDue() {
    var states = members(TlsStage.REQUIRED, "zk-tls", "zk-client-tls").rejectingPlaintext(true);
    steps
        .planWithActualRevisions(ENCRYPTED, states)
        .revisions()
        .ifPresent(r -> states.revision(r.voters()));

    var plan = steps.planWithActualRevisions(ENCRYPTED, states);

    assertThat(plan.blockers())
        .singleElement()
        .asString()
        .contains("CertificateExpiring", "the CA Secret zk-ca is missing");
    assertThat(plan.stage().isReady()).isTrue();
  }
}
