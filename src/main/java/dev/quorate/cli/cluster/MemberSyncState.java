package dev.quorate.cli.cluster;

import dev.quorate.zookeeper.fourletter.MntrGauge;
import dev.quorate.zookeeper.fourletter.MntrReport;
import java.util.OptionalLong;

/**
 * A member's server state and the number of members that are synced with it, according to {@code
 * mntr}.
 *
 * @param state leader, follower, observer, standalone or read-only
 * @param followers the synced voting followers; only reported by a leader
 * @param observers the synced observers; reported by a leader, and by a follower that is an
 *     observer master
 */
public record MemberSyncState(String state, OptionalLong followers, OptionalLong observers) {
  private static final String LEADER = "leader";
  private static final String STANDALONE = "standalone";

  public static MemberSyncState of(MntrReport report) {
    var syncedFollowers = report.count(MntrGauge.SYNCED_FOLLOWERS);
    long nonVoting = report.count(MntrGauge.SYNCED_NON_VOTING_FOLLOWERS).orElse(0);
    return new MemberSyncState(
        report.serverState(),
        syncedFollowers.isPresent()
            ? OptionalLong.of(syncedFollowers.getAsLong() - nonVoting)
            : syncedFollowers,
        report.count(MntrGauge.SYNCED_OBSERVERS));
  }

  public boolean isLeader() {
    return state.equals(LEADER) || state.equals(STANDALONE);
  }

  public boolean isStandalone() {
    return state.equals(STANDALONE);
  }
}
