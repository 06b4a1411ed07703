package dev.quorate.bench;

import dev.quorate.local.process.BareServer;
import dev.quorate.model.MemberId;
import dev.quorate.model.MembershipChange;
import dev.quorate.model.QuorumConfig;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.zookeeper.AdminResult.Done;
import dev.quorate.zookeeper.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.Login;
import dev.quorate.zookeeper.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * For how long nobody can write when the leader ends, and when a reconfiguration takes its vote
 * away, for which it hands over to a follower. In turns, each time in a new ensemble of three
 * without an operator.
 */
final class HandoverBench implements Benchmark {
  private static final int ROUNDS = 10;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private interface Departure {
    void of(BareServer leader, BareEnsemble ensemble);
  }

  @Override
  public void measure(Table table) throws Exception {
    List<Duration> ends = new ArrayList<>();
    List<Duration> handovers = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      ends.add(gap((leader, _) -> leader.kill()));
      handovers.add(gap(HandoverBench::takeVote));
    }
    table.add("leader ends → next write", Samples.millis(ends));
    table.add("leader hands over → next write", Samples.millis(handovers));
  }

  private static Duration gap(Departure departure) throws Exception {
    try (var ensemble = WrittenEnsemble.start(200, "-Dzookeeper.skipACL=yes")) {
      Until.holds("writes", () -> ensemble.load().acknowledged() > 100);
      var leader = ensemble.servers().leader();
      var began = Instant.now();
      departure.of(leader, ensemble.servers());
      ensemble.awaitSuccessor(leader);
      return ensemble.load().longestWriteGap(began);
    }
  }

  private static void takeVote(BareServer leader, BareEnsemble ensemble) {
    var follower = ensemble.withMode("follower").getFirst();
    var admin = new CuratorZooKeeperAdmin(new Timeouts(PATIENCE, PATIENCE, PATIENCE));
    try (var session =
        admin.open(
            List.of(follower.host() + ":" + BareEnsemble.CLIENT_PORT), new Login.Anonymous())) {
      if (session.committedConfig() instanceof Done<QuorumConfig>(var config)) {
        session.reconfigure(MembershipChange.leave(new MemberId(leader.id())), config);
      }
    }
  }
}
