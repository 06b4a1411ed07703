package dev.quorate.simulation;

import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.ReconcileFault.Kind;
import dev.quorate.simulation.SimState.MembershipRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Generates the possible transitions from a state of the simulation: spontaneous events,
 * reconciliations and faults.
 */
final class Transitions {
  /** One event and the state after it. */
  record Transition(String description, Actor actor, Supplier<SimState> next) {}

  static final List<Kind> CRASHES =
      List.of(Kind.NOT_DONE, Kind.ANSWER_LOST, Kind.LEADER_ALONE, Kind.LEADER_AND_ALL, Kind.LATE);

  private final SimOperator simOperator;
  private final boolean deletePvcs;

  /**
   * Creates the generator.
   *
   * @param deletePvcs whether the PVCs of scaled-down pods are deleted with them
   */
  Transitions(SimOperator simOperator, boolean deletePvcs) {
    this.simOperator = simOperator;
    this.deletePvcs = deletePvcs;
  }

  private static Transition transition(String description, Actor actor, Supplier<SimState> next) {
    return new Transition(description, actor, next);
  }

  // Spontaneous events

  /**
   * Returns the events that need neither the operator nor a fault: pods are created and terminate,
   * and servers start, elect and sync.
   */
  List<Transition> spontaneous(SimState simState) {
    List<Transition> transitions = new ArrayList<>();
    transitions.add(
        transition(
            "StatefulSet",
            Actor.PLATFORM,
            () -> PodLifecycle.syncStatefulSet(simState, deletePvcs)));
    PodLifecycle.terminating(simState)
        .where(i -> !simState.member(i).pod().orElseThrow().status().isNodeOff())
        .ordinals()
        .forEach(i ->
            transitions.add(
                transition(
                    "pod ends " + i, Actor.PLATFORM, () -> PodLifecycle.removePod(simState, i))));
    startable(simState)
        .ordinals()
        .forEach(i ->
            transitions.add(
                transition(
                    "start " + i,
                    Actor.PLATFORM,
                    () ->
                        PodLifecycle.runStartScript(
                            simState, i, simState.membership(), simOperator.disabled()))));
    PodLifecycle.askedToConfirm(simState)
        .ordinals()
        .forEach(i ->
            transitions.add(
                transition(
                    "confirms empty " + i,
                    Actor.PLATFORM,
                    () -> PodLifecycle.confirmEmpty(simState, i))));
    transitions.addAll(SimKubelet.spontaneous(simState));
    addElections(simState, transitions);
    transitions.addAll(SimObserver.spontaneous(simState));
    addTrial(simState, transitions);
    simState
        .inMode(Mode.DEPOSED)
        .ordinals()
        .forEach(i ->
            transitions.add(
                transition(
                    "notices " + i,
                    Actor.PLATFORM,
                    () -> simState.change(i, m -> m.withMode(Mode.LOOKING)))));
    ableToSync(simState)
        .ordinals()
        .forEach(i ->
            transitions.add(
                transition(
                    "follows " + i, Actor.PLATFORM, () -> ZabModel.syncWithLeader(simState, i))));
    simState
        .lateRequest()
        .ifPresent(reconfigRequest -> addLateRequest(simState, reconfigRequest, transitions));
    return transitions;
  }

  /** The trial of a restore starts when the operator has seen the request. */
  private static void addTrial(SimState simState, List<Transition> transitions) {
    var lineage = simState.lineage();
    simState
        .spec()
        .request()
        .filter(request -> request.backup().isPresent())
        .map(NewHistoryRequest::marker)
        .filter(marker ->
            !marker.equals(lineage.passedTrial()) && lineage.findRequest(marker).isPresent())
        .ifPresent(marker ->
            transitions.add(
                transition(
                    "trial passes",
                    Actor.PLATFORM,
                    () -> simState.withLineage(lineage.withPassedTrial(marker)))));
  }

  static MemberBitSet startable(SimState simState) {
    return simState.membersWhere(m ->
        m.pod()
            .filter(p -> p.mode() == Mode.DOWN && !p.terminating() && p.status().mayStart())
            .isPresent());
  }

  private static void addElections(SimState simState, List<Transition> transitions) {
    MemberBitSet remaining = simState.inMode(Mode.LOOKING).or(simState.inMode(Mode.JOINING));
    while (!remaining.isEmpty()) {
      MemberBitSet group =
          ZabModel.reachableGroup(simState, remaining.ordinals().findFirst().orElseThrow());
      remaining = remaining.minus(group);
      if (group.and(simState.inMode(Mode.LEADING)).isEmpty()) {
        ZabModel.possibleWinners(simState, group)
            .ordinals()
            .forEach(w ->
                transitions.add(
                    transition(
                        "elects " + w, Actor.PLATFORM, () -> ZabModel.elect(simState, group, w))));
      }
    }
  }

