package dev.quorate.bench;

import dev.quorate.bench.PageRows.Figure;
import dev.quorate.local.controllers.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how long CLI commands take against a real cluster, compared with the CLI of an earlier
 * commit. {@code dev/benchmark} builds both.
 */
final class CliBench implements Benchmark {
  private static final int RUNS = 10;
  private static final Path CURRENT = Path.of("target/quorate-cli");
  private static final Path BASELINE = Path.of("target/baseline-cli");
  private static final Duration LEASE_RENEWAL = Duration.ofSeconds(2);
  private static final int MEMORY_MEBIBYTES = 512;
  private static final int INIT_LIMIT = 10;

  private Path cacheHome;
  private PageRows rows;
  private int doctorRuns;

  @Override
  public void measure(ResultTable table) throws Exception {
    rows = new PageRows(table);
    cacheHome = Files.createTempDirectory("cli-cache");
    try (var cluster = InstalledCluster.open()) {
      new QuorateEnsemble(cluster, "zk").create(MEMORY_MEBIBYTES, INIT_LIMIT);
      var ensemble = " zk -n " + cluster.namespace();
      table.addRow(
          "First `status`, without a cache",
          Samples.millis(List.of(time(CURRENT, "kubectl-zk status" + ensemble))));
      BenchAwait.untilWithSlowPolling("the CLI's cache", this::hasCache);
      compare("`--help`", "kubectl-zk --help");
      compare("`generate-completion`", "quorate generate-completion");
      compare("completion of a command", "kubectl_complete-zk st");
      compare("`status`", "kubectl-zk status" + ensemble);
      cluster.runKubectl("wait", "--for=condition=DiagnosisClear", "zkc/zk", "--timeout=5m");
      compare("`doctor`", "kubectl-zk doctor" + ensemble);
    } finally {
      Directories.delete(cacheHome);
    }
  }

  private boolean hasCache() throws IOException {
    try (var caches = Files.list(cacheHome.resolve("quorate-cli"))) {
      return caches.anyMatch(folder -> Files.exists(folder.resolve("cli.aot")));
    }
  }

  private void compare(String label, String command) throws Exception {
    rows.compare(
        0,
        RUNS,
        new Figure("commit " + BASELINE.toRealPath().getFileName(), () -> timeBaseline(command)),
        new Figure("CLI: " + label, () -> time(CURRENT, command)));
  }

  /**
   * The baseline's {@code doctor} waits for the next renewal of the Lease, so its starts are spread
   * over that interval.
   */
  private Duration timeBaseline(String command) throws IOException, InterruptedException {
    if (command.contains("doctor")) {
      Thread.sleep(LEASE_RENEWAL.dividedBy(RUNS).multipliedBy(doctorRuns++));
    }
    return time(BASELINE, command);
  }

  /** Returns the time until the command has exited, and its output pipe is closed. */
  private Duration time(Path cli, String command) throws IOException, InterruptedException {
    var words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.set(0, cli.resolve("bin", words.getFirst()).toString());
    var builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", cacheHome.toString());
    builder.environment().remove("CI"); // The CLI would create no cache.
    long start = System.nanoTime();
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0 || output.isEmpty()) {
      throw new IOException("%s failed: %s".formatted(words, output));
    }
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
