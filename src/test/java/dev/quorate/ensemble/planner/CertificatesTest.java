package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.ExternalCertificate;
import dev.quorate.ensemble.state.ExternalCertificate.ClientTrust;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.ensemble.state.TlsFacts.ClientSecret;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.CertificateSource.Issuer;
import dev.quorate.model.spec.CertificateSource.RequestOptions;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests external certificates, CA rotation and the protection of plaintext clients. */
class CertificatesTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final SortedSet<String> NONE = new TreeSet<>();
  private static final Ensemble OPERATOR_CA = Ensembles.of(3).tls(true).build();
  private static final SortedSet<String> HOSTS = CertificateHostNames.all(OPERATOR_CA);
  private static final Ensemble EXTERNAL_CERT =
      from(new CertificateSource("company", Optional.empty()));

  private final PlannerFixture steps = new PlannerFixture();

  private static Ensemble from(CertificateSource source) {
    return Ensembles.of(3)
        .tls(new TlsSettings(true, NONE, Optional.of(source), false, TlsMetrics.PLAINTEXT))
        .build();
  }

  private static Ensemble withRotationRequest(Instant requested) {
    return Ensembles.of(3).tls(true).renewCasAt(Optional.of(requested)).build();
  }

  private static ObservedStates members(TlsFactsBuilder certificates) {
    return TlsSecrets.addTo(ObservedStates.healthy(3).tls(TlsStage.REQUIRED), OPERATOR_CA)
        .rejectingPlaintext(true)
        .certificates(certificates.build());
  }

  private static ExternalCertificate usable(String id, SortedSet<String> hosts) {
    return usable(id, hosts, new ClientTrust(Optional.of(Instant.EPOCH), true, true));
  }

  private static ExternalCertificate usable(
      String id, SortedSet<String> hosts, ClientTrust clientTrust) {
    return new ExternalCertificate.Usable(
        TlsFactsBuilder.certificate(id, hosts, NOW.plus(Duration.ofDays(60))), clientTrust);
  }

  private static boolean issuesCertificates(Plan plan) {
    return plan.actions().contains(new Action.CreateCertificates());
  }

  private static boolean advancesCaRotation(Plan plan) {
    return plan.actions().contains(new Action.AdvanceCaRotation());
  }

  private static String blockerText(Plan plan) {
    return plan.blockers().toString();
  }

  // External certificates

  @Test
  void renewedCertificateReachesMembersWithoutARestart() {
    var first = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(1)));
    var renewed = TlsFactsBuilder.of(OPERATOR_CA).server(first).offered(usable("second", HOSTS));
    var plan = steps.plan(EXTERNAL_CERT, members(renewed));

    assertThat(issuesCertificates(plan)).isTrue();
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(
            issuesCertificates(
                steps.plan(EXTERNAL_CERT, members(renewed.offered(usable("first", HOSTS))))))
        .isFalse();
  }

  /** The provided certificate would lock clients out. */
  @Test
  void invalidCertificateIsIgnoredAndReported() {
    var present = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(1)));
    var certificates = TlsFactsBuilder.of(OPERATOR_CA).server(present);
    for (var bad :
        new ExternalCertificate[] {
          new ExternalCertificate.Unusable("the certificate expired at yesterday; renew it"),
          new ExternalCertificate.Pending("the Secret does not exist; create it"),
          usable("second", new TreeSet<>(HOSTS.headSet("zk-client")))
        }) {
      var plan = steps.plan(EXTERNAL_CERT, members(certificates.offered(bad)));
      assertThat(issuesCertificates(plan)).as("%s", bad).isFalse();
      assertThat(blockerText(plan)).contains("Secret company", "keep their current certificate");
    }
  }

  /** A pod does not start if it mounts a certificate that does not exist. */
  @Test
  void serverCertificateIsMountedOnlyOnceItExists() {
    var offered = TlsFactsBuilder.of(OPERATOR_CA).offered(usable("first", HOSTS));
    assertThat(issuesCertificates(steps.plan(EXTERNAL_CERT, members(offered)))).isTrue();
    assertThat(steps.lastTopology().security().has(Security.Flag.SERVER_CERTIFICATE)).isFalse();

    var present = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(60)));
    steps.plan(EXTERNAL_CERT, members(offered.server(present)));
    assertThat(steps.lastTopology().security().has(Security.Flag.SERVER_CERTIFICATE)).isTrue();
  }

  @Test
  void expiringCertificateIsReported() {
    var old = TlsFactsBuilder.certificate("first", HOSTS, NOW);
    var plan = steps.plan(EXTERNAL_CERT, members(TlsFactsBuilder.of(OPERATOR_CA).server(old)));
    assertThat(blockerText(plan)).contains("CertificateExpiring", old.expiresAt().toString());
  }

  /** Members do not get the root CA, so their certificate chain does not show when it expires. */
  @Test
  void rootCaThatExpiresFirstIsReported() {
    var shown = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(60)));
    var withRoot = TlsFactsBuilder.certificate("first", HOSTS, NOW);
    var offered =
        new ExternalCertificate.Usable(
            withRoot, new ClientTrust(Optional.of(Instant.EPOCH), true, true));
    var plan =
        steps.plan(
            EXTERNAL_CERT, members(TlsFactsBuilder.of(OPERATOR_CA).server(shown).offered(offered)));
    assertThat(blockerText(plan)).contains("CertificateExpiring", withRoot.expiresAt().toString());
  }

  @Test
  void changeThatRunsOrWaitsForApprovalHidesNoCertificateWarning() {
    var old = TlsFactsBuilder.certificate("first", HOSTS, NOW);
    var outdated = members(TlsFactsBuilder.of(OPERATOR_CA).server(old)).revision("old");
    var manual = Ensembles.of(3).tls(EXTERNAL_CERT.tls().orElseThrow()).requireApproval().build();
    assertThat(steps.nextStepsWithActualRevisions(manual, outdated))
        .startsWith("wait for WaitingForApproval")
        .contains("wait for CertificateExpiring");
    var running = steps.planWithActualRevisions(EXTERNAL_CERT, outdated);
    assertThat(running.actions()).anyMatch(Action::isDisruptive);
    assertThat(blockerText(running)).contains("CertificateExpiring");
  }

  @Test
  void pausedEnsembleReportsExpiringCertificates() {
    var paused = Ensembles.of(3).tls(true).paused().build();
    assertThat(steps.plan(paused, members(TlsFactsBuilder.of(OPERATOR_CA))).blockers()).isEmpty();

    var old = TlsFactsBuilder.certificate("first", HOSTS, NOW);
    for (var certificates :
        List.of(
            TlsFactsBuilder.of(OPERATOR_CA).member(HOSTS, NOW),
            TlsFactsBuilder.of(OPERATOR_CA).server(old))) {
      var plan = steps.plan(paused, members(certificates));
      assertThat(blockerText(plan))
          .contains("CertificateExpiring", "spec.paused", old.expiresAt().toString());
      assertThat(plan.stage().reason()).isEqualTo(Reason.PAUSED);
      assertThat(plan.actions()).isEmpty();
    }
  }

  @Test
  void operatorCertificateReplacesAnExpiredOne() {
    var ended = TlsFactsBuilder.certificate("first", HOSTS, NOW.minus(Duration.ofDays(122)));
    var certificates =
        TlsFactsBuilder.of(OPERATOR_CA)
            .server(ended)
            .offered(
                new ExternalCertificate.Unusable("the certificate expired at today; renew it"));
    var plan = steps.plan(EXTERNAL_CERT, members(certificates));
    assertThat(issuesCertificates(plan)).isTrue();
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(blockerText(plan))
        .contains(
            "CertificateInvalid",
            "serve a certificate issued by the operator",
            "Secret zk-client-tls")
        .doesNotContain("CertificateExpiring");

    var own = TlsFactsBuilder.certificate("member", HOSTS, NOW.plus(Duration.ofDays(200)));
    var after = steps.plan(EXTERNAL_CERT, members(certificates.server(own)));
    assertThat(issuesCertificates(after)).isFalse();
    assertThat(blockerText(after)).contains("serve a certificate issued by the operator");
    assertThat(
            issuesCertificates(
                steps.plan(EXTERNAL_CERT, members(certificates.offered(usable("next", HOSTS))))))
        .isTrue();
  }

  private Plan planWithNewCa(Instant since, boolean isPublished, Ensemble ensemble) {
    var first = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(1)));
    var clientTrust = new ClientTrust(Optional.of(since), isPublished, true);
    return steps.plan(
        ensemble,
        members(
            TlsFactsBuilder.of(OPERATOR_CA)
                .server(first)
                .offered(usable("second", HOSTS, clientTrust))));
  }

  /** A running application does not trust the new CA until it is restarted. */
  @Test
  void certificateOfANewCaIsServedAfterTheGracePeriod() {
    var yesterday = NOW.minus(Duration.ofDays(1));
    var waiting = planWithNewCa(yesterday, true, EXTERNAL_CERT);
    assertThat(issuesCertificates(waiting)).isFalse();
    assertThat(blockerText(waiting))
        .contains(
            "ChangingAuthorities",
            "members serve it from %s.".formatted(yesterday.plus(Duration.ofDays(30))),
            "started before " + yesterday,
            "renew-authorities=" + yesterday.plusSeconds(1));
    assertThat(Stage.isReminder(Reason.CHANGING_AUTHORITIES)).as("ready all the same").isTrue();

    assertThat(issuesCertificates(planWithNewCa(yesterday, false, EXTERNAL_CERT)))
        .as("to publish it")
        .isTrue();
    assertThat(
            issuesCertificates(planWithNewCa(NOW.minus(Duration.ofDays(30)), true, EXTERNAL_CERT)))
        .isTrue();
    var source = new CertificateSource("company", Optional.empty());
    var requested =
        Ensembles.of(3)
            .tls(new TlsSettings(true, NONE, Optional.of(source), false, TlsMetrics.PLAINTEXT))
            .renewCasAt(Optional.of(yesterday.plusSeconds(1)))
            .build();
    var now = planWithNewCa(yesterday, true, requested);
    assertThat(issuesCertificates(now)).isTrue();
    assertThat(advancesCaRotation(now)).as("one request is one step").isFalse();
  }

  @Test
  void missingRootCaIsReported() {
    var clientTrust = new ClientTrust(Optional.of(Instant.EPOCH), true, false);
    var first = TlsFactsBuilder.certificate("first", HOSTS, NOW.plus(Duration.ofDays(60)));
    var plan =
        steps.plan(
            EXTERNAL_CERT,
            members(
                TlsFactsBuilder.of(OPERATOR_CA)
                    .server(first)
                    .offered(usable("first", HOSTS, clientTrust))));
    assertThat(issuesCertificates(plan)).isFalse();
    assertThat(blockerText(plan)).contains("RootMissing", "Secret company", "ca.crt");
    assertThat(Stage.isReminder(Reason.ROOT_MISSING)).isTrue();
  }

  /** A pod does not start if its configuration names a file that does not exist. */
  @Test
  void clientPropertiesUseThePkcs12StoreOnceItExists() {
    var certificates = TlsFactsBuilder.of(OPERATOR_CA).clientSecret(new ClientSecret(false, false));
    assertThat(issuesCertificates(steps.plan(OPERATOR_CA, members(certificates)))).isTrue();
    assertThat(trustStore()).endsWith("/zookeeper-tls/ca.pem");
    assertThat(
            issuesCertificates(
                steps.plan(
                    OPERATOR_CA, members(certificates.clientSecret(new ClientSecret(true, true))))))
        .isFalse();
    assertThat(trustStore()).endsWith("/zookeeper-tls/ca.p12");
  }

  private String trustStore() {
    return ConnectionDetails.tlsEntries(OPERATOR_CA, steps.lastTopology(), "")
        .get("client.properties")
        .lines()
        .filter(line -> line.contains("trustStore"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void certManagerCertificateIsAppliedOnlyIfInstalled() {
    var issued =
        from(
            new CertificateSource(
                "zk-server-tls",
                Optional.of(new Issuer("it", "Issuer", "g", RequestOptions.DEFAULT))));
    var pending =
        TlsFactsBuilder.of(OPERATOR_CA).offered(new ExternalCertificate.Pending("nothing yet"));
    assertThat(steps.plan(issued, members(pending)).actions())
        .anySatisfy(action ->
            assertThat(action)
                .isInstanceOfSatisfying(
                    Action.Apply.class,
                    apply -> {
                      assertThat(apply.desired()).isInstanceOf(GenericKubernetesResource.class);
                      assertThat(apply.isOptional()).isTrue();
                    }));
    var without = pending.offered(new ExternalCertificate.Unavailable("it is not installed"));
    assertThat(steps.plan(issued, members(without)).actions())
        .noneMatch(action ->
            action instanceof Action.Apply apply
                && apply.desired() instanceof GenericKubernetesResource);
  }

  // CA rotation

  private boolean rotationAdvances(Ensemble ensemble, TlsFactsBuilder certificates) {
    return advancesCaRotation(steps.plan(ensemble, members(certificates)));
  }

  @Test
  void caRotationStartsOnRequest() {
    assertThat(rotationAdvances(OPERATOR_CA, TlsFactsBuilder.of(OPERATOR_CA))).isFalse();
    assertThat(
            rotationAdvances(
                withRotationRequest(NOW.minusSeconds(1)), TlsFactsBuilder.of(OPERATOR_CA)))
        .isTrue();
    assertThat(
            rotationAdvances(
                withRotationRequest(NOW.plusSeconds(60)), TlsFactsBuilder.of(OPERATOR_CA)))
        .isFalse();
    assertThat(
            rotationAdvances(
                withRotationRequest(TlsFactsBuilder.ISSUED_AT), TlsFactsBuilder.of(OPERATOR_CA)))
        .isFalse();
  }

  /** A member that is down cannot confirm that it has loaded the previous step. */
  @Test
  void caRotationWaitsWhileAMemberIsDown() {
    var requested = withRotationRequest(NOW.minusSeconds(1));
    assertThat(
            advancesCaRotation(
                steps.plan(requested, members(TlsFactsBuilder.of(OPERATOR_CA)).podMissing(3))))
        .isFalse();
  }

  /** The certificate that completes a step was issued after the request. */
  @Test
  void oneRequestAdvancesTheRotationByOneStep() {
    var requested = withRotationRequest(NOW.minusSeconds(60));
    var after = TlsFactsBuilder.of(OPERATOR_CA).issuedAt(NOW.minusSeconds(30));
    assertThat(rotationAdvances(requested, after)).isFalse();
    assertThat(rotationAdvances(requested, after.caFacts(RotationStep.INTRODUCED))).isFalse();
  }

  /** A member that does not trust the next CA would be isolated after the next restart. */
  @Test
  void nextRotationStepWaitsForMembersAndApplications() {
    for (var rotationStep : new RotationStep[] {RotationStep.INTRODUCED, RotationStep.REPLACED}) {
      assertThat(
              rotationAdvances(OPERATOR_CA, TlsFactsBuilder.of(OPERATOR_CA).caFacts(rotationStep)))
          .isTrue();
      assertThat(
              rotationAdvances(
                  OPERATOR_CA, TlsFactsBuilder.of(OPERATOR_CA).caFacts(rotationStep).outdated(2)))
          .isFalse();
      var early =
          members(TlsFactsBuilder.of(OPERATOR_CA).caFacts(rotationStep)).at(NOW.minusSeconds(60));
      assertThat(advancesCaRotation(steps.plan(OPERATOR_CA, early))).isFalse();
      var requested = withRotationRequest(NOW.minusSeconds(90));
      assertThat(advancesCaRotation(steps.plan(requested, early))).isTrue();
    }
  }

  @Test
  void rotationEndsOnlyWhenEveryMemberHasConfirmedTheRemoval() {
    var removed = TlsFactsBuilder.of(OPERATOR_CA).issuedAt(NOW).caFacts(RotationStep.REMOVED);
    assertThat(rotationAdvances(OPERATOR_CA, removed)).isTrue();
    assertThat(advancesCaRotation(steps.plan(OPERATOR_CA, members(removed).podMissing(3))))
        .isFalse();
    assertThat(advancesCaRotation(steps.plan(OPERATOR_CA, members(removed).unreachable(3))))
        .isFalse();
    assertThat(rotationAdvances(OPERATOR_CA, removed.outdated(2))).isFalse();
  }

  @Test
  void certificatesAreIssuedBeforeTheNextRotationStep() {
    var plan =
        steps.plan(
            withRotationRequest(NOW.minusSeconds(1)),
            members(TlsFactsBuilder.of(OPERATOR_CA).alsoTrusts("CN=gone")));
    assertThat(issuesCertificates(plan)).isTrue();
    assertThat(advancesCaRotation(plan)).isFalse();
  }

  @Test
  void memberThatDoesNotLoadItsCertificateIsReported() {
    var plan = steps.plan(OPERATOR_CA, members(TlsFactsBuilder.of(OPERATOR_CA).outdated(2)));
    assertThat(blockerText(plan)).contains("CertificateNotTaken", "zk-1 have not loaded");
  }

  // Plaintext clients

  private String nextRolloutStep(Ensemble ensemble, Probed<Integer> sessions) {
    var states =
        members(TlsFactsBuilder.of(OPERATOR_CA).sessionsAtRisk(3, sessions))
            .rejectingPlaintext(false)
            .revision("old");
    return steps.nextStepsWithActualRevisions(ensemble, states).toString();
  }

  @Test
  void plaintextClientsBlockTheRolloutUnlessOverridden() {
    assertThat(nextRolloutStep(OPERATOR_CA, Probed.known(0))).isEqualTo("[evict zk-0]");
    assertThat(nextRolloutStep(OPERATOR_CA, Probed.known(2)))
        .isEqualTo("[wait for ClientsInPlaintext]");
    assertThat(nextRolloutStep(OPERATOR_CA, Probed.unknown("it is silent")))
        .isEqualTo("[wait for ClientsInPlaintext zk-2]");
    assertThat(nextRolloutStep(Ensembles.of(3).tls(false).build(), Probed.known(2)))
        .isEqualTo("[evict zk-0]");
    var now = new TlsSettings(true, NONE, Optional.empty(), true, TlsMetrics.PLAINTEXT);
    assertThat(nextRolloutStep(Ensembles.of(3).tls(now).build(), Probed.known(2)))
        .isEqualTo("[evict zk-0]");
  }

  /** Its clients have already reconnected with TLS, whichever port they use. */
  @Test
  void memberThatAlreadyRejectsPlaintextRestartsNormally() {
    var states =
        members(TlsFactsBuilder.of(OPERATOR_CA).sessionsAtRisk(3, Probed.known(2))).revision("old");
    assertThat(steps.nextStepsWithActualRevisions(OPERATOR_CA, states))
        .containsExactly("evict zk-0");
  }

  @Test
  void waitForTheFirstCountIsNoWarningAndOffersNoOverride() {
    var tls = TlsFactsBuilder.of(OPERATOR_CA).sessionsAtRisk(1, TlsFacts.NOT_COUNTED_YET);
    var counting = members(tls).rejectingPlaintext(false).revision("old");
    assertThat(blockerText(steps.planWithActualRevisions(OPERATOR_CA, counting)))
        .contains("SwitchingTls")
        .doesNotContain("annotate");

    var found =
        members(tls.sessionsAtRisk(3, Probed.known(2))).rejectingPlaintext(false).revision("old");
    assertThat(blockerText(steps.planWithActualRevisions(OPERATOR_CA, found)))
        .contains("ClientsInPlaintext", "2 on zk-2");
  }
}
