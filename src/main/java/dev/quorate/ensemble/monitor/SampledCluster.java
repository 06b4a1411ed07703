package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.Diagnosis;
import dev.quorate.ensemble.diagnosis.comparison.DataComparison;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.ensemble.diagnosis.sample.VolumeForecast;
import dev.quorate.ensemble.observe.MemberProbeResult;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that the {@link Sampler} keeps for one ensemble between reconciliations: the members'
 * latest responses to four-letter word commands, and the diagnosis. Only one poll changes it at a
 * time, but a reconciliation can finish at any moment.
 */
final class SampledCluster {
  private final Sampler.DataSources sources;
  private final InstantSource clock;
  private final MissingClientTracker clientTracker;
  private volatile LastReconcile lastReconcile;
  private int reconcileCount;
  private volatile ObservedState latestState;
  private volatile DiagnosisResult diagnosisResult = DiagnosisResult.NONE;
  private Diagnosis diagnosis = Diagnosis.empty();
  private VolumeForecast volumeForecast = VolumeForecast.EMPTY;
  private MemberLogScanner logScanner = MemberLogScanner.INITIAL;
  private volatile DigestCheckScheduler digestCheck = DigestCheckScheduler.INITIAL;

  /**
   * What the last reconciliation knew.
   *
   * @param plannedEpochs the epochs that started because the operator restarted or removed the
   *     leader
   * @param reportedProblems names of the diagnostic rules whose problems the status reports
   * @param plannedRestarts the member restarts that the operator has started
   * @param mayWrite whether a transaction may be committed in order to compare the members
   */
  record LastReconcile(
      DiagnosisContext diagnosisContext,
      ObservedState state,
      Set<Long> plannedEpochs,
      Set<String> reportedProblems,
      PlannedRestarts plannedRestarts,
      boolean mayWrite) {}

  SampledCluster(Sampler.DataSources sources, InstantSource clock, LastReconcile lastReconcile) {
    this.sources = sources;
    this.clock = clock;
    this.clientTracker = new MissingClientTracker(sources);
    this.lastReconcile = lastReconcile;
    this.latestState = lastReconcile.state();
  }

  LastReconcile lastReconcile() {
    return lastReconcile;
  }

  /** Records a reconciliation, which has probed the members itself. */
  synchronized void onReconciled(LastReconcile reconcile) {
    lastReconcile = reconcile;
    latestState = reconcile.state();
    reconcileCount++;
  }

  private synchronized int reconcileCount() {
    return reconcileCount;
  }

  /** The state of the last reconciliation, updated with the latest probe results. */
  ObservedState latestState() {
    return latestState;
  }

  DiagnosisResult diagnosisResult() {
    return diagnosisResult;
  }

  DataComparisonResult comparisonResult() {
    return digestCheck.comparison().toResult(latestState.quorum().leader());
  }

  /** Keeps the quarantined members divergent until a new comparison clears them. */
  void resumeComparison() {
    digestCheck =
        new DigestCheckScheduler(Instant.EPOCH, DataComparison.fromQuarantine(latestState), 0);
  }

