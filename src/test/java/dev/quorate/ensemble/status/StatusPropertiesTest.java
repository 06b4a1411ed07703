package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revision;
import dev.quorate.testing.ObservedStates;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks properties that hold for every status, with random observed states, plans and outcomes.
 */
@Tag("slow")
class StatusPropertiesTest {
  private static final int SEEDS = 1000;
  private static final Instant EARLIER = ObservedStates.NOW;
  private static final Instant NOW = EARLIER.plusSeconds(60);
  private static final List<String> REQUIRED_CONDITIONS =
      List.of(
          "Ready",
          "QuorumAvailable",
          "Degraded",
          "MembershipInSync",
          "UpToDate",
          "Paused",
          "Reconciling",
          "Stalled",
          "DiagnosisClear");

  private static final List<Run> RUNS =
      LongStream.range(0, SEEDS).mapToObj(StatusPropertiesTest::run).toList();

  /** Two consecutive, unrelated reconciliations. */
  private record Run(
      long seed,
      ZookeeperClusterStatus previous,
      ReconcileSummary summary,
      ZookeeperClusterStatus status) {
    private boolean losesEphemeralData() {
      return hasStage(Reason.EPHEMERAL_DATA_LOST);
    }

    private boolean hasStage(Reason reason) {
      return summary instanceof ReconcileSummary.Planned planned
          && planned.plan().stage().reason() == reason;
    }

    private void check(Consumer<Run> property) {
      try {
        property.accept(this);
      } catch (AssertionError e) {
        throw new AssertionError("seed %d: %s".formatted(seed, e.getMessage()), e);
      }
    }
  }

  private static Run run(long seed) {
    var random = new RandomReconcileSummaries(seed);
    var previous = compute(null, random.next(), EARLIER);
    var summary = random.next();
    return new Run(seed, previous, summary, compute(previous, summary, NOW));
  }

  private static ZookeeperClusterStatus compute(
      ZookeeperClusterStatus previous, ReconcileSummary summary, Instant now) {
    return new StatusComputer().compute(previous, 7, summary, now);
  }

  private static void checkAll(List<Run> runs, Consumer<Run> property) {
    runs.forEach(run -> run.check(property));
  }

  private static Optional<Condition> condition(ZookeeperClusterStatus status, String type) {
    return status.conditions().stream().filter(c -> c.type().equals(type)).findFirst();
  }

  private static boolean isTrue(ZookeeperClusterStatus status, String type) {
    return condition(status, type).orElseThrow().status().equals("True");
  }

  @Test
  void exactlyOneOfReadyReconcilingStalledAndPausedIsTrue() {
    checkAll(
        RUNS,
        run ->
            assertThat(
                    Stream.of("Ready", "Reconciling", "Stalled", "Paused")
                        .filter(type -> isTrue(run.status(), type)))
                .hasSize(1));
  }

  @Test
  void allConditionsArePresentInFixedOrderForThisGeneration() {
    checkAll(
        RUNS,
        run -> {
          var conditions = run.status().conditions();
          assertThat(conditions.stream().map(Condition::type).limit(REQUIRED_CONDITIONS.size()))
              .isEqualTo(REQUIRED_CONDITIONS);
          assertThat(conditions.stream().skip(REQUIRED_CONDITIONS.size()).map(Condition::type))
              .isSubsetOf("SpecWarnings");
          assertThat(conditions).allMatch(c -> c.observedGeneration() == 7);
          assertThat(conditions).allMatch(c -> c.reason().matches("[A-Z][A-Za-z]+"));
          assertThat(run.status().observedGeneration()).isEqualTo(7);
        });
  }

  /**
   * This allows the operator to skip a reconciliation if only these values changed. One that closes
   * the PDB is never skipped. The estimates follow the data size, and may lag until it has changed
   * enough to cause a reconciliation.
   */
  @Test
  void zxidsAndLoadAffectNeitherPlanNorStatus() {
    checkAll(
        RUNS,
        run -> {
          if (run.summary()
                  instanceof
                  ReconcileSummary.Planned(var validated, var state, var plan, var executionResult)
              && !ReconcileSummaries.plan(validated.ensemble(), state).blocksEvictions()) {
            var steady = state.withoutVolatileFields();
            assertThat(ReconcileSummaries.plan(validated.ensemble(), steady))
                .isEqualTo(ReconcileSummaries.plan(validated.ensemble(), state));
            assertThat(
                    compute(
                            run.previous(),
                            new ReconcileSummary.Planned(validated, steady, plan, executionResult),
                            NOW)
                        .withoutEstimates())
                .isEqualTo(run.status().withoutEstimates());
          }
        });
  }

