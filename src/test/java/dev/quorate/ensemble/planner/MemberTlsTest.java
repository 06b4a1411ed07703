package dev.quorate.ensemble.planner;

import static dev.quorate.testing.TlsSecrets.CA_SECRET;
import static dev.quorate.testing.TlsSecrets.MEMBER_SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.membership.NameConflictCheck;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.CaRotation;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.health.MemberTlsWait;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests TLS between the members of an ensemble without {@code spec.tls}. */
class MemberTlsTest {
  private static final Ensemble DEFAULT = Ensembles.of(3).memberTls().build();
  private static final Ensemble SINGLE = Ensembles.of(1).memberTls().build();
  private static final int OBSERVER = 101;

  private final PlannerFixture steps = new PlannerFixture();

  /** The members run what an operator without member TLS rendered for this spec. */
  private static ObservedStates plaintext(Ensembles spec) {
    var ensemble = spec.build();
    var rendered =
        Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
    var template =
        new ObservedPodTemplate(
            rendered.voters().getSpec().getTemplate(), rendered.configuration().getData());
    return ObservedStates.healthy(ensemble.voters())
        .revision(rendered.revisions().voters())
        .template(Role.VOTER, template);
  }

  private static ObservedStates encrypted(String... secrets) {
    return TlsSecrets.addTo(
        ObservedStates.healthy(3).tls(TlsStage.REQUIRED, ClientTls.NONE), DEFAULT, secrets);
  }

  private static ObservedStates singleVoterWithObserver() {
    var servers =
        List.of(
            SINGLE.names().serverLine(new MemberId(1), Role.VOTER),
            SINGLE.names().serverLine(new MemberId(OBSERVER), Role.OBSERVER));
    var revisions = PlannerFixture.revisions(Ensembles.of(1).observers(1).build());
    return ObservedStates.healthy(1)
        .committed(new QuorumConfig(2, servers))
        .formed()
        .observerReplicas(1)
        .synced(OBSERVER)
        .revision(1, revisions.voters())
        .revision(OBSERVER, revisions.observers().orElseThrow());
  }

  private static LiveObject foreignSecret(String name) {
    return new LiveObjectBuilder("Secret", name).managed(false).build();
  }

  private TlsStage nextStage(Ensemble ensemble, ObservedStates states) {
    steps.planWithActualRevisions(ensemble, states);
    return steps.lastTopology().tls();
  }

  /** Returns the stage in the template that the plan gives the voters' StatefulSet. */
  private static TlsStage appliedStage(Plan plan) {
    return plan.actions().stream()
        .map(action ->
            action instanceof Action.Apply(StatefulSet set)
                ? Optional.of(set)
                : Optional.<StatefulSet>empty())
        .flatMap(Optional::stream)
        .map(set -> new ObservedPodTemplate(set.getSpec().getTemplate(), Map.of()).tlsStage())
        .findFirst()
        .orElseThrow();
  }

  private static String waitCause(Ensemble ensemble, ObservedStates states) {
    return new MemberTlsWait(ensemble, states.build()).findCause().orElse("");
  }

  @Test
  void newEnsembleStartsWithTlsAndClientsSeeNoDifference() {
    var plan = steps.plan(DEFAULT, ObservedStates.justCreated(3));
    assertThat(steps.lastTopology().tls()).isEqualTo(TlsStage.REQUIRED);
    assertThat(plan.actions()).contains(new Action.CreateCertificates());

    steps.plan(DEFAULT, encrypted(CA_SECRET, MEMBER_SECRET));
    var plain = Ensembles.three();
    assertThat(ConnectionDetails.entries(DEFAULT, steps.lastTopology(), ""))
        .isEqualTo(ConnectionDetails.entries(plain, Topologies.formed(plain), ""));
    var scripts = MemberScripts.fromClasspath();
    assertThat(Renderings.of(DEFAULT, Topologies.formed(DEFAULT), scripts).nonEssentialObjects())
        .isEqualTo(Renderings.of(plain, Topologies.formed(plain), scripts).nonEssentialObjects());
  }

  @Test
  void existingEnsembleSwitchesOneStageAtATime() {
    assertThat(nextStage(DEFAULT, plaintext(Ensembles.of(3)))).isEqualTo(TlsStage.ACCEPTING);
    assertThat(steps.lastTopology().clientTls()).isEqualTo(ClientTls.NONE);
    assertThat(nextStage(DEFAULT, encrypted().tls(TlsStage.DIALLING, ClientTls.NONE)))
        .isEqualTo(TlsStage.REQUIRED);
  }

