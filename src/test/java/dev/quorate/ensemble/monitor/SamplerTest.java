package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.status.ComputedStatuses;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test controls the sampler's clock. */
class SamplerTest implements ServerProbes {
  private static final ResourceID ZK = new ResourceID("zk", "ns");

  private final List<ResourceID> triggered = new ArrayList<>();
  private Optional<List<PendingRevocation>> revocations = Optional.empty();

  @AutoClose
  private final Sampler sampler =
      new Sampler(
          new Sampler.DataSources(
              this,
              this::tail,
              this::probeSummaries,
              (_, _) -> Optional.empty(),
              _ -> Probed.known(Optional.empty()),
              (_, _) -> {},
              _ -> this.revocations),
          this::diagnosisContext,
          Runnable::run,
          new Sampler.Timing(
              Duration.ofSeconds(10), Duration.ofSeconds(15), this::now, this::nanoTime));

  private ObservedStates memberStates = ObservedStates.healthy(3);
  private Duration elapsed = Duration.ofDays(300);
  private boolean fails;
  private Runnable duringSetup = () -> {};
  private Runnable duringProbe = () -> {};
  private int probeCount;
  private int samples;
  private final List<String> logReads = new ArrayList<>();
  private Probed<String> log = Probed.known("");
  private final Map<String, PerformanceProbeSummary> probeSummaries = new TreeMap<>();

  @Override
  public Map<MemberId, Probed<ServerFacts>> probe(SortedMap<MemberId, PodFacts> pods) {
    probeCount++;
    duringProbe.run();
    if (fails) {
      throw new IllegalStateException("a defect");
    }
    Map<MemberId, Probed<ServerFacts>> results = new TreeMap<>();
    SortedMap<MemberId, ObservedMember> members = memberStates.build().members();
    pods.keySet().forEach(id -> results.put(id, members.get(id).server()));
    return results;
  }

  private Probed<String> tail(String namespace, String pod) {
    logReads.add(namespace + "/" + pod);
    return log;
  }

  /** Called once per sample, so it also counts the samples. */
  private Map<String, PerformanceProbeSummary> probeSummaries(ResourceNames resourceNames) {
    samples++;
    return probeSummaries;
  }

  private long nanoTime() {
    return elapsed.toNanos();
  }

  private DiagnosisContext diagnosisContext(ReconcileSummary reconcileSummary) {
    duringSetup.run();
    return new DiagnosisContext(
        reconcileSummary.resourceNames(), Map.of(), Thresholds.defaults(), Map.of(), false);
  }

  private Instant now() {
    return ObservedStates.NOW.plus(elapsed);
  }

  private void reconcile() {
    sampler.onReconciled(ZK, reconcileResult(ObservedStates.healthy(3)), null);
  }

  private static ReconcileSummary reconcileResult(ObservedStates states) {
    return new ReconcileSummary.InvalidSpec(
        Ensembles.three().names(),
        new ValidationResult.Invalid(
            List.of(new Violation("spec.replicas", "4 is even", "write 3"))),
        states.build(),
        Optional.empty());
  }

  private void advanceSeconds(int count) {
    for (int second = 0; second < count; second++) {
      elapsed = elapsed.plusSeconds(1);
      sampler.tick();
    }
  }

  @Test
  void revocationBecomesOverdueAlsoIfTheClusterIsNotPolled() {
    var pending = List.of(new PendingRevocation("shop/orders", now(), "spec.stopped is true"));
    revocations = Optional.of(pending);
    assertThat(sampler.diagnosisResult(ZK).revocations().count()).isZero();

    advanceSeconds(10);

    assertThat(sampler.diagnosisResult(ZK).revocations().oldest()).isEqualTo(pending);
  }

  @Test
  void nothingIsPolledBeforeTheFirstReconcile() {
    advanceSeconds(60);
    assertThat(probeCount).isZero();
    assertThat(sampler.diagnosisResult(ZK)).isEqualTo(DiagnosisResult.NONE);
  }

  @Test
  void clusterIsNotPolledWhileItIsBeingRegistered() {
    duringSetup = sampler::tick;
    reconcile();
    advanceSeconds(1);
    assertThat(probeCount).isEqualTo(1);
  }

  @Test
  void pollsSixTimesAndSamplesFourTimesAMinute() {
    reconcile();
    advanceSeconds(600);
    assertThat(probeCount).isEqualTo(60);
    assertThat(samples).isEqualTo(40);
  }

  @Test
  void changedServerStateTriggersAReconcile() {
    reconcile();
    advanceSeconds(900);
    sampler.setChangeListener(triggered::add);
    memberStates = ObservedStates.healthy(3).syncing(2);
    advanceSeconds(10);
    assertThat(triggered).containsExactly(ZK);
    assertThat(latestState().quorum()).isEqualTo(memberStates.build().quorum());

    sampler.onReconciled(ZK, reconcileResult(memberStates), null);
    advanceSeconds(10);
    assertThat(triggered).containsExactly(ZK);
  }

