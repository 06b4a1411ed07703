package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperProcess;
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
 * Compares how long writes pause when the leader is killed and when a reconfiguration removes it,
 * in which case it hands over to a follower. The two cases alternate, each in a new ensemble of
 * three without an operator.
 */
final class LeaderHandoverBench implements Benchmark {
  private static final int ROUNDS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private interface LeaderRemoval {
    void apply(ZooKeeperProcess leader, BareEnsemble ensemble);
  }

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    List<Duration> kills = new ArrayList<>();
    List<Duration> handovers = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      kills.add(measureWriteGap((leader, _) -> leader.kill()));
      handovers.add(measureWriteGap(LeaderHandoverBench::removeByReconfig));
    }
    resultTable.addRow("leader stops → next write", Samples.millis(kills));
    resultTable.addRow("leadership transfer → next write", Samples.millis(handovers));
  }

  private static Duration measureWriteGap(LeaderRemoval removal) throws Exception {
    try (var ensemble = EnsembleUnderLoad.start("-Dzookeeper.skipACL=yes")) {
      BenchAwait.until("writes", () -> ensemble.load().acknowledged() > 100);
      var leader = ensemble.servers().leader();
      var start = Instant.now();
      removal.apply(leader, ensemble.servers());
      ensemble.awaitNewLeader(leader);
      return ensemble.load().longestWriteGap(start);
    }
  }

  private static void removeByReconfig(ZooKeeperProcess leader, BareEnsemble ensemble) {
    var follower = ensemble.serversWithMode("follower").getFirst();
    var admin = new CuratorZooKeeperAdmin(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT));
    try (var session =
        admin.open(
            List.of(follower.host() + ":" + BareEnsemble.CLIENT_PORT), new Login.Anonymous())) {
      if (session.committedConfig() instanceof Done<QuorumConfig>(var config)) {
        session.reconfigure(MembershipChange.leave(new MemberId(leader.id())), config);
      }
    }
  }
}
