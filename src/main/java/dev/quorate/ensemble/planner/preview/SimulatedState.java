package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The state that the rules would observe after an action has succeeded: every member is back, new
 * members are synced, and all delays have passed. {@link PlanSimulator} uses it only to preview
 * steps; no real action is based on it.
 *
 * @param input the actual input
 * @param state the simulated state
 */
record SimulatedState(PlanInput input, ObservedState state) {
  /** Longer than any delay that applies to a healthy ensemble. */
  private static final Duration TIME_SKIP = Duration.ofDays(1);

  /** Returns the current state after all operations in progress have succeeded. */
  static SimulatedState settledFrom(PlanInput input) {
    var current = new SimulatedState(input, input.state());
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>();
    input.state().members().forEach((id, _) -> members.put(id, current.settleMember(id)));
    input.committedConfig().servers().stream()
        .filter(input.names()::isManaged)
        .map(ServerLine::id)
        .forEach(id -> members.put(id, current.settleMember(id)));
    var sets = new EnumMap<Role, StatefulSetFacts>(Role.class);
    input
        .state()
        .statefulSets()
        .forEach((role, set) -> sets.put(role, SimulatedStatefulSet.settled(set)));
    return current.with(members, sets, input.committedConfig(), input.quorum().knownLeader());
  }

  private ObservedMember settleMember(MemberId id) {
    var member = new SimulatedMember(input, state.member(id));
    if (state.quorum().external().contains(id)) {
      return state.member(id);
    }
    if (state.waitsToJoin(id)) {
      return member.withoutPod();
    }
    boolean hasReplica = state.isWithinReplicas(id);
    boolean stays = state.member(id).pod().filter(pod -> !pod.terminating()).isPresent();
    return hasReplica || stays || input.committedConfig().server(id).isPresent()
        ? member.recovered()
        : member.withoutPod();
  }

  PlanInput toPlanInput() {
    var ensemble = input.ensemble().withoutDelays();
    return new PlanInput(
        ensemble,
        state,
        input.formationState(),
        input.topology(),
        input.desired(),
        MemberHealthCheck.ofConfigured(ensemble, state, input.topology().servers()),
        input.slot(),
        RecentObservations.NONE,
        AdmissionResults.NONE);
  }

  SimulatedState afterAction(Action action) {
    return switch (action) {
      case Action.EvictPod a -> afterRestart(a.member());
      case Action.DeletePod a -> afterRestart(a.member());
      case Action.ReplaceVolumes a ->
          afterVolumeReplacement(
              state.members().keySet().stream()
                  .filter(id -> input.podName(id).equals(a.pod()))
                  .findFirst()
                  .orElseThrow());
      case Action.Reconfigure a -> afterReconfiguration(a.change());
      // Each member is a separate step, so the pods that wait for their turn are left out.
      case Action.AddPod a ->
          afterScaling(a.member().role(), state.numbering().ordinal(a.member()) + 1);
      case Action.RemovePods a ->
          afterScaling(a.members().getFirst().role(), a.statefulSet().getSpec().getReplicas());
      case Action.GrowClaim a ->
          mapStatefulSets(set -> SimulatedStatefulSet.withExpandedPvc(set, a.pvc(), a.to()));
      case Action.OrphanPods a ->
          mapStatefulSets(set ->
              set.version().uid().equals(a.uid())
                  ? SimulatedStatefulSet.recreated(set, desiredStatefulSet(a.statefulSet()))
                  : set);
      case Action.StopMembers _,
          Action.BeginHistory _,
          Action.RecreateUnboundPvcs _,
          Action.DeleteVolumes _,
          Action.AutoExpandPvc _,
          Action.Apply _,
          Action.CreateSuperuser _,
          Action.CreateCertificates _,
          Action.AdvanceCaRotation _,
          Action.CopyCredentials _,
          Action.AnnotatePvc _,
          Action.UpdatePvc _,
          Action.UpdateMetadata _,
          Action.SaveForRollback _,
          Action.AdoptObject _,
          Action.AnswerBootstrap _,
          Action.RetryStart _,
          Action.Prune _ ->
          this;
    };
  }

  private StatefulSet desiredStatefulSet(String set) {
    var role = set.equals(input.names().observersStatefulSet()) ? Role.OBSERVER : Role.VOTER;
    return input.desired().statefulSet(role).orElseThrow();
  }

  private SimulatedState afterRestart(MemberId id) {
    return with(
        mapMember(id, SimulatedMember::restarted),
        state.statefulSets(),
        committedConfig(),
        leaderAfterRestartOf(id));
  }

  private SimulatedState afterVolumeReplacement(MemberId id) {
    var sets = new EnumMap<Role, StatefulSetFacts>(state.statefulSets());
    sets.computeIfPresent(id.role(), (_, set) -> SimulatedStatefulSet.withNewVolumes(set, id));
    return with(
        mapMember(id, SimulatedMember::restarted),
        sets,
        committedConfig(),
        state.quorum().knownLeader());
  }

