package dev.quorate.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.cli.Main;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.Manifests;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Measures {@code kubectl zk tree --largest} on a large tree, and the latency of another client of
 * the same follower. The CLI is a separate process that connects through {@code exec}. The other
 * scans send the same requests.
 */
final class TreeScanBench implements Benchmark {
  private static final int ZNODES = Integer.getInteger("quorate.bench.znodes", 1_000_000);
  private static final String NAME = "zk";
  private static final String PROBE = "/probe";
  private static final Duration BASELINE = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Path RESULT = OperatorBuild.outputFile("tree-scan.json");
  private static final Path LOG = OperatorBuild.outputFile("tree-scan.log");

  /** The launcher's options, with a third of its heap. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx64m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  @Override
  public void measure(ResultTable table) throws Exception {
    var build = OperatorBuild.pack();
    try (var cluster = BenchCluster.start("tree-scan");
        var _ = build.start(cluster.operatorEnvironment(), "tree-scan-operator")) {
      cluster.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperCluster
          metadata: {name: %s}
          spec:
            version: "%s"
            replicas: 3
            pod: {resources: {limits: {memory: 3Gi}}}
            storage: {data: {size: 20Gi}}
          """
              .formatted(NAME, Manifests.VERSION));
      cluster.awaitReady(NAME);
      var follower = cluster.leader(NAME).equals("zk-0") ? "zk-1" : "zk-0";
      var address = cluster.podAddress(NAME, follower) + ":" + ServerLine.CLIENT_PORT;
      // A tenth of the znodes share one parent. With a million, that is the widest that is listed.
      TreeFiller.fill(address, 0, ZNODES - ZNODES / 10);
      TreeFiller.fill(
          address,
          ZNODES / 10,
          n -> n == 0 ? "/data/queue" : "/data/queue/item-%010d".formatted(n));
      try (var client = new MeasuringSession(address, new Login.Anonymous(), BASELINE)) {
        time(client::connect);
        time(() -> client.createEphemeral(PROBE, new byte[100]));
        measureBaseline(new ResultTable(), "to warm up", client);
        measureBaseline(table, "before the scan", client);
        long start = System.nanoTime();
        var cli = startScan(cluster, follower);
        try {
          measureLatency(table, "during the scan", client, cli::isAlive);
          table.addRow("scan", Samples.of("s", (System.nanoTime() - start) / 1e9));
          requireExactCount(cli);
        } finally {
          cli.destroyForcibly();
        }
        measureBaseline(table, "after the scan", client);
      }
    }
    table.addNote("The CLI counted all %d znodes with %s.".formatted(ZNODES, JVM_OPTIONS));
  }

  private static Process startScan(BenchCluster cluster, String member) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("tree", NAME, "/data", "--largest=znodes", "--output=json"));
    command.addAll(List.of("--member=" + member, "--kubeconfig=" + cluster.kubeconfig()));
    return new ProcessBuilder(command)
        .redirectOutput(RESULT.toFile())
        .redirectError(LOG.toFile())
        .start();
  }

  private static void requireExactCount(Process cli) throws IOException {
    if (cli.exitValue() != 0
        || new ObjectMapper().readTree(RESULT.toFile()).at("/znodes/0/subtree/znodes").asInt()
            != ZNODES) {
      throw new IllegalStateException("the scan failed or miscounted: " + Files.readString(LOG));
    }
  }

  private static void measureBaseline(ResultTable table, String label, MeasuringSession client)
      throws InterruptedException {
    long start = System.nanoTime();
    measureLatency(table, label, client, () -> System.nanoTime() - start < BASELINE.toNanos());
  }

  private static void measureLatency(
      ResultTable table, String label, MeasuringSession client, BooleanSupplier continues)
      throws InterruptedException {
    var reads = new ArrayList<Duration>();
    var writes = new ArrayList<Duration>();
    while (continues.getAsBoolean()) {
      reads.add(time(() -> client.read(PROBE)));
      writes.add(time(() -> client.write(PROBE, new byte[100])));
      Thread.sleep(PAUSE);
    }
    table.addRow("read " + label, Samples.millis(reads));
    table.addRow("write " + label, Samples.millis(writes));
  }

  private static Duration time(Supplier<Optional<String>> request) {
    long start = System.nanoTime();
    var problem = request.get();
    if (problem.isPresent()) {
      throw new IllegalStateException(problem.get());
    }
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
