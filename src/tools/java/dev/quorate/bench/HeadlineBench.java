package dev.quorate.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.quorate.local.controllers.Directories;
import dev.quorate.model.ServerMode;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Measures the headline figures on a real cluster. Each figure takes turns with its baseline, so
 * that both see the same machine. The rows are appended to a file, which {@code dev/benchmark}
 * copies to the performance page.
 */
final class HeadlineBench {
  private static final Path ROWS = Path.of("target/benchmark-rows.md");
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

  private ResultTable table;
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

  /** Needs the three workers of the test node. */
  void measureNodeLoss(ResultTable resultTable) throws Exception {
    withEnsembles(
        resultTable,
        () -> {
          for (int size : SMALL_SIZES) {
            growTo(size);
            compareWritePause("the leader's node disappears", RUNS, this::disconnectLeader);
          }
        });
  }

  /** Compares encrypted backups in a real S3 server with unencrypted ones on a PVC. */
  void measureEncryptedS3(ResultTable resultTable) throws Exception {
    table = resultTable;
    var folder = Files.createTempDirectory("bucket");
    try (var installed = InstalledCluster.open();
        var server = S3TestServer.start(folder, installed.nodeAddress())) {
      cluster = installed;
      quorate = new QuorateEnsemble(cluster, "quorate");
      quorate.create(MEMORY_MEBIBYTES, INIT_LIMIT);
      TreeFiller.fill(quorate.addresses().getFirst(), 0, MILLION);
      znodes = MILLION;
      var s3 = createEncryptedStorage(server);
      var pvc = QuorateEnsemble.PVC_STORAGE;
      var baseline = "unencrypted, on a PVC";
      compare(
          "Encrypted backup to S3", RUNS, () -> backupTime(s3), baseline, () -> backupTime(pvc));
      compare(
          "Downtime of an encrypted restore from S3",
          RUNS,
          () -> restoreDowntime("backup-1", s3),
          baseline,
          () -> restoreDowntime("backup-2", pvc));
    } finally {
      Directories.delete(folder);
    }
  }

  /** Returns the storage as JSON. */
  private String createEncryptedStorage(S3TestServer server) {
    server.bucketFolder("backups");
    cluster.applyManifest(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: store}
        stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: %s, key: %s}
        """
            .formatted(S3TestServer.USER, S3TestServer.PASSWORD, "ab".repeat(32)));
    return """
    {"keySecretName": "store", "s3": {"bucket": "backups", "secretName": "store", "endpoint": "%s"}}\
    """
        .formatted(server.address());
  }

  private void withEnsembles(ResultTable resultTable, Step measurement) throws Exception {
    table = resultTable;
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
    compare(
        "Backup to a PVC",
        RUNS,
        () -> backupTime(QuorateEnsemble.PVC_STORAGE),
        "snapshot of a warm server",
        plain::timeSnapshot);
    plain.delete();
    compare(
        "Downtime of a restore",
        RUNS,
        () -> restoreDowntime("backup-1", QuorateEnsemble.PVC_STORAGE),
        "restart of one member",
        this::restartFollower);
  }

  private void compareWritePause(String event, int runs, Disturbance disturbance) throws Exception {
    compare(
        "Write pause: " + event,
        runs,
        () -> writePause(quorate, disturbance),
        "plain StatefulSet",
        () -> writePause(plain, disturbance));
  }

  private void compare(
      String label,
      int runs,
      Callable<Duration> figure,
      String baselineLabel,
      Callable<Duration> baseline)
      throws Exception {
    List<Duration> figures = new ArrayList<>();
    List<Duration> baselines = new ArrayList<>();
    for (int run = 0; run < runs; run++) {
      figures.add(figure.call());
      baselines.add(baseline.call());
    }
    report(label, Samples.millis(figures), baselineLabel, Samples.millis(baselines));
  }

  private void report(String label, Samples figure, String baselineLabel, Samples baseline)
      throws IOException {
    table.addRow("%s, %d znodes".formatted(label, znodes), figure);
    table.addRow("Baseline: " + baselineLabel, baseline);
    var row =
        String.format(
            Locale.ROOT,
            "| %s | %,d | %s | %s: %s | %.2f |%n",
            label,
            znodes,
            seconds(figure),
            baselineLabel,
            seconds(baseline),
            figure.median() / baseline.median());
    Files.writeString(ROWS, row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static String seconds(Samples millis) {
    return "%s s (%s to %s)"
        .formatted(
            ResultFormatter.format(millis.median() / 1000),
            ResultFormatter.format(millis.min() / 1000),
            ResultFormatter.format(millis.max() / 1000));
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
