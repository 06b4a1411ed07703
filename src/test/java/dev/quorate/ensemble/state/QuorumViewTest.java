package dev.quorate.ensemble.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The IP address of a deleted pod may have been reassigned to a server of another ensemble. */
class QuorumViewTest {
  private static final ResourceNames OWN_NAMES = Ensembles.three().names();
  private static final ResourceNames OTHER_NAMES =
      new ResourceNames("elsewhere", OWN_NAMES.cluster(), OWN_NAMES.clusterDomain());
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);

  private final ObservedState state = ObservedStates.healthy(3).build();
  private final Map<MemberId, Probed<ServerFacts>> servers = new TreeMap<>();

  private QuorumView quorum() {
    return state.withProbeResults(OWN_NAMES, ObservedStates.NOW, servers, Map.of()).quorum();
  }

  private ServerFacts leaderOf(ResourceNames resourceNames) {
    Serving ownLeader = state.member(TWO).serving().orElseThrow();
    return new Serving(
        ownLeader.mode(),
        ownLeader.zxid(),
        ownLeader.version(),
        ownLeader.sync(),
        ownLeader.config().map(config -> withHostNames(resourceNames, config)),
        ownLeader.load(),
        ownLeader.totals());
  }

  private static QuorumConfig withHostNames(ResourceNames resourceNames, QuorumConfig config) {
    List<ServerLine> servers =
        config.servers().stream().map(s -> resourceNames.serverLine(s.id(), s.role())).toList();
    return new QuorumConfig(config.version(), servers);
  }

  /** Even voter counts occur during scaling. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
  void majorityIsMoreThanHalfOfTheVoters(int voters, int majority) {
    var lines =
        IntStream.rangeClosed(1, voters)
            .mapToObj(id -> OWN_NAMES.serverLine(new MemberId(id), Role.VOTER))
            .toList();
    var version = state.quorum().config().ifKnown().orElseThrow().version();

    assertThat(new QuorumConfig(version, lines).majority()).isEqualTo(majority);
  }

  @Test
  void leaderOfAnotherEnsembleIsIgnored() {
    state.members().keySet().forEach(id -> servers.put(id, Probed.unknown("no answer")));
    servers.put(ONE, Probed.known(leaderOf(OTHER_NAMES)));

    assertThat(quorum().config().ifKnown()).isEmpty();
    assertThat(quorum().leader())
        .isEqualTo(
            Probed.unknown(
                "no member reports that it is the leader; a server of a different ensemble responds at"
                    + " the address of member 1"));
  }

  @Test
  void leaderIsRecognizedAfterTheClusterDomainChanged() {
    state.members().forEach((id, member) -> servers.put(id, member.server()));
    servers.put(TWO, Probed.known(leaderOf(new ResourceNames("ns", "zk", "before.example"))));

    assertThat(quorum().knownLeader()).contains(TWO);
  }

  @Test
  void leaderOfAnotherEnsembleDoesNotHideTheRealLeader() {
    state.members().forEach((id, member) -> servers.put(id, member.server()));
    servers.put(ONE, Probed.known(leaderOf(OTHER_NAMES)));

    assertThat(quorum().knownLeader()).contains(TWO);
    assertThat(quorum().synced()).containsExactly(TWO, THREE);
  }

  /** The leader counts a follower as soon as it starts to send its data. */
  @Test
  void writesCannotCommitWhileAllCountedFollowersAreStillSyncing() {
    var copying = ObservedStates.healthy(3).build().members();
    var leader = copying.get(TWO);
    servers.put(TWO, leader.server());
    servers.put(ONE, Probed.known(new ServerFacts.NotServing()));
    assertThat(quorum().canCommitWrites()).isTrue();

    servers.put(THREE, Probed.known(new ServerFacts.NotServing()));
    assertThat(quorum().isAvailable()).isTrue();
    assertThat(quorum().canCommitWrites()).isFalse();
    assertThat(quorum().synced()).containsExactly(TWO);
  }
}
