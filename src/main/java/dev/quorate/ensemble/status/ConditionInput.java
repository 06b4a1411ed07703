package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult.Failure;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input from which conditions and other status fields are computed. It gives one view of a
 * reconciliation, whether the spec was valid or not.
 *
 * @param formed whether a quorum of this ensemble has ever served
 * @param health the health of every member that is desired, is in the dynamic configuration or has
 *     a pod
 */
record ConditionInput(
    ReconcileSummary summary, boolean formed, SortedMap<MemberId, MemberHealth> health) {

  static ConditionInput of(ReconcileSummary summary, boolean formed) {
    return new ConditionInput(summary, formed, healthOf(summary));
  }

  private static SortedMap<MemberId, MemberHealth> healthOf(ReconcileSummary summary) {
    SortedMap<MemberId, MemberHealth> health = new TreeMap<>();
    switch (summary) {
      case ReconcileSummary.InvalidSpec invalid ->
          invalid.state().members().values().stream()
              .filter(m -> m.pod().isPresent() || isCommitted(invalid.state(), m.id()))
              .forEach(m -> health.put(m.id(), MemberHealthCheck.of(m, invalid.state())));
      case ReconcileSummary.Planned planned -> {
        health.putAll(planned.plan().health());
        planned
            .validated()
            .ensemble()
            .voterIds()
            .forEach(id -> health.computeIfAbsent(id, ConditionInput::notConfigured));
      }
    }
    return health;
  }

  private static boolean isCommitted(ObservedState state, MemberId id) {
    return state.quorum().config().ifKnown().flatMap(c -> c.server(id)).isPresent()
        && !state.quorum().external().contains(id);
  }

  private static MemberHealth notConfigured(MemberId id) {
    return new MemberHealth(id, Reason.POD_MISSING, "the member has not joined the ensemble yet");
  }

  ResourceNames resourceNames() {
    return summary.resourceNames();
  }

  ObservedState state() {
    return summary.state();
  }

  QuorumView quorum() {
    return summary.state().quorum();
  }

  /**
   * Returns the name that users see for a member: its pod name, unless it is an unmanaged server.
   */
  String memberName(MemberId id) {
    return quorum().external().contains(id)
        ? MembershipDrift.displayName(id)
        : resourceNames().pod(id);
  }

  /** Returns the planned reconciliation, or empty if the spec is invalid. */
  Optional<ReconcileSummary.Planned> planned() {
    return summary instanceof ReconcileSummary.Planned planned
        ? Optional.of(planned)
        : Optional.empty();
  }

  Optional<Ensemble> ensemble() {
    return planned().map(p -> p.validated().ensemble());
  }

  /** Like {@link #ensemble}, but returns the last accepted spec if the current one is invalid. */
  Optional<Ensemble> effectiveEnsemble() {
    return summary.effective() instanceof ReconcileSummary.Planned planned
        ? Optional.of(planned.validated().ensemble())
        : Optional.empty();
  }

  /** Describes what the operator does while the spec is invalid. */
  String describeUpkeep() {
    return effectiveEnsemble().filter(accepted -> !accepted.paused()).isPresent()
        ? "the operator changes no member"
        : "the operator changes nothing";
  }

  boolean isPaused() {
    return ensemble().map(Ensemble::paused).orElse(false);
  }

  /**
   * Whether the reconciliation acted on {@code spec.stopped}, or members stay stopped while an edit
   * is rejected.
   */
  boolean isStopped() {
    if (revisions().isEmpty()
        && state().pods().findAny().isEmpty()
        && effectiveEnsemble().filter(e -> e.requests().stopped() && !e.paused()).isPresent()) {
      return true;
    }
    return planned().filter(p -> p.plan().stage().reason() == Reason.STOPPED).isPresent();
  }

  /**
   * Returns the revisions that members should run, or empty if the reconciliation ended before it
   * computed them.
   */
  Optional<Revisions> revisions() {
    return planned().flatMap(p -> p.plan().revisions());
  }

  /**
   * Whether the member's pod is up to date. A pod whose revision is unknown counts as outdated,
   * because an unknown fact counts as unsafe (invariant I2).
   */
  boolean isUpToDate(MemberId id) {
    return revisions().filter(state().member(id)::runsDesiredRevision).isPresent()
        && !state().superuser().outdatedMembers().contains(id)
        && !pod(id).map(p -> p.userRequests().restart()).orElse(false);
  }

  /** Returns the desired voters or, if the spec is invalid, the existing ones. */
  SortedSet<MemberId> voters() {
    return ensemble()
        .map(Ensemble::voterIds)
        .or(() -> quorum().config().ifKnown().map(QuorumConfig::voters))
        .or(() -> Optional.of(recordedVoters()).filter(Predicate.not(SortedSet::isEmpty)))
        .orElseGet(this::votersWithHealth);
  }

  /**
   * Returns the voters that can elect a leader, for use while no leader can be queried: the
   * recorded voters, or else the desired ones.
   */
  SortedSet<MemberId> electionVoters() {
    var recorded = recordedVoters();
    return recorded.isEmpty() ? voters() : recorded;
  }

  private SortedSet<MemberId> recordedVoters() {
    return new TreeSet<>(ServerLine.voterIds(state().recordedServers()));
  }

  private SortedSet<MemberId> votersWithHealth() {
    return health.keySet().stream()
        .filter(id -> id.isInRangeOf(Role.VOTER))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the member's pod as the API server reports it. */
  Optional<PodFacts> pod(MemberId id) {
    return state().member(id).pod();
  }

  /** Whether the member is synced and clients reach it through the Service. */
  boolean isReady(MemberId id) {
    return isSynced(id)
        && pod(id).filter(p -> PodReadiness.isStablyReady(p, state().now())).isPresent();
  }

  private boolean isSynced(MemberId id) {
    var member = health.get(id);
    return member != null
        && member.isSynced()
        && (id.isInRangeOf(Role.OBSERVER) || quorum().synced().contains(id));
  }

  /** Returns the member's name, followed by {@link #notReadyMessage}. */
  String describeNotReady(MemberId id) {
    return memberName(id) + ": " + notReadyMessage(id);
  }

  /** Describes why a member is not ready yet. */
  String notReadyMessage(MemberId id) {
    var member = health.get(id);
    if (member == null) {
      return quorum().external().contains(id)
          ? "the operator does not manage this server; "
              + MembershipDrift.explainNotSynced(id, quorum())
          : "the operator has no information about this member";
    }
    return isSynced(id)
        ? "the member is synced, " + PodReadiness.explainNotReady(state().member(id), state().now())
        : member.message();
  }

  /**
   * Returns all blockers: those of the planner and the failed actions, or the violations of an
   * invalid spec.
   */
  Stream<Blocker> blockers() {
    return switch (summary.effective()) {
      case ReconcileSummary.InvalidSpec invalid ->
          ReconcileSummary.InvalidSpec.blockersOf(invalid.validated()).stream();
      case ReconcileSummary.Planned planned ->
          Stream.concat(
              planned.executionResult().failures().map(ConditionInput::toBlocker),
              planned.plan().blockers().stream());
    };
  }

  /**
   * Returns the blockers that affect conditions. A rejected attempt to close the PDB is left out
   * while it blocks no other action: it ends when the PDB may open again, and must not fail a
   * GitOps rollout.
   */
  Stream<Blocker> conditionBlockers() {
    var ignored =
        planned().stream()
            .flatMap(planned -> planned.executionResult().otherFailures().stream())
            .filter(
                failed -> failed.action() instanceof Action.Apply apply && apply.blocksEvictions())
            .map(ConditionInput::toBlocker)
            .toList();
    return blockers().filter(blocker -> !ignored.contains(blocker));
  }

  private static Blocker toBlocker(Failure failure) {
    return switch (failure.action()) {
      case Action.DeletePod delete -> Blocker.of(failure.reason(), delete.pod(), failure.message());
      case Action.EvictPod evict -> Blocker.of(failure.reason(), evict.pod(), failure.message());
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.Reconfigure _,
          Action.RemovePods _,
          Action.ReplaceVolumes _,
          Action.StopMembers _,
          Action.NonDisruptive _ ->
          Blocker.of(failure.reason(), failure.message());
    };
  }
}
