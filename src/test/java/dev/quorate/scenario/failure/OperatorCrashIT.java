package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.scenario.BootstrapRecorder;
import dev.quorate.scenario.CrashTrigger;
import dev.quorate.scenario.CrashTrigger.AfterWrite;
import dev.quorate.scenario.EndState;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator repeatedly while it forms ensembles. The next operator must always finish the
 * work, with the same result as without crashes. To run longer, or to repeat the same crashes:
 *
 * <pre>
 * ./mvnw verify -Dtest=none -Dit.test=OperatorCrashIT -Dquorate.kills=200 -Dquorate.seed=42
 * </pre>
 */
@Tag("crash")
class OperatorCrashIT extends EnsembleTestBase {
  private static final String NAMESPACE = "default";
  private static final List<String> PODS = List.of("zk-0", "zk-1", "zk-2");
  private static final int KILLS = Integer.getInteger("quorate.kills", 30);

  /** Nine objects, a record on each PVC, and the updates after the ensemble has formed. */
  private static final int MIN_WRITES = 12;

  private static final int KILLS_PER_FORMATION = 10;

  private OperatorCrashRunner operators;
  private SortedMap<String, Object> expected;
  private List<String> conditions;
  private Map<String, Integer> startsBefore;

  @BeforeAll
  void formOnceWithoutCrashes() {
    useCluster(RunningCluster.withOperator("operator-crash"));

    user.apply(Manifests.ensemble(ZK, 3));
    operators = new OperatorCrashRunner(cluster, ZK);
    operators.awaitSteadyState();
    expected = EndState.of(kubernetes, NAMESPACE);
    conditions = conditions();
    assertThat(expected).containsKeys("StatefulSet/zk", "Secret/zk-superuser", "Pod/zk-2");
  }

  @Test
  @Order(1)
  void ensembleFormsWhenOperatorIsKilledAfterEachWrite(TestReporter reporter) {
    int crashes = formWithCrashes(Integer.MAX_VALUE, () -> new AfterWrite(1)).size();
    reporter.publishEntry("writes, and kills", Integer.toString(crashes));
    assertThat(crashes).isGreaterThan(MIN_WRITES);
  }

  @Test
  @Order(2)
  void ensembleFormsWhenOperatorIsKilledAtRandomTimes(TestReporter reporter) {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    reporter.publishEntry("quorate.seed", Long.toString(seed));
    var random = new Random(seed);
    int kills = 0;
    while (kills < KILLS) {
      int maxCrashes = Math.min(KILLS_PER_FORMATION, KILLS - kills);
      var crashes = formWithCrashes(maxCrashes, () -> CrashTrigger.pickRandom(random));
      reporter.publishEntry("deaths in one formation", crashes.toString());
      kills += crashes.size();
    }
    reporter.publishEntry("kills", Integer.toString(kills));
  }

  /** Forms an ensemble on new volumes while operators crash. Returns the crashes that happened. */
  private List<CrashTrigger> formWithCrashes(int maxCrashes, Supplier<CrashTrigger> nextCrash) {
    removeEverything();
    startsBefore =
        PODS.stream()
            .collect(Collectors.toMap(pod -> pod, pod -> liveMembers.startDecisions(pod).size()));
    try (var recorder =
        BootstrapRecorder.of(kubernetes, new ResourceNames(NAMESPACE, ZK, "cluster.local"))) {
      user.apply(Manifests.ensemble(ZK, 3));
      var crashes = operators.crashUntilSteadyState(maxCrashes, nextCrash);
      assertSameAsWithoutCrashes(recorder);
      return crashes;
    }
  }

  private void removeEverything() {
    user.delete(ZK);
    cluster.operator().close();
    var pvcs =
        kubernetes.resources(PersistentVolumeClaim.class).withLabels(Labels.clusterSelector(ZK));
    pvcs.delete();
    cluster.await("no PVCs", () -> pvcs.list().getItems().isEmpty());
  }

  /** Omits the DiagnosisClear condition, which takes a while to become known. */
  private List<String> conditions() {
    return user.conditions(ZK).stream().filter(c -> !c.startsWith("DiagnosisClear=")).toList();
  }

  private void assertSameAsWithoutCrashes(BootstrapRecorder recorder) {
    assertThat(EndState.of(kubernetes, NAMESPACE)).isEqualTo(expected);
    assertThat(conditions()).isEqualTo(conditions);
    assertThat(recorder.bootstrapFlags()).containsExactly(true, false);
    assertThat(recorder.formedValues()).containsExactly(false, true);
    assertThat(recorder.superusers()).hasSize(1);
    assertThat(recorder.pods()).hasSize(3);
    assertThat(liveMembers.modes()).containsExactlyInAnyOrder("leader", "follower", "follower");
    assertBootstrappedOnce();
    assertThat(formedVersions())
        .hasSize(3)
        .containsOnly(user.status(ZK).orElseThrow().formed().configVersion());
  }

  /**
   * A member that starts after the others have formed a quorum joins them instead, which requires
   * two starts.
   */
  private void assertBootstrappedOnce() {
    var decisions = PODS.stream().flatMap(pod -> decisionsInThisFormation(pod).stream()).toList();
    int bootstraps = (int) decisions.stream().filter(d -> d.contains(" bootstraps: ")).count();
    assertThat(decisions)
        .hasSize(3)
        .allMatch(d -> d.contains(" bootstraps: ") || d.contains(" joins as an observer: "));
    assertThat(bootstraps).isBetween(2, 3);
    assertThat(liveMembers.restarts()).isEqualTo(3 - bootstraps);
  }

  /** Returns the decisions of the member's start script during this formation. */
  private List<String> decisionsInThisFormation(String pod) {
    return liveMembers.startDecisions(pod).stream().skip(startsBefore.get(pod)).toList();
  }

  private List<String> formedVersions() {
    return kubernetes
        .resources(PersistentVolumeClaim.class)
        .withLabels(Labels.clusterSelector(ZK))
        .list()
        .getItems()
        .stream()
        .map(pvc -> pvc.getMetadata().getAnnotations().get(Labels.FORMED))
        .toList();
  }
}
