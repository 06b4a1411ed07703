package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standalone server counts as a quorum only if it is the whole source. */
class StandaloneServerTest {
  private static final MemberId ID = new MemberId(1);
  private static final ResourceNames NAMES =
      new ResourceNames(
          "ns",
          "zk",
          "cluster.local",
          new EnsembleOrigin(
              ServerIdMapping.DEFAULT,
              Optional.of(new Adoption(false, Optional.empty(), List.of(), false)),
              Optional.empty()));

  private static QuorumView quorum(int replicas, ObservedStates states) {
    PodFacts pod = states.build().member(ID).pod().orElseThrow();
    var report =
        new ServerFacts.Serving(
            ServerMode.STANDALONE,
            42,
            "3.9.5",
            Probed.unknown("no"),
            Probed.unknown("no"),
            Probed.unknown("no"),
            Probed.unknown("no"));
    var reports =
        StandaloneServer.asOnlyVoter(
            NAMES, replicas, Map.of(ID, pod), Map.of(ID, Probed.known(report)));
    return QuorumView.of(
        NAMES,
        List.of(new ObservedMember(ID, Optional.of(pod), Optional.empty(), reports.get(ID))));
  }

  @Test
  void onlyPodOfTheSourceIsAQuorumOfOne() {
    assertThat(quorum(1, ObservedStates.formedByOtherOperator(1)).areAllVotersSynced()).isTrue();
  }

  @Test
  void oneOfSeveralPodsOrAMemberIsNot() {
    assertThat(quorum(3, ObservedStates.formedByOtherOperator(1)).isAvailable()).isFalse();
    assertThat(quorum(1, ObservedStates.healthy(1)).isAvailable()).isFalse();
  }
}
