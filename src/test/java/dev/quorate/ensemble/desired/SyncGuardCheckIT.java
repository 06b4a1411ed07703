package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import dev.quorate.testing.StaticZooCfg;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a leader sends its log files only if its sync guard is active. */
@Tag("versions")
class SyncGuardCheckIT {
  private static final String ACTIVE = "zk_sync_guard_active\t1";

  @TempDir Path folder;
  private ScriptedEnsemble ensemble;

  @AfterEach
  void stopProcesses() {
    ensemble.close();
  }

  @ParameterizedTest
  @MethodSource("dev.quorate.ensemble.desired.SyncGuardIT#versions")
  void guardIsActiveOnEveryRelease(String version) throws Exception {
    ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.of(version), folder);

    assertSendsLogs(startLeader(), "0.33");
  }

  @Test
  void activeGuardUsesTheFactorFromZooCfg() throws Exception {
    ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.defaultRelease(), folder);
    ensemble.writeZooCfg(StaticZooCfg.TEXT + "\nsnapshotSizeFactor=0.5\n");

    assertSendsLogs(startLeader(), "0.5");
  }

  @Test
  void activeGuardUsesTheFactorFromAJvmOption() throws Exception {
    ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.defaultRelease(), folder);
    ensemble.voter(1).withEnv("JAVA_TOOL_OPTIONS", "-Dzookeeper.snapshotSizeFactor=0.7");

    assertSendsLogs(startLeader(), "0.7");
  }

  static List<Arguments> changes() {
    return List.of(
        renamed("an overridden method", "getProposalsFromTxnLog"),
        renamed("a method that only a recovery calls", "isCloseSessionTxnEnabled"),
        renamed("a field that only a TRUNC sync uses", "committedLog"),
        renamed("a field that only reflection uses", "maxCnxns"),
        argumentSet(
            "an overload could bypass the guard",
            ChangedRelease.addMethod("ZKDatabase", "truncateLog"),
            "truncateLog"));
  }

  private static Arguments renamed(String description, String name) {
    return argumentSet(description + " is gone", ChangedRelease.rename(name), name);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void changedInternalsLeadToSnapshots(UnaryOperator<byte[]> change, String name) throws Exception {
    useChangedRelease(change);

    var leader = startLeader();

    assertSendsSnapshots(leader);
    assertThat(leader.process().output()).containsPattern("The sync guard is not active.*" + name);
  }

  @Test
  void hookThatIsNotCalledLeadsToSnapshots() throws Exception {
    useChangedRelease(ChangedRelease.bypassPeerFactory());

    assertSendsSnapshots(startLeader());
  }

  @Test
  void scriptThatDropsJvmFlagsLeadsToSnapshotsDespiteAConfiguredFactor() throws Exception {
    var release = ZooKeeperDistribution.defaultRelease();
    ensemble = ScriptedEnsemble.of(release, folder);
    ensemble.writeZooCfg(StaticZooCfg.TEXT + "\nsnapshotSizeFactor=0.5\n");
    ensemble
        .voter(1)
        .withStubProgram(
            "zkServer.sh", "JVMFLAGS= exec '%s/zkServer.sh' \"$@\"".formatted(release.bin()));

    assertSendsSnapshots(startLeader());
  }

  private void useChangedRelease(UnaryOperator<byte[]> change) throws IOException {
    var release =
        ChangedRelease.install(
            ZooKeeperDistribution.defaultRelease(), change, folder.resolve("zk"));
    ensemble = ScriptedEnsemble.of(release, folder);
  }

  /** Of two empty voters, the one with the higher id wins the election. */
  private ScriptedMember startLeader() throws IOException {
    var voters = ensemble.voters(2);
    for (var voter : voters) {
      voter.bootstrapping().start();
    }
    MemberModes.await(voters, "follower", "leader");
    return voters.getLast();
  }

  private static void assertSendsLogs(ScriptedMember leader, String factor) {
    assertThat(syncDecisions(leader)).containsOnly("enabled with snapshotSizeFactor " + factor);
    assertThat(MemberModes.query(leader, FourLetterCommand.MNTR)).contains(ACTIVE);
  }

  private static void assertSendsSnapshots(ScriptedMember leader) {
    assertThat(syncDecisions(leader)).containsOnly("disabled");
    assertThat(MemberModes.query(leader, FourLetterCommand.MNTR))
        .contains("zk_znode_count")
        .doesNotContain(ACTIVE);
  }

  /** ZooKeeper logs for each learner whether it may use its log files. */
  private static List<String> syncDecisions(ScriptedMember leader) {
    var phrase = "On disk txn sync ";
    return leader
        .process()
        .output()
        .lines()
        .filter(line -> line.contains(phrase))
        .map(line -> line.substring(line.indexOf(phrase) + phrase.length()))
        .toList();
  }
}
