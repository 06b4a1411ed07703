package dev.quorate.scenario;

import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.ReconcileStreak;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Starts and kills operators one after another, until one of them has nothing left to do. */
public final class OperatorCrashRunner {
  /** Two are needed, because one reconciliation may have started before the last write. */
  private static final int RECONCILES_WITHOUT_WRITE = 2;

  private final RunningCluster cluster;
  private final String ensemble;

  public OperatorCrashRunner(RunningCluster cluster, String ensemble) {
    this.cluster = cluster;
    this.ensemble = ensemble;
  }

  /** Applies the manifest without any crash and returns the end state. */
  public SortedMap<String, Object> applyWithoutCrashes(String manifest) {
    cluster.user().apply(manifest);
    awaitSteadyState();
    return endState();
  }

  /** Applies the manifest while one operator after another crashes, and returns those crashes. */
  public List<CrashTrigger> applyWithCrashes(String manifest, Supplier<CrashTrigger> nextCrash) {
    cluster.operator().close();
    cluster.user().apply(manifest);
    return crashUntilSteadyState(Integer.MAX_VALUE, nextCrash);
  }

  public SortedMap<String, Object> endState() {
    return EndState.of(cluster.local().client(), "default");
  }

  /**
   * Starts operators and lets each one crash. Returns when a final operator has survived and
   * reached the steady state.
   *
   * @param maxCrashes the maximum number of crashes
   * @return the crashes that happened
   */
  public List<CrashTrigger> crashUntilSteadyState(
      int maxCrashes, Supplier<CrashTrigger> nextCrash) {
    List<CrashTrigger> crashes = new ArrayList<>();
    try {
      while (crashes.size() < maxCrashes) {
        var crash = nextCrash.get();
        if (survives(crash)) {
          break;
        }
        crashes.add(crash);
      }
      cluster.local().api().faultInjector().clear();
      if (!cluster.operator().isAlive()) {
        cluster.startOperator();
      }
      awaitSteadyState();
    } catch (AssertionError e) {
      throw new AssertionError("after these deaths: " + crashes, e);
    }
    return crashes;
  }

  /** Whether the operator reaches the steady state before the crash is triggered. */
  private boolean survives(CrashTrigger crash) {
    var operator = crash.startOperator(cluster, ensemble);
    var steadyState = new SteadyStateDetector();
    cluster.await("death or rest", () -> !operator.isAlive() || steadyState.isReached());
    return operator.isAlive();
  }

  /** Waits until the ensemble is in its desired state and the operator has stopped writing. */
  public void awaitSteadyState() {
    cluster.await("Ready and in steady state", new SteadyStateDetector()::isReached);
  }

  /** Detects when the most recently started operator has nothing left to do. */
  private final class SteadyStateDetector {
    private final ReconcileStreak streak = new ReconcileStreak(this::metrics);
    private int writes;

    /**
     * Returns empty metrics until the operator has logged its port. It has not reconciled before
     * that.
     */
    private OperatorMetrics metrics() {
      return OperatorMetrics.of(cluster.operator()).orElse(new OperatorMetrics("127.0.0.1", 0));
    }

    boolean isReached() throws Exception {
      return streak.hasHeldFor(
          RECONCILES_WITHOUT_WRITE, () -> cluster.user().isReady(ensemble) && isQuiet());
    }

    private boolean isQuiet() {
      int before = writes;
      writes = cluster.operatorRequests().writesSince(Instant.EPOCH).size();
      return writes == before;
    }
  }
}
