package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A sample: everything that the diagnosis knows about an ensemble at one point in time. The
 * operator takes samples periodically and evaluates the diagnostic rules on them.
 *
 * @param formed whether a quorum has ever served
 * @param wasSpread whether the voters have run without a majority on one node
 * @param voters the voters of the committed configuration or, if that is unknown, the recorded
 *     voters
 * @param members all members by id, including removed and non-voting ones
 * @param plannedEpochs the epochs that started because the operator made the leader step down
 * @param restartingMembers the members that the operator is currently restarting
 * @param missingClients the clients that did not reconnect after an interruption
 */
public record EnsembleSample(
    Instant at,
    DiagnosisContext context,
    boolean formed,
    boolean wasSpread,
    SortedSet<MemberId> voters,
    QuorumView quorum,
    SortedMap<MemberId, MemberSample> members,
    Set<Long> plannedEpochs,
    Set<MemberId> restartingMembers,
    List<MissingClient> missingClients) {

  public EnsembleSample {
    plannedEpochs = Set.copyOf(plannedEpochs);
    restartingMembers = Set.copyOf(restartingMembers);
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /**
   * Creates a sample from the observed state.
   *
   * @param reports the report of each server that responded
   */
  public static EnsembleSample of(
      DiagnosisContext context, ObservedState state, Map<MemberId, ServerReport> reports) {
    SortedMap<MemberId, MemberSample> members = new TreeMap<>();
    state
        .members()
        .forEach((id, observed) -> {
          var report = reports.getOrDefault(id, ServerReport.EMPTY);
          members.put(
              id,
              new MemberSample(
                  context.resourceNames().pod(id),
                  observed,
                  MemberHealthCheck.of(observed, state),
                  report.metrics(),
                  report.settings(),
                  VolumeUsage.highestPercent(state, id, report),
                  LogEvidence.NONE,
                  PerformanceProbeSummary.NONE,
                  OptionalDouble.empty()));
        });
    return new EnsembleSample(
        state.now(),
        context,
        FormationState.of(state).isFormed(),
        !state.memberRecords().spread().nodes().isEmpty(),
        voters(state),
        state.quorum(),
        members,
        Set.of(),
        Set.of(),
        List.of());
  }

  /** Returns a copy with the elections and the current restarts that the operator caused. */
  public EnsembleSample withPlannedDisruptions(Set<Long> epochs, Set<MemberId> restarting) {
    return new EnsembleSample(
        at,
        context,
        formed,
        wasSpread,
        voters,
        quorum,
        members,
        epochs,
        restarting,
        missingClients);
  }

  /** Returns a copy with the clients that did not reconnect. */
  public EnsembleSample withMissingClients(List<MissingClient> clients) {
    return new EnsembleSample(
        at,
        context,
        formed,
        wasSpread,
        voters,
        quorum,
        members,
        plannedEpochs,
        restartingMembers,
        clients);
  }

  /** Returns a copy with the evidence from the logs that were read. */
  public EnsembleSample withLogs(Map<MemberId, LogEvidence> logs) {
    return mapMembers(member -> member.with(logs.getOrDefault(member.id(), LogEvidence.NONE)));
  }

  /**
   * Returns a copy with the results of the performance probe.
   *
   * @param summaries the results by pod name
   */
  public EnsembleSample withProbeResults(Map<String, PerformanceProbeSummary> summaries) {
    return mapMembers(
        member -> member.with(summaries.getOrDefault(member.pod(), PerformanceProbeSummary.NONE)));
  }

  /** Returns a copy with each member's result of the data comparison. */
  public EnsembleSample withDivergence(
      Function<MemberSample, OptionalDouble> divergentTransactions) {
    return mapMembers(member -> member.with(divergentTransactions.apply(member)));
  }

  private EnsembleSample mapMembers(UnaryOperator<MemberSample> update) {
    SortedMap<MemberId, MemberSample> changed = new TreeMap<>(members);
    changed.replaceAll((_, member) -> update.apply(member));
    return new EnsembleSample(
        at,
        context,
        formed,
        wasSpread,
        voters,
        quorum,
        changed,
        plannedEpochs,
        restartingMembers,
        missingClients);
  }

  private static SortedSet<MemberId> voters(ObservedState state) {
    if (state.quorum().config() instanceof Probed.Known(var config)) {
      return config.voters();
    }
    return new TreeSet<>(ServerLine.voterIds(state.recordedServers()));
  }

  /** Returns the leader's sample if the leader is known. */
  public Optional<MemberSample> leader() {
    return quorum.knownLeader().map(members::get);
  }

  public boolean hasAnyServerResponded() {
    return members.values().stream().anyMatch(m -> m.observed().server().ifKnown().isPresent());
  }
}