  @Test
  void switchWaitsForAnApproval() {
    var spec = Ensembles.of(3).memberTls().requireApproval().build();

    var plan = steps.planWithActualRevisions(spec, plaintext(Ensembles.of(3)));

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(appliedStage(plan)).isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void singleVoterIsNotRestartedButItsNextPodRequiresTls() {
    var states = plaintext(Ensembles.of(1));

    var plan = steps.planWithActualRevisions(SINGLE, states);

    assertThat(plan.stage().isReady()).isTrue();
    assertThat(plan.actions())
        .noneMatch(Action::isDisruptive)
        .contains(new Action.CreateCertificates());
    assertThat(appliedStage(plan)).isEqualTo(TlsStage.REQUIRED);
    assertThat(steps.lastTopology().tls()).as("backup pods").isEqualTo(TlsStage.PLAIN);
    assertThat(waitCause(SINGLE, states)).contains("kubectl zk restart zk -n ns");

    states.templateTls(TlsStage.REQUIRED, ClientTls.NONE);
    assertThat(steps.nextStepsWithActualRevisions(SINGLE, states)).isEmpty();
    assertThat(nextStage(SINGLE, states.podMissing(1))).isEqualTo(TlsStage.REQUIRED);
  }

  @Test
  void waitingSingleVoterIsNotRestartedWhenTlsIsTurnedOff() {
    var states = plaintext(Ensembles.of(1)).templateTls(TlsStage.REQUIRED, ClientTls.NONE);

    var plan = steps.planWithActualRevisions(Ensembles.of(1).build(), states);

    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(appliedStage(plan)).isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void scalingUpUsesTheRunningStage() {
    var states = plaintext(Ensembles.of(1)).templateTls(TlsStage.REQUIRED, ClientTls.NONE);
    for (var spec : List.of(DEFAULT, Ensembles.of(1).observers(1).memberTls().build())) {
      var plan = steps.planWithActualRevisions(spec, states);

      assertThat(appliedStage(plan)).isEqualTo(TlsStage.PLAIN);
      assertThat(plan.actions()).noneMatch(Action.EvictPod.class::isInstance);
    }
    assertThat(nextStage(DEFAULT, ObservedStates.healthy(2))).isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void singleVoterWithObserversRestartsFirstAndOnlyOnRequest() {
    var spec = Ensembles.of(1).observers(1).memberTls();
    var plan = steps.planWithActualRevisions(spec.build(), singleVoterWithObserver());
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(appliedStage(plan)).isEqualTo(TlsStage.PLAIN);

    var requested = spec.restartAt("now").build();
    assertThat(appliedStage(steps.planWithActualRevisions(requested, singleVoterWithObserver())))
        .isEqualTo(TlsStage.REQUIRED);
    assertThat(steps.nextStepsWithActualRevisions(requested, singleVoterWithObserver()))
        .containsExactly("evict zk-0");
  }

  /** It would return with TLS, could not sync, and would hold back the voter's restart. */
  @Test
  void observerThatIsDownSkipsNoStage() {
    var requested = Ensembles.of(1).observers(1).memberTls().restartAt("now").build();

    var plan =
        steps.planWithActualRevisions(requested, singleVoterWithObserver().unreachable(OBSERVER));

    assertThat(appliedStage(plan)).isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void externalServerKeepsTheMembersInPlaintext() {
    var servers = new ArrayList<>(Topologies.servers(DEFAULT));
    servers.add(ServerLine.of(new MemberId(120), "old.example.com", Role.OBSERVER));
    var states = plaintext(Ensembles.of(3)).committed(new QuorumConfig(2, servers)).formed();
    assertThat(nextStage(DEFAULT, states)).isEqualTo(TlsStage.PLAIN);
    assertThat(waitCause(DEFAULT, states)).contains("external servers");

    states.podMissing(1).podMissing(2).podMissing(3).replicas(0);
    assertThat(nextStage(DEFAULT, states)).as("after a stop").isEqualTo(TlsStage.PLAIN);
  }

  @Test
  void adoptionWaitsUntilItCannotBeRolledBack() {
    var adopted = Ensembles.of(3).adopted().memberTls().build();
    assertThat(waitCause(adopted, ObservedStates.formedByOtherOperator(3)))
        .contains("adopt finish");

    var states = ObservedStates.formedByOtherOperator(3).revision("new").formed();
    assertThat(waitCause(adopted, states)).isEmpty();
    assertThat(waitCause(adopted, states.object(foreignSecret("zk-rollback"))))
        .contains("adopt finish");
  }

  @Test
  void foreignSecretIsNeverOverwrittenAndBlocksOnlyANewEnsemble() {
    var running = plaintext(Ensembles.of(3)).object(foreignSecret(MEMBER_SECRET));
    var plan = steps.planWithActualRevisions(DEFAULT, running);
    assertThat(plan.stage().isReady()).isTrue();
    assertThat(plan.actions()).doesNotContain(new Action.CreateCertificates());
    assertThat(waitCause(DEFAULT, running)).contains("Secret zk-tls exists");

    var created =
        steps.plan(DEFAULT, ObservedStates.justCreated(3).object(foreignSecret(MEMBER_SECRET)));
    assertThat(created.actions()).isEmpty();
    assertThat(created.stage().message()).contains("Secret zk-tls already exists");
  }

  @Test
  void adoptedEnsembleDoesNotTakeOverAForeignSecret() {
    var adopted = Ensembles.of(3).adopted().memberTls().build();
    var state = ObservedStates.justCreated(3).object(foreignSecret(MEMBER_SECRET)).build();

    assertThat(
            NameConflictCheck.findConflicts(
                adopted, state, CertificateSecrets.emptySecrets(adopted)))
        .hasSize(1);
  }

  @Test
  void lostSecretsAreReplacedWithoutARestart() {
    assertThat(steps.plan(DEFAULT, encrypted(CA_SECRET, MEMBER_SECRET)).actions())
        .doesNotContain(new Action.CreateCertificates());
    for (var states : List.of(encrypted(), encrypted(CA_SECRET), encrypted(MEMBER_SECRET))) {
      var plan = steps.plan(DEFAULT, states);

      assertThat(plan.actions())
          .contains(new Action.CreateCertificates())
          .noneMatch(Action::isDisruptive);
      assertThat(plan.blockers()).isEmpty();
    }
  }

  @Test
  void noMemberRestartsUntilAllHaveLoadedNewCas() {
    assertThat(steps.nextStepsWithActualRevisions(DEFAULT, encrypted().revision("old")))
        .containsExactly("wait for SwitchingTls");

    var states =
        encrypted(CA_SECRET, MEMBER_SECRET)
            .revision("old")
            .podCreatedAt(2, TlsFactsBuilder.ISSUED_AT.minusSeconds(60));
    states
        .at(TlsFactsBuilder.ISSUED_AT.plusSeconds(30))
        .certificates(TlsFactsBuilder.of(DEFAULT).outdated(2).build());
    assertThat(steps.nextStepsWithActualRevisions(DEFAULT, states))
        .containsExactly("wait for SwitchingTls");
  }

  @Test
  void certificateIsReissuedWhenSpecTlsIsAddedOrRemoved() {
    var withClients = Ensembles.of(3).tls(false).build();
    var longLived = TlsSecrets.addTo(encrypted(), DEFAULT);
    var shortLived = TlsSecrets.addTo(encrypted(), withClients);

    assertThat(steps.plan(withClients, longLived).actions())
        .contains(new Action.CreateCertificates());
    assertThat(steps.plan(DEFAULT, shortLived).actions()).contains(new Action.CreateCertificates());
  }

  @Test
  void caRotationNeitherWaitsForApplicationsNorIsReported() {
    var states =
        encrypted(CA_SECRET, MEMBER_SECRET)
            .certificates(TlsFactsBuilder.of(DEFAULT).caFacts(RotationStep.INTRODUCED).build());
    states.at(TlsFactsBuilder.ISSUED_AT.plus(Duration.ofMinutes(5)));

    assertThat(steps.plan(DEFAULT, states).actions()).contains(new Action.AdvanceCaRotation());
    assertThat(CaRotation.find(states.build(), DEFAULT)).isEmpty();
  }

  @Test
  void removingSpecTlsClosesOnlyTheClientPortAndWaitsForClients() {
    var states = TlsSecrets.addTo(encrypted(), DEFAULT).tls(TlsStage.REQUIRED, ClientTls.OPEN);
    assertThat(nextStage(DEFAULT, states)).isEqualTo(TlsStage.REQUIRED);
    assertThat(steps.lastTopology().clientTls()).isEqualTo(ClientTls.CLOSING);

    states.tls(TlsStage.REQUIRED, ClientTls.CLOSING);
    assertThat(nextStage(DEFAULT, states)).isEqualTo(TlsStage.REQUIRED);
    assertThat(steps.lastTopology().clientTls()).isEqualTo(ClientTls.NONE);

    nextStage(
        DEFAULT,
        states.certificates(
            TlsFactsBuilder.of(DEFAULT).sessionsAtRisk(2, Probed.known(1)).build()));
    assertThat(steps.lastTopology().clientTls()).isEqualTo(ClientTls.CLOSING);
  }

  @Test
  void clientsLearnOfTlsOnlyWhenEveryMemberAcceptsIt() {
    var required = Ensembles.of(3).tls(true).build();
    var states = TlsSecrets.addTo(encrypted(), required).tls(TlsStage.REQUIRED, ClientTls.OPEN);
    states.change(3, member -> member.clientTls = Optional.of(ClientTls.NONE));

    steps.plan(required, states);

    assertThat(ConnectionDetails.entries(required, steps.lastTopology(), "").values())
        .noneMatch(value -> value.contains("2281"));
  }
}
