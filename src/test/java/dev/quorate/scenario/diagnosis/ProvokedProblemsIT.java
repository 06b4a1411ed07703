package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.UserLogin;
import dev.quorate.scenario.load.ConnectionFlood;
import dev.quorate.scenario.load.HeavyClient;
import dev.quorate.scenario.load.PipelinedLoad;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.SlowMachineSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Provokes problems on real members. The diagnosis must identify each problem and report nothing
 * about unaffected members. Thresholds that are meant for production loads are lowered ({@link
 * #LOWERED_THRESHOLDS}), but stay above the values of an idle ensemble.
 */
@Tag("diagnosis")
class ProvokedProblemsIT extends EnsembleTestBase {
  private static final String TINY = "tiny";
  private static final String LOWERED_THRESHOLDS =
      "TooManyNodes=300,TooManyWatches=300,DataTooLarge=0.5,SlowElection=1,SyncLoops=0,HeapPressure=50,"
          + "DiskFilling=35,ZxidRollOver=0.00001,WatchStorm=2";

  /** An ensemble with a volume that a few transaction logs fill. */
  private static final String SMALL_VOLUME_MANIFEST =
      Manifests.ensemble(TINY, 1, "config: {snapCount: \"500\"}\n  " + SlowMachineSettings.SPEC)
          .replace("1Gi", "256Mi");

  private static final int LARGE_BYTES = 760_000;

  /** One more than the ensemble may have needed while it formed. */
  private static final int FULL_SYNCS = 3;

  /**
   * The number of transactions that a leader keeps in memory for returning followers. It does not
   * read its log from disk here.
   */
  private static final int COMMITTED_LOG_SIZE = 500;

  /**
   * Longer than the last minute, because the operator compares with a sample that is slightly older
   * than that.
   */
  private static final Duration BASELINE_PERIOD = Duration.ofMinutes(2);

  private static final int TOO_LARGE_BYTES = 900_000;

  @AutoClose private ProblemRecorder ensembleProblems;
  @AutoClose private ProblemRecorder tinyProblems;
  private final List<AutoCloseable> clients = new ArrayList<>();

  @AfterAll
  void closeClients() throws Exception {
    for (var client : clients) {
      client.close();
    }
  }

  @BeforeAll
  void startThreeVoterAndSingleVoterEnsembles() {
    useCluster(RunningCluster.withoutOperator("provoked"));
    Map<String, String> settings = new HashMap<>(RunningCluster.FAST_DIAGNOSIS);
    settings.put("QUORATE_DIAGNOSIS_THRESHOLDS", LOWERED_THRESHOLDS);
    cluster.startOperator(settings);
    // Slowness of the test machine must not be reported. Slowness is provoked on purpose later.
    user.apply(manifest("") + "  " + SlowMachineSettings.SPEC + "\n");
    applyAndAwaitReady(SMALL_VOLUME_MANIFEST);
    user.awaitReady(TINY);
    ensembleProblems = new ProblemRecorder(user, ZK);
    tinyProblems = new ProblemRecorder(user, TINY);
  }

  private static String manifest(String extraConfig) {
    return manifest(extraConfig, true);
  }

  private static String manifest(String extraConfig, boolean paused) {
    return Manifests.ensemble(
        ZK,
        3,
        """
        config: {maxClientCnxns: "60", largeRequestThreshold: "800000",
            largeRequestMaxBytes: "850000", snapshotSizeFactor: "-1", readonlymode.enabled: "true"%s}
          rollout: {paused: %s}
        """
            .formatted(extraConfig, paused));
  }

  private void awaitReported(ProblemRecorder recorder, String... rules) {
    for (String rule : rules) {
      cluster.await(rule + " is reported", () -> recorder.firstReport(rule).isPresent());
    }
  }

  @Test
  @Order(1)
  void idleMembersReportOnlyFewVoters() {
    awaitReported(ensembleProblems, "FewVoters");
    awaitReported(tinyProblems, "FewVoters");
    assertThat(ensembleProblems.rules()).containsExactly("FewVoters");
    assertThat(tinyProblems.rules()).containsExactly("FewVoters");
  }

  @Test
  @Order(2)
  void excessiveClientUsageIsReported() throws Exception {
    user.apply(manifest(", syncLimit: \"9\""));
    var client = client(ZK);
    client.znodes(400, CreateMode.PERSISTENT);
    client.znodes(100, CreateMode.EPHEMERAL);
    client.setWatches(400);
    try (var superuser = UserLogin.superuser(cluster).connect(cluster)) {
      client.nearlyFillQuota(20, superuser.client());
    }
    client.createAndReadLargeZnode(LARGE_BYTES);
    assertThatThrownBy(() -> client.createAndReadLargeZnode(TOO_LARGE_BYTES))
        .isInstanceOf(KeeperException.ConnectionLossException.class);
    var address = liveMembers.addresses().get(liveMembers.awaitLeader());
    var connectionFlood = new ConnectionFlood(address);
    clients.add(connectionFlood);
    connectionFlood.openLiveSessions(60, "127.66.0.1").openLiveSessions(60, "127.66.0.2");
    connectionFlood.keepOpeningAbandonedSessions(5, 30_000, () -> "127.66.0.1");
    for (int i = 3; i < 7; i++) {
      connectionFlood.openAbandonedSessions(50, 4000, "127.66.0." + i);
    }

    awaitReported(
        ensembleProblems,
        "ConnectionLimit",
        "ConnectionImbalance",
        "DataTooLarge",
        "EphemeralSurge",
        "OversizeData",
        "QuotaNearlyUsed",
        "SessionsExpiring",
        "ThrottlingActive",
        "TooManyNodes",
        "TooManyWatches");
    assertThat(ensembleProblems.firstReport("OversizeData").orElseThrow().message())
        .contains("relative to jute.maxbuffer");
  }

  @Test
  @Order(3)
  void fillingVolumeAndHeapAreReported() throws Exception {
    var client = client(TINY);
    client.writeRepeatedly(2500);
    awaitReported(tinyProblems, "DiskFilling");
    while (heapUsageRatio() < 0.6) {
      client.createAndReadLargeZnode(LARGE_BYTES);
    }
    awaitReported(tinyProblems, "HeapPressure");
    assertThatThrownBy(
            () -> {
              while (true) {
                client.createAndReadLargeZnode(LARGE_BYTES);
              }
            })
        .isInstanceOf(KeeperException.ConnectionLossException.class);
    awaitReported(tinyProblems, "KilledForMemory");
    assertThat(tinyProblems.firstReport("KilledForMemory").orElseThrow().member())
        .isEqualTo(TINY + "-0");
  }

  private HeavyClient client(String ensemble) throws IOException {
    var client = new HeavyClient(() -> cluster.liveMembers(ensemble).addresses().values());
    clients.add(client);
    return client;
  }

  private double heapUsageRatio() {
    return oldHeap("used") / oldHeap("max");
  }

  private double oldHeap(String metric) {
    return cluster
        .liveMembers(TINY)
        .mntrValue(TINY + "-0", "zk_jvm_memory_pool_bytes_" + metric + "{pool=\"G1 Old Gen\"}")
        .orElseThrow();
  }

  @Test
  @Order(4)
  void repeatedlyFrozenMemberIsReportedForPausesAndSyncLoops() throws Exception {
    var follower = liveMembers.followers().getFirst();
    var leader = liveMembers.awaitLeader();
    var client = new HeavyClient(() -> List.of(liveMembers.addresses().get(leader)));
    clients.add(client);
    for (int syncs = 0; syncs < FULL_SYNCS; syncs++) {
      forceFullSync(follower, leader, client);
    }
    awaitReported(ensembleProblems, "LongPauses", "SyncLoops");
    assertThat(ensembleProblems.firstReport("LongPauses").orElseThrow().member())
        .isEqualTo(follower);
  }

  private void forceFullSync(String follower, String leader, HeavyClient client) throws Exception {
    memberFaultInjector.freeze(follower);
    cluster.await("the leader has given it up", () -> hasFollowers(leader, 1));
    client.writeRepeatedly(COMMITTED_LOG_SIZE + 1);
    memberFaultInjector.thaw(follower);
    cluster.await("it follows again", () -> hasFollowers(leader, 2));
  }

  private boolean hasFollowers(String leader, double count) {
    return liveMembers.mntrValue(leader, "zk_synced_followers").orElse(0) == count;
  }

  @Test
  @Order(5)
  void killedLeadersAreReportedAsFlapping() {
    assertThat(ensembleProblems.rules()).doesNotContain("ContainerRestarted", "LeaderFlapping");
    for (int i = 0; i < 2; i++) {
      var leader = liveMembers.awaitLeader();
      long before = MemberModes.epoch(liveMembers.addresses().get(leader));
      liveMembers.kill(List.of(leader));
      cluster.await(
          "a leader of another epoch",
          () -> liveMembers.hasLeaderAfterEpoch(before) && liveMembers.areAllVotersSynced());
    }
    awaitReported(ensembleProblems, "ContainerRestarted", "LeaderFlapping", "SlowElection");
  }

  @Test
  @Order(6)
  void settingThatAwaitsRestartIsConfigDriftOnlyIfTheRolloutIsStuck() {
    assertThat(ensembleProblems.rules())
        .as("while the rollout is paused")
        .doesNotContain("ConfigDrift");
    var victim = liveMembers.followers().getFirst();
    memberFaultInjector.suspendDns(victim);
    user.apply(manifest(", syncLimit: \"9\"", false));
    awaitReported(ensembleProblems, "ConfigDrift");
    assertThat(ensembleProblems.firstReport("ConfigDrift").orElseThrow().message())
        .contains("syncLimit is ", " instead of 9");
    memberFaultInjector.resumeDns(victim);
    applyAndAwaitReady(manifest("", false));
    awaitProblemCleared("ConfigDrift");
  }

  @Test
  @Order(7)
  void corruptDataIsReported() throws Exception {
    assertThat(ensembleProblems.rules()).doesNotContain("CorruptData");
    client(ZK).writeRepeatedly(20);
    var victim = liveMembers.followers().getFirst();
    memberFaultInjector.replaceOnCorruptData(victim);
    awaitReported(ensembleProblems, "CorruptData");
    assertThat(ensembleProblems.firstReport("CorruptData").orElseThrow().member())
        .isEqualTo(victim);
    user.awaitReady(ZK);
  }

  @Test
  @Order(8)
  void missingMajorityIsReportedAsNoQuorum() {
    assertThat(findProblem("NoQuorum")).isEmpty();
    var followers = liveMembers.followers();
    followers.forEach(memberFaultInjector::suspendDns);
    memberFaultInjector.deletePod(followers.getFirst());
    awaitReported(ensembleProblems, "MemberMissing", "OneFailureFromOutage");
    memberFaultInjector.deletePod(followers.getLast());
    awaitReported(ensembleProblems, "NoQuorum", "ReadOnlyMember");
    followers.forEach(memberFaultInjector::resumeDns);
    user.awaitReady(ZK);
  }

  @Test
  @Order(9)
  void fullDiskIsReported() {
    var victim = liveMembers.followers().getFirst();
    memberFaultInjector.replaceOnFullDisk(victim);
    awaitReported(ensembleProblems, "DiskFull");
    assertThat(ensembleProblems.firstReport("DiskFull").orElseThrow().member()).isEqualTo(victim);
    assertThat(ensembleProblems.firstReport("DiskFull").orElseThrow().message())
        .contains("No space left on device");
    memberFaultInjector.freeDiskSpace(victim);
    user.awaitReady(ZK);
    awaitProblemCleared("DiskFull");
  }

  @Test
  @Order(10)
  void unresolvableNamesAreReported() {
    var victim = liveMembers.followers().getFirst();
    memberFaultInjector.suspendDns(victim);
    memberFaultInjector.deletePod(victim);
    awaitProblem("NameUnresolved", victim);
    memberFaultInjector.resumeDns(victim);
    user.awaitReady(ZK);
    awaitProblemCleared("NameUnresolved");

    var leader = liveMembers.awaitLeader();
    memberFaultInjector.suspendDns(leader);
    memberFaultInjector.deletePod(victim);
    awaitProblem("PeerUnreachable", victim);
    assertThat(findProblem("PeerUnreachable").orElseThrow().message()).contains(leader);
    memberFaultInjector.resumeDns(leader);
    user.awaitReady(ZK);
    awaitProblemCleared("PeerUnreachable");
  }

  /** One slow disk out of three delays no write, because the other two are a majority. */
  @Test
  @Order(11)
  void slowDisksOnMajorityAreReportedAsCauseOfSlowWrites() throws Exception {
    var leader = liveMembers.awaitLeader();
    var follower = liveMembers.followers().getFirst();
    memberFaultInjector.delayDisks(150, leader, follower);
    try (var _ = new PipelinedLoad(() -> List.of(liveMembers.addresses().get(leader)), 60)) {
      awaitReported(ensembleProblems, "SlowLogDisk", "SlowWrites", "SlowReads", "ZxidRollOver");
      assertThat(ensembleProblems.firstReport("SlowLogDisk").orElseThrow().member())
          .isIn(leader, follower);
      cluster.await(
          "the cause of slow writes is told",
          () ->
              findProblem("SlowWrites")
                  .filter(p -> "SlowLogDisk".equals(p.causedBy()))
                  .isPresent());
    } finally {
      memberFaultInjector.delayDisks(0, leader, follower);
    }
  }

  /**
   * Syncs of the leader's own clients are never pending, so the earlier tests reported none. The
   * leader counts the writes for which syncs are waiting.
   */
  @Test
  @Order(12)
  void syncsThroughFollowerWithSlowDisksAreReportedAsPending() throws Exception {
    assertThat(ensembleProblems.rules()).doesNotContain("PendingSyncs");
    clearEarlierProblems();
    var leader = liveMembers.awaitLeader();
    var follower = liveMembers.followers().getFirst();
    memberFaultInjector.delayDisks(500, leader, follower);
    try (var _ = new PipelinedLoad(() -> List.of(liveMembers.addresses().get(follower)), 300)) {
      awaitProblem("PendingSyncs", leader);
      assertThat(findProblem("PendingSyncs").orElseThrow().causedBy()).isEqualTo("SlowLogDisk");
    } finally {
      memberFaultInjector.delayDisks(0, leader, follower);
    }
    awaitProblemCleared("PendingSyncs");
  }

  /**
   * A storm is detected by comparison with the preceding minutes, and the leader has been running
   * for longer than that.
   */
  @Test
  @Order(13)
  void watchStormIsReported() throws Exception {
    var leader = liveMembers.addresses().get(liveMembers.awaitLeader());
    try (var client = new HeavyClient(() -> List.of(leader))) {
      client.triggerWatchStorms(400, 30);
    }
    awaitReported(ensembleProblems, "WatchStorm");
  }

  @Test
  @Order(14)
  void connectionChurnIsReported() throws Exception {
    assertThat(findProblem("ConnectionChurn")).isEmpty();
    var member = liveMembers.followers().getFirst();
    cluster.await(
        "there are minutes to compare with",
        () -> liveMembers.mntrValue(member, "zk_uptime").orElse(0) > BASELINE_PERIOD.toMillis());
    try (var connectionFlood = new ConnectionFlood(liveMembers.addresses().get(member))) {
      connectionFlood.openAndCloseSessions(2000, "127.66.0.7");
    }
    awaitProblem("ConnectionChurn", member);
  }

  /** The status lists a limited number of problems, and those of the earlier tests can fill it. */
  private void clearEarlierProblems() {
    user.apply(
        manifest("", false)
            + "  diagnosis: {thresholds: {DataTooLarge: 1000, TooManyNodes: 100000,"
            + " TooManyWatches: 100000, SlowElection: 100000, ZxidRollOver: 90}}\n");
    awaitProblemCleared("DataTooLarge");
  }

  private void awaitProblem(String rule, String member) {
    cluster.await(
        rule + " of " + member,
        () -> findProblem(rule).filter(p -> member.equals(p.member())).isPresent());
  }

  private void awaitProblemCleared(String rule) {
    cluster.await(rule + " is over", () -> findProblem(rule).isEmpty());
  }
}
