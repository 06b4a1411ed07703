package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines the joining members that belong in the membership ConfigMap although they are not yet
 * in the committed configuration. They are recorded before the reconfiguration, so that the
 * ConfigMap never lacks a committed member.
 */
final class JoiningMembers {
  private JoiningMembers() {}

  /**
   * The next member to join is recorded before the reconfiguration, so that the ConfigMap never
   * lacks a committed member. It is recorded only after it has synced, because a volume left by an
   * earlier member of the same name is trusted once the member is recorded (invariant I7). A
   * recorded member stays for as long as its pod does, because an abandoned promotion may still
   * commit.
   */
  static List<ServerLine> of(QuorumConfig committed, Ensemble ensemble, ObservedState state) {
    List<ServerLine> joiners = new ArrayList<>(recordedJoiners(state, committed));
    MembershipDiff.nextJoiner(committed, ensemble)
        .filter(joiner -> committed.server(joiner).isEmpty())
        .filter(joiner -> StatefulSetScaling.isReadyToJoin(state, joiner))
        .map(joiner -> ensemble.names().serverLine(joiner, Role.OBSERVER, committed.servers()))
        .filter(line -> !joiners.contains(line))
        .ifPresent(joiners::add);
    return joiners;
  }

  /**
   * Returns the members of the voters' StatefulSet that are recorded as observers, because they
   * have no vote yet.
   */
  static List<ServerLine> recordedJoiners(ObservedState state, QuorumConfig committed) {
    return state.recordedServers().stream()
        .filter(server -> server.role() == Role.OBSERVER && server.id().role() == Role.VOTER)
        .filter(server -> committed.server(server.id()).isEmpty())
        .filter(server -> state.isWithinReplicas(server.id()))
        .toList();
  }
}
