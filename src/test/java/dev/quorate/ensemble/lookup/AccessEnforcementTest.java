package dev.quorate.ensemble.lookup;

import static dev.quorate.model.quorum.AccessRulesStage.REQUIRED;
import static dev.quorate.model.quorum.AccessRulesStage.WANTED;
import static dev.quorate.testing.AccessRulesStates.notEnforcing;
import static dev.quorate.testing.AccessRulesStates.recorded;
import static dev.quorate.testing.AccessRulesStates.withOldPods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.health.AccessRulesCheck;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the other controllers learn about the members' access rules. */
class AccessEnforcementTest {
  private static final Ensemble CURRENT = Ensembles.of(3).version("3.9.7").build();

  private static ObservedStates required(String version) {
    var states = recorded(REQUIRED, ObservedStates.healthy(3));
    IntStream.rangeClosed(1, 3).forEach(id -> states.version(id, version));
    return states;
  }

  private static String inactiveCause(Ensemble ensemble, ObservedStates states) {
    var access = AccessEnforcement.of(ensemble, states.build());
    assertThat(access.isActive()).isFalse();
    return access.gap().orElseThrow();
  }

  @Test
  void isInactiveUntilTheRequirementIsRecorded() {
    assertThat(inactiveCause(CURRENT, recorded(WANTED, ObservedStates.healthy(3))))
        .contains("confirmed");
  }

  @Test
  void staysCompleteWhileMembersAreDown() {
    assertThat(
            List.of(
                required("3.9.7"),
                required("3.9.7").podMissing(1),
                required("3.9.7").crashLooping(3, 1, 5),
                required("3.9.7").electing(),
                required("3.9.7").unreachable()))
        .extracting(states -> AccessEnforcement.of(CURRENT, states.build()))
        .containsOnly(AccessEnforcement.COMPLETE);
  }

  /** An earlier operator leaves the record on the PVCs, and creates pods that ignore it. */
  @Test
  void podsFromARollbackOfTheOperatorOutweighTheRecord() {
    assertThat(inactiveCause(CURRENT, withOldPods(required("3.9.7"), 3).unreachable(3)))
        .contains("must restart once");
  }

  @Test
  void namesTheRemedyForMembersThatDoNotRestart() {
    var single = withOldPods(recorded(WANTED, ObservedStates.healthy(1)), 1);

    assertThat(inactiveCause(Ensembles.of(1).build(), single))
        .contains("zk-0 needs a restart", "kubectl zk restart zk -n ");
    assertThat(inactiveCause(Ensembles.of(1).ephemeral().build(), single))
        .contains("spec.replicas")
        .doesNotContain("kubectl zk restart");
    assertThat(inactiveCause(CURRENT, notEnforcing(required("3.9.7"), 2))).contains("skipACL");
  }

  @Test
  void waitsForTheEndOfAnAdoption() {
    var adopted = Ensembles.of(3).adopted().build();
    var states = ObservedStates.formedByOtherOperator(3).formed();
    recorded(WANTED, states);
    assertThat(new AccessRulesCheck(adopted, states.build()).nextStage()).isEqualTo(REQUIRED);

    states.object(new LiveObjectBuilder("Secret", "zk-rollback").build());
    assertThat(new AccessRulesCheck(adopted, states.build()).nextStage()).isEqualTo(WANTED);
    assertThat(inactiveCause(adopted, states)).contains("kubectl zk adopt finish zk");
  }

  @Test
  void isInactiveWhileAnExternalServerIsAMember() {
    var states = required("3.9.7");
    var servers = new ArrayList<>(states.build().recordedServers());
    servers.add(ServerLine.of(new MemberId(7), "old-0.example.com", Role.OBSERVER));
    states.committed(new QuorumConfig(2L << 32, servers));

    assertThat(inactiveCause(CURRENT, states)).contains("external servers");
  }

  @ParameterizedTest
  @CsvSource({"3.8.6, false", "3.8.7, true", "3.9.5, false", "3.9.6, true", "3.10.0, true"})
  void hasAGapOnReleasesWithTheBypass(String version, boolean isComplete) {
    var access =
        AccessEnforcement.of(Ensembles.of(3).version(version).build(), required(version).build());

    assertThat(access.isActive()).isTrue();
    assertThat(access.isComplete()).isEqualTo(isComplete);
  }

  @Test
  void gapStaysWhileTheLastOldMemberIsDown() {
    var states =
        required("3.9.7")
            .change(1, m -> m.podVersion = ZooKeeperVersion.parse("3.9.5"))
            .unreachable(1);

    assertThat(AccessEnforcement.of(CURRENT, states.build()).gap().orElseThrow())
        .contains("3.8.7 and 3.9.6", "CVE-2026-79993");
  }
}
