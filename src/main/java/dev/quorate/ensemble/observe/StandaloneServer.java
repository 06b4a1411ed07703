package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerMode;
import java.util.List;
import java.util.Map;

/**
 * Presents a standalone server that is being adopted as the leader of an ensemble of one voter,
 * which it becomes with its restart. The planner then needs no separate rules for it.
 */
final class StandaloneServer {
  private StandaloneServer() {}

  /**
   * Leaves the reports unchanged unless the server is the only pod and the operator did not create
   * it. Several standalone servers have different data, and must never be joined.
   *
   * @param replicas the size of the StatefulSet
   */
  static Map<MemberId, Probed<ServerFacts>> asOnlyVoter(
      ResourceNames resourceNames,
      int replicas,
      Map<MemberId, PodFacts> pods,
      Map<MemberId, Probed<ServerFacts>> reports) {
    var id = resourceNames.serverIdMapping().idOf(Role.VOTER, 0);
    boolean isOnlyAdoptedPod =
        resourceNames.origin().isAdoptedStatefulSet()
            && replicas == 1
            && List.copyOf(pods.keySet()).equals(List.of(id))
            && pods.get(id).revision().isEmpty();
    return isOnlyAdoptedPod
        ? Map.of(id, reports.get(id).map(facts -> asLeader(resourceNames, id, facts)))
        : reports;
  }

  private static ServerFacts asLeader(ResourceNames resourceNames, MemberId id, ServerFacts facts) {
    if (!(facts instanceof ServerFacts.Serving serving)
        || serving.mode() != ServerMode.STANDALONE) {
      return facts;
    }
    var line = resourceNames.serverLine(id, Role.VOTER).withWildcardClientAddress();
    return serving.withQuorumState(
        ServerMode.LEADER,
        Probed.known(ServerFacts.Sync.ASSUMED_FROM_SERVING),
        Probed.known(new QuorumConfig(0, List.of(line))));
  }
}