  /** Checks Ready against the observed state, because the planner's stage alone is not enough. */
  @Test
  void readyImpliesAllVotersServeAndNothingIsBlocked() {
    var ready = RUNS.stream().filter(run -> isTrue(run.status(), "Ready")).toList();

    assertThat(ready).hasSizeGreaterThan(SEEDS / 20);
    checkAll(
        ready,
        run -> {
          var planned = (ReconcileSummary.Planned) run.summary();
          var state = planned.state();
          var desired = planned.validated().ensemble().voterIds();
          assertThat(state.quorum().knownLeader()).isPresent();
          assertThat(state.quorum().config().ifKnown().map(QuorumConfig::voters)).contains(desired);
          assertThat(state.quorum().synced()).containsAll(desired);
          assertThat(desired).allMatch(id -> state.member(id).pod().orElseThrow().ready());
          assertThat(
                  state.members().values().stream()
                      .flatMap(m -> m.pod().flatMap(PodFacts::revision).stream())
                      .map(Revision::toString))
              .containsOnly(planned.plan().revisions().orElseThrow().voters());
          assertThat(planned.executionResult().failure()).isEmpty();
          assertThat(planned.validated().ensemble().paused()).isFalse();
          assertThat(planned.plan().blockers())
              .as("only reminders and write conflicts leave an ensemble Ready")
              .allMatch(
                  b -> Stage.isReminder(b.reason()) || b.reason() == Reason.SITUATION_CHANGED);
        });
  }

  @Test
  void transitionTimesChangeWhenAndOnlyWhenAStatusFlips() {
    checkAll(
        RUNS,
        run -> {
          var previous = run.previous();
          for (Condition current : run.status().conditions()) {
            boolean same =
                condition(previous, current.type())
                    .map(earlier -> earlier.status().equals(current.status()))
                    .orElse(false);
            assertThat(current.lastTransitionTime()).isEqualTo((same ? EARLIER : NOW).toString());
          }
        });
  }

  @Test
  void blockerKeepsItsStartTimeForSameReasonAndMember() {
    checkAll(
        RUNS,
        run -> {
          var previous = run.previous().blocked();
          for (BlockedStatus current : run.status().blocked()) {
            boolean same =
                previous.stream()
                    .anyMatch(earlier ->
                        earlier.reason().equals(current.reason())
                            && Objects.equals(earlier.member(), current.member()));
            assertThat(current.since()).isEqualTo((same ? EARLIER : NOW).toString());
          }
        });
  }

  @Test
  void equalInputGivesAnEqualStatus() {
    checkAll(RUNS, run -> assertThat(run(run.seed()).status()).isEqualTo(run.status()));
  }

  @Test
  void repeatedReconciliationLeavesTheStatusUnchanged() {
    checkAll(
        RUNS,
        run -> {
          var once = run.status();
          var twice = new StatusComputer().compute(once, 7, run.summary(), NOW.plusSeconds(86_400));
          assertThat(twice).isEqualTo(once);
          assertThat(StatusEvents.of(once, twice, run.summary(), List.of(), Set.of())).isEmpty();
        });
  }

  @Test
  void previousStatusAffectsOnlyTimestampsAndFormed() {
    var runs = RUNS.stream().filter(run -> run.previous().formed() == null).toList();
    assertThat(runs).hasSizeGreaterThan(SEEDS / 20);
    checkAll(
        runs,
        run -> {
          var alone = compute(null, run.summary(), NOW);
          assertThat(withoutTimes(run.status())).isEqualTo(withoutTimes(alone));
          assertThat(run.status().members()).isEqualTo(alone.members());
          assertThat(run.status().quorum()).isEqualTo(alone.quorum());
        });
  }

  private static List<String> withoutTimes(ZookeeperClusterStatus status) {
    return status.conditions().stream()
        .map(c -> String.join(" ", c.type(), c.status(), c.reason(), c.message()))
        .toList();
  }

  @Test
  void formedChangesOnlyIfEphemeralDataIsLostOrRetainedDataIsRefused() {
    var runs =
        RUNS.stream()
            .filter(run -> run.previous().formed() != null && !run.losesEphemeralData())
            .filter(run -> !run.hasStage(Reason.RETAINED_DATA_MISMATCH))
            .toList();
    assertThat(runs).hasSizeGreaterThan(SEEDS / 4);
    checkAll(runs, run -> assertThat(run.status().formed()).isEqualTo(run.previous().formed()));
  }

  @Test
  void everyMessageFitsTheSizeLimit() {
    checkAll(
        RUNS,
        run ->
            assertThat(texts(run.status()))
                .allMatch(t -> t.getBytes(StandardCharsets.UTF_8).length <= 1024));
  }

  private static Stream<String> texts(ZookeeperClusterStatus status) {
    return Stream.of(
            status.conditions().stream().map(Condition::message),
            status.members().stream().map(MemberStatus::message),
            status.blocked().stream().map(BlockedStatus::message))
        .flatMap(s -> s)
        .filter(Objects::nonNull);
  }

  @Test
  void replicaCountsAndSelectorAreAlwaysSet() {
    checkAll(
        RUNS,
        run -> {
          assertThat(run.status().replicas()).isNotNull();
          assertThat(run.status().readyReplicas()).isNotNull();
          assertThat(run.status().selector()).contains("zookeeper.quorate.dev/role=voter");
        });
  }
}
