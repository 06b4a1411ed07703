package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.testing.Ensembles;
import java.util.TreeMap;

/**
 * Builds an observed state in which one member is cut off from the majority and serves in read-only
 * mode.
 */
final class ReadOnlyStates {
  private ReadOnlyStates() {}

  static ObservedState withReadOnlyMember(ObservedState state, int id) {
    var member = state.member(new MemberId(id));
    var serving = member.serving().orElseThrow();
    Probed<ServerFacts> readOnly =
        Probed.known(
            new Serving(
                ServerMode.READ_ONLY,
                serving.zxid(),
                serving.version(),
                Probed.unknown("mntr reports no peer state"),
                serving.config(),
                serving.load(),
                serving.totals()));
    var members = new TreeMap<>(state.members());
    members.put(member.id(), new ObservedMember(member.id(), member.pod(), member.pvc(), readOnly));
    return new ObservedState(
        state.now(),
        state.objects(),
        state.formedInStatus(),
        state.publishedOutline(),
        state.membership(),
        state.statefulSets(),
        state.superuser(),
        state.tls(),
        members,
        QuorumView.of(Ensembles.three().names(), members.values()),
        ServerIdMapping.DEFAULT,
        SourceEnsembleFacts.NONE,
        StableAddressFacts.DISABLED,
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }
}
