package dev.quorate.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.quorate.bench.PageRows.Figure;
import dev.quorate.local.controllers.Directories;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Measures the headline figures on a real cluster. */
final class HeadlineBench {
  private static final int RUNS = Integer.getInteger("quorate.bench.runs", 5);

  /** A race between the votes doubles some elections, which moves the median of a few runs. */
  private static final int CRASH_RUNS = 2 * RUNS - 1;

  private static final List<Integer> SMALL_SIZES = List.of(10_000, 100_000);
  private static final int MILLION = 1_000_000;
  private static final int WARM_UP_SNAPSHOTS = 2;
  private static final int MEMORY_MEBIBYTES = 2500;
  private static final int INIT_LIMIT = 30;
  private static final double QUIET_CPU_LOAD = 0.3;

  /** The delay keeps the CPU time of kubectl and of its connection out of the election. */
  private static final String KILL_SERVER =
      "(sleep 1; for p in /proc/[0-9]*; do [[ $(<$p/comm) != java ]] || kill -KILL ${p##*/}; done)"
          + " &>/dev/null &";

  private PageRows rows;
  private InstalledCluster cluster;
  private QuorateEnsemble quorate;
  private PlainStatefulSet plain;
  private int znodes;
  private int backups;

  private interface Step {
    void run() throws Exception;
  }

  private interface Disturbance {
    void apply(SizedEnsemble ensemble, FastFailoverWriter writer) throws Exception;
  }

  void measureOnOneNode(ResultTable resultTable) throws Exception {
    withEnsembles(
        resultTable,
        () -> {
          for (int size : SMALL_SIZES) {
            growTo(size);
            compareWritePause("the leader's process is killed", CRASH_RUNS, this::killLeader);
          }
          compareWritePause("rolling restart", RUNS, (ensemble, _) -> ensemble.rollingRestart());
          growTo(MILLION);
          measureBackupAndRestore();
        });
  }

  /**
   * Needs the three workers of the test node. One size suffices, because a timeout dominates the
   * pause.
   */
  void measureNodeLoss(ResultTable resultTable) throws Exception {
    withEnsembles(
        resultTable,
        () -> {
          growTo(SMALL_SIZES.getLast());
          compareWritePause("the leader's node disappears", RUNS, this::disconnectLeader);
        });
  }

  private void withEnsembles(ResultTable resultTable, Step measurement) throws Exception {
    rows = new PageRows(resultTable);
    try (var installed = InstalledCluster.open()) {
      cluster = installed;
      quorate = new QuorateEnsemble(cluster, "quorate");
      plain = new PlainStatefulSet(cluster, "plain");
      quorate.create(MEMORY_MEBIBYTES, INIT_LIMIT);
      plain.create(MEMORY_MEBIBYTES, INIT_LIMIT);
      measurement.run();
    }
  }

  private void growTo(int size) throws Exception {
    for (var ensemble : List.of(quorate, plain)) {
      TreeFiller.fill(ensemble.addresses().getFirst(), znodes, size);
    }
    znodes = size;
  }

  private void measureBackupAndRestore() throws Exception {
    for (int i = 0; i < WARM_UP_SNAPSHOTS; i++) {
      plain.timeSnapshot();
    }
    var folder = Files.createTempDirectory("bucket");
    try (var server = S3TestServer.start(folder, cluster.nodeAddress())) {
      var pvc = QuorateEnsemble.PVC_STORAGE;
      var s3 = quorate.createEncryptedStorage(server);
      rows.compare(
          znodes,
          RUNS,
          new Figure("snapshot of a warm server", plain::timeSnapshot),
          new Figure("Backup to a PVC", () -> backupTime(pvc)),
          new Figure("Encrypted backup to S3", () -> backupTime(s3)));
      plain.delete();
      rows.compare(
          znodes,
          RUNS,
          new Figure("restart of one member", this::restartFollower),
          new Figure("Downtime of a restore from a PVC", () -> restoreDowntime("backup-1", pvc)),
          new Figure(
              "Downtime of an encrypted restore from S3", () -> restoreDowntime("backup-2", s3)));
    } finally {
      Directories.delete(folder);
    }
  }

  private void compareWritePause(String event, int runs, Disturbance disturbance) throws Exception {
    rows.compare(
        znodes,
        runs,
        new Figure("plain StatefulSet", () -> writePause(plain, disturbance)),
        new Figure("Write pause: " + event, () -> writePause(quorate, disturbance)));
  }

  private static Duration time(Step step) throws Exception {
    var start = Instant.now();
    step.run();
    return Duration.between(start, Instant.now());
  }

  private static Duration writePause(SizedEnsemble ensemble, Disturbance disturbance)
      throws Exception {
    try (var writer = new FastFailoverWriter(ensemble.addresses())) {
      writer.awaitWrite();
      var start = Instant.now();
      disturbance.apply(ensemble, writer);
      writer.awaitWrite();
      return writer.totalPause(start);
    }
  }

  private void killLeader(SizedEnsemble ensemble, FastFailoverWriter writer) {
    // The previous run leaves work behind, such as the JIT compilation in a restarted server.
    var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    BenchAwait.untilWithSlowPolling("a quiet machine", () -> machine.getCpuLoad() < QUIET_CPU_LOAD);
    var leader = ensemble.awaitPod(ServerMode.LEADER);
    cluster.runKubectl("exec", leader, "-c", "zookeeper", "--", "bash", "-c", KILL_SERVER);
    writer.awaitPause();
    ensemble.awaitAllServing();
    ensemble.awaitHealthy();
  }

  private void disconnectLeader(SizedEnsemble ensemble, FastFailoverWriter writer)
      throws IOException, InterruptedException {
    var node = cluster.nodeOf(ensemble.awaitPod(ServerMode.LEADER));
    worker("disconnect", node);
    try {
      writer.awaitPause();
    } finally {
      worker("connect", node);
    }
    // The node had a member of both ensembles.
    quorate.awaitAllServing();
    plain.awaitAllServing();
  }

  private static void worker(String command, String node) throws IOException, InterruptedException {
    if (new ProcessBuilder("dev/node/worker", command, node).inheritIO().start().waitFor() != 0) {
      throw new IOException("dev/node/worker failed; start the node with QUORATE_WORKERS=3");
    }
  }

  private Duration backupTime(String storage) throws Exception {
    return time(() -> quorate.backUp("backup-" + ++backups, storage));
  }

  /** Returns the time in which no member serves. */
  private Duration restoreDowntime(String backup, String storage) {
    try (var writer = new FastFailoverWriter(quorate.addresses())) {
      writer.awaitWrite();
      var start = Instant.now();
      quorate.restore(backup, storage);
      writer.awaitWrite();
      return writer.longestPause(start);
    }
  }

  /** Returns the time from the deletion of a follower's pod until it serves again. */
  private Duration restartFollower() throws Exception {
    var follower = quorate.awaitPod(ServerMode.FOLLOWER);
    var time =
        time(() -> {
          cluster.runKubectl("delete", "pod", follower);
          quorate.awaitAllServing();
        });
    quorate.awaitHealthy();
    return time;
  }
}
