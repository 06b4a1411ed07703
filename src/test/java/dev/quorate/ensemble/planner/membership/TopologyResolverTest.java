package dev.quorate.ensemble.planner.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the PDB's maxUnavailable, and the membership of a recreated cluster. */
class TopologyResolverTest {

  @Test
  void allowsOneEvictionWhilePodReadinessMatchesTheServers() {
    assertThat(maxUnavailable(ObservedStates.healthy(3))).isEqualTo(1);
    assertThat(maxUnavailable(ObservedStates.healthy(3).syncing(1).podNotReady(1))).isEqualTo(1);
    assertThat(maxUnavailable(ObservedStates.healthy(3).podMissing(1))).isEqualTo(1);
  }

  @Test
  void allowsNoEvictionWhileAReadyPodIsNotSynced() {
    assertThat(maxUnavailable(ObservedStates.healthy(3).syncing(1))).isZero();
    assertThat(maxUnavailable(ObservedStates.healthy(3).electing())).isZero();
    assertThat(maxUnavailable(ObservedStates.healthy(3).alsoLeads(1))).isZero();
  }

  @Test
  void allowsNoEvictionWhileThereAreTwoVoters() {
    assertThat(maxUnavailable(3, ObservedStates.healthy(2))).isZero();
    assertThat(maxUnavailable(1, ObservedStates.healthy(2))).isZero();
  }

  @Test
  void allowsOneEvictionWhileARemovalIsPending() {
    assertThat(maxUnavailable(3, ObservedStates.healthy(5))).isEqualTo(1);
    assertThat(maxUnavailable(3, ObservedStates.healthy(5).podMissing(1))).isEqualTo(1);
  }

  /**
   * Backups follow the TLS stage, and their pods would wait for certificates that are never issued.
   */
  @Test
  void pausedEnsembleStartsNoTlsStage() {
    var running = ObservedStates.healthy(3).build();
    for (boolean paused : new boolean[] {false, true}) {
      var withTls = Ensembles.of(3).tls(false);
      var ensemble = (paused ? withTls.paused() : withTls).build();
      assertThat(TopologyResolver.resolve(ensemble, running, FormationState.of(running)))
          .map(topology -> topology.tls() == TlsStage.PLAIN)
          .contains(paused);
    }
  }

  /**
   * A single voter has no fault tolerance to protect, and its node could otherwise never be
   * drained.
   */
  @Test
  void allowsTheEvictionOfASingleVoter() {
    assertThat(maxUnavailable(ObservedStates.healthy(1))).isEqualTo(1);
  }

  /**
   * Its promotion may have been proposed when the cluster was deleted, so it must keep its data.
   */
  @Test
  void memberAboutToBePromotedIsConfiguredAsAJoiner() {
    var kept =
        ObservedStates.healthy(4)
            .emptyPvc(4)
            .electing()
            .formedInStatus(false)
            .membership(Probed.known(Optional.empty()))
            .build();
    assertThat(
            TopologyResolver.resolve(Ensembles.of(5).build(), kept, FormationState.of(kept))
                .orElseThrow()
                .servers())
        .extracting(ServerLine::role)
        .containsExactly(Role.VOTER, Role.VOTER, Role.VOTER, Role.OBSERVER);
  }

  /** Otherwise zk-0 could form a quorum alone, and the other two a second one. */
  @Test
  void lostMembershipOfAStartingEnsembleIgnoresANewReplicaCount() {
    var state = ObservedStates.starting(3).membership(Probed.known(Optional.empty())).build();

    assertThat(
            TopologyResolver.resolve(Ensembles.of(1).build(), state, FormationState.of(state))
                .orElseThrow()
                .servers())
        .hasSize(3);
  }

  /** The clients of a formed ensemble may know no other port. */
  @ParameterizedTest
  @CsvSource({
    "3.10.0, true, false, false",
    "3.10.0, true, true, true",
    "3.10.0, false, false, true",
    "3.9.7, true, false, true"
  })
  void onlyANewTlsOnlyEnsembleOmitsThePlaintextPort(
      String version, boolean required, boolean formed, boolean hasClientPort) {
    var state = ObservedStates.justCreated(3).formedInStatus(formed).build();
    var ensemble = Ensembles.of(3).version(version).tls(required).build();
    assertThat(
            TopologyResolver.resolve(ensemble, state, FormationState.of(state))
                .orElseThrow()
                .servers())
        .hasSize(3)
        .allMatch(server -> server.client().isPresent() == hasClientPort);
  }

  /** Otherwise a downgrade could skip a minor version while all members are down. */
  @Test
  void recordsTheLastVersionThatMembersReported() {
    assertThat(lastVersion(ObservedStates.healthy(3))).contains(new ZooKeeperVersion(3, 9, 5));

    var newer = Optional.of(new ZooKeeperVersion(3, 10, 0));
    var recorded =
        new RecordedMembership(
            List.of(),
            true,
            Optional.empty(),
            false,
            true,
            RecordedMembership.FALLBACK_VERSION,
            Optional.empty(),
            newer,
            false,
            MemberRecords.NONE,
            AccessRulesStage.NONE);
    assertThat(
            lastVersion(ObservedStates.starting(3).membership(Probed.known(Optional.of(recorded)))))
        .isEqualTo(newer);
  }

  private static Optional<ZooKeeperVersion> lastVersion(ObservedStates states) {
    var state = states.build();
    return TopologyResolver.resolve(Ensembles.three(), state, FormationState.of(state))
        .orElseThrow()
        .data()
        .lastRunningVersion();
  }

  private static int maxUnavailable(ObservedStates states) {
    return maxUnavailable(states.build().members().size(), states);
  }

  private static int maxUnavailable(int desired, ObservedStates states) {
    var state = states.build();
    var ensemble = Ensembles.of(desired).build();
    return TopologyResolver.resolve(ensemble, state, FormationState.of(state))
        .orElseThrow()
        .maxUnavailable();
  }
}
