package dev.quorate.simulation;

import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.simulation.Member.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The complete state of the simulation. It is immutable, so that states can be compared and
 * remembered.
 *
 * @param spec the user's spec
 * @param membership the membership ConfigMap; empty if there is none
 * @param statefulSet the StatefulSet; empty if there is none
 * @param formedInStatus whether the status reports that the ensemble has formed
 * @param clientsAdmitted whether the client Service routes to members
 * @param committed the newest membership that was ever committed
 * @param history the number of committed transactions, each of which a client may have seen
 *     acknowledged
 * @param term the newest epoch, and the number of transactions committed before it
 * @param password the password in the superuser Secret: a new number after each change, and -1
 *     without a Secret
 * @param lateRequest a membership change that is still in flight without the operator's knowledge
 * @param partition two members that cannot reach each other, but reach all others; or none
 */
record SimState(
    Spec spec,
    List<Member> members,
    Optional<MembershipRecord> membership,
    Optional<SimStatefulSet> statefulSet,
    boolean formedInStatus,
    boolean clientsAdmitted,
    VoterConfig committed,
    int history,
    Term term,
    int password,
    Optional<ReconfigRequest> lateRequest,
    SimObserver observer,
    Lineage lineage,
    SimClock clock,
    MemberBitSet partition) {

  /**
   * The membership ConfigMap, with voters and non-voters.
   *
   * @param formed whether it records that a quorum has ever served
   * @param history the marker of the history that volumes must belong to; empty text for any
   * @param version the object's version; a write based on a different version is rejected
   * @param asksIfEmpty whether members without data must exit to confirm that
   * @param joinQueue the members whose pods were created ahead of their turn
   */
  record MembershipRecord(
      MemberBitSet voters,
      MemberBitSet observers,
      boolean formed,
      int version,
      String history,
      boolean asksIfEmpty,
      JoinQueue joinQueue) {
    MembershipRecord(MemberBitSet voters, MemberBitSet observers, boolean formed, int version) {
      this(voters, observers, formed, version, "", false, JoinQueue.EMPTY);
    }

    MemberBitSet waiting() {
      return MemberBitSet.of(joinQueue.waitingPods().keySet());
    }

    MemberBitSet all() {
      return voters.or(observers);
    }

    /** Whether both have the same content, ignoring the version. */
    boolean hasSameContent(MembershipRecord other) {
      return voters.equals(other.voters)
          && observers.equals(other.observers)
          && formed == other.formed
          && history.equals(other.history)
          && asksIfEmpty == other.asksIfEmpty
          && joinQueue.equals(other.joinQueue);
    }
  }

  /**
   * A simulated StatefulSet.
   *
   * @param template the template for new pods
   * @param bootstrap whether new pods are created for the bootstrap of the ensemble
   * @param restores whether new pods restore a backup
   */
  record SimStatefulSet(
      int replicas, int template, boolean bootstrap, boolean restores, int version) {}

  record Term(int epoch, int from) {}

  /**
   * The spec of the resource.
   *
   * @param replicas the number of voters; 0 if the resource is deleted
   * @param template the desired {@link SimTemplate}
   * @param generation the number of edits
   * @param request the restore or recovery that an annotation requests
   */
  record Spec(
      int replicas,
      int template,
      int generation,
      Set<Option> options,
      Optional<NewHistoryRequest> request) {
    static Spec of(int replicas) {
      return new Spec(replicas, 0, 1, Set.of(), Optional.empty());
    }
  }

  /** The parts of a spec, and the circumstances outside of it, that are either set or not. */
  enum Option {
    EPHEMERAL,
    STOPPED,
    OBSERVER,
    AWAITS_APPROVAL,
    WINDOW_CLOSED,
    ROLLOUT_PAUSED,
    NO_CHANGE_SLOT,
    NEW_POD_REJECTED
  }

  /** The options that hold a change back. */
  static final List<Option> HOLDS =
      List.of(
          Option.AWAITS_APPROVAL,
          Option.WINDOW_CLOSED,
          Option.ROLLOUT_PAUSED,
          Option.NO_CHANGE_SLOT,
          Option.NEW_POD_REJECTED);

  /**
   * A request to add or remove a member.
   *
   * @param from the expected config version; -1 for any version
   */
  record ReconfigRequest(int member, boolean joins, long from) {
    MemberBitSet applyTo(MemberBitSet voters) {
      return (joins ? voters.with(member) : voters.without(member)).without(SimObserver.BIT);
    }

    VoterConfig applyTo(VoterConfig config, int epoch, int transactionIndex) {
      return VoterConfig.at(epoch, transactionIndex, applyTo(config.voters()))
          .withObserver(member == SimObserver.BIT ? joins : config.hasObserver());
    }
  }

  /** Returns a newly created resource, whose members have neither pods nor volumes. */
  static SimState newlyCreated(int voters, int maxMembers) {
    return new SimState(
        Spec.of(voters),
        Collections.nCopies(maxMembers, Member.ABSENT),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        VoterConfig.NONE,
        0,
        new Term(0, 0),
        -1,
        Optional.empty(),
        SimObserver.NONE,
        Lineage.ORIGINAL,
        SimClock.STILL,
        MemberBitSet.NONE);
  }

  /**
   * Returns a formed, serving ensemble with all records in place. The first member is the leader.
   */
  static SimState serving(int voters, int maxMembers) {
    var voterConfig = VoterConfig.at(1, 1, MemberBitSet.first(voters));
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < maxMembers; i++) {
      var disk = Disk.synced(1, voterConfig);
      var pvc =
          new Member.Pvc(
              0, voterConfig.version(), voterConfig.voters(), VoterConfig.NONE.version(), false);
      var pod = Member.Pod.of(0, 0, false).withMode(i == 0 ? Mode.LEADING : Mode.FOLLOWING);
      members.add(
          i < voters ? new Member(1, Optional.of(pvc), disk, Optional.of(pod)) : Member.ABSENT);
    }
    return new SimState(
        Spec.of(voters),
        List.copyOf(members),
        Optional.of(new MembershipRecord(voterConfig.voters(), MemberBitSet.NONE, true, 0)),
        Optional.of(new SimStatefulSet(voters, 0, false, false, 0)),
        true,
        true,
        voterConfig,
        1,
        new Term(1, 0),
        0,
        Optional.empty(),
        SimObserver.NONE,
        Lineage.ORIGINAL,
        SimClock.STILL,
        MemberBitSet.NONE);
  }

  static SimState servingWithClock(int voters, int maxMembers, boolean isEphemeral, int skew) {
    var serving =
        serving(voters, maxMembers)
            .change(
                MemberBitSet.first(voters),
                m -> m.withPod(m.pod().map(p -> p.with(SimPodStatus.NEW).withMode(p.mode()))))
            .withClock(SimClock.running(skew))
            .afterTransition();
    return serving
        .with(Option.EPHEMERAL, isEphemeral)
        .change(
            isEphemeral ? serving.ready() : MemberBitSet.NONE,
            m -> m.with(Optional.<Member.Pvc>empty()));
  }

  Member member(int ordinal) {
    return members.get(ordinal);
  }

  MemberBitSet membersWhere(Predicate<Member> selection) {
    return MemberBitSet.first(members.size()).where(i -> selection.test(members.get(i)));
  }

  MemberBitSet inMode(Mode mode) {
    return membersWhere(m -> m.mode() == mode);
  }

  /** Returns the leader, or the first of two leaders, which would violate an invariant. */
  OptionalInt leader() {
    int leaders = inMode(Mode.LEADING).bits();
    return leaders == 0
        ? OptionalInt.empty()
        : OptionalInt.of(Integer.numberOfTrailingZeros(leaders));
  }

  /** Returns the leader and all members that acknowledge its proposals. */
  MemberBitSet synced() {
    return inMode(Mode.LEADING).or(inMode(Mode.FOLLOWING));
  }

  /** Returns the members that the kubelet sees as ready. */
  MemberBitSet ready() {
    return membersWhere(m -> m.mode().serves());
  }

  /** Returns how many synced voters may fail before writes stop committing. */
  int mayLose() {
    int voters = committed.voters().count();
    return synced().and(committed.voters()).count() - (voters / 2 + 1);
  }

  SimState change(int ordinal, UnaryOperator<Member> change) {
    var changed = new ArrayList<>(members);
    changed.set(ordinal, change.apply(changed.get(ordinal)));
    return withMembers(changed);
  }

  SimState change(MemberBitSet selection, UnaryOperator<Member> change) {
    if (selection.isEmpty()) {
      return this;
    }
    var changed = new ArrayList<>(members);
    selection.ordinals().forEach(i -> changed.set(i, change.apply(changed.get(i))));
    return withMembers(changed);
  }

  private SimState withMembers(List<Member> changed) {
    return copy(next -> next.members = List.copyOf(changed));
  }

  /** Returns the marker in the membership ConfigMap; empty text if there is none. */
  String recordedHistory() {
    return membership.map(MembershipRecord::history).orElse("");
  }

  Optional<Integer> replicas() {
    return statefulSet.map(SimStatefulSet::replicas);
  }

  /** Returns the members whose pods do not have the desired template. */
  MemberBitSet outdated() {
    return membersWhere(m -> m.pod().filter(p -> p.template() != spec.template()).isPresent());
  }

  /** Returns the members that reject the password in the Secret. */
  MemberBitSet rejectingPassword() {
    return membersWhere(m -> m.mode().serves() && m.pod().orElseThrow().password() != password);
  }

  /** Creates or replaces the superuser password. */
  SimState withOtherPassword() {
    return copy(next -> next.password++);
  }

  int desiredVoters() {
    return spec.replicas();
  }

  boolean has(Option option) {
    return spec.options().contains(option);
  }

  SimState withDesiredVoters(int voters) {
    return edit(voters, spec.template(), spec.options(), spec.request());
  }

  /** Switches the spec between the settings 0 and 1. */
  SimState withOtherTemplate() {
    return withTemplate(spec.template() ^ 1);
  }

  SimState withTemplate(int template) {
    return edit(spec.replicas(), template, spec.options(), spec.request());
  }

  SimState with(Option option, boolean isSet) {
    var options =
        Stream.of(Option.values())
            .filter(each -> each == option ? isSet : has(each))
            .collect(Collectors.toSet());
    return edit(spec.replicas(), spec.template(), options, spec.request());
  }

  SimState withRequest(Optional<NewHistoryRequest> request) {
    return edit(spec.replicas(), spec.template(), spec.options(), request);
  }

  private SimState edit(
      int replicas, int template, Set<Option> options, Optional<NewHistoryRequest> request) {
    return copy(
        next -> next.spec = new Spec(replicas, template, spec.generation() + 1, options, request));
  }

  SimState withMembership(Optional<MembershipRecord> list) {
    return copy(next -> next.membership = list);
  }

  SimState withStatefulSet(Optional<SimStatefulSet> newSet) {
    return copy(next -> next.statefulSet = newSet);
  }

  SimState withClientsAdmitted(boolean admitted) {
    return copy(next -> next.clientsAdmitted = admitted);
  }

  SimState withFormedInStatus(boolean formed) {
    return copy(next -> next.formedInStatus = formed);
  }

  SimState withCommitted(VoterConfig voterConfig, int transactions) {
    return copy(next -> {
      next.committed = voterConfig;
      next.history = transactions;
    });
  }

  SimState withTerm(Term newTerm) {
    return copy(next -> next.term = newTerm);
  }

  /**
   * Returns this state with an older membership ConfigMap, StatefulSet or members, as stale caches
   * would show.
   */
  SimState withStaleObjects(SimState then, boolean list, boolean pods, boolean ofMembers) {
    return copy(next -> {
      next.members = ofMembers ? then.members : members;
      next.clock =
          ofMembers
              ? new SimClock(clock.isRunning(), clock.now(), clock.skew(), then.clock.pods())
              : clock;
      next.membership = list ? then.membership : membership;
      next.statefulSet = pods ? then.statefulSet : statefulSet;
    });
  }

  SimState withLateRequest(Optional<ReconfigRequest> reconfigRequest) {
    return copy(next -> next.lateRequest = reconfigRequest);
  }

  SimState withObserver(SimObserver newObserver) {
    return copy(next -> next.observer = newObserver);
  }

  SimState withLineage(Lineage newLineage) {
    return copy(next -> next.lineage = newLineage);
  }

  SimState withClock(SimClock newClock) {
    return copy(next -> next.clock = newClock);
  }

  SimState withPartition(MemberBitSet pair) {
    return copy(next -> next.partition = pair);
  }

  /** Returns the member that a partition separates from this one, if there is one. */
  MemberBitSet unreachableFrom(int ordinal) {
    return partition.contains(ordinal) ? partition.without(ordinal) : MemberBitSet.NONE;
  }

  /** Records the times of the pods, and the end of an outage that the user had asked for. */
  SimState afterTransition() {
    if (!clock.isRunning()) {
      return this;
    }
    boolean isOver =
        !has(Option.STOPPED)
            && spec.request().stream()
                .allMatch(request -> request.marker().equals(lineage.marker()))
            && leader().isPresent()
            && replicas().filter(pods -> pods >= committed.voters().requiredReplicas()).isPresent()
            && membership.filter(list -> committed.voters().isSubsetOf(list.all())).isPresent()
            && PodLifecycle.terminating(this).isEmpty();
    return withClock(clock.observe(this))
        .withLineage(isOver ? lineage.withOutageWanted(false) : lineage);
  }

  private SimState copy(Consumer<Draft> change) {
    var next = new Draft(this);
    change.accept(next);
    return new SimState(
        next.spec,
        next.members,
        next.membership,
        next.statefulSet,
        next.formedInStatus,
        next.clientsAdmitted,
        next.committed,
        next.history,
        next.term,
        next.password,
        next.lateRequest,
        next.observer,
        next.lineage,
        next.clock,
        next.partition);
  }

  /** A state while it is being changed. */
  private static final class Draft {
    private Spec spec;
    private List<Member> members;
    private Optional<MembershipRecord> membership;
    private Optional<SimStatefulSet> statefulSet;
    private boolean formedInStatus;
    private boolean clientsAdmitted;
    private VoterConfig committed;
    private int history;
    private Term term;
    private int password;
    private Optional<ReconfigRequest> lateRequest;
    private SimObserver observer;
    private Lineage lineage;
    private SimClock clock;
    private MemberBitSet partition;

    Draft(SimState state) {
      spec = state.spec;
      members = state.members;
      membership = state.membership;
      statefulSet = state.statefulSet;
      formedInStatus = state.formedInStatus;
      clientsAdmitted = state.clientsAdmitted;
      committed = state.committed;
      history = state.history;
      term = state.term;
      password = state.password;
      lateRequest = state.lateRequest;
      observer = state.observer;
      lineage = state.lineage;
      clock = state.clock;
      partition = state.partition;
    }
  }
}