  private SimulatedState afterReconfiguration(MembershipChange change) {
    SortedMap<MemberId, ServerLine> lines = new TreeMap<>();
    committedConfig().servers().forEach(server -> lines.put(server.id(), server));
    change.leaving().forEach(lines::remove);
    change.joining().forEach(server -> lines.put(server.id(), server));
    var config = new QuorumConfig(committedConfig().version() + 1, new ArrayList<>(lines.values()));
    var leader = state.quorum().knownLeader();
    boolean stepsDown = leader.filter(config.voters()::contains).isEmpty();
    return with(
        state.members(),
        state.statefulSets(),
        config,
        stepsDown ? electLeader(config.voters()) : leader);
  }

  private SimulatedState afterScaling(Role role, int replicas) {
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>(state.members());
    for (var id : state.numbering().idsOfOrdinalRange(role, 0, replicas)) {
      var member = state.member(id);
      if (member.pod().isEmpty()) {
        members.put(id, new SimulatedMember(input, member).restarted());
      }
    }
    for (var id : state.numbering().idsOfOrdinalRange(role, replicas, state.replicas(role))) {
      members.computeIfPresent(id, (_, member) -> new SimulatedMember(input, member).withoutPod());
    }
    var sets = new EnumMap<Role, StatefulSetFacts>(Role.class);
    sets.putAll(state.statefulSets());
    sets.computeIfPresent(
        role, (_, set) -> SimulatedStatefulSet.resized(set, replicas, state.numbering()));
    sets.computeIfAbsent(
        role,
        r -> SimulatedStatefulSet.created(input.desired().statefulSet(r).orElseThrow(), replicas));
    return with(members, sets, committedConfig(), state.quorum().knownLeader());
  }

  private SimulatedState mapStatefulSets(UnaryOperator<StatefulSetFacts> change) {
    var sets = new EnumMap<Role, StatefulSetFacts>(Role.class);
    state.statefulSets().forEach((role, set) -> sets.put(role, change.apply(set)));
    return with(state.members(), sets, committedConfig(), state.quorum().knownLeader());
  }

  private SortedMap<MemberId, ObservedMember> mapMember(
      MemberId id, Function<SimulatedMember, ObservedMember> change) {
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>(state.members());
    members.put(id, change.apply(new SimulatedMember(input, state.member(id))));
    return members;
  }

  private QuorumConfig committedConfig() {
    return state.quorum().config().ifKnown().orElseThrow();
  }

  /** Another voter, if there is one, becomes the leader while the leader restarts. */
  private Optional<MemberId> leaderAfterRestartOf(MemberId id) {
    var leader = state.quorum().knownLeader();
    if (!leader.equals(Optional.of(id))) {
      return leader;
    }
    SortedSet<MemberId> others = new TreeSet<>(committedConfig().voters());
    others.remove(id);
    return others.isEmpty() ? leader : electLeader(others);
  }

  /** With equal data, the highest ID wins the election. */
  private static Optional<MemberId> electLeader(SortedSet<MemberId> voters) {
    return Optional.of(voters.last());
  }

  private SimulatedState with(
      SortedMap<MemberId, ObservedMember> members,
      Map<Role, StatefulSetFacts> sets,
      QuorumConfig config,
      Optional<MemberId> leader) {
    var unsyncedUnmanaged = input.quorum().unsyncedExternalVoters();
    var synced = config.voters().stream().filter(id -> !unsyncedUnmanaged.contains(id)).toList();
    List<MemberId> joinable =
        members.values().stream()
            .filter(m -> m.pod().isPresent() && config.server(m.id()).isEmpty())
            .map(ObservedMember::id)
            .toList();
    return new SimulatedState(
        input,
        new ObservedState(
            input.state().now().plus(TIME_SKIP),
            withoutPods(state.objects()),
            state.formedInStatus(),
            state.publishedOutline(),
            state.membership(),
            sets,
            superuserFactsFor(members),
            state.tls(),
            members,
            new QuorumView(
                Probed.known(leader.orElse(config.voters().last())),
                Probed.known(config),
                new TreeSet<>(synced),
                new TreeSet<>(joinable),
                config.observers(),
                state.quorum().external()),
            state.numbering(),
            state.source(),
            state.podNames(),
            state.auth(),
            RecordedFacts.NONE));
  }

  /** A new pod accepts the current password. */
  private SuperuserFacts superuserFactsFor(SortedMap<MemberId, ObservedMember> members) {
    var superuser = state.superuser();
    return new SuperuserFacts(
        superuser.exists(),
        superuser.missingKeys(),
        superuser.outdatedMembers().stream()
            .filter(id -> members.containsKey(id) && hasSamePod(id, members.get(id)))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private boolean hasSamePod(MemberId id, ObservedMember simulated) {
    return state.member(id).pod().map(PodFacts::uid).equals(simulated.pod().map(PodFacts::uid));
  }

  /** Pods are left out, because the simulation assumes that their StatefulSet owns them. */
  private static List<LiveObject> withoutPods(List<LiveObject> objects) {
    return objects.stream().filter(object -> !object.kind().equals("Pod")).toList();
  }
}
