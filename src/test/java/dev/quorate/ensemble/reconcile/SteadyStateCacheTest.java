package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SteadyStateCacheTest {
  private static final ExecutionResult REJECTED =
      new ExecutionResult(
          List.of(),
          Optional.of(
              new ExecutionResult.Failure(
                  new Action.CreateSuperuser(), Reason.API_REFUSED, "quota")));
  private static final ExecutionResult DONE =
      new ExecutionResult(List.of(new Action.CreateSuperuser()), Optional.empty());

  private final PerClusterState memory = new PerClusterState();
  private final SteadyStateCache cache = new SteadyStateCache(memory);
  private final ZookeeperCluster cluster = cluster();

  @Test
  void cacheIsInitiallyEmpty() {
    assertThat(quickCheck(healthy().build())).isEmpty();
  }

  @Test
  void idleResultIsReused() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    var now = healthy().at(ObservedStates.NOW.plusSeconds(10)).build();
    var reused = quickCheck(now).orElseThrow();
    assertThat(reused.state()).isSameAs(now);
    assertThat(reused.plan().isSteadyState()).isTrue();
    assertThat(reused.plan().actions()).isEmpty();
    assertThat(reused.executionResult().isEmpty()).isTrue();
  }

  @Test
  void changedLoadKeepsTheResultValid() {
    recordFullReconcile(idleResult(ExecutionResult.none(), healthy().load(1, load(3))));
    assertThat(quickCheck(healthy().load(1, load(4)).build())).isPresent();
  }

  static Stream<Named<UnaryOperator<ObservedStates>>> differences() {
    return Stream.of(
        Named.of("silent", s -> s.unreachable(1)),
        Named.of("electing", s -> s.electing(1)),
        Named.of("syncing", s -> s.syncing(1)),
        Named.of("another leader", s -> s.leader(1)),
        Named.of("a second leader", s -> s.alsoLeads(1)),
        Named.of("another configuration", s -> s.committed(1, 2)),
        Named.of("another release", s -> s.version(1, "3.9.4")),
        Named.of("no pod", s -> s.podMissing(1)),
        Named.of("pod not ready", s -> s.podNotReady(1)),
        Named.of("pod going", s -> s.terminating(1)),
        Named.of("restarted", s -> s.exited(1, 1)),
        Named.of("load unknown", s -> s.load(1, Probed.unknown("no answer to mntr"))),
        Named.of("no record", s -> s.withoutFormedRecord()),
        Named.of("no superuser", s -> s.superuser(SuperuserFacts.ABSENT)));
  }

  @ParameterizedTest
  @MethodSource("differences")
  void anyOtherDifferenceForcesAFullReconcile(UnaryOperator<ObservedStates> difference) {
    recordFullReconcile(idleResult(ExecutionResult.none(), loaded()));
    assertThat(quickCheck(loaded().build())).isPresent();
    assertThat(quickCheck(difference.apply(loaded()).build())).isEmpty();
  }

  @Test
  void newResourceVersionForcesAFullReconcile() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    cluster.getMetadata().setResourceVersion("8");
    assertThat(quickCheck(healthy().build())).isEmpty();
  }

  @Test
  void changedDiagnosisForcesAFullReconcile() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    var clear = new DiagnosisResult(List.of(), Probed.known(true), false, Set.of());
    assertThat(cache.findReusable(cluster, clear)).isEmpty();
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isPresent();
  }

  @Test
  void fullReconcileIsForcedAfterTheMaximumNumberOfQuickChecks() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    for (int check = 0; check < SteadyStateResult.MAX_QUICK_CHECKS; check++) {
      assertThat(quickCheck(healthy().build())).isPresent();
    }
    assertThat(quickCheck(healthy().build())).isEmpty();
    recordFullReconcile(idleResult(ExecutionResult.none()));
    assertThat(quickCheck(healthy().build())).isPresent();
  }

  /** Only the passage of time makes the container count as ready again. */
  @Test
  void recentlyRestartedContainerPreventsCaching() {
    recordFullReconcile(idleResult(ExecutionResult.none(), healthy().sidecarRestarted(1, 1)));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
  }

  @Test
  void reconcileThatActedFailedOrWaitedIsNotCached() {
    recordFullReconcile(idleResult(DONE));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
    recordFullReconcile(idleResult(REJECTED));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
    recordFullReconcile(
        reconcileResult(
            plan(Reason.ENSEMBLE_READY, Blocker.of(Reason.VOLUME_UNAVAILABLE, "later"))));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
    recordFullReconcile(reconcileResult(plan(Reason.FORMING)));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
  }

  @Test
  void waitForAWindowIsCachedUntilShortlyBeforeItOpens() {
    var evening = new MaintenanceWindow("0 20 * * *", Duration.ofMinutes(5), ZoneOffset.UTC);
    var ensemble = Ensembles.of(3).windows(evening).build();
    var plan = new PlannerFixture().planWithActualRevisions(ensemble, outdated());
    recordFullReconcile(Plans.reconciliation(ensemble, outdated(), plan, ExecutionResult.none()));

    var validUntil =
        Instant.parse("2026-07-01T20:00:00Z").minus(SteadyStateResult.WINDOW_LEAD_TIME);
    assertThat(
            quickCheck(outdated().at(validUntil.minusSeconds(1)).build())
                .orElseThrow()
                .plan()
                .blockers())
        .extracting(Blocker::reason)
        .containsExactly(Reason.WAITING_FOR_WINDOW);
    assertThat(quickCheck(outdated().at(validUntil).build())).isEmpty();
    assertThat(quickCheck(outdated().at(validUntil.plus(Duration.ofHours(1))).build())).isEmpty();
  }

  @Test
  void waitForAChangeSlotIsCachedUnlessThereAreOtherBlockers() {
    var slotBlocker = Blocker.of(Reason.WAITING_FOR_TURN, "others are first");
    recordFullReconcile(reconcileResult(plan(Reason.WAITING_FOR_TURN, slotBlocker)));
    assertThat(quickCheck(healthy().build())).isPresent();

    recordFullReconcile(
        reconcileResult(
            plan(
                Reason.WAITING_FOR_TURN,
                slotBlocker,
                Blocker.of(Reason.VOLUME_UNAVAILABLE, "later"))));
    assertThat(quickCheck(healthy().build())).isEmpty();
  }

  private static ObservedStates outdated() {
    return healthy().revision("gfr7t5bwxk");
  }

  @Test
  void reconcileThatChangedTheStatusIsNotCached() {
    cache.update(
        cluster,
        idleResult(ExecutionResult.none()),
        DiagnosisResult.NONE,
        computeStatus(idleResult(ExecutionResult.none())));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
  }

  @Test
  void failedReconcileClearsTheCachedResult() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    recordFullReconcile(idleResult(REJECTED));
    assertThat(quickCheck(healthy().build())).isEmpty();
  }

  @Test
  void resultOfADeletedClusterIsDropped() {
    recordFullReconcile(idleResult(ExecutionResult.none()));
    memory.forget(ResourceID.fromResource(cluster));
    assertThat(cache.findReusable(cluster, DiagnosisResult.NONE)).isEmpty();
  }

  private Optional<ReconcileSummary.Planned> quickCheck(ObservedState currentState) {
    return cache
        .findReusable(cluster, DiagnosisResult.NONE)
        .flatMap(result -> result.reuseIfUnchanged(currentState));
  }

  /** Records a reconciliation that left the status unchanged. */
  private void recordFullReconcile(ReconcileSummary result) {
    cluster.setStatus(computeStatus(result));
    cache.update(cluster, result, DiagnosisResult.NONE, computeStatus(result));
  }

  private static ZookeeperClusterStatus computeStatus(ReconcileSummary result) {
    return new StatusComputer().compute(null, 1, result, ObservedStates.NOW);
  }

  private static ReconcileSummary idleResult(ExecutionResult executionResult) {
    return idleResult(executionResult, healthy());
  }

  private static ReconcileSummary idleResult(
      ExecutionResult executionResult, ObservedStates states) {
    return reconcileResult(plan(Reason.ENSEMBLE_READY), executionResult, states);
  }

  private static ReconcileSummary reconcileResult(Plan plan) {
    return reconcileResult(plan, ExecutionResult.none(), healthy());
  }

  private static ReconcileSummary reconcileResult(
      Plan plan, ExecutionResult executionResult, ObservedStates states) {
    return Plans.reconciliation(Ensembles.three(), states, plan, executionResult);
  }

  private static Plan plan(Reason stage, Blocker... blockers) {
    return Plans.of(stage, Duration.ofSeconds(10), List.of(new Action.CreateSuperuser()), blockers);
  }

  private static ObservedStates healthy() {
    return ObservedStates.healthy(3);
  }

  private static ObservedStates loaded() {
    return healthy().load(1, load(1));
  }

  private static Load load(long requests) {
    return new Load(
        requests,
        requests,
        requests,
        OptionalLong.of(requests),
        requests,
        requests,
        requests,
        requests,
        OptionalLong.empty(),
        0);
  }

  private static ZookeeperCluster cluster() {
    var cluster = new ZookeeperCluster();
    cluster.setMetadata(
        Yaml.parse(ObjectMeta.class, "{namespace: ns, name: zk, resourceVersion: '7'}"));
    return cluster;
  }
}