  @Test
  void epochsSkippedByARestoreAreNotCountedAsElections() {
    reconcile();
    advanceSeconds(60);
    var beginHistory =
        new Action.BeginHistory(new MemberId(1), Optional.empty(), null, null, "it begins alone");
    var plan = Plans.of(Reason.RECOVERING, Duration.ZERO, List.of(beginHistory));
    memberStates = ObservedStates.healthy(3).epoch(ObservedStates.EPOCH + 100);
    sampler.onReconciled(
        ZK,
        Plans.reconciliation(Ensembles.three(), memberStates, plan, ExecutionResult.none()),
        null);
    advanceSeconds(60);
    assertThat(sampler.diagnosisResult(ZK).problems()).isEmpty();
  }

  @Test
  void changedLoadTriggersNoReconcile() {
    memberStates = loaded(1);
    sampler.onReconciled(ZK, reconcileResult(memberStates), null);
    advanceSeconds(900);
    sampler.setChangeListener(triggered::add);
    memberStates = loaded(9);
    advanceSeconds(10);
    assertThat(triggered).isEmpty();
    assertThat(latestState().withoutVolatileFields())
        .isEqualTo(memberStates.build().withoutVolatileFields());
  }

  private static ObservedStates loaded(long requests) {
    var sessions = OptionalLong.of(requests);
    return ObservedStates.healthy(3)
        .load(
            1,
            new Load(
                1,
                1,
                requests,
                sessions,
                requests,
                1,
                requests,
                requests,
                OptionalLong.empty(),
                0));
  }

  /** The reconciliation has probed the members itself, so the earlier poll result is outdated. */
  @Test
  void pollThatOverlapsAReconcileIsDiscarded() {
    reconcile();
    advanceSeconds(900);
    sampler.setChangeListener(triggered::add);
    memberStates = ObservedStates.healthy(3).syncing(2);
    duringProbe = this::reconcile;
    advanceSeconds(1);
    advanceSeconds(9);
    assertThat(triggered).isEmpty();
    assertThat(latestState()).isEqualTo(ObservedStates.healthy(3).build());
  }

  private ObservedState latestState() {
    return sampler.latestState(ZK).orElseThrow();
  }

  @Test
  void manyClustersArePolledLessOften() {
    for (int cluster = 0; cluster < 1000; cluster++) {
      sampler.onReconciled(
          new ResourceID("zk" + cluster, "ns"), reconcileResult(ObservedStates.healthy(3)), null);
    }
    advanceSeconds(60);
    assertThat(probeCount).isBetween(2000, 3000);
  }

  @Test
  void diagnosisIsClearAfterAMinuteAndTriggersAReconcile() {
    sampler.setChangeListener(triggered::add);
    reconcile();
    advanceSeconds(60);
    assertThat(sampler.diagnosisResult(ZK).clear()).isEqualTo(Probed.known(true));
    assertThat(triggered).contains(ZK);
  }

  @Test
  void unchangedClusterTriggersNoReconcile() {
    reconcile();
    // These members report no metrics, which becomes a problem after 15 minutes.
    advanceSeconds(1000);
    sampler.setChangeListener(triggered::add);
    advanceSeconds(3600);
    assertThat(triggered).isEmpty();
  }

  @Test
  void problemFromAPreviousOperatorStaysUntilTheRuleHasEnoughSamples() {
    var status =
        Serialization.unmarshal("problems: [{rule: SlowLogDisk}]", ZookeeperClusterStatus.class);
    sampler.onReconciled(ZK, reconcileResult(ObservedStates.healthy(3)), status);
    advanceSeconds(90);
    assertThat(sampler.diagnosisResult(ZK).undecidedRules()).containsExactly("SlowLogDisk");
    advanceSeconds(900);
    assertThat(sampler.diagnosisResult(ZK).undecidedRules()).isEmpty();
  }

  @Test
  void problemIsDetectedAndLaterCleared() {
    reconcile();
    advanceSeconds(600);
    memberStates = ObservedStates.healthy(3).electing();
    advanceSeconds(120);
    assertThat(sampler.diagnosisResult(ZK).problems())
        .extracting(p -> p.reason())
        .first()
        .isEqualTo("NoQuorum");

    memberStates = ObservedStates.healthy(3);
    advanceSeconds(120);
    assertThat(sampler.diagnosisResult(ZK).clear()).isEqualTo(Probed.known(true));
  }

  @Test
  void failingPerformanceProbeIsReportedAsAProblem() {
    reconcile();
    var failed = new PerformanceProbeResult.Failed("connect: no answer");
    probeSummaries.put("zk-1", PerformanceProbeSummary.NONE.next(failed).next(failed).next(failed));
    advanceSeconds(120);
    assertThat(sampler.diagnosisResult(ZK).problems())
        .extracting(p -> p.reason())
        .containsExactly("ProbeFails");

    probeSummaries.clear();
    advanceSeconds(120);
    assertThat(sampler.diagnosisResult(ZK).problems()).isEmpty();
  }

  @Test
  void logsOfHealthyMembersAreNotRead() {
    reconcile();
    advanceSeconds(3600);
    assertThat(logReads).isEmpty();
  }

