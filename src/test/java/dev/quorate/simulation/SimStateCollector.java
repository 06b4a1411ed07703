package dev.quorate.simulation;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Phase;
import dev.quorate.ensemble.state.PodFacts.Placement;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.AuthStage;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MemberId;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.ResourceNames;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.model.TlsStage;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.MembershipRecord;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.StatefulSetsBuilder;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.TlsSecrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the state that the operator observes in the simulation: Kubernetes objects from possibly
 * stale caches, and servers as they respond.
 *
 * @param objects the state in the caches
 * @param servers the state in which the servers are probed
 * @param silent the members that do not respond
 * @param view derives the quorum from the members' responses
 */
record SimStateCollector(
    SimState objects,
    SimState servers,
    MemberBitSet silent,
    BiFunction<Collection<ObservedMember>, SimState, QuorumView> view) {
  private static final StatefulSetFacts.ObjectVersion SET =
      new StatefulSetFacts.ObjectVersion("set", "1", false);
  private static final int EPOCH_BITS = 32;

  /** The pod template for each TLS stage, reduced to what the planner reads. */
  private static final Map<TlsStage, ObservedPodTemplate> TEMPLATES =
      Stream.of(TlsStage.values())
          .collect(Collectors.toMap(stage -> stage, StatefulSetsBuilder::templateWithTlsStage));

  /** Cached, because the server lines are the same in every state. */
  private static final Map<Role, Map<MemberBitSet, List<ServerLine>>> LINES =
      new ConcurrentHashMap<>();

  /**
   * Builds the observed state.
   *
   * @param desired the desired resources for any topology
   * @param revisions the revision of each template
   */
  ObservedState collect(Ensemble ensemble, DesiredResources desired, List<String> revisions) {
    var resourceNames = ensemble.names();
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>();
    for (int i = 0; i < objects.members().size(); i++) {
      var seen = objects.member(i);
      if (seen.pod().isPresent() || seen.pvc().isPresent() || isRecorded(i) || hasReplica(i)) {
        var member = member(resourceNames, revisions, i);
        members.put(member.id(), member);
      }
    }
    return new ObservedState(
        ObservedStates.NOW,
        hasCertificates() ? TlsSecrets.ALL : List.of(),
        objects.formedInStatus(),
        List.of(),
        Probed.known(
            objects
                .membership()
                .map(l ->
                    new RecordedMembership(
                        lines(resourceNames, l), l.formed(), Optional.empty(), true))),
        objects
            .statefulSet()
            .map(set ->
                new StatefulSetFacts(
                    SET,
                    set.replicas(),
                    desired.voters().getSpec().getVolumeClaimTemplates(),
                    List.of(),
                    Optional.of(TEMPLATES.get(SimState.tls(set.template()))),
                    List.of()))
            .map(set -> Map.of(Role.VOTER, set))
            .orElseGet(Map::of),
        superuser(),
        hasCertificates() ? TlsFactsBuilder.of(ensemble).build() : TlsFacts.NONE,
        members,
        view.apply(members.values(), servers));
  }

  private boolean hasCertificates() {
    return objects.spec().template() == SimState.ENCRYPTED
        || objects.statefulSet().filter(set -> SimState.tls(set.template()).servesTls()).isPresent()
        || !objects
            .membersWhere(
                m -> m.pod().filter(p -> SimState.tls(p.template()).servesTls()).isPresent())
            .isEmpty();
  }

  /** Reports the members that started with an earlier password, if they respond. */
  private SuperuserFacts superuser() {
    if (objects.password() < 0) {
      return SuperuserFacts.ABSENT;
    }
    var outdated = servers.rejectingPassword().minus(silent).minus(servers.inMode(Mode.DEPOSED));
    return new SuperuserFacts(true, List.of(), outdated.ids());
  }

  private boolean hasReplica(int ordinal) {
    return objects.replicas().filter(pods -> ordinal < pods).isPresent();
  }

  private boolean isRecorded(int ordinal) {
    return objects.membership().map(l -> l.all().contains(ordinal)).orElse(false);
  }

  private static List<ServerLine> lines(ResourceNames resourceNames, MembershipRecord membership) {
    List<ServerLine> lines = new ArrayList<>(lines(resourceNames, membership.voters(), Role.VOTER));
    lines.addAll(lines(resourceNames, membership.observers(), Role.OBSERVER));
    return lines;
  }

  private static List<ServerLine> lines(ResourceNames resourceNames, MemberBitSet ids, Role role) {
    return LINES
        .computeIfAbsent(role, r -> new ConcurrentHashMap<>())
        .computeIfAbsent(
            ids, m -> m.ids().stream().map(id -> resourceNames.serverLine(id, role)).toList());
  }

  private ObservedMember member(ResourceNames resourceNames, List<String> revisions, int ordinal) {
    var seen = objects.member(ordinal);
    var now = servers.member(ordinal);
    MemberId id = MemberId.of(Role.VOTER, ordinal);
    boolean samePod =
        seen.pod().isPresent()
            && seen.pod().map(Member.Pod::uid).equals(now.pod().map(Member.Pod::uid));
    return new ObservedMember(
        id,
        seen.pod()
            .map(p ->
                pod(resourceNames, revisions.get(p.template()), id, p, isElectingTooLong(ordinal))),
        seen.pvc().map(c -> pvc(resourceNames, id, c)),
        samePod ? server(resourceNames, ordinal) : Probed.unknown("nobody has its address"));
  }

  /** Time is considered to pass when no member can win the election. */
  private boolean isElectingTooLong(int ordinal) {
    var looking = servers.inMode(Mode.LOOKING).or(servers.inMode(Mode.JOINING));
    return looking.contains(ordinal)
        && servers.leader().isEmpty()
        && ZabModel.possibleWinners(servers, ZabModel.reachableGroup(servers, ordinal)).isEmpty();
  }

  private static PodFacts pod(
      ResourceNames resourceNames,
      String revision,
      MemberId id,
      Member.Pod pod,
      boolean isElectingTooLong) {
    boolean runs = pod.mode() != Mode.DOWN;
    return new PodFacts(
        resourceNames.pod(id),
        Integer.toString(pod.uid()),
        "1",
        ObservedStates.NOW,
        Optional.empty(),
        runs ? Phase.RUNNING : pod.terminating() ? Phase.SUCCEEDED : Phase.PENDING,
        pod.mode().serves(),
        pod.terminating(),
        Optional.of(revision),
        Optional.of(resourceNames.revisionConfigMap(revision)),
        Optional.of(address(id)),
        new Placement(Optional.of("node"), Optional.empty()),
        OptionalDouble.empty(),
        Optional.empty(),
        OptionalLong.empty(),
        runs
            ? new ContainerState.Running(true)
            : new ContainerState.Waiting("ContainerCreating", ""),
        Optional.empty(),
        0,
        Optional.empty(),
        runs,
        isElectingTooLong ? Optional.of(ObservedStates.NOW.minusSeconds(600)) : Optional.empty(),
        Optional.empty(),
        new PodFacts.Bootstrap(pod.bootstrap().reported(), pod.bootstrap().allowed()),
        PodFacts.UserRequests.NONE,
        false,
        false,
        SimState.tls(pod.template()),
        false,
        true,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        AuthStage.NONE);
  }

  static String address(MemberId id) {
    return "127.0.1." + id.value();
  }

  private static DataPvcFacts pvc(ResourceNames resourceNames, MemberId id, Member.Pvc pvc) {
    return new DataPvcFacts(
        resourceNames.pvc("data", id),
        id,
        Integer.toString(pvc.uid()),
        hex(pvc.formed()),
        pvc.voters().ids(),
        hex(pvc.left()),
        pvc.terminating(),
        Optional.empty(),
        Optional.empty());
  }

  private static Optional<String> hex(long version) {
    return version < 0 ? Optional.empty() : Optional.of(Long.toHexString(version));
  }

  private Probed<ServerFacts> server(ResourceNames resourceNames, int ordinal) {
    var member = servers.member(ordinal);
    if (silent.contains(ordinal)) {
      return Probed.unknown("no answer in time");
    }
    return switch (member.mode()) {
      case DOWN -> Probed.unknown("connection refused");
      case JOINING, LOOKING -> Probed.known(new ServerFacts.NotServing());
      case FOLLOWING ->
          serving(
              resourceNames,
              member,
              ServerFacts.Mode.FOLLOWER,
              new ServerFacts.Sync(
                  "following - broadcast",
                  OptionalLong.empty(),
                  OptionalLong.empty(),
                  OptionalLong.empty()));
      case LEADING -> {
        MemberBitSet followers = servers.inMode(Mode.FOLLOWING);
        MemberBitSet withoutVote = followers.minus(member.disk().config().voters());
        yield leading(resourceNames, member, followers.count(), withoutVote.count());
      }
      // A deposed leader has not noticed that it has lost its followers.
      case DEPOSED ->
          leading(resourceNames, member, member.disk().config().voters().count() - 1, 0);
    };
  }

  private Probed<ServerFacts> leading(
      ResourceNames resourceNames, Member member, int followers, int withoutVote) {
    return serving(
        resourceNames,
        member,
        ServerFacts.Mode.LEADER,
        new ServerFacts.Sync(
            "leading - broadcast",
            OptionalLong.of(followers),
            OptionalLong.of(withoutVote),
            OptionalLong.of(0)));
  }

  private Probed<ServerFacts> serving(
      ResourceNames resourceNames, Member member, ServerFacts.Mode mode, ServerFacts.Sync sync) {
    return Probed.known(
        new ServerFacts.Serving(
            mode,
            zxid(member.disk().transactions()),
            "3.9.5",
            Probed.known(sync),
            Probed.known(config(resourceNames, member.disk().config())),
            Probed.unknown("not asked"),
            Probed.unknown("not asked")));
  }

  /** Returns the zxid of the last transaction, which is from this epoch or an earlier one. */
  private long zxid(int has) {
    var term = servers.term();
    return has > term.from()
        ? ((long) term.epoch() << EPOCH_BITS) + has - term.from()
        : ((long) (term.epoch() - 1) << EPOCH_BITS) + has;
  }

  static QuorumConfig config(ResourceNames resourceNames, VoterConfig voterConfig) {
    return new QuorumConfig(
        voterConfig.version(), lines(resourceNames, voterConfig.voters(), Role.VOTER));
  }
}