  /** Returns the members that can reach the leader and are behind it. */
  static MemberBitSet ableToSync(SimState simState) {
    if (simState.leader().isEmpty()) {
      return MemberBitSet.NONE;
    }
    int leading = simState.leader().getAsInt();
    var leader = simState.member(leading).disk();
    MemberBitSet behind =
        simState.membersWhere(m ->
            m.mode() == Mode.JOINING
                || m.mode() == Mode.LOOKING
                || (m.mode() == Mode.FOLLOWING && !m.disk().equals(m.disk().syncedWith(leader))));
    return behind
        .and(ZabModel.reachableGroup(simState, leading))
        .where(i ->
            simState.synced().contains(i)
                || ZabModel.seesLeaderAndQuorum(
                    simState, i, leading, simState.synced(), leader.config().voters()));
  }

  private static void addLateRequest(
      SimState simState, SimState.ReconfigRequest reconfigRequest, List<Transition> transitions) {
    SimState without = simState.withLateRequest(Optional.empty());
    boolean isSameVersion = reconfigRequest.from() == simState.committed().version();
    transitions.add(
        transition(
            "late request",
            isSameVersion ? Actor.LATE : Actor.ADVERSARY,
            () ->
                ZabModel.answer(simState, reconfigRequest) == ZabModel.Answer.ACCEPTED
                    ? ZabModel.commitReconfig(without, reconfigRequest, true)
                    : without));
    transitions.add(transition("late request is lost", Actor.PLATFORM, () -> without));
  }

  /** Returns client writes that are acknowledged by as few members as possible. */
  List<Transition> clientWrites(SimState simState) {
    List<Transition> transitions = new ArrayList<>();
    if (simState.leader().isPresent() && simState.clientsAdmitted()) {
      for (boolean lowestAckFirst : List.of(true, false)) {
        MemberBitSet reached =
            ZabModel.minimalAckSet(simState, lowestAckFirst, simState.committed().voters());
        transitions.add(
            transition(
                "write reaches " + reached,
                Actor.PLATFORM,
                () -> ZabModel.commitWrite(simState, reached)));
      }
    }
    return transitions;
  }

  /** Changes the pod template in the spec. */
  static Transition templateChange(SimState simState) {
    return transition("other template", Actor.PLATFORM, simState::withOtherTemplate);
  }

  /** Replaces the superuser password, which no running member then knows. */
  static Transition passwordChange(SimState simState) {
    return transition("Secret is replaced", Actor.PLATFORM, simState::withOtherPassword);
  }

  // The operator

  /** Returns every state that the operator and the platform can reach without faults. */
  Set<SimState> reachableWithoutFaults(SimState start) {
    Set<SimState> known = new HashSet<>(Set.of(start));
    var queue = new ArrayDeque<>(List.of(start));
    while (!queue.isEmpty()) {
      SimState simState = queue.remove();
      Stream.concat(spontaneous(simState).stream(), Stream.of(reconcile(simState, true)))
          .map(transition -> transition.next().get())
          .filter(known::add)
          .forEach(queue::add);
    }
    return known;
  }

  Transition reconcile(SimState simState, boolean lowestAckFirst) {
    return transition(
        "operator" + (lowestAckFirst ? "" : " (highest acknowledge)"),
        Actor.OPERATOR,
        () ->
            simOperator
                .reconcile(simState, simState, simState, ReconcileFault.NONE, lowestAckFirst)
                .simState());
  }

  /** Returns a reconciliation that was planned from an older state or from stale caches. */
  Transition staleReconcile(SimState cached, SimState probed, SimState simState) {
    return transition(
        cached.equals(probed) ? "slow operator" : "operator with old caches",
        Actor.PLATFORM,
        () ->
            simOperator.reconcile(cached, probed, simState, ReconcileFault.NONE, true).simState());
  }

  /** Returns a reconciliation in which some members do not respond. */
  Transition reconcileWithSilentMembers(SimState simState, MemberBitSet silent) {
    return transition(
        "operator, which does not hear " + silent,
        Actor.OPERATOR,
        () ->
            simOperator
                .reconcile(
                    simState, simState, simState, ReconcileFault.withSilentMembers(silent), true)
                .simState());
  }

  /**
   * Returns a reconciliation in which the operator crashes at a write or does not learn its
   * outcome.
   */
  Transition crash(SimState simState, int writeIndex, Kind kind) {
    Actor actor =
        kind == Kind.NOT_DONE || kind == Kind.ANSWER_LOST ? Actor.PLATFORM : Actor.ADVERSARY;
    return transition(
        "operator fails at write %d: %s".formatted(writeIndex, kind),
        actor,
        () ->
            simOperator
                .reconcile(simState, simState, simState, ReconcileFault.of(writeIndex, kind), true)
                .simState());
  }

