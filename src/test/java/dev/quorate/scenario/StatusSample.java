package dev.quorate.scenario;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ReportedStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One sample of the state that the servers reported, and of the status that was read afterwards.
 *
 * @param modes the mode of each member by pod name, as in {@link MemberModes}
 * @param unsyncedVoters the committed voters that the leader does not count as synced; 0 if there
 *     is no leader
 * @param podsReady whether the kubelet reports every pod as ready
 * @param reconciles the number of reconciliations that the operator had completed between the two
 *     reads
 */
public record StatusSample(
    SortedMap<String, String> modes,
    int unsyncedVoters,
    boolean podsReady,
    int reconciles,
    ZookeeperClusterStatus status) {

  public boolean isConditionTrue(String condition) {
    return ReportedStatus.condition(status, condition).startsWith("True");
  }

  public Optional<String> leader() {
    return modes.keySet().stream().filter(pod -> modes.get(pod).equals("leader")).findFirst();
  }

  /** Whether there is a leader and every member serves clients. */
  public boolean allMembersServe() {
    return leader().isPresent() && !modes.containsValue(MemberModes.NONE);
  }

  /** Whether the status names either the real leader or no leader. */
  boolean isReportedLeaderCorrect() {
    var reportedLeader = status.quorum() == null ? null : status.quorum().leader();
    return reportedLeader == null || Objects.equals(leader().orElse(null), reportedLeader);
  }

  /** Whether every member that the status reports as synced is serving. */
  boolean syncedMembersServe() {
    return status.members().stream()
        .filter(m -> m.state().equals("Synced"))
        .map(MemberStatus::name)
        .noneMatch(pod -> modes.getOrDefault(pod, MemberModes.NONE).equals(MemberModes.NONE));
  }
}
