package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.MemberStatus;
import dev.quorate.cli.bench.MemberSyncGate;
import dev.quorate.cli.cluster.MemberSyncState;
import dev.quorate.ensemble.state.Probed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which states that members report block a benchmark. */
class MemberSyncGateTest {
  /**
   * Each row lists zk-0, zk-1, zk-2 and an optional observer: the server state, then the numbers of
   * synced followers and observers.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          follower, leader 2 0, follower                 |
          follower, leader 2 1, follower, observer       |
          follower - 1, leader 2 0, follower, observer   |
          standalone                                     |
          follower, leader 2 0, silent                   | zk-2: no answer
          follower, leader 2 0, unasked                  | zk-2 was not queried: its pod is not running
          follower, leader 2 0, read-only                | zk-2 reports the unexpected state read-only
          follower, leader 2 0, observer                 | zk-2 reports the unexpected state observer
          follower, follower, follower                   | no member reports that it is the leader
          follower, leader 2 0, leader 2 0               | several members report that they are the leader: zk-1, zk-2
          follower, standalone, follower                 | the leader does not report the number of synced followers
          follower, leader 1 0, follower                 | 1 of 2 followers are synced with the leader
          follower, leader 2 0, follower, observer       | 0 of 1 observers are synced with the leader
          """)
  void benchmarkIsBlockedUnlessAllMembersAreSyncedWithOneLeader(String answers, String reason) {
    List<MemberStatus> members = new ArrayList<>();
    Map<String, Probed<MemberSyncState>> syncStates = new TreeMap<>();
    for (var answer : answers.split(", ", -1)) {
      int i = members.size();
      members.add(
          new MemberStatus(
              "zk-" + i, i < 3 ? i + 1 : 101, null, "Synced", null, null, true, null, null));
      var words = (answer + " - -").split(" ", -1);
      if (!answer.equals("unasked")) {
        syncStates.put(
            "zk-" + i,
            answer.equals("silent")
                ? Probed.unknown("no answer")
                : Probed.known(
                    new MemberSyncState(words[0], parseCount(words[1]), parseCount(words[2]))));
      }
    }

    assertThat(MemberSyncGate.findBlockers(members, syncStates))
        .isEqualTo(Stream.ofNullable(reason).toList());
  }

  private static OptionalLong parseCount(String word) {
    return word.equals("-") ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(word));
  }
}
