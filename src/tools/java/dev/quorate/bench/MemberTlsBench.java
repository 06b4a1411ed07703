package dev.quorate.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Measures what TLS between members costs, on a real cluster. Each round creates one ensemble of
 * three with it and one without it, in alternating order. Clients use plaintext in both.
 */
final class MemberTlsBench implements Benchmark {
  private static final int ROUNDS = Integer.getInteger("quorate.bench.runs", 5);
  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration SAMPLE = Duration.ofSeconds(4);
  private static final PerformanceTarget AT_MOST = PerformanceTarget.median(1.2, "times");

  /** A target is an upper limit, so this one applies to the reciprocal. */
  private static final PerformanceTarget AT_LEAST =
      new PerformanceTarget("median ≥ 0.8 times", 1 / 0.8, samples -> 1 / samples.median());

  private final List<Result> withTls = new ArrayList<>();
  private final List<Result> withoutTls = new ArrayList<>();

  private record Result(double secondsUntilReady, double writesPerSecond, double pauseMillis) {}

  @Override
  public void measure(ResultTable table) throws Exception {
    try (var cluster = InstalledCluster.open()) {
      for (int i = 0; i < 2 * ROUNDS; i++) {
        boolean usesTls = (i + 1) / 2 % 2 == 0;
        (usesTls ? withTls : withoutTls).add(measureEnsemble(cluster, "zk" + i, usesTls));
      }
    }
    report(table, "apply → Ready", "s", AT_MOST, Result::secondsUntilReady);
    report(
        table, "write pause when the leader's pod is deleted", "ms", AT_MOST, Result::pauseMillis);
    report(table, "writes", "1/s", AT_LEAST, Result::writesPerSecond);
    table.addNote("One client on each member writes sequentially. All processes share the CPUs.");
  }

  private static Result measureEnsemble(InstalledCluster cluster, String name, boolean usesTls)
      throws InterruptedException {
    var start = Instant.now();
    cluster.applyManifest(QuickstartManifest.withName(name) + "  memberTls: " + usesTls);
    cluster.awaitReady(name, _ -> true);
    double seconds = Duration.between(start, Instant.now()).toMillis() / 1000.0;
    var addresses = List.copyOf(cluster.memberAddresses(name).values());
    var result =
        new Result(seconds, measureWrites(addresses), measurePause(cluster, name, addresses));
    cluster.resource(name).delete();
    BenchAwait.untilWithSlowPolling(
        "no pods", () -> cluster.pods(name).list().getItems().isEmpty());
    return result;
  }

  private static double measureWrites(List<String> addresses) throws InterruptedException {
    try (var clients = SequentialClients.inPlaintext(addresses)) {
      clients.run(WARM_UP, SequentialClients::write);
      return (double) clients.run(SAMPLE, SequentialClients::write).size() / SAMPLE.toSeconds();
    }
  }

  private static double measurePause(InstalledCluster cluster, String name, List<String> addresses)
      throws InterruptedException {
    var leader = cluster.resource(name).get().getStatus().quorum().leader();
    try (var writer = new FastFailoverWriter(addresses)) {
      // Lets the compilers finish the work that the writes have given them.
      Thread.sleep(SAMPLE);
      var start = Instant.now();
      cluster.pods(name).withField("metadata.name", leader).delete();
      writer.awaitPause();
      return writer.longestPause(start).toMillis();
    }
  }

  private void report(
      ResultTable table,
      String label,
      String unit,
      PerformanceTarget target,
      ToDoubleFunction<Result> figure) {
    var with = Samples.of(unit, withTls.stream().mapToDouble(figure).toArray());
    var without = Samples.of(unit, withoutTls.stream().mapToDouble(figure).toArray());
    table.addRow(label + ", plaintext", without);
    table.addRow(label + ", TLS", with);
    table.addRow(
        label + ", TLS / plaintext", target, Samples.of("", with.median() / without.median()));
  }
}
