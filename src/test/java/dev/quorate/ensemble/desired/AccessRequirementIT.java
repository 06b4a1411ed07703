package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.SuperuserAccess;
import dev.quorate.testing.SyncGuard;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.io.IOException;
import java.nio.file.Files;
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

/** Tests that a server does not serve without the access rules once the ensemble needs them. */
@Tag("versions")
class AccessRequirementIT {
  private static final String ACTIVE = "zk_access_rules_active\t1";
  private static final String REQUIRED = "quorate.requireAccessRules=true";
  private static final String SKIP_ACL = "-Dzookeeper.skipACL=yes";
  private static final String READ_ONLY_MODE = "-Dreadonlymode.enabled=true";
  private static final String READ_ONLY_SERVER = "Attempting to start ReadOnlyZooKeeperServer";
  private static final String ELECTION = "New election";

  @TempDir Path folder;
  private BareEnsemble ensemble;

  @AfterEach
  void stopServers() {
    ensemble.close();
  }

  static List<Arguments> changes() {
    return List.of(
        renamed("the hook", "checkACL"),
        renamed("the factory of a role", "makeObserver"),
        renamed("the eager check", "authWriteRequest"),
        argumentSet(
            "an overload could avoid the rules",
            ChangedRelease.addMethod("FollowerZooKeeperServer", "checkACL"),
            "checkACL"));
  }

  private static Arguments renamed(String description, String name) {
    return argumentSet(description + " is gone", ChangedRelease.rename(name), name);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void changedInternalsKeepTheSyncGuardButStopAServerThatMustEnforce(
      UnaryOperator<byte[]> change, String name) throws Exception {
    var server = configure(changedRelease(change), 1);
    startAndAwait(server);
    assertThat(mntr(server)).contains("zk_sync_guard_active\t1").doesNotContain(ACTIVE);

    restart(server, "-Dzookeeper." + REQUIRED);

    assertExitsBeforeItVotes(server, name);
  }

  @Test
  void serverThatMustEnforceDoesNotFallBackToStockZooKeeper() throws Exception {
    var release = changedRelease(ChangedRelease.rename("getProposalsFromTxnLog"));
    var server = configure(release, 1, REQUIRED);

    SyncGuard.start(server);

    assertExitsBeforeItVotes(server, "getProposalsFromTxnLog");
  }

  @Test
  void ownRecordsStopAServerThatSkipsAcls() throws Exception {
    var server = configure(ZooKeeperDistribution.defaultRelease(), 1, SuperuserAccess.SETTING);
    startAndAwait(server, SKIP_ACL);
    assertThat(mntr(server)).contains("zk_znode_count").doesNotContain(ACTIVE);
    try (var access = SuperuserAccess.to(server)) {
      new OperatorZnodes(access.session()).write(RecordKeys.REVOCATIONS, "default.orders");
    }
    restart(server, SKIP_ACL);
    ensemble.awaitServing(server);
    writeRecord(server);

    restart(server, SKIP_ACL);

    assertExitsBeforeItVotes(server, "skipACL");
  }

  @Test
  void recordsFromTheLeaderStopAnEmptyServerThatSkipsAcls() throws Exception {
    var empty = configure(ZooKeeperDistribution.defaultRelease(), 3, SuperuserAccess.SETTING);
    SyncGuard.start(ensemble.server(2));
    startAndAwait(ensemble.server(3));
    assertThat(mntr(ensemble.server(3))).contains(ACTIVE);
    writeRecord(ensemble.server(3));

    SyncGuard.start(empty, SKIP_ACL);

    Eventually.holds("the server has exited", () -> !empty.isAlive());
    assertThat(log(empty)).contains("The access rules cannot be enforced: skipACL");
  }

  @Test
  void firstRecordTurnsReadOnlyModeOff() throws Exception {
    var server = configure(ZooKeeperDistribution.defaultRelease(), 2, SuperuserAccess.SETTING);
    SyncGuard.start(ensemble.server(2));
    startAndAwait(server, READ_ONLY_MODE);
    assertThat(log(server)).contains(READ_ONLY_SERVER);
    writeRecord(server);
    int before = log(server).length();

    ensemble.server(2).kill();

    assertNoReadOnlyServerAfter(server, before);
  }

  @Test
  void requirementTurnsReadOnlyModeOff() throws Exception {
    var server = configure(ZooKeeperDistribution.defaultRelease(), 2, REQUIRED);

    SyncGuard.start(server, READ_ONLY_MODE);

    assertNoReadOnlyServerAfter(server, 0);
  }

  private static void assertNoReadOnlyServerAfter(ZooKeeperProcess server, int offset)
      throws IOException {
    Eventually.holds("an election", () -> log(server).indexOf(ELECTION, offset) >= 0);
    assertThat(log(server).substring(offset))
        .contains("Ignoring readonlymode.enabled")
        .doesNotContain(READ_ONLY_SERVER);
  }

  private static void assertExitsBeforeItVotes(ZooKeeperProcess server, String cause)
      throws IOException {
    Eventually.holds(
        "an exit or an election", () -> !server.isAlive() || log(server).contains(ELECTION));
    assertThat(log(server))
        .containsPattern("The access rules cannot be enforced: .*" + cause)
        .contains("Exiting JVM with code 1")
        .doesNotContain(ELECTION);
  }

  private ZooKeeperDistribution changedRelease(UnaryOperator<byte[]> change) throws IOException {
    return ChangedRelease.install(ZooKeeperDistribution.defaultRelease(), change, folder);
  }

  /** Returns the first voter. */
  private ZooKeeperProcess configure(
      ZooKeeperDistribution release, int voters, String... settings) {
    ensemble = BareEnsemble.of(release, voters, 0, settings);
    return ensemble.server(1);
  }

  private void startAndAwait(ZooKeeperProcess server, String... jvmOptions) {
    SyncGuard.start(server, jvmOptions);
    ensemble.awaitServing(server);
  }

  private static void restart(ZooKeeperProcess server, String jvmOption) throws IOException {
    server.kill();
    Files.delete(server.logFile());
    SyncGuard.start(server, jvmOption);
  }

  private static void writeRecord(ZooKeeperProcess server) throws Exception {
    try (var access = SuperuserAccess.to(server)) {
      access.records().setRule("/orders", SubtreeRule.EVERYTHING);
    }
  }

  private static String mntr(ZooKeeperProcess server) {
    return MemberModes.query(server.host(), FourLetterCommand.MNTR);
  }

  private static String log(ZooKeeperProcess server) throws IOException {
    return Files.readString(server.logFile());
  }
}
