package dev.quorate.bench;

import static java.util.stream.Collectors.toMap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.zookeeper.session.AdminResult.Done;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ClientCnxn;
import org.slf4j.LoggerFactory;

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
    // In an election, each client logs a stack trace for every connection attempt.
    ((Logger) LoggerFactory.getLogger(ClientCnxn.class)).setLevel(Level.ERROR);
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
    try (var ensemble =
            BareEnsemble.of(
                    ZooKeeperDistribution.defaultRelease(),
                    3,
                    0,
                    "leader.maxTimeToWaitForEpoch=2000")
                .start("-Dzookeeper.skipACL=yes");
        var load = ClientLoad.start(() -> addresses(ensemble))) {
      BenchAwait.until("writes", () -> load.acknowledged() > 100);
      var leader = ensemble.leader();
      var start = Instant.now();
      removal.apply(leader, ensemble);
      BenchAwait.until(
          "a new leader",
          () -> ensemble.serversWithMode("leader").stream().anyMatch(l -> l.id() != leader.id()));
      int before = load.acknowledged();
      BenchAwait.until("another write", () -> load.acknowledged() > before + 5);
      return load.longestWriteGap(start);
    }
  }

  private static Map<String, String> addresses(BareEnsemble ensemble) {
    return ensemble.servers().stream()
        .collect(toMap(server -> "server-" + server.id(), ZooKeeperProcess::host));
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