  @Test
  void logOfAnUnreachableMemberIsReadPeriodicallyUntilItRecovers() {
    reconcile();
    advanceSeconds(60);
    memberStates = ObservedStates.healthy(3).unreachable(3);
    advanceSeconds(240);
    assertThat(logReads).containsOnly("ns/zk-2").hasSizeBetween(1, 2);
    int readsBefore = logReads.size();
    advanceSeconds(600);
    assertThat(logReads).hasSize(readsBefore + 2);
    memberStates = ObservedStates.healthy(3);
    advanceSeconds(120);
    int readsAfterRecovery = logReads.size();
    advanceSeconds(3600);
    assertThat(logReads).hasSize(readsAfterRecovery);
  }

  @Test
  void problemMessageQuotesTheLog() {
    log = Probed.known("WARN QuorumCnxManager - Cannot open channel to 1 at election address zk-0");
    reconcile();
    advanceSeconds(60);
    memberStates = ObservedStates.healthy(3).electing(3);
    advanceSeconds(300);
    assertThat(sampler.diagnosisResult(ZK).problems().getFirst().message())
        .contains("zk-2 cannot reach another running member (unreachable: zk-0; logged once: ");
  }

  @Test
  void unreadableLogYieldsNoLogBasedProblem() {
    log = Probed.unknown("the operator has no RBAC permission to read pod logs");
    reconcile();
    advanceSeconds(60);
    memberStates = ObservedStates.healthy(3).unreachable(3);
    advanceSeconds(300);
    assertThat(sampler.diagnosisResult(ZK).problems())
        .extracting(p -> p.reason())
        .contains("MemberMissing")
        .doesNotContain("PeerUnreachable");
  }

  @Test
  void pollingContinuesAfterAnException() {
    reconcile();
    fails = true;
    advanceSeconds(30);
    fails = false;
    advanceSeconds(75);
    assertThat(sampler.diagnosisResult(ZK).clear()).isEqualTo(Probed.known(true));
  }

  @Test
  void deletedClusterIsNoLongerPolled() {
    reconcile();
    advanceSeconds(30);
    int probesBefore = probeCount;
    sampler.stopPolling(ZK);
    advanceSeconds(60);
    assertThat(probeCount).isEqualTo(probesBefore);
    assertThat(sampler.diagnosisResult(ZK)).isEqualTo(DiagnosisResult.NONE);
  }

  /** Reconciles a new resource with the PVCs of a deleted one, and then its electing members. */
  private void recreate(ObservedStates first) {
    sampler.onReconciled(ZK, reconcileResult(first.formedInStatus(false).at(now())), null);
    memberStates = ObservedStates.healthy(3).electing();
    sampler.onReconciled(ZK, reconcileResult(memberStates), null);
  }

  private List<String> problems() {
    return sampler.diagnosisResult(ZK).problems().stream().map(p -> p.reason()).toList();
  }

  @Test
  void recreatedEnsembleHasThreeMinutesToFormAQuorum() {
    recreate(ObservedStates.healthy(3).podMissing(1).podMissing(2).podMissing(3));

    advanceSeconds(100);
    assertThat(problems()).isEmpty();
    advanceSeconds(75);
    assertThat(problems()).doesNotContain("NoQuorum");
    advanceSeconds(45);
    assertThat(problems()).contains("NoQuorum");
  }

  @Test
  void recreatedEnsembleMayWaitForThePodsOfTheDeletedOne() {
    recreate(ObservedStates.healthy(3).terminating(1).terminating(2).terminating(3));
    advanceSeconds(100);

    assertThat(problems()).isEmpty();
  }

  @Test
  void lostStatusDoesNotDelayTheReportOfAnOutage() {
    recreate(ObservedStates.healthy(3).electing());
    advanceSeconds(45);

    assertThat(problems()).contains("NoQuorum");
  }

  @Test
  void deletionOfAllPodsIsReportedWithoutDelay() {
    memberStates = ObservedStates.healthy(3).podMissing(1).podMissing(2).podMissing(3);
    sampler.onReconciled(ZK, reconcileResult(memberStates.at(now())), null);
    advanceSeconds(45);

    assertThat(problems()).contains("NoQuorum");
  }

  @ParameterizedTest
  @CsvSource({
    "waiting-for-window, false",
    "waiting-for-approval, false",
    "waiting-for-turn, false",
    "canary-soaks, false",
    "canary-regressed, true"
  })
  void mixedVersionsAreNoRiskWhileTheRolloutWaitsAsRequested(String situation, boolean isRisk) {
    memberStates = ObservedStates.healthy(3).version(3, "3.8.6");
    var status =
        new ObjectMapper()
            .convertValue(ComputedStatuses.of(situation), ZookeeperClusterStatus.class);
    sampler.onReconciled(ZK, reconcileResult(memberStates), status);

    advanceSeconds(3700);

    assertThat(sampler.diagnosisResult(ZK).problems())
        .filteredOn(problem -> problem.reason().equals("VersionRisk"))
        .hasSize(isRisk ? 1 : 0);
  }
}
