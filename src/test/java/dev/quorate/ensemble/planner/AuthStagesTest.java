package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.auth.NextAuthStage;
import dev.quorate.ensemble.planner.tls.NextTlsStage;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.AuthStage.PreviousCertificate;
import dev.quorate.model.quorum.AuthStage.PreviousLogin;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the order in which SASL is switched, and in which the credentials of adopted servers are
 * retired.
 */
class AuthStagesTest {
  private static final Ensemble REQUIRED = Ensembles.of(3).sasl(true).build();
  private static final AuthStage ACCEPTED =
      new AuthStage(
          AuthStage.Sasl.ACCEPTED,
          AuthSettings.Sasl.DIGEST_MD5,
          PreviousCertificate.NONE,
          PreviousLogin.NONE);
  private static final AuthFacts.Clients NOBODY = new AuthFacts.Clients(0, List.of());
  private static final AuthFacts.Clients SHOP =
      new AuthFacts.Clients(2, List.of("pod shop/orders-0 (10.0.0.7)"));

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedState accepting(Probed<AuthFacts.Sessions> sessions) {
    var members = ObservedStates.healthy(3).stages(TlsStage.PLAIN, ACCEPTED).build();
    return members.withAuth(
        new AuthFacts(
            AuthFacts.Credentials.NONE,
            new TreeMap<>(),
            new TreeMap<>(Map.of(new MemberId(1), sessions))));
  }

  @Test
  void runningEnsembleAcceptsLoginsBeforeItRequiresThem() {
    assertThat(NextAuthStage.of(REQUIRED, ObservedStates.healthy(3).build()).sasl())
        .isEqualTo(AuthStage.Sasl.ACCEPTED);
    assertThat(NextAuthStage.of(REQUIRED, ObservedStates.justCreated(3).build()).sasl())
        .isEqualTo(AuthStage.Sasl.REQUIRED);
  }

  /** A node drain would recreate a pod from the template, without asking a restart gate. */
  @Test
  void templateRequiresSaslOnlyWhenNoClientIsAnonymous() {
    assertThat(
            NextAuthStage.of(
                REQUIRED, accepting(Probed.known(new AuthFacts.Sessions(NOBODY, SHOP)))))
        .isEqualTo(ACCEPTED);
    assertThat(NextAuthStage.of(REQUIRED, accepting(Probed.unknown("no log")))).isEqualTo(ACCEPTED);
    assertThat(
            NextAuthStage.of(
                    REQUIRED, accepting(Probed.known(new AuthFacts.Sessions(SHOP, NOBODY))))
                .sasl())
        .isEqualTo(AuthStage.Sasl.REQUIRED);
  }

  @Test
  void templateKeepsSaslWhileClientsHaveALogin() {
    var plan =
        steps.plan(
            Ensembles.three(), accepting(Probed.known(new AuthFacts.Sessions(SHOP, NOBODY))));

    assertThat(appliedNames(plan)).containsExactly("zk-membership", "zk");
    assertThat(plan.actions()).hasSize(2);
    assertThat(plan.revisions()).isEmpty();
    assertThat(plan.blockers())
        .singleElement()
        .asString()
        .contains("ClientsWithLogin", "2 sessions from pod shop/orders-0 (10.0.0.7)");
  }

  private static List<String> appliedNames(Plan plan) {
    return plan.actions().stream()
        .filter(Action.Apply.class::isInstance)
        .map(action -> ((Action.Apply) action).desired().getMetadata().getName())
        .toList();
  }

  private static ObservedState withLoggedInClient(ObservedStates states) {
    var auth = accepting(Probed.known(new AuthFacts.Sessions(SHOP, NOBODY))).auth();
    return states.stages(TlsStage.PLAIN, ACCEPTED).build().withAuth(auth);
  }

  private List<String> stepsWithoutSasl(int voters, ObservedStates states) {
    return steps.nextSteps(Ensembles.of(voters).build(), withLoggedInClient(states));
  }

  @Test
  void failedPodIsReplacedWhileTheRemovalOfSaslWaits() {
    assertThat(stepsWithoutSasl(3, ObservedStates.healthy(3).podFailed(3, "Evicted")))
        .containsExactly("delete zk-2", "wait for ClientsWithLogin");
  }

  @Test
  void corruptDataIsRepairedWhileTheRemovalOfSaslWaits() {
    var exit =
        new PodFacts.Exit(1, "Error", "java.lang.RuntimeException: Unable to run quorum server ");
    var states = ObservedStates.healthy(3).change(3, m -> m.setCrashLooping(exit, 9));
    assertThat(steps.plan(Ensembles.three(), withLoggedInClient(states)).actions())
        .anyMatch(a ->
            a instanceof Action.AnnotatePvc pvc && pvc.annotations().containsKey(Labels.REPAIR));

    var mark = new RepairMark("uid-of-zk-2", ObservedStates.NOW);
    states.change(3, m -> m.repair = Optional.of(mark));
    assertThat(stepsWithoutSasl(3, states).getFirst()).startsWith("leave [3]");
    assertThat(stepsWithoutSasl(3, states.committed(1, 2)).getFirst()).isEqualTo("delete zk-2");
    assertThat(stepsWithoutSasl(3, ObservedStates.healthy(3).committed(1, 2)).getFirst())
        .startsWith("join server.3");
  }

