package dev.quorate.bench;

import dev.quorate.testing.Manifests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what TLS costs clients and the operator. It compares two ensembles of three members that
 * differ only in TLS, one after the other in each round.
 */
final class TlsOverheadBench implements Benchmark {
  private static final String PLAIN = "plain";
  private static final String TLS = "tls";
  private static final int ROUNDS = 15;
  private static final Duration ROUND_DURATION = Duration.ofSeconds(2);
  private static final Duration IDLE_MEASUREMENT_DURATION = Duration.ofSeconds(60);

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    var build = OperatorBuild.pack();
    try (var benchCluster = BenchCluster.start("tls")) {
      try (var operator = build.start(benchCluster.operatorEnvironment(), "tls-operator")) {
        benchCluster.apply(Manifests.ensemble(PLAIN, 3, "memberTls: false"));
        benchCluster.awaitReady(PLAIN);
        measureIdleCost(resultTable, benchCluster, operator, "one ensemble in plaintext");
        benchCluster.apply(Manifests.ensemble(TLS, 3, "tls: {clients: Required}"));
        benchCluster.awaitReady(TLS);
        try (var plain = SequentialClients.inPlaintext(benchCluster.podAddresses(PLAIN).values());
            var encrypted = SequentialClients.overTls(benchCluster, TLS)) {
          measureRequests(resultTable, plain, encrypted);
        }
        benchCluster.delete(PLAIN);
      }
      try (var operator = build.start(benchCluster.operatorEnvironment(), "tls-operator")) {
        measureIdleCost(resultTable, benchCluster, operator, "one ensemble with TLS");
      }
    }
    resultTable.addNote(
        "%d rounds of %d s for each; the servers, the clients and the operator share the CPUs."
            .formatted(ROUNDS, ROUND_DURATION.toSeconds()));
  }

  private static void measureIdleCost(
      ResultTable resultTable, BenchCluster benchCluster, MeasuredProcess operator, String label)
      throws InterruptedException {
    var idleMeter = new IdleCostMeter(benchCluster.api().requestLog());
    idleMeter.awaitIdle();
    var idleCost = idleMeter.sample(operator, IDLE_MEASUREMENT_DURATION);
    resultTable.addRow(
        label + ": operator's CPU, share of one core", Samples.of("%", idleCost.cpuPercent()));
    resultTable.addRow(
        label + ": operator's memory", Samples.of("MB", operator.residentMegabytes()));
  }

  private static void measureRequests(
      ResultTable resultTable, SequentialClients plain, SequentialClients tls) throws Exception {
    measure(resultTable, "write", plain, tls, SequentialClients::write);
    measure(resultTable, "read", plain, tls, SequentialClients::read);
  }

  private static void measure(
      ResultTable resultTable,
      String label,
      SequentialClients plain,
      SequentialClients tls,
      SequentialClients.Request request)
      throws Exception {
    plain.run(ROUND_DURATION, request);
    tls.run(ROUND_DURATION, request);
    List<Duration> withoutTls = new ArrayList<>();
    List<Duration> withTls = new ArrayList<>();
    double[] ratios = new double[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      var plainLatencies = plain.run(ROUND_DURATION, request);
      var tlsLatencies = tls.run(ROUND_DURATION, request);
      ratios[i] = (double) tlsLatencies.size() / plainLatencies.size();
      withoutTls.addAll(plainLatencies);
      withTls.addAll(tlsLatencies);
    }
    resultTable.addRow(label + " in plaintext", Samples.millis(withoutTls));
    resultTable.addRow(label + " with TLS", Samples.millis(withTls));
    resultTable.addRow(label + "s per second, TLS / plaintext", Samples.of("", ratios));
  }
}
