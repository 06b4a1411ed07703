package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.CrashTrigger.AfterWrite;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator after every write of a rolling restart. The next operator resumes from the
 * state of the pods.
 */
@Tag("crash")
class RollCrashIT extends EnsembleTestBase {
  private static final String INITIAL = Manifests.ensemble(ZK, 3);
  private static final String CHANGED = threeVoters("config: {tickTime: \"1900\"}");

  /** One write each for the new configuration, the StatefulSet and three evictions. */
  private static final int MIN_CRASHES = 5;

  private OperatorCrashRunner operators;
  private SortedMap<String, Object> expectedEndState;

  @BeforeAll
  void restartOnceWithoutCrashes() throws Exception {
    useCluster(RunningCluster.withOperator("roll-crash"));
    operators = new OperatorCrashRunner(cluster, ZK);
    operators.applyWithoutCrashes(INITIAL);
    expectedEndState = operators.applyWithoutCrashes(CHANGED);
    operators.applyWithoutCrashes(INITIAL);
    startLoad();
  }

  @Test
  @Order(1)
  void rollingRestartCompletesWhenOperatorIsKilledAfterEachWrite(TestReporter reporter)
      throws Exception {
    long epoch = liveMembers.epoch();
    var before = liveMembers.uids();

    int crashes = operators.applyWithCrashes(CHANGED, () -> new AfterWrite(1)).size();

    reporter.publishEntry("deaths", Integer.toString(crashes));
    assertThat(crashes).isGreaterThanOrEqualTo(MIN_CRASHES);
    assertThat(liveMembers.uids()).hasSize(3).doesNotContainAnyElementsOf(before);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
    // While clients are connected, the PDB blocks evictions for some minutes after the election.
    assertNoAcknowledgedWriteOrSessionLost(reporter);
    cluster.await(() -> assertThat(operators.endState()).isEqualTo(expectedEndState));
  }
}
