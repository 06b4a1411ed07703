package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.model.Reason;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.PerformanceProbeSession;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test controls the probe's clock and executor. */
@Tag("slow")
class PerformanceProbeTest {
  private static final PerformanceProbeResult PASSED =
      new PerformanceProbeResult.Passed(
          Duration.ofMillis(4), Duration.ofMillis(1), Duration.ofMillis(4), Duration.ofMillis(5));
  private static final PerformanceProbeResult FAILED =
      new PerformanceProbeResult.Failed("connect: no answer");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ClusterMeters meters = new ClusterMeters(InstantSource.system());
  private final List<FakeSession> opened = new ArrayList<>();
  private final Map<String, PerformanceProbeResult> roundResults = new TreeMap<>();
  private final Deque<Runnable> pendingTasks = new ArrayDeque<>();
  private Executor executor = Runnable::run;
  private boolean leading = true;
  private boolean throwing;
  private Optional<Login> login = Optional.of(new Login.Superuser("s3cret", Optional.empty()));
  private Duration elapsed = Duration.ofDays(300);

  @AutoClose
  private final PerformanceProbe probe =
      new PerformanceProbe(
          new PerformanceProbe.Dependencies(
              (server, _) -> open(server),
              _ -> login,
              () -> leading,
              task -> executor.execute(task)),
          meters.probe(),
          () -> elapsed.toNanos());

  PerformanceProbeTest() {
    registry.getPrometheusRegistry().register(meters);
  }

  private PerformanceProbeSession open(String server) {
    if (throwing) {
      throw new IllegalStateException("a defect");
    }
    var session = new FakeSession(server);
    opened.add(session);
    return session;
  }

  private final class FakeSession implements PerformanceProbeSession {
    private final String server;
    private int rounds;
    private boolean alive = true;
    private boolean closed;

    private FakeSession(String server) {
      this.server = server;
    }

    @Override
    public boolean isAlive() {
      return alive;
    }

