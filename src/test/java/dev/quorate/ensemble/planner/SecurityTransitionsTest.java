package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import dev.quorate.testing.Topologies;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plans every change of {@code memberTls}, {@code tls.clients} and {@code sasl.clients} with every
 * kind of connected client. The rendered zoo.cfg decides whether a member admits the client.
 */
@Tag("slow")
class SecurityTransitionsTest {
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();
  private static final Ensemble WITH_TLS = Ensembles.of(3).tls(false).build();
  private static final int MAX_ROLLING_RESTARTS = 7;

  private final PlannerFixture steps = new PlannerFixture();

  enum Mode {
    OFF,
    ACCEPTED,
    REQUIRED
  }

  record Spec(boolean memberTls, Mode tls, Mode sasl) {
    Ensemble ensemble() {
      var builder = Ensembles.of(3);
      if (memberTls) {
        builder.memberTls();
      }
      if (tls != Mode.OFF) {
        builder.tls(tls == Mode.REQUIRED);
      }
      if (sasl != Mode.OFF) {
        builder.sasl(sasl == Mode.REQUIRED);
      }
      return builder.build();
    }

    Members settled() {
      return new Members(ensemble(), Topologies.formed(ensemble()));
    }
  }

  /** An anonymous client is admitted wherever one with a password is. */
  enum Client {
    PASSWORD(false, false, false),
    PASSWORD_OVER_TLS(true, false, false),
    CERTIFICATE(true, true, false),
    SASL(false, false, true),
    SASL_OVER_TLS(true, false, true),
    SASL_WITH_CERTIFICATE(true, true, true);

    final boolean tls;
    final boolean certificate;
    final boolean login;

    Client(boolean tls, boolean certificate, boolean login) {
      this.tls = tls;
      this.certificate = certificate;
      this.login = login;
    }
  }

  /** Three members that were all started from the same pod template. */
  record Members(Ensemble ensemble, Topology topology) {
    String zooCfg() {
      return ConfigFiles.of(ensemble, topology.security(), SCRIPTS)
          .contents()
          .get(ResourceKeys.ZOO_CFG);
    }

    boolean admit(Client client) {
      var config = zooCfg();
      var schemes =
          config.lines().filter(line -> line.startsWith("enforce.auth.schemes=")).findAny();
      return (!client.tls || config.contains("secureClientPort="))
          && (!client.login || config.contains("authProvider.sasl="))
          && schemes
              .map(line ->
                  (client.certificate && line.contains("x509"))
                      || (client.login && line.contains("sasl")))
              .orElse(true);
    }

    /** Returns the state while the client has a session on the first member. */
    ObservedState observe(Client client) {
      var states =
          ObservedStates.healthy(3)
              .stages(topology.tls(), topology.clientTls(), topology.auth())
              .rejectingPlaintext(TlsConfig.rejectsPlaintext(ensemble, topology.security()))
              .revision(Renderings.of(ensemble, topology, SCRIPTS).revisions().voters());
      IntStream.rangeClosed(1, 3).forEach(id -> states.version(id, ensemble.version().toString()));
      boolean isCounted =
          topology.clientTls() == ClientTls.CLOSING ? client.tls : !client.certificate;
      var tls = TlsFactsBuilder.of(WITH_TLS).sessionsAtRisk(1, Probed.known(isCounted ? 1 : 0));
      var sasl =
          new AuthFacts.Sessions(
              sessions(client.login), sessions(!client.login && !client.certificate));
      return TlsSecrets.addTo(states, WITH_TLS)
          .certificates(tls.build())
          .build()
          .withAuth(
              new AuthFacts(
                  AuthFacts.Credentials.NONE,
                  new TreeMap<>(),
                  new TreeMap<>(Map.of(new MemberId(1), Probed.known(sasl)))));
    }

    private static AuthFacts.Clients sessions(boolean hasOne) {
      return new AuthFacts.Clients(hasOne ? 1 : 0, List.of());
    }
  }

  static Stream<Arguments> transitions() {
    var specs =
        Stream.concat(
                Stream.of(Mode.values()).map(sasl -> new Spec(false, Mode.OFF, sasl)),
                Stream.of(Mode.values())
                    .flatMap(
                        tls -> Stream.of(Mode.values()).map(sasl -> new Spec(true, tls, sasl))))
            .toList();
    return specs.stream()
        .flatMap(from ->
            Stream.of(Client.values())
                .filter(from.settled()::admit)
                .flatMap(client ->
                    specs.stream()
                        .filter(to -> !to.equals(from))
                        .map(to -> Arguments.of(client, from, to))));
  }

  @ParameterizedTest(name = "{0}: {1} to {2}")
  @MethodSource("transitions")
  void changeCompletesUnlessItWouldLockOutTheClient(Client client, Spec from, Spec to) {
    var members = from.settled();
    var next = steps.nextSteps(to.ensemble(), members.observe(client));
    for (int i = 0; i < MAX_ROLLING_RESTARTS && next.toString().contains("evict"); i++) {
      members = new Members(to.ensemble(), steps.lastTopology());
      assertThat(members.admit(client)).as("%s admit the client", members.topology()).isTrue();
      next = steps.nextSteps(to.ensemble(), members.observe(client));
    }

    if (to.settled().admit(client)) {
      assertThat(next).isEmpty();
      assertThat(members.zooCfg()).isEqualTo(to.settled().zooCfg());
    } else {
      assertThat(next).isNotEmpty().allMatch(step -> step.matches("wait for (Clients|Switch).*"));
    }
  }
}