  /** Returns a reconciliation during which a member fails or the spec changes. */
  Transition interruptedReconcile(
      SimState simState,
      int writeIndex,
      String description,
      Actor actor,
      UnaryOperator<SimState> event) {
    return transition(
        "operator, and before write %d: %s".formatted(writeIndex, description),
        actor,
        () ->
            simOperator
                .reconcile(
                    simState,
                    simState,
                    simState,
                    ReconcileFault.withConcurrentEvent(writeIndex, event),
                    true)
                .simState());
  }

  // Faults

  /**
   * Returns the possible faults of single members. A fault never destroys the last copy of the
   * data.
   */
  List<Fault> faults(SimState simState) {
    List<Fault> faults = new ArrayList<>();
    simState
        .membersWhere(m -> m.mode() != Mode.DOWN)
        .ordinals()
        .forEach(i -> faults.add(new Fault("kill " + i, w -> killed(w, i))));
    faults.addAll(SimKubelet.faults(simState));
    simState
        .membersWhere(m -> m.pod().isPresent())
        .ordinals()
        .forEach(i -> faults.add(new Fault("pod is lost " + i, w -> PodLifecycle.removePod(w, i))));
    simState
        .membersWhere(m -> m.pvc().isPresent() && m.disk().hasDatabase())
        .ordinals()
        .filter(i -> mayBeWiped(simState, i))
        .forEach(i -> {
          faults.add(new Fault("disk is wiped " + i, w -> wiped(w, i)));
          faults.add(new Fault("new volume " + i, w -> replaced(w, i)));
        });
    if (simState.leader().isPresent()) {
      MemberBitSet alone = simState.inMode(Mode.LEADING);
      faults.add(new Fault("leader fails with a write of its own", w -> abandoned(w, alone)));
      faults.add(
          new Fault("leader fails with a write that all have", w -> abandoned(w, w.synced())));
      if (simState.committed().voters().count() > 1) {
        faults.add(new Fault("leader is cut off", Transitions::cutOff));
      }
    }
    return faults;
  }

  /** Returns the deletion of each pod, as by a drain, an autoscaler or a user. */
  static List<Transition> podDeletions(SimState simState) {
    List<Transition> transitions = new ArrayList<>();
    simState
        .membersWhere(m -> m.pod().isPresent())
        .minus(PodLifecycle.terminating(simState))
        .ordinals()
        .forEach(i ->
            transitions.add(
                loss("pod is deleted " + i, () -> simState.change(i, Member::evicted))));
    if (simState.observer().pod().isPresent()) {
      transitions.add(
          loss(
              "observer is deleted",
              () -> simState.withObserver(simState.observer().withoutPod())));
    }
    return transitions;
  }

  /** Returns the partitions between two followers or, while there is one, its end. */
  static List<Transition> partitions(SimState simState) {
    if (!simState.partition().isEmpty()) {
      return List.of(
          transition(
              "partition ends", Actor.PLATFORM, () -> simState.withPartition(MemberBitSet.NONE)));
    }
    var followers = simState.inMode(Mode.FOLLOWING);
    return followers
        .ordinals()
        .boxed()
        .flatMap(i ->
            followers.and(MemberBitSet.first(i)).ordinals().mapToObj(MemberBitSet.only(i)::with))
        .map(pair ->
            transition("partition " + pair, Actor.ADVERSARY, () -> simState.withPartition(pair)))
        .toList();
  }

  /** Returns the losses of the data of most voters, and of all members. */
  static List<Transition> disasters(SimState simState) {
    var voters = simState.committed().voters();
    if (voters.count() < 3
        || simState.leader().isEmpty()
        || !simState.inMode(Mode.DEPOSED).isEmpty()) {
      return List.of();
    }
    var all = simState.membersWhere(m -> m.pod().isPresent());
    return List.of(dataLoss(simState, all.without(1)), dataLoss(simState, all));
  }

  static Transition dataLoss(SimState simState, MemberBitSet lost) {
    return loss(
        "data is lost " + lost,
        () -> {
          var next = simState.change(lost, m -> m.with(Disk.EMPTY));
          for (int ordinal : lost.ordinals().toArray()) {
            next = PodLifecycle.removePod(next, ordinal);
          }
          return next;
        });
  }

