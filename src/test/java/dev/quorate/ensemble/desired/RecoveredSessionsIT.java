package dev.quorate.ensemble.desired;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the clients of every release notice a recovery, which may have lost their locks. */
@Tag("versions")
class RecoveredSessionsIT {
  @ParameterizedTest
  @MethodSource("dev.quorate.ensemble.desired.SyncGuardIT#versions")
  void recoveryClosesSessionsButALaterRestartDoesNot(String version, @TempDir Path folder)
      throws Exception {
    try (var ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.of(version), folder)) {
      var member = ensemble.voters(1).getFirst();
      member.bootstrapping().start();
      var before = connect(member);
      before.create("/kept", new byte[0], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      before.create("/kept/old", new byte[0], OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      ensemble.setFormed(true);

      member.kill();
      ensemble.setHistory(member.podName() + " first");
      member.start();
      var after = connect(member);

      assertThat(after.getChildren("/kept", false)).isEmpty();
      Eventually.holds("the old session has expired", () -> !before.getState().isAlive());

      after.create("/kept/new", new byte[0], OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      member.kill();
      deleteAllButTheFirstSnapshot(member);
      assertThat(OfflineDatabase.loadFromMember(member.dataDir()).children("/kept"))
          .containsExactly("new");
      member.start();
      var reader = connect(member);

      assertThat(reader.getChildren("/kept", false)).containsExactly("new");
      assertThat(member.process().output()).doesNotContain("Digests are not matching");
      reader.close();
      after.close();
    }
  }

  /** Closing them later, on one member only, would make its data differ from that of the others. */
  @Test
  void recoveryWithoutTheGuardKeepsSessionsEvenWhenTheGuardReturns(@TempDir Path folder)
      throws Exception {
    try (var ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.defaultRelease(), folder)) {
      var member = ensemble.voters(1).getFirst();
      member.bootstrapping().start();
      var owner = connect(member);
      owner.create("/lock", new byte[0], OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      ensemble.setFormed(true);

      member.kill();
      ensemble.setHistory(member.podName() + " first");
      var wrapper = "BASH_FUNC_zkServer.sh%%";
      member.withEnv(wrapper, "() { JVMFLAGS= exec zkServer.sh \"$@\"; }").start();
      connect(member).close();
      member.kill();
      member.withoutEnv(wrapper).start();
      var reader = connect(member);

      assertThat(reader.exists("/lock", false)).isNotNull();
      assertThat(member.dataDir().resolve("version-2/recoveryEpoch")).doesNotExist();
      reader.close();
      owner.close();
    }
  }

  /** The transaction log alone must lead to the same data, because learners and backups read it. */
  private static void deleteAllButTheFirstSnapshot(ScriptedMember member) throws Exception {
    var files = member.dataDir().resolve("version-2");
    for (var name : member.listFiles(files, "snapshot.??*")) {
      Files.delete(files.resolve(name));
    }
  }

  private static ZooKeeper connect(ScriptedMember member) throws Exception {
    Eventually.holds("the member serves", () -> member.probe("ready"));
    var client = new ZooKeeper(member.address() + ":2181", 40_000, _ -> {});
    Eventually.holds("the client has a session", () -> client.getState().isConnected());
    return client;
  }
}