    @Override
    public PerformanceProbeResult runRound(Duration deadline, BooleanSupplier shouldRun) {
      rounds++;
      return shouldRun.getAsBoolean()
          ? roundResults.getOrDefault(server, PASSED)
          : new PerformanceProbeResult.Abandoned();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private void reconcile(Ensembles ensemble, ObservedStates states) {
    probe.onReconciled(Plans.reconciliation(ensemble.build(), states, Reason.ENSEMBLE_READY));
  }

  private static Ensembles ensembleWithProbe() {
    return Ensembles.of(3).withProbeInterval(Duration.ofSeconds(10));
  }

  private void reconcile() {
    reconcile(ensembleWithProbe(), ObservedStates.healthy(3));
  }

  private void advanceSeconds(int count) {
    for (int second = 0; second < count; second++) {
      probe.tick();
      elapsed = elapsed.plusSeconds(1);
    }
  }

  /**
   * Otherwise it would take hours to report that a member fails, and hours to report that it has
   * recovered.
   */
  @Test
  void failingMemberIsRetriedBeforeTheInterval() {
    reconcile(Ensembles.of(3).withProbeInterval(Duration.ofHours(1)), ObservedStates.healthy(3));
    roundResults.put(addressOf("zk-0"), FAILED);
    advanceSeconds(60);
    assertThat(roundCount("zk-0", "failed")).isEqualTo(4);
    assertThat(roundCount("zk-1", "passed")).isEqualTo(1);
    roundResults.clear();
    advanceSeconds(60);
    assertThat(roundCount("zk-0", "passed")).isEqualTo(1);
  }

  private String addressOf(String pod) {
    return PerformanceProbeTargets.of(
            Plans.reconciliation(
                ensembleWithProbe().build(), ObservedStates.healthy(3), Reason.ENSEMBLE_READY))
        .orElseThrow()
        .members()
        .get(pod)
        .orElseThrow();
  }

  private int roundCount(String pod, String outcome) {
    return registry
        .scrape()
        .lines()
        .filter(line -> line.startsWith("quorate_probe_rounds_total"))
        .filter(line -> line.contains("\"" + pod + "\"") && line.contains("\"" + outcome + "\""))
        .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElse(-1);
  }

  @Test
  void eachMemberIsProbedOncePerIntervalInOneSession() {
    for (int second = 0; second < 60; second++) {
      reconcile();
      advanceSeconds(1);
    }
    assertThat(opened).hasSize(3).allMatch(s -> s.rounds == 6 && !s.closed);
    assertThat(roundCount("zk-1", "failed")).isZero();
  }

  @Test
  void failingMemberIsCountedEveryIntervalAndGetsANewSession() {
    roundResults.put(addressOf("zk-1"), FAILED);
    reconcile();
    advanceSeconds(60);
    assertThat(roundCount("zk-1", "failed")).isEqualTo(6);
    assertThat(roundCount("zk-0", "passed")).isEqualTo(6);
    var failed = opened.stream().filter(s -> s.server.equals(addressOf("zk-1"))).toList();
    assertThat(failed).hasSize(6).allMatch(s -> s.rounds == 1 && s.closed);
  }

  @Test
  void summariesShowTheLatestRoundsUntilTheProbeIsDisabled() {
    roundResults.put(addressOf("zk-1"), FAILED);
    reconcile();
    advanceSeconds(30);
    var summaries = probe.summaries(Ensembles.three().names());
    assertThat(summaries.get("zk-1").failures()).isEqualTo(3);
    assertThat(summaries.get("zk-1").lastError()).isEqualTo("connect: no answer");
    assertThat(summaries.get("zk-0").isFailing()).isFalse();

    reconcile(Ensembles.of(3), ObservedStates.healthy(3));
    assertThat(probe.summaries(Ensembles.three().names())).isEmpty();
  }

  @Test
  void expiredSessionIsReplacedWithoutCountingAFailure() {
    reconcile();
    advanceSeconds(10);
    opened.getFirst().alive = false;
    advanceSeconds(10);
    assertThat(opened).hasSize(4);
    assertThat(opened.getFirst().closed).isTrue();
    assertThat(roundCount("zk-0", "failed")).isZero();
  }

  @Test
  void memberWithoutAnAddressFailsWithoutASession() {
    reconcile(ensembleWithProbe(), ObservedStates.healthy(3).podMissing(2));
    advanceSeconds(10);
    assertThat(opened).extracting(s -> s.server).doesNotContain(addressOf("zk-1")).hasSize(2);
    assertThat(roundCount("zk-1", "failed")).isEqualTo(1);
  }

  @Test
  void runningRoundDoesNotBlockOtherMembers() {
    executor = pendingTasks::add;
    reconcile();
    advanceSeconds(30);
    assertThat(pendingTasks).as("one round a member, and no second one").hasSize(3);
    pendingTasks.poll().run();
    pendingTasks.poll().run();
    assertThat(roundCount("zk-0", "passed") + roundCount("zk-1", "passed")).isEqualTo(2);
    assertThat(roundCount("zk-2", "passed")).isZero();
    advanceSeconds(10);
    assertThat(pendingTasks).hasSize(3);
  }

  @Test
  void disablingTheProbeClosesSessionsAndRemovesMetrics() {
    reconcile();
    advanceSeconds(10);
    reconcile(Ensembles.of(3), ObservedStates.healthy(3));
    advanceSeconds(60);
    assertThat(opened).hasSize(3).allMatch(s -> s.rounds == 1 && s.closed);
    assertThat(registry.scrape()).doesNotContain("quorate_probe");
  }

  @Test
  void deletingTheClusterClosesSessionsAndRemovesMetrics() {
    reconcile();
    advanceSeconds(10);
    probe.stop("ns", "zk");
    advanceSeconds(60);
    assertThat(opened).hasSize(3).allMatch(s -> s.rounds == 1 && s.closed);
    assertThat(registry.scrape()).doesNotContain("quorate_probe");
  }

  @Test
  void pendingRoundIsSkippedAfterTheProbeIsDisabled() {
    executor = pendingTasks::add;
    reconcile();
    advanceSeconds(1);
    reconcile(Ensembles.of(3), ObservedStates.healthy(3));
    runPendingTasks();
    assertThat(opened).isEmpty();
    assertThat(registry.scrape()).doesNotContain("quorate_probe");
  }

  @Test
  void removedMemberIsNoLongerProbed() {
    reconcile(Ensembles.of(5).withProbeInterval(Duration.ofSeconds(10)), ObservedStates.healthy(5));
    advanceSeconds(10);
    reconcile(
        Ensembles.of(3).withProbeInterval(Duration.ofSeconds(10)),
        ObservedStates.healthy(5).committed(1, 2, 3));
    advanceSeconds(10);
    assertThat(opened.stream().filter(s -> s.closed)).hasSize(2);
    assertThat(roundCount("zk-2", "passed")).isEqualTo(2);
    assertThat(roundCount("zk-4", "passed")).isEqualTo(-1);
  }

  @Test
  void replicaWithoutTheLeaseDoesNotProbe() {
    reconcile();
    leading = false;
    advanceSeconds(60);
    assertThat(opened).isEmpty();
    leading = true;
    advanceSeconds(1);
    assertThat(opened).hasSize(3);
  }

  @Test
  void losingTheLeaseDuringARoundCountsNoFailure() {
    executor = pendingTasks::add;
    reconcile();
    advanceSeconds(1);
    leading = false;
    runPendingTasks();
    assertThat(opened).isEmpty();
    assertThat(roundCount("zk-0", "failed")).isZero();
  }

  @Test
  void unavailablePasswordCountsNoFailure() {
    login = Optional.empty();
    reconcile();
    advanceSeconds(10);
    assertThat(opened).isEmpty();
    assertThat(roundCount("zk-0", "failed")).isZero();
    login = Optional.of(new Login.Superuser("s3cret", Optional.empty()));
    advanceSeconds(10);
    assertThat(roundCount("zk-0", "passed")).isEqualTo(1);
  }

  @Test
  void unexpectedExceptionCountsNoFailureAndProbingContinues() {
    throwing = true;
    reconcile();
    advanceSeconds(10);
    throwing = false;
    advanceSeconds(10);
    assertThat(roundCount("zk-0", "failed")).isZero();
    assertThat(roundCount("zk-0", "passed")).isEqualTo(1);
  }

  @Test
  void shorterIntervalTakesEffectImmediately() {
    reconcile(Ensembles.of(3).withProbeInterval(Duration.ofHours(1)), ObservedStates.healthy(3));
    advanceSeconds(60);
    reconcile();
    advanceSeconds(10);
    assertThat(opened).hasSize(3).allMatch(s -> s.rounds == 2);
  }

  @Test
  void closedProbeIgnoresLaterReconciles() {
    reconcile();
    advanceSeconds(10);
    probe.close();
    reconcile();
    advanceSeconds(60);
    assertThat(opened).hasSize(3).allMatch(s -> s.rounds == 1 && s.closed);
  }

  private void runPendingTasks() {
    while (!pendingTasks.isEmpty()) {
      pendingTasks.poll().run();
    }
  }
}
