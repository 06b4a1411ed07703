package dev.quorate.scenario;

import dev.quorate.Main;
import dev.quorate.local.LocalCluster;
import dev.quorate.local.LocalClusterOptions;
import dev.quorate.local.controllers.PodDelays;
import dev.quorate.local.kubelet.LocalOperatorImage;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.OperatorJvm;
import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.ReconcileStreak;
import dev.quorate.testing.SlowMachineSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ThrowingRunnable;

/**
 * A local Kubernetes cluster with an operator process, for integration tests. Its files are kept in
 * {@code target/scenarios} for analyzing failures.
 */
public final class RunningCluster implements AutoCloseable {
  /**
   * An operator setting that runs the diagnosis every second, so that problems are reported within
   * seconds.
   */
  public static final Map<String, String> FAST_DIAGNOSIS =
      Map.of("QUORATE_DIAGNOSIS_INTERVAL", "1s");

  private final LocalCluster local;
  private final Path work;
  private final List<OperatorJvm> operators = new ArrayList<>();

  private RunningCluster(Path work, PodDelays delays) {
    this.work = work;
    var options = LocalClusterOptions.defaults(work);
    this.local = LocalCluster.start(options.withKubelet(options.kubelet().withDelays(delays)));
  }

  /** Starts a cluster and an operator. */
  public static RunningCluster withOperator(String testName) {
    var cluster = withoutOperator(testName);
    cluster.startOperator();
    return cluster;
  }

  /**
   * Starts a cluster and an operator. Pods are slow to start and to terminate, as on real nodes.
   */
  public static RunningCluster withSlowPods(String testName, PodDelays delays) {
    var cluster = new RunningCluster(folder(testName), delays);
    cluster.startOperator();
    return cluster;
  }

  /** Starts a cluster without an operator. */
  public static RunningCluster withoutOperator(String testName) {
    return new RunningCluster(folder(testName), PodDelays.NONE);
  }

  private static Path folder(String testName) {
    return Path.of("target", "scenarios", testName);
  }

  /** Returns the folder with the logs and volumes. */
  public Path folder() {
    return work;
  }

  public LocalCluster local() {
    return local;
  }

  public ClusterUser user() {
    return new ClusterUser(local.client(), () -> FailureDiagnostics.of(this));
  }

  public LiveMembers liveMembers(String ensemble) {
    return new LiveMembers(local, ensemble);
  }

  /** Returns a tool that slows down the disks of this cluster's processes. */
  public SlowDisk slowDisk() {
    return new SlowDisk(work.resolve("agents"));
  }

  public OperatorRequests operatorRequests() {
    return new OperatorRequests(local.api().requestLog());
  }

  /**
   * Starts an operator and returns immediately. Every operator has the same identity, so it takes
   * over the lease of a killed one without waiting.
   */
  public OperatorJvm startOperator() {
    return startOperator(Map.of());
  }

  /**
   * Starts an operator and returns immediately.
   *
   * @param settings additional environment variables; unless they set their own thresholds,
   *     slowness of the machine is not reported as a problem
   */
  public OperatorJvm startOperator(Map<String, String> settings) {
    Map<String, String> environment = new TreeMap<>(SlowMachineSettings.OPERATOR_ENV);
    environment.put("QUORATE_RESYNC", "1s");
    environment.put("QUORATE_BACKUP_IMAGE", LocalOperatorImage.NAME);
    environment.putAll(settings);
    environment.put("KUBECONFIG", local.kubeconfig().toAbsolutePath().toString());
    environment.put("POD_NAME", "quorate-0");
    environment.put("QUORATE_LEASE_NAMESPACE", "quorate-system");
    environment.put("QUORATE_HTTP_HOST", "127.0.0.1");
    environment.put("QUORATE_HTTP_PORT", "0");
    var log = work.resolve("operator-%d.log".formatted(operators.size()));
    operators.add(OperatorJvm.start(Main.class, environment, log));
    return operator();
  }

  /** Returns the most recently started operator. */
  public OperatorJvm operator() {
    return operators.getLast();
  }

  /**
   * Waits until the most recently started operator has logged its metrics port, and returns its
   * metrics.
   */
  public OperatorMetrics operatorMetrics() {
    await("an HTTP endpoint", () -> OperatorMetrics.of(operator()).isPresent());
    return OperatorMetrics.of(operator()).orElseThrow();
  }

  /** Waits until the condition is true. The failure message includes diagnostics of the cluster. */
  public void await(String description, Callable<Boolean> condition) {
    Eventually.holds(description, condition, () -> FailureDiagnostics.of(this));
  }

  /**
   * Waits until the condition is true, long enough for past events to leave the time window of a
   * diagnostic rule.
   */
  public void awaitAfterDiagnosisWindow(String description, Callable<Boolean> condition) {
    Eventually.holdsAfterDiagnosisWindow(description, condition, () -> FailureDiagnostics.of(this));
  }

  /**
   * Waits until all assertions pass in the same poll. The failure message includes the last failure
   * and diagnostics of the cluster.
   */
  public void await(ThrowingRunnable assertions) {
    Eventually.passes(assertions, () -> FailureDiagnostics.of(this));
  }

  /**
   * Waits until the condition has held for the given number of consecutive reconciliations, which
   * run once per second. On a slow machine this takes longer and is just as reliable.
   */
  public void awaitThroughout(int reconciles, String description, Callable<Boolean> condition) {
    var streak = new ReconcileStreak(this::operatorMetrics);
    await(
        "%s, for %d reconciliations".formatted(description, reconciles),
        () -> streak.hasHeldFor(reconciles, condition));
  }

  /** Waits for the given number of reconciliations. */
  public void awaitReconciles(int reconciles) {
    awaitThroughout(reconciles, "the operator reconciles", () -> true);
  }

  /** Waits for the given number of consecutive reconciliations without a write. */
  public void awaitReconcilesWithoutWrites(int reconciles) {
    var writes = new AtomicInteger();
    awaitThroughout(
        reconciles,
        "no write",
        () -> {
          int writeCount = operatorRequests().writesSince(Instant.EPOCH).size();
          return writes.getAndSet(writeCount) == writeCount;
        });
  }

  @Override
  public void close() {
    operators.forEach(OperatorJvm::close);
    local.close();
  }
}