  /**
   * Probes the members.
   *
   * @param runDiagnosis whether to pass the results to the diagnosis as a sample
   * @return whether anything has changed since the last reconciliation
   */
  boolean poll(boolean runDiagnosis) {
    int countBefore = reconcileCount();
    var reconcile = lastReconcile;
    var state = reconcile.state();
    var resourceNames = reconcile.diagnosisContext().resourceNames();
    var pods = pods(state);
    Map<MemberId, MemberProbeResult> results = sources.probes().probeWithReports(pods);
    var source = state.source();
    var externalVoters =
        source.isMigrating() ? List.<ServerLine>of() : state.quorum().externalVoters();
    var externalFollowing = sources.probes().probeExternalVoters(externalVoters);
    Map<MemberId, Probed<ServerFacts>> serverFacts = new TreeMap<>();
    results.forEach((id, result) -> serverFacts.put(id, result.facts()));
    serverFacts.putAll(sources.probes().probeSourceServers(source.servers()));
    var current =
        state.withProbeResults(resourceNames, clock.instant(), serverFacts, externalFollowing);
    boolean stateChanged = updateLatestState(countBefore, state, current);
    var previousFindings = diagnosisResult;
    var previousComparison = comparisonResult();
    Map<MemberId, ServerReport> reports = new TreeMap<>();
    results.forEach(
        (id, result) -> result.reports().ifPresent(r -> reports.put(id, ServerReport.of(r))));
    volumeForecast = volumeForecast.next(current, reports);
    var findings = previousFindings;
    if (runDiagnosis) {
      diagnosis = diagnosis.next(buildSample(reconcile, current, reports, pods));
      logScanner = logScanner.next(diagnosis, resourceNames, sources.logs(), clock.instant());
      findings = DiagnosisResult.of(diagnosis, reconcile.reportedProblems());
    }
    diagnosisResult = findings.withVolumeForecast(volumeForecast);
    return stateChanged
        || !diagnosisResult.equals(previousFindings)
        || hasNewlyClearedMember(previousComparison, reports)
        || comparisonResult().verdict().distrustsLeader()
            != previousComparison.verdict().distrustsLeader();
  }

  /**
   * Whether a member with digest mismatches has just been cleared. A canary rollout waits for this.
   */
  private boolean hasNewlyClearedMember(
      DataComparisonResult before, Map<MemberId, ServerReport> reports) {
    return comparisonResult().cleared().stream()
        .filter(id -> !before.cleared().contains(id) && reports.containsKey(id))
        .anyMatch(
            id -> reports.get(id).metrics().get(DiagnosticMetric.DIGEST_MISMATCHES).orElse(0) > 0);
  }

  /**
   * Stores the polled state, unless a reconciliation has probed the members in the meantime.
   *
   * @param countBefore the number of reconciliations when the poll started
   * @return whether the state was stored and differs from that of the last reconciliation
   */
  private synchronized boolean updateLatestState(
      int countBefore, ObservedState state, ObservedState current) {
    if (reconcileCount != countBefore) {
      return false;
    }
    latestState = current;
    return !current.withoutVolatileFields().equals(state.withoutVolatileFields());
  }

  private EnsembleSample buildSample(
      LastReconcile reconcile,
      ObservedState current,
      Map<MemberId, ServerReport> reports,
      SortedMap<MemberId, PodFacts> pods) {
    var sample =
        EnsembleSample.of(reconcile.diagnosisContext(), current, reports)
            .withPlannedDisruptions(
                reconcile.plannedEpochs(), reconcile.plannedRestarts().restartingAt(current.now()))
            .withLogs(logScanner.signs())
            .withProbeResults(
                sources.probeSummaries().apply(reconcile.diagnosisContext().resourceNames()));
    digestCheck =
        digestCheck.next(
            sample,
            () -> sources.probes().fetchDigests(pods),
            () -> commitBarrier(reconcile, sample));
    return digestCheck
        .comparison()
        .applyTo(sample)
        .withMissingClients(clientTracker.update(sample));
  }

  private void commitBarrier(LastReconcile reconcile, EnsembleSample sample) {
    sample
        .leader()
        .filter(_ -> reconcile.mayWrite())
        .flatMap(leader -> leader.observed().pod())
        .flatMap(PodFacts::clientAddress)
        .ifPresent(server ->
            sources.barrier().accept(reconcile.diagnosisContext().resourceNames(), server));
  }

  private static SortedMap<MemberId, PodFacts> pods(ObservedState state) {
    SortedMap<MemberId, PodFacts> pods = new TreeMap<>();
    state.members().forEach((id, member) -> member.pod().ifPresent(pod -> pods.put(id, pod)));
    return pods;
  }
}
