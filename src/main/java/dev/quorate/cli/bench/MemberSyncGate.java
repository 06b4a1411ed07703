package dev.quorate.cli.bench;

import dev.quorate.api.MemberStatus;
import dev.quorate.cli.cluster.MemberSyncState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks, from the members' own reports, that exactly one member is the leader and all others are
 * synced with it. A benchmark runs only while this holds.
 */
public final class MemberSyncGate {
  private static final String FOLLOWER = "follower";
  private static final String OBSERVER = "observer";

  private final List<MemberStatus> members;
  private final Map<String, Probed<MemberSyncState>> syncStates;
  private final List<String> blockers = new ArrayList<>();

  private MemberSyncGate(
      List<MemberStatus> members, Map<String, Probed<MemberSyncState>> syncStates) {
    this.members = members;
    this.syncStates = syncStates;
  }

  /**
   * Returns the reasons why no load may be applied; empty if there are none.
   *
   * @param members the members according to the cluster's status
   * @param syncStates what each member reports, by pod name
   */
  public static List<String> findBlockers(
      List<MemberStatus> members, Map<String, Probed<MemberSyncState>> syncStates) {
    var gate = new MemberSyncGate(members, syncStates);
    members.forEach(gate::checkMember);
    gate.checkLeader();
    return List.copyOf(gate.blockers);
  }

  private static Role roleOf(MemberStatus member) {
    return member.id() == null ? Role.VOTER : new MemberId(member.id()).role();
  }

  private void checkMember(MemberStatus member) {
    switch (syncStates.get(member.name())) {
      case null -> blockers.add(member.name() + " was not queried: its pod is not running");
      case Probed.Unknown<MemberSyncState>(String reason) ->
          blockers.add(member.name() + ": " + reason);
      case Probed.Known<MemberSyncState>(MemberSyncState syncState) ->
          checkServerState(member, syncState);
    }
  }

  private void checkServerState(MemberStatus member, MemberSyncState syncState) {
    var expected = roleOf(member) == Role.OBSERVER ? OBSERVER : FOLLOWER;
    boolean isLeadingVoter = expected.equals(FOLLOWER) && syncState.isLeader();
    if (!isLeadingVoter && !syncState.state().equals(expected)) {
      blockers.add(
          "%s reports the unexpected state %s".formatted(member.name(), syncState.state()));
    }
  }

  private void checkLeader() {
    var leaders =
        syncStates.entrySet().stream()
            .filter(e -> e.getValue().ifKnown().filter(MemberSyncState::isLeader).isPresent())
            .toList();
    if (leaders.size() != 1) {
      blockers.add(
          leaders.isEmpty()
              ? "no member reports that it is the leader"
              : "several members report that they are the leader: "
                  + String.join(", ", leaders.stream().map(Map.Entry::getKey).sorted().toList()));
      return;
    }
    var syncState = leaders.getFirst().getValue().ifKnown().orElseThrow();
    if (syncState.isStandalone() && members.size() == 1) {
      return;
    }
    checkSyncedCount("followers", countMembers(Role.VOTER) - 1, syncState.followers().orElse(-1));
    checkSyncedCount("observers", countMembers(Role.OBSERVER), countSyncedObservers());
  }

  private long countMembers(Role role) {
    return members.stream().filter(m -> roleOf(m) == role).count();
  }

  private long countSyncedObservers() {
    return syncStates.values().stream()
        .flatMap(probed -> probed.ifKnown().stream())
        .mapToLong(syncState -> syncState.observers().orElse(0))
        .sum();
  }

  private void checkSyncedCount(String roleName, long expected, long synced) {
    if (synced < 0) {
      blockers.add("the leader does not report the number of synced %s".formatted(roleName));
    } else if (synced != expected) {
      blockers.add("%d of %d %s are synced with the leader".formatted(synced, expected, roleName));
    }
  }
}
