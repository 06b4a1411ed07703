package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.CrashTrigger;
import dev.quorate.scenario.CrashTrigger.AfterReconfiguration;
import dev.quorate.scenario.CrashTrigger.AfterWrite;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator before and after every step of a membership change. The next operator must
 * always finish the change without an additional reconfig.
 */
@Tag("crash")
class ScalingCrashIT extends EnsembleTestBase {

  /**
   * A joining member needs at least four writes: its pod, the membership list, a record on its PVC,
   * and the status.
   */
  private static final int MIN_WRITES_PER_MEMBER = 4;

  /**
   * The number of writes after which each operator is killed. With 1, the test takes six minutes.
   */
  private static final int WRITES_PER_OPERATOR = Integer.getInteger("quorate.crash.writes", 3);

  private OperatorCrashRunner operators;
  private SortedMap<String, Object> endStateWithThree;
  private SortedMap<String, Object> endStateWithFive;

  @BeforeAll
  void scaleOnceWithoutCrashes() throws Exception {
    useCluster(RunningCluster.withOperator("scaling-crash"));
    operators = new OperatorCrashRunner(cluster, ZK);
    // Only pods of the first bootstrap have its annotation, so the fourth and fifth must join
    // later.
    operators.applyWithoutCrashes(Manifests.ensemble(ZK, 3));
    endStateWithFive = operators.applyWithoutCrashes(Manifests.ensemble(ZK, 5));
    endStateWithThree = operators.applyWithoutCrashes(Manifests.ensemble(ZK, 3));
    startLoad();
  }

  @Test
  @Order(1)
  void scalingCompletesWhenOperatorIsKilledEveryFewWrites(TestReporter reporter) {
    int up = scale(5, endStateWithFive, () -> new AfterWrite(WRITES_PER_OPERATOR));
    int down = scale(3, endStateWithThree, () -> new AfterWrite(WRITES_PER_OPERATOR));
    reporter.publishEntry("deaths, up and down", up + ", " + down);
    assertThat(List.of(up, down))
        .allMatch(crashes -> crashes * WRITES_PER_OPERATOR > 2 * MIN_WRITES_PER_MEMBER);
  }

  @Test
  @Order(2)
  void scalingCompletesWhenOperatorIsKilledAfterEachReconfig() {
    assertThat(scale(5, endStateWithFive, AfterReconfiguration::new)).isEqualTo(2);
    assertThat(scale(3, endStateWithThree, AfterReconfiguration::new)).isEqualTo(2);
  }

  private int scale(
      int voters, SortedMap<String, Object> expected, Supplier<CrashTrigger> nextCrash) {
    int versions = liveMembers.configVersions("zk-0").size();
    int changes = Math.abs(voters - liveMembers.voters().size());
    int crashes = operators.applyWithCrashes(Manifests.ensemble(ZK, voters), nextCrash).size();

    // The PDB can still block evictions while clients reconnect.
    cluster.await(() -> assertThat(operators.endState()).isEqualTo(expected));
    assertThat(liveMembers.voters()).hasSize(voters);
    assertThat(liveMembers.configVersions("zk-0")).hasSize(versions + changes);
    return crashes;
  }
}