  /** Its new pod would come from the same template, and be deleted again. */
  @Test
  void crashingPodStaysWhileTheRemovalOfSaslWaits() {
    assertThat(stepsWithoutSasl(3, ObservedStates.healthy(3).crashLooping(3, 44, 1)))
        .containsExactly("wait for ClientsWithLogin");
  }

  /** The pod of a third voter cannot be created, and two voters tolerate no failure. */
  @Test
  void ensembleIsNotScaledWhileTheRemovalOfSaslWaits() {
    for (var states :
        List.of(
            ObservedStates.healthy(5),
            ObservedStates.healthy(2),
            ObservedStates.healthy(2).committed(1))) {
      assertThat(stepsWithoutSasl(3, states)).containsExactly("wait for ClientsWithLogin");
    }
  }

  @Test
  void mechanismCannotChangeWhileMembersHaveSasl() {
    var kerberos =
        new AuthStage(
            AuthStage.Sasl.ACCEPTED,
            "Kerberos/Short",
            PreviousCertificate.NONE,
            PreviousLogin.NONE);
    var plan =
        steps.plan(REQUIRED, ObservedStates.healthy(3).stages(TlsStage.PLAIN, kerberos).build());

    assertThat(plan.actions()).isEmpty();
    assertThat(plan.blockers())
        .singleElement()
        .asString()
        .contains("cannot change from Kerberos/Short to DIGEST-MD5");
  }

  private static Ensemble adopted(Optional<AuthSettings.PreviousServers> previous) {
    return Ensembles.of(3)
        .adopted()
        .tls(false)
        .auth(
            new AuthSettings(
                Optional.empty(), false, List.of(), previous, OptionalInt.empty(), List.of()))
        .build();
  }

  /** Returns the stages of each rolling restart, until none follows. */
  private static List<String> rollingRestarts(
      Ensemble ensemble, TlsStage tls, PreviousCertificate certificate) {
    var restarts = new ArrayList<String>();
    var stage = new AuthStage(AuthStage.Sasl.OFF, "", certificate, PreviousLogin.REQUIRED);
    var state = ObservedStates.healthy(3).stages(tls, stage);
    for (int i = 0; i < 8; i++) {
      var nextTls = NextTlsStage.of(ensemble, state.build());
      var next = NextAuthStage.of(ensemble, state.build());
      restarts.add(nextTls + " " + next.certificate() + " " + next.login());
      state.stages(nextTls, next);
      IntStream.rangeClosed(1, 3).forEach(id -> state.version(id, ensemble.version().toString()));
    }
    return restarts.stream().distinct().toList();
  }

  @Test
  void firstNewMemberMatchesThePreviousServers() {
    var ensemble =
        adopted(
            Optional.of(
                new AuthSettings.PreviousServers(Optional.of("tls"), Optional.of("login"))));
    var previousServers = ObservedStates.formedByOtherOperator(3).build();

    assertThat(NextTlsStage.of(ensemble, previousServers)).isEqualTo(TlsStage.REQUIRED);
    assertThat(NextAuthStage.of(ensemble, previousServers))
        .isEqualTo(
            new AuthStage(
                AuthStage.Sasl.OFF, "", PreviousCertificate.PRESENTED, PreviousLogin.REQUIRED));
    assertThat(rollingRestarts(ensemble, TlsStage.REQUIRED, PreviousCertificate.PRESENTED))
        .containsExactly("REQUIRED PRESENTED REQUIRED");
  }

  @Test
  void previousCertificateAndLoginAreRetiredOneStageAtATime() {
    assertThat(
            rollingRestarts(
                adopted(Optional.empty()), TlsStage.REQUIRED, PreviousCertificate.PRESENTED))
        .containsExactly("REQUIRED TRUSTED SENT", "REQUIRED NONE ACCEPTED", "REQUIRED NONE NONE");
  }

  @Test
  void previousLoginStaysUntilTlsProtectsTheMembers() {
    assertThat(
            rollingRestarts(
                adopted(Optional.empty()), TlsStage.ACCEPTING, PreviousCertificate.NONE))
        .endsWith(
            "DIALLING NONE REQUIRED",
            "REQUIRED NONE REQUIRED",
            "REQUIRED NONE SENT",
            "REQUIRED NONE ACCEPTED",
            "REQUIRED NONE NONE");
  }

  @Test
  void nextStageWaitsForTheLastMemberOfTheCurrentOne() {
    var sent =
        new AuthStage(AuthStage.Sasl.OFF, "", PreviousCertificate.TRUSTED, PreviousLogin.SENT);
    var required =
        new AuthStage(
            AuthStage.Sasl.OFF, "", PreviousCertificate.PRESENTED, PreviousLogin.REQUIRED);
    var ensemble = adopted(Optional.empty());

    assertThat(
            NextAuthStage.of(
                ensemble,
                ObservedStates.healthy(3)
                    .stages(TlsStage.REQUIRED, sent)
                    .change(2, member -> member.auth = required)
                    .build()))
        .isEqualTo(sent);
    assertThat(
            NextAuthStage.of(
                ensemble,
                ObservedStates.healthy(3).stages(TlsStage.REQUIRED, sent).podMissing(2).build()))
        .isEqualTo(sent);
  }
}
