package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that a {@link PlanningRule} may base its decision on: the validated spec, the observed
 * state, and the values that the planner has derived from them, such as the desired objects and the
 * health of each member.
 */
public record PlanInput(
    Ensemble ensemble,
    ObservedState state,
    FormationState formationState,
    Topology topology,
    DesiredResources desired,
    SortedMap<MemberId, MemberHealth> health,
    ChangeSlot slot,
    RecentObservations recent,
    AdmissionResults admission) {

  /** Adds the recorded inputs of earlier revisions, which explain why their pods restart. */
  public PlanInput {
    var recorded = state.recorded().revisionInputs();
    if (!recorded.isEmpty()) {
      desired =
          desired.withRevisions(desired.revisions().withRecorded(recorded, revisionsInUse(state)));
    }
  }

  /**
   * Returns the dynamic configuration that the quorum has committed. Call this only while a quorum
   * is available.
   */
  public QuorumConfig committedConfig() {
    return state.quorum().config().ifKnown().orElseThrow();
  }

  /** Returns a copy with a different topology and different objects to apply. */
  public PlanInput with(Topology newTopology, DesiredResources newDesired) {
    return new PlanInput(
        ensemble, state, formationState, newTopology, newDesired, health, slot, recent, admission);
  }

  public boolean runsDesiredRevision(ObservedMember member) {
    return member.runsDesiredRevision(desired().revisions());
  }

  public MembershipDrift membershipDrift() {
    return MembershipDrift.of(committedConfig(), state.quorum(), ensemble.names());
  }

  /** Whether the member is synced, so that clients may depend on it. */
  public boolean isServing(MemberId id) {
    var member = health.get(id);
    return member != null && member.isSynced();
  }

  /** Whether every voter that the operator manages is synced. Unmanaged voters are ignored. */
  public boolean areManagedVotersSynced() {
    var unmanaged = state.quorum().external();
    return unmanaged.containsAll(state.quorum().unsyncedVoters())
        && committedConfig().voters().stream()
            .filter(id -> !unmanaged.contains(id))
            .allMatch(id -> health.get(id).isSynced());
  }

  /** Describes the committed and the desired number of members of a role. */
  public String describeScaling(Role role) {
    return "the ensemble has %d %ss, and the spec requests %d"
        .formatted(
            committedConfig().members(role).size(), role.label(), ensemble.desiredIds(role).size());
  }

  /** Returns the command that requests new volumes for the member. */
  public String replaceCommand(MemberId id) {
    return replaceCommand(ensemble.names(), id);
  }

  /** Returns the same command for code that runs without a planner input. */
  public static String replaceCommand(ResourceNames names, MemberId id) {
    return ShellLine.format(
        "kubectl annotate pod %s -n %s --overwrite %s=true",
        names.pod(id), names.namespace(), Labels.REPLACE);
  }

  /** Returns the pod name, which identifies a member in messages. */
  public String podName(MemberId id) {
    return ensemble.names().pod(id);
  }

  /** Returns the member's pod, if it has one. */
  public Optional<PodFacts> pod(MemberId id) {
    return state.member(id).pod();
  }

  public boolean isPodOlderThan(MemberId id, Duration age) {
    return pod(id).filter(pod -> pod.createdAt().plus(age).isBefore(state.now())).isPresent();
  }

  /** Returns the role of the members that the StatefulSet with this name runs. */
  public Role roleOf(String statefulSet) {
    return statefulSet.equals(names().observersStatefulSet()) ? Role.OBSERVER : Role.VOTER;
  }

  public boolean isLeader(MemberId id) {
    return state.quorum().knownLeader().equals(Optional.of(id));
  }

  /** Returns a stage whose message ends with the state of the quorum. */
  public Stage stage(Reason reason, String message) {
    return new Stage(reason, message + "; " + QuorumSummary.format(state.quorum()));
  }

  public QuorumView quorum() {
    return state.quorum();
  }

  public ResourceNames names() {
    return ensemble.names();
  }

  /** Includes the revisions of the templates, from which a pod can be created at any time. */
  private static Set<String> revisionsInUse(ObservedState state) {
    var ofTemplates =
        Stream.of(Role.values())
            .map(role ->
                state
                    .statefulSet(role)
                    .flatMap(StatefulSetFacts::template)
                    .flatMap(ObservedPodTemplate::revision));
    return Stream.concat(ofTemplates, state.pods().map(PodFacts::templateRevision))
        .flatMap(Optional::stream)
        .collect(Collectors.toSet());
  }
}
