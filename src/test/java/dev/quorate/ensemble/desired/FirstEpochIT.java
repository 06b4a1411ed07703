package dev.quorate.ensemble.desired;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.quorum.HistoryEpochs;
import dev.quorate.testing.EnsembleSession;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import dev.quorate.testing.StaticZooCfg;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an ensemble that starts empty has higher zxids than the one that it replaces. */
class FirstEpochIT {
  private static final String SERVER_WRAPPER = "BASH_FUNC_zkServer.sh%%";

  /** The Java client gives up a session by itself after this time, so the test must end sooner. */
  private static final int SESSION_TIMEOUT_MILLIS = 600_000;

  @Test
  void clientOfTheLostDataLearnsThatItsSessionHasExpired(@TempDir Path folder) throws Exception {
    try (var ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.defaultRelease(), folder)) {
      ensemble.writeZooCfg(StaticZooCfg.TEXT + "\nmaxSessionTimeout=" + SESSION_TIMEOUT_MILLIS);
      var member = ensemble.voters(1).getFirst();
      // Without the extension, the server starts at epoch 1, so the test need not wait a minute.
      member.withEnv(SERVER_WRAPPER, "() { JVMFLAGS= exec zkServer.sh \"$@\"; }");
      member.bootstrapping().start();
      Eventually.holds("the member serves", () -> member.probe("ready"));
      var client = new ZooKeeper(member.address() + ":2181", SESSION_TIMEOUT_MILLIS, _ -> {});
      Eventually.holds("the client has a session", () -> client.getState().isConnected());
      client.create("/lost", new byte[0], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      member.kill();
      member.wipe(member.dataDir());

      var start = Instant.now();
      member.withoutEnv(SERVER_WRAPPER).replacePod().bootstrapping().start();

      Eventually.holds(
          "the member has answered the client",
          () -> !client.getState().isAlive() || hasRefusedAClient(member));
      assertThat(hasRefusedAClient(member)).as("the client was refused").isFalse();
      assertThat(MemberModes.epoch(member.address()))
          .isBetween(HistoryEpochs.nextEpoch(0, start), HistoryEpochs.nextEpoch(0, Instant.now()));
    }
  }

  private static boolean hasRefusedAClient(ScriptedMember member) {
    return member.process().output().contains("as it has seen zxid");
  }

  @Test
  void lateVoterFollowsAndTheNextElectionAddsOne(@TempDir Path folder) throws Exception {
    try (var ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.defaultRelease(), folder)) {
      var voters = ensemble.voters(3);
      var start = Instant.now();
      voters.get(0).bootstrapping().start();
      var leader = voters.get(1);
      leader.bootstrapping().start();
      MemberModes.await(voters.subList(0, 2), "follower", "leader");
      long first = MemberModes.epoch(leader.address());
      assertThat(first).isGreaterThanOrEqualTo(HistoryEpochs.nextEpoch(0, start));

      voters.get(2).bootstrapping().start();
      MemberModes.await(voters, "follower", "follower", "leader");
      leader.kill();
      var remaining = List.of(voters.get(0), voters.get(2));
      MemberModes.await(remaining, "follower", "leader");
      try (var session = EnsembleSession.anonymous(remaining)) {
        session.write("/after-the-election");
      }

      Eventually.passes(
          () -> assertThat(MemberModes.epoch(voters.get(2).address())).isEqualTo(first + 1));
    }
  }
}
