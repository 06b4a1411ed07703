package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.RouteCache;
import dev.quorate.cli.cluster.StopSignal;
import dev.quorate.model.quorum.HostName;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One run of the benchmark: creates the znodes, applies the load while it monitors the ensemble's
 * health, and removes the znodes again.
 */
public final class BenchRun {
  static final String INTERRUPTED = "interrupted";

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  private final ClusterFacts facts;
  private final Workload workload;
  private final RouteCache routes;
  private final Login login;
  private final BenchHealthGuard guard;
  private final BenchZnodes znodes;
  private final StopSignal stop = new StopSignal();
  private final byte[] data;

  private record Measurement(
      LatencyRecorder recorder,
      double durationSeconds,
      Map<String, Integer> clients,
      List<String> stopReasons) {}

  /**
   * Prepares a run.
   *
   * @param routes the routes to the members' client ports
   * @param login the credentials for the sessions
   */
  public BenchRun(
      ClusterFacts facts,
      Workload workload,
      RouteCache routes,
      Login login,
      BenchHealthGuard guard,
      String runId) {
    this.facts = facts;
    this.workload = workload;
    this.routes = routes;
    this.login = login;
    this.guard = guard;
    this.znodes = new BenchZnodes(runId, workload.nodes());
    this.data = new byte[workload.size()];
    new SplittableRandom(workload.size()).nextBytes(data);
  }

  /** Returns the znode path below which this run reads and writes. */
  public String path() {
    return znodes.runPath();
  }

  public void interrupt() {
    stop.raise(List.of(INTERRUPTED));
  }

  private MeasuringSession newSession(PodSummary pod) {
    var route = routes.routeTo(pod);
    return new MeasuringSession(
        HostName.withPort(route.host(), route.port()), login, REQUEST_TIMEOUT);
  }

  /**
   * Runs the benchmark and cleans up. The report is partial if the run stopped early. Throws if no
   * load could be applied.
   */
  public BenchReport run() {
    Optional<String> failure;
    Measurement measurement = null;
    try (var sessions =
        BenchSessions.open(
            this::newSession, List.copyOf(facts.requirePods()), workload.clients())) {
      failure = znodes.create(sessions.znodeOwner(), data, stop);
      if (failure.isEmpty()) {
        measurement = measure(sessions);
      }
    }
    var leftovers = znodes.remove(cleanupClients());
    if (measurement == null) {
      throw new CommandException(
          "The benchmark of %s did not start: %s. %s"
              .formatted(
                  facts.name(),
                  failure.orElseThrow(),
                  leftovers.isEmpty()
                      ? "All benchmark znodes were deleted."
                      : leftovers.getFirst()));
    }
    return buildReport(measurement, leftovers);
  }

  private Stream<BenchSessions.Client> cleanupClients() {
    return facts.requirePods().stream().map(pod -> BenchSessions.newClient(this::newSession, pod));
  }

  private Measurement measure(BenchSessions sessions) {
    var requestSchedule = new RequestSchedule(workload, stop.nanos());
    var recorder = new LatencyRecorder(requestSchedule.measurementStart(), workload.seconds());
    try (var monitorExecutor = Executors.newVirtualThreadPerTaskExecutor()) {
      monitorExecutor.execute(this::monitorHealth);
      try (var workerExecutor = Executors.newVirtualThreadPerTaskExecutor()) {
        sessions
            .clients()
            .forEach(c -> workerExecutor.execute(() -> runWorker(c, requestSchedule, recorder)));
      }
      stop.finish();
    }
    long ended = Math.min(stop.nanos(), requestSchedule.end());
    double durationSeconds =
        Math.max(0, ended - requestSchedule.measurementStart()) / NANOS_PER_SECOND;
    return new Measurement(
        recorder, durationSeconds, sessions.countByMember(), collectStopReasons());
  }

  /**
   * Returns why the run stopped early. Includes a final health check after the last request, unless
   * the user interrupted the run.
   */
  private List<String> collectStopReasons() {
    var raised = stop.reasons();
    return raised.equals(List.of(INTERRUPTED))
        ? raised
        : Stream.concat(raised.stream(), guard.findBlockers().stream()).distinct().toList();
  }

  private void monitorHealth() {
    try {
      while (stop.waitUntil(stop.nanos() + (long) NANOS_PER_SECOND)) {
        var reasons = guard.findBlockers();
        if (!reasons.isEmpty()) {
          stop.raise(reasons);
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      stop.raise(List.of("the health check of the ensemble failed: " + e));
    }
  }

  private void runWorker(
      BenchSessions.Client client, RequestSchedule requestSchedule, LatencyRecorder recorder) {
    try {
      new LoadWorker(requestSchedule, stop, requests(client.session()), recorder)
          .run(znodes.paths(), new SplittableRandom())
          .ifPresent(failure -> stop.raise(List.of(client.withPodName(failure))));
    } catch (InterruptedException | RuntimeException e) {
      stop.raise(List.of(client.withPodName("the benchmark client failed: " + e)));
    }
  }

  private LoadWorker.Requests requests(MeasuringSession session) {
    return new LoadWorker.Requests() {
      @Override
      public Optional<String> read(String path) {
        return session.read(path);
      }

      @Override
      public Optional<String> write(String path) {
        return session.write(path, data);
      }
    };
  }

  private BenchReport buildReport(Measurement measurement, List<String> leftovers) {
    var recorder = measurement.recorder();
    double durationSeconds = measurement.durationSeconds();
    return new BenchReport(
        facts.namespace(),
        facts.name(),
        workload,
        measurement.clients(),
        durationSeconds,
        Math.min(workload.requestCount(), (long) (durationSeconds * workload.rate())),
        recorder.readStats(durationSeconds),
        recorder.writeStats(durationSeconds),
        recorder.latencyBuckets(),
        recorder.timeline(durationSeconds),
        measurement.stopReasons(),
        leftovers);
  }
}
