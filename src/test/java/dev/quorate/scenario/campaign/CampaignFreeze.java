package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.MemberQueries;
import dev.quorate.scenario.campaign.CampaignSpec.Feature;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberData;
import dev.quorate.testing.MemberModes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Freezes two members with SIGSTOP while the others elect a leader and commit many writes. The
 * first one returns and becomes the leader. The second one must then get those writes from it,
 * although they are not in its log (ZOOKEEPER-2846).
 */
final class CampaignFreeze {
  /** More than a leader keeps in memory. */
  private static final int MISSED_WRITES = 600;

  private static final int MAX_ELECTIONS = 5;

  private final CampaignPlatform cluster;
  private final MemberQueries members;
  private final String first;
  private final String second;
  private final List<String> runningVoters = new ArrayList<>();

  CampaignFreeze(CampaignPlatform cluster, CampaignSpec spec) {
    this.cluster = cluster;
    members = new MemberQueries(cluster.client(), ZK);
    IntStream.range(0, spec.voters()).forEach(ordinal -> runningVoters.add(ZK + "-" + ordinal));
    // The highest server ID wins an election between members with the same data.
    first = runningVoters.removeLast();
    second = spec.has(Feature.OBSERVER) ? ZK + "-observer-0" : runningVoters.removeFirst();
  }

  void run() throws Exception {
    String missed;
    try (var _ = cluster.freeze(second)) {
      long epoch = members.epoch();
      try (var _ = cluster.freeze(first)) {
        // A restart opens a new log file, whose size makes the next leader send a snapshot.
        cluster.kill(runningVoters);
        var leader = awaitLeaderAfter(epoch);
        try (var data = dataOf(leader)) {
          missed = data.createChildren(MISSED_WRITES);
        }
        epoch = epochOf(leader);
        cluster.kill(List.of(leader));
      }
      runningVoters.add(first);
      electFirstInsteadOf(awaitLeaderAfter(epoch));
    }
    // The check cannot wait for the end, because the operator rebuilds an observer that differs.
    try (var data = dataOf(second)) {
      assertThat(data.countChildren(missed)).as("znodes on %s", second).isEqualTo(MISSED_WRITES);
    }
  }

  /** Another voter wins if it has received one more write, so this can take several elections. */
  private void electFirstInsteadOf(String currentLeader) throws Exception {
    var leader = currentLeader;
    for (int i = 0; i < MAX_ELECTIONS && !leader.equals(first); i++) {
      try (var data = dataOf(first)) {
        data.createChildren(1);
      }
      long epoch = epochOf(leader);
      cluster.kill(List.of(leader));
      leader = awaitLeaderAfter(epoch);
    }
    assertThat(leader).as("the leader").isEqualTo(first);
  }

  /** Also waits until all running voters serve. */
  private String awaitLeaderAfter(long epoch) {
    return Eventually.awaitPresent(
        "a new leader of " + runningVoters,
        () ->
            runningVoters.stream().map(members::mode).anyMatch(MemberModes.NONE::equals)
                ? Optional.<String>empty()
                : runningVoters.stream()
                    .filter(pod -> members.mode(pod).equals("leader") && epochOf(pod) > epoch)
                    .findFirst());
  }

  private long epochOf(String pod) {
    return MemberModes.epoch(members.addresses().get(pod));
  }

  private MemberData dataOf(String pod) {
    return new MemberData(members.addresses().get(pod));
  }
}