  /** Returns the possible losses of the ensemble's records. At least one record always remains. */
  List<Transition> recordLosses(SimState simState) {
    List<Transition> transitions = new ArrayList<>();
    if (simState.formedInStatus() && countRecords(simState) > 1) {
      transitions.add(loss("status is lost", () -> simState.withFormedInStatus(false)));
    }
    if (simState
        .membership()
        .filter(list -> !list.formed() || countRecords(simState) > 1)
        .isPresent()) {
      transitions.add(loss("membership is lost", () -> simState.withMembership(Optional.empty())));
    }
    simState
        .membersWhere(m -> m.pvc().filter(pvc -> pvc.formed() >= 0).isPresent())
        .ordinals()
        .filter(_ -> countRecords(simState) > 1)
        .forEach(i ->
            transitions.add(
                loss("record on the claim is lost " + i, () -> unrecorded(simState, i))));
    if (simState.statefulSet().isPresent()) {
      transitions.add(loss("StatefulSet and pods are lost", () -> withoutPods(simState)));
    }
    return transitions;
  }

  private static Transition loss(String description, Supplier<SimState> next) {
    return transition(description, Actor.ADVERSARY, next);
  }

  private static long countRecords(SimState simState) {
    return simState.members().stream()
            .flatMap(m -> m.pvc().stream())
            .filter(pvc -> pvc.formed() >= 0)
            .count()
        + (simState.formedInStatus() ? 1 : 0)
        + (simState.membership().filter(MembershipRecord::formed).isPresent() ? 1 : 0);
  }

  private static SimState unrecorded(SimState simState, int i) {
    return simState.change(i, m -> m.with(m.pvc().map(Member.Pvc::withoutRecord)));
  }

  private static SimState withoutPods(SimState simState) {
    SimState next = simState.withStatefulSet(Optional.empty());
    for (int i = 0; i < simState.members().size(); i++) {
      next = next.member(i).pod().isPresent() ? PodLifecycle.removePod(next, i) : next;
    }
    return next;
  }

  /** A failure of one member. */
  record Fault(String description, UnaryOperator<SimState> effect) {
    Transition transition(SimState simState) {
      return new Transition(description, Actor.ADVERSARY, () -> effect.apply(simState));
    }
  }

  private static SimState abandoned(SimState simState, MemberBitSet reached) {
    return simState.leader().isEmpty()
        ? simState
        : ZabModel.failLeaderDuringProposal(simState, Optional.empty(), reached);
  }

  private static SimState cutOff(SimState simState) {
    return simState.leader().isEmpty() ? simState : ZabModel.partitionLeader(simState);
  }

  private static SimState killed(SimState simState, int i) {
    return ZabModel.stepDownWithoutQuorum(simState.change(i, m -> m.withMode(Mode.DOWN)));
  }

  private static SimState wiped(SimState simState, int i) {
    return mayBeWiped(simState, i)
        ? ZabModel.stepDownWithoutQuorum(
            simState.change(i, m -> m.withMode(Mode.DOWN).with(Disk.EMPTY)))
        : simState;
  }

  private static SimState replaced(SimState simState, int i) {
    return mayBeWiped(simState, i)
        ? ZabModel.stepDownWithoutQuorum(simState.change(i, Member::withNewVolume))
        : simState;
  }

  /**
   * A disk is wiped only if a majority remains that has data and is a voter in its own
   * configuration. Otherwise the ensemble could never serve again, by design. This also applies to
   * a proposed configuration, and a partitioned leader may still propose one.
   */
  private static boolean mayBeWiped(SimState simState, int i) {
    MemberBitSet rest = votersWithData(simState).without(i);
    return simState.inMode(Mode.DEPOSED).isEmpty()
        && (simState.committed().equals(VoterConfig.NONE)
            ? canStillBootstrap(simState, i)
            : rest.isMajorityOf(simState.committed().voters()))
        && simState.members().stream()
            .flatMap(m -> m.disk().uncommitted().flatMap(Disk.Proposal::voterConfig).stream())
            .allMatch(voterConfig -> rest.isMajorityOf(voterConfig.voters()));
  }

  /**
   * A member that bootstrapped and was wiped before the first quorum starts again only in a new
   * pod, which requires a user action.
   */
  private static boolean canStillBootstrap(SimState simState, int i) {
    MemberBitSet wiped =
        simState.membersWhere(m ->
            !m.disk().hasDatabase()
                && m.pod().filter(p -> p.bootstrap().createdDatabase()).isPresent());
    MemberBitSet recorded =
        simState
            .membership()
            .map(MembershipRecord::voters)
            .orElse(MemberBitSet.first(simState.replicas().orElse(simState.desiredVoters())));
    return recorded.minus(wiped).without(i).isMajorityOf(recorded);
  }

  /** The empty database of a member that has never synced is not trusted after a restart. */
  private static MemberBitSet votersWithData(SimState simState) {
    return simState
        .membersWhere(m -> m.disk().hasServed())
        .where(i -> simState.member(i).disk().config().voters().contains(i));
  }
}
