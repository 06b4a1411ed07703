package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.ServerMode;
import dev.quorate.zookeeper.FourLetterClient;
import dev.quorate.zookeeper.MemberProbe;
import dev.quorate.zookeeper.ParsedResponse;
import dev.quorate.zookeeper.SrvrReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the duration and the write pause of operations for several data sizes. An ensemble of
 * the installed operator and a plain StatefulSet hold the same data and take turns.
 */
final class DataSizeBench implements Benchmark {
  private static final int RUNS = Integer.getInteger("quorate.bench.runs", 3);
  private static final List<String> OPERATIONS = listProperty("quorate.bench.operations");
  private static final int MILLION = 1_000_000;
  private static final int MEBIBYTES_PER_MILLION = 2500;
  private static final int DEFAULT_MEBIBYTES = 1024;
  private static final int DEFAULT_INIT_LIMIT = 10;
  private static final int WARM_UP_SNAPSHOTS = 2;
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private static final String KILL_SERVER =
      "for p in /proc/[0-9]*; do [[ $(<$p/comm) != java ]] || kill -KILL ${p##*/}; done";

  private final MemberProbe probe = new MemberProbe(new FourLetterClient(PROBE_TIMEOUT));
  private final Map<String, List<Duration>> results = new LinkedHashMap<>();
  private InstalledCluster cluster;
  private int znodes;

  private static List<String> listProperty(String name) {
    return List.of(System.getProperty(name, "").split(",", -1));
  }

  @Override
  public void measure(ResultTable resultTable) {
    InstalledCluster.measure(
        resultTable,
        installed -> {
          cluster = installed;
          try {
            for (var size : listProperty("quorate.bench.sizes")) {
              znodes = Integer.parseInt(size);
              measureSize(resultTable);
            }
          } catch (Exception e) {
            throw new IllegalStateException(e);
          } finally {
            results.forEach((label, times) -> resultTable.addRow(label, Samples.millis(times)));
          }
        });
  }

  private void measureSize(ResultTable resultTable) throws Exception {
    measureInTurns(new QuorateEnsemble(cluster, "quorate"), new PlainStatefulSet(cluster, "plain"));
    var label = String.format(Locale.ROOT, "%,d znodes: operator's resident memory", znodes);
    MeasuredProcess.operatorPodMegabytes()
        .ifPresent(megabytes -> resultTable.addRow(label, Samples.of("MB", megabytes)));
  }

  private void measureInTurns(QuorateEnsemble quorate, PlainStatefulSet plain) throws Exception {
    List<SizedEnsemble> ensembles = List.of(quorate, plain);
    double millions = (double) znodes / MILLION;
    for (var ensemble : ensembles) {
      ensemble.create(
          (int) Math.max(DEFAULT_MEBIBYTES, MEBIBYTES_PER_MILLION * millions),
          (int) Math.max(DEFAULT_INIT_LIMIT, 3 * DEFAULT_INIT_LIMIT * millions));
      TreeFiller.fill(ensemble.addresses().getFirst(), znodes);
    }
    recordWarmSnapshots(plain);
    for (var operation : OPERATIONS) {
      for (int run = 0; run < RUNS; run++) {
        for (var ensemble : ensembles) {
          run(operation, ensemble, run);
        }
      }
    }
    ensembles.forEach(SizedEnsemble::delete);
  }

  private void recordWarmSnapshots(PlainStatefulSet plain)
      throws IOException, InterruptedException {
    for (int i = 0; i < WARM_UP_SNAPSHOTS + RUNS; i++) {
      var time = plain.timeSnapshot();
      if (i >= WARM_UP_SNAPSHOTS) {
        record(plain, "snapshot of a warm, idle server", time);
      }
    }
  }

  private void run(String operation, SizedEnsemble ensemble, int run) {
    switch (operation) {
      case "restart" -> {
        recordPrediction(ensemble);
        time(ensemble, "rolling restart", ensemble::rollingRestart);
      }
      case "crash" -> time(ensemble, "leader crash", () -> crashLeader(ensemble));
      case "replace" -> {
        var follower = awaitPod(ensemble, ServerMode.FOLLOWER);
        time(ensemble, "replace a follower", () -> ensemble.replace(follower));
      }
      case "scale" -> {
        time(ensemble, "3 → 5 members", () -> ensemble.scale(5));
        ensemble.scale(3);
      }
      case "backup" -> {
        if (ensemble instanceof QuorateEnsemble quorate) {
          var backup = "backup-%d-%d".formatted(znodes, run);
          time(quorate, "backup", () -> quorate.backUp(backup));
          time(quorate, "restore", () -> quorate.restore(backup));
        }
      }
      default -> throw new IllegalArgumentException("unknown operation " + operation);
    }
  }

  private void recordPrediction(SizedEnsemble ensemble) {
    if (ensemble instanceof QuorateEnsemble quorate) {
      var estimates = quorate.estimates();
      record(
          quorate,
          "predicted rolling restart",
          Duration.ofSeconds(estimates.rollingRestartSeconds()));
      record(quorate, "predicted write pause", Duration.ofMillis(estimates.writePauseMillis()));
    }
  }

  private void time(SizedEnsemble ensemble, String operation, Runnable action) {
    try (var writer = new FastFailoverWriter(ensemble.addresses())) {
      writer.awaitWrite();
      var start = Instant.now();
      action.run();
      writer.awaitWrite();
      record(ensemble, operation, Duration.between(start, Instant.now()));
      record(ensemble, operation + ": total write pause", writer.totalPause(start));
    }
  }

  private void record(SizedEnsemble ensemble, String figure, Duration time) {
    var label = String.format(Locale.ROOT, "%,d znodes, %s: %s", znodes, ensemble.name(), figure);
    results.computeIfAbsent(label, _ -> new ArrayList<>()).add(time);
  }

  private void crashLeader(SizedEnsemble ensemble) {
    var leader = awaitPod(ensemble, ServerMode.LEADER);
    cluster.tryKubectl("exec", leader, "-c", "zookeeper", "--", "bash", "-c", KILL_SERVER);
    BenchAwait.until("the leader is gone", () -> modes(ensemble).contains(Optional.empty()));
    BenchAwait.untilWithSlowPolling("all serve", () -> !modes(ensemble).contains(Optional.empty()));
    ensemble.awaitHealthy();
  }

  private String awaitPod(SizedEnsemble ensemble, ServerMode mode) {
    return BenchAwait.untilPresent(
        "a " + mode,
        () ->
            Stream.of(modes(ensemble).indexOf(Optional.of(mode)))
                .filter(ordinal -> ordinal >= 0)
                .map(ordinal -> ensemble.name() + "-" + ordinal)
                .findFirst());
  }

  /** Returns the mode of each member; empty for one that does not serve. */
  private List<Optional<ServerMode>> modes(SizedEnsemble ensemble) {
    return ensemble.addresses().stream()
        .map(address ->
            probe.srvr(address, ZooKeeperProcess.CLIENT_PORT, PROBE_TIMEOUT)
                    instanceof ParsedResponse.Report<SrvrReport>(var report)
                ? Optional.of(report.mode())
                : Optional.<ServerMode>empty())
        .toList();
  }
}
