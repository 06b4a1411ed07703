package dev.quorate.bench;

import dev.quorate.cli.CliRunner;
import dev.quorate.testing.StatusHistory;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;

/**
 * Adds many children, watches, connections and top-level znodes to one ensemble, one after the
 * other. After each, it measures the CLI's response times, and whether the ensemble stays Ready.
 */
final class ExtremeShapesBench implements Benchmark {
  private static final int CHILDREN = 200_000;
  private static final int WATCHING_CLIENTS = 5;
  private static final int CONNECTIONS = 5000;
  private static final int TOP_LEVEL_ZNODES = 20_000;
  private static final int MEMORY_MEBIBYTES = 2500;
  private static final int INIT_LIMIT = 10;
  private static final int RUNS = 3;

  /** Long enough for the operator to poll the members three times. */
  private static final Duration OBSERVATION = Duration.ofSeconds(45);

  private static final Pattern URL = Pattern.compile("http://\\S+");

  private ResultTable resultTable;
  private QuorateEnsemble ensemble;
  private CliRunner cli;
  private URI consolePage;

  @Override
  public void measure(ResultTable table) {
    resultTable = table;
    InstalledCluster.measure(
        table,
        cluster -> {
          ensemble = new QuorateEnsemble(cluster, "zk");
          ensemble.create(MEMORY_MEBIBYTES, INIT_LIMIT);
          cli = CliRunner.using(Path.of(System.getenv("KUBECONFIG")));
          consolePage = startConsole();
          try {
            measureShapes(ensemble.addresses());
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private void measureShapes(List<String> addresses) throws Exception {
    List<ZooKeeper> clients = new ArrayList<>();
    try (var sessions = new IdleSessions()) {
      for (int i = 0; i < WATCHING_CLIENTS; i++) {
        clients.add(TreeFiller.connect(addresses.get(i % addresses.size())));
      }
      observe("empty");
      var first = new TreeFiller(clients.getFirst());
      first.create(CHILDREN, i -> i == 0 ? "/queue" : child(i));
      observe("200,000 children");
      for (var client : clients) {
        new TreeFiller(client).watch(CHILDREN, ExtremeShapesBench::child);
      }
      observe("and 1 million watches");
      sessions.open(addresses, CONNECTIONS);
      observe("and 5,000 connections");
      first.create(TOP_LEVEL_ZNODES, i -> "/top-" + i);
      observe("and 20,000 top-level znodes");
      resultTable.addRow("connections that stayed open", Samples.of("", sessions.count()));
    } finally {
      for (var client : clients) {
        client.close();
      }
    }
  }

  private static String child(int number) {
    return "/queue/item-%010d".formatted(number);
  }

  private void observe(String shape) throws Exception {
    var start = Instant.now();
    try (var writer = new FastFailoverWriter(ensemble.addresses());
        var history = new StatusHistory(ensemble.cluster().resource(ensemble.name()))) {
      time(shape + ": doctor", () -> run("doctor"));
      time(shape + ": tree", () -> run("tree"));
      time(shape + ": console", this::loadConsolePage);
      BenchAwait.until("the end", () -> Instant.now().isAfter(start.plus(OBSERVATION)));
      resultTable.addRow(
          shape + ": slowest write", Samples.millis(List.of(writer.longestGap(start))));
      resultTable.addNote("%s: Ready was %s.".formatted(shape, history.transitionsOf("Ready")));
    }
  }

  private void time(String label, Callable<?> action) throws Exception {
    List<Duration> times = new ArrayList<>();
    for (int i = 0; i < RUNS; i++) {
      long start = System.nanoTime();
      action.call();
      times.add(Duration.ofNanos(System.nanoTime() - start));
    }
    resultTable.addRow(label, Samples.millis(times));
  }

  /** Exit code 1 only means that the command has found problems. */
  private CliRunner.Output run(String command) {
    var output = cli.run(command, ensemble.name(), "-n", ensemble.cluster().namespace());
    if (output.exitCode() > 1) {
      resultTable.addNote("%s failed: %s".formatted(command, output.err()));
    }
    return output;
  }

  private URI startConsole() {
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);
    Thread.startVirtualThread(
        () -> cli.execute(writer, writer, "console", "-n", ensemble.cluster().namespace()));
    var url =
        BenchAwait.untilPresent(
            "the console",
            () -> URL.matcher(out.toString()).results().findFirst().map(MatchResult::group));
    return URI.create(url).resolve(ensemble.name());
  }

  private String loadConsolePage() throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      var response =
          http.send(
              HttpRequest.newBuilder(consolePage).build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IllegalStateException("the console answered " + response.statusCode());
      }
      return response.body();
    }
  }
}
