package dev.quorate.simulation;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Phase;
import dev.quorate.ensemble.state.PodFacts.Placement;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.MembershipRecord;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.TlsSecrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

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
  private static final PodReadinessIssue RUNNING_VOLUME_CHECK =
      new PodReadinessIssue.OtherContainer(
          ResourceKeys.VOLUMES_CONTAINER,
          true,
          false,
          new ContainerState.Running(true),
          Optional.empty(),
          0,
          Optional.empty());

  /** Cached, because the server lines are the same in every state. */
  private static final Map<Role, Map<MemberBitSet, List<ServerLine>>> LINES =
      new ConcurrentHashMap<>();

  /**
   * Builds the observed state.
   *
   * @param revisions the revision of each template
   */
  ObservedState collect(SpecFacts spec, IntFunction<Revisions> revisions) {
    var resourceNames = spec.ensemble().names();
    var members = members(resourceNames, revisions);
    Map<Role, StatefulSetFacts> statefulSets = new EnumMap<>(Role.class);
    objects
        .statefulSet()
        .ifPresent(set -> statefulSets.put(Role.VOTER, facts(Role.VOTER, set, spec, revisions)));
    objects
        .observer()
        .statefulSet()
        .ifPresent(
            set -> statefulSets.put(Role.OBSERVER, facts(Role.OBSERVER, set, spec, revisions)));
    boolean hasCertificates = hasCertificates();
    List<LiveObject> liveObjects = new ArrayList<>(hasCertificates ? TlsSecrets.ALL : List.of());
    spec.passedTrial().filter(_ -> hasTrialPassed()).ifPresent(liveObjects::add);
    return new ObservedState(
        servers.clock().instant(),
        liveObjects,
        objects.formedInStatus(),
        List.of(),
        Probed.known(
            objects
                .membership()
                .map(l ->
                    RecordedMemberships.of(
                        lines(resourceNames, l),
                        l.formed(),
                        Optional.of(l.history()).filter(h -> !h.isEmpty()),
                        true,
                        MemberRecords.NONE.with(l.joinQueue())))),
        statefulSets,
        superuser(),
        hasCertificates ? spec.certificates() : TlsFacts.NONE,
        members,
        view.apply(members.values(), servers),
        ServerIdMapping.DEFAULT,
        SourceEnsembleFacts.NONE,
        StableAddressFacts.DISABLED,
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }

  private SortedMap<MemberId, ObservedMember> members(
      ResourceNames resourceNames, IntFunction<Revisions> revisions) {
    SortedMap<MemberId, ObservedMember> members = new TreeMap<>();
    for (int i = 0; i < objects.members().size(); i++) {
      var seen = objects.member(i);
      if (seen.pod().isPresent() || seen.pvc().isPresent() || isRecorded(i) || hasReplica(i)) {
        var member = member(resourceNames, revisions, i);
        members.put(member.id(), member);
      }
    }
    if (objects.observer().replicas() > 0
        || objects.observer().pod().isPresent()
        || isRecorded(SimObserver.BIT)) {
      members.put(SimObserver.ID, observer(resourceNames, revisions));
    }
    return members;
  }

  private static StatefulSetFacts facts(
      Role role, SimState.SimStatefulSet set, SpecFacts spec, IntFunction<Revisions> revisions) {
    var revision = revisions.apply(set.template()).forMember(ServerIdMapping.DEFAULT.idOf(role, 0));
    return new StatefulSetFacts(
        SET,
        set.replicas(),
        spec.claimTemplates().get(role),
        List.of(),
        Optional.of(ReducedTemplates.of(set, revision.orElseThrow())),
        List.of(),
        List.of());
  }

  private boolean hasTrialPassed() {
    var marker = objects.spec().request().orElseThrow().marker();
    return marker.equals(objects.lineage().passedTrial())
        && !marker.equals(objects.lineage().marker());
  }

  private boolean hasCertificates() {
    return servesTls(objects.spec().template())
        || objects.statefulSet().filter(set -> servesTls(set.template())).isPresent()
        || objects.observer().statefulSet().filter(set -> servesTls(set.template())).isPresent()
        || objects.observer().pod().filter(pod -> servesTls(pod.template())).isPresent()
        || !objects
            .membersWhere(m -> m.pod().filter(pod -> servesTls(pod.template())).isPresent())
            .isEmpty();
  }

  private static boolean servesTls(int template) {
    return SimTemplate.tls(template).usesTls();
  }

  private ObservedMember observer(ResourceNames resourceNames, IntFunction<Revisions> revisions) {
    var seen = objects.observer().pod();
    var mode = SimObserver.isServing(objects) ? Mode.FOLLOWING : Mode.LOOKING;
    Probed<ServerFacts> server = Probed.unknown("connection refused");
    if (seen.isPresent()
        && seen.equals(servers.observer().pod())
        && seen.get().mode() != Mode.DOWN) {
      server =
          SimObserver.isServing(servers)
              ? observing(resourceNames)
              : Probed.known(new ServerFacts.NotServing());
    }
    return new ObservedMember(
        SimObserver.ID,
        seen.map(p ->
            pod(
                resourceNames,
                revisions,
                SimObserver.ID,
                p.mode() == Mode.FOLLOWING ? p.withMode(mode) : p)),
        Optional.empty(),
        server);
  }

  /** Until it is in the configuration, the observer follows without a vote. */
  private Probed<ServerFacts> observing(ResourceNames resourceNames) {
    var leader = servers.member(servers.leader().orElseThrow());
    boolean isConfigured = leader.disk().config().hasObserver();
    return serving(
        resourceNames,
        leader,
        isConfigured ? ServerMode.OBSERVER : ServerMode.FOLLOWER,
        new ServerFacts.Sync(
            (isConfigured ? "observing" : "following") + " - broadcast",
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty()));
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

  private ObservedMember member(
      ResourceNames resourceNames, IntFunction<Revisions> revisions, int ordinal) {
    var seen = objects.member(ordinal);
    var now = servers.member(ordinal);
    MemberId id = ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal);
    boolean samePod =
        seen.pod().isPresent()
            && seen.pod().map(Member.Pod::uid).equals(now.pod().map(Member.Pod::uid));
    return new ObservedMember(
        id,
        seen.pod().map(p -> pod(resourceNames, revisions, id, p)),
        seen.pvc().map(c -> pvc(resourceNames, id, c, seen)),
        samePod ? server(resourceNames, ordinal) : Probed.unknown("nobody has its address"));
  }

  /**
   * Time is considered to pass when no member can win the election. A partitioned leader steps down
   * within syncLimit, long before that time is over.
   */
  private boolean isElectingTooLong(int ordinal) {
    var looking = servers.inMode(Mode.LOOKING).or(servers.inMode(Mode.JOINING));
    return looking.contains(ordinal)
        && servers.leader().isEmpty()
        && servers.inMode(Mode.DEPOSED).isEmpty()
        && ZabModel.possibleWinners(servers, ZabModel.reachableGroup(servers, ordinal)).isEmpty();
  }

  private PodFacts pod(
      ResourceNames resourceNames, IntFunction<Revisions> revisions, MemberId id, Member.Pod pod) {
    int ordinal = MemberBitSet.bitOf(id);
    boolean isVoter = id.role() == Role.VOTER;
    String revision = revisions.apply(pod.template()).forMember(id).orElseThrow();
    var clock = objects.clock();
    var status = pod.status();
    return new PodFacts(
        new PodFacts.Metadata(
            resourceNames.namespace(),
            resourceNames.pod(id),
            Integer.toString(pod.uid()),
            "1",
            isVoter ? clock.createdAt(ordinal) : clock.instant(),
            pod.terminating()),
        new PodFacts.StartDelay(
            Optional.empty(),
            Optional.empty(),
            Optional.of("Evicted: ").filter(_ -> status.stage() == SimPodStatus.Stage.EVICTED)),
        phase(pod),
        new PodFacts.Readiness(
            status.isTracked() ? status.ready() : pod.mode().serves(),
            Optional.of(clock.instant().minusSeconds(600)).filter(_ -> isElectingTooLong(ordinal)),
            clock.readySince(ordinal),
            readinessIssue(pod)),
        new PodFacts.Settings(
            Optional.of(Revision.parse(revision)),
            Optional.of(resourceNames.revisionConfigMap(revision)),
            Optional.empty(),
            SimTemplate.tls(pod.template()),
            SimTemplate.clientTls(pod.template()),
            SimTemplate.auth(pod.template()),
            Optional.empty()),
        Optional.of(address(id)),
        new Placement(Optional.of("node"), Optional.empty()),
        PodFacts.Limits.NONE,
        process(id, pod),
        new PodFacts.Bootstrap(pod.bootstrap().reported(), pod.bootstrap().allowed()),
        new PodFacts.UserRequests(pod.marks().contains(Member.Mark.TO_REPLACE), false),
        Set.of(PodFacts.Flag.ADMIN_ON_LOOPBACK));
  }

  private static Phase phase(Member.Pod pod) {
    if (pod.status().isTracked()) {
      return pod.status().phase(pod.isInitializing());
    }
    return pod.mode() != Mode.DOWN
        ? Phase.RUNNING
        : pod.terminating() ? Phase.FAILED : Phase.PENDING;
  }

  private static Optional<PodReadinessIssue> readinessIssue(Member.Pod pod) {
    if (pod.status().ready() && !pod.isReportedReady()) {
      return Optional.of(new PodReadinessIssue.NotReadyCondition("", ""));
    }
    return pod.isInitializing() && pod.status().awaitsCreation()
        ? Optional.of(RUNNING_VOLUME_CHECK)
        : Optional.empty();
  }

  private PodFacts.ServerProcess process(MemberId id, Member.Pod pod) {
    var status = pod.status();
    if (status.isTracked()) {
      return new PodFacts.ServerProcess(
          status.server(),
          Optional.empty(),
          status.restarts(),
          status.lastExit(),
          status.wasReady());
    }
    boolean runs = pod.mode() != Mode.DOWN;
    var lastExit =
        Optional.of(PodLifecycle.CONFIRMED_EMPTY)
            .filter(_ -> pod.marks().contains(Member.Mark.CONFIRMED_EMPTY));
    var reason = lastExit.isPresent() ? "CrashLoopBackOff" : "ContainerCreating";
    return new PodFacts.ServerProcess(
        runs ? new ContainerState.Running(true) : new ContainerState.Waiting(reason, ""),
        Optional.empty(),
        lastExit.isPresent() ? 1 : 0,
        lastExit,
        runs && (id.role() == Role.VOTER || objects.observer().hasData()));
  }

  static String address(MemberId id) {
    return "127.0.1." + id.value();
  }

  private static DataPvcFacts pvc(
      ResourceNames resourceNames, MemberId id, Member.Pvc pvc, Member member) {
    return new DataPvcFacts(
        resourceNames.pvc("data", id),
        id,
        Integer.toString(pvc.uid()),
        new DataPvcFacts.Records(
            hex(pvc.formed()),
            pvc.voters().ids(),
            hex(pvc.left()),
            "",
            Optional.empty(),
            Optional.of(DataLayout.of(resourceNames.origin(), false)),
            false),
        pvc.terminating(),
        Optional.empty(),
        member
            .pod()
            .filter(_ -> member.has(Member.Mark.TO_REPLACE))
            .map(pod -> Integer.toString(pod.uid())));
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
              ServerMode.FOLLOWER,
              new ServerFacts.Sync(
                  "following - broadcast",
                  OptionalLong.empty(),
                  OptionalLong.empty(),
                  OptionalLong.empty()));
      case LEADING -> {
        MemberBitSet followers = servers.inMode(Mode.FOLLOWING);
        MemberBitSet withoutVote = followers.minus(member.disk().config().voters());
        int joiningObservers =
            SimObserver.isServing(servers) && !member.disk().config().hasObserver() ? 1 : 0;
        yield leading(
            resourceNames,
            member,
            followers.count() + joiningObservers,
            withoutVote.count() + joiningObservers);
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
        ServerMode.LEADER,
        new ServerFacts.Sync(
            "leading - broadcast",
            OptionalLong.of(followers),
            OptionalLong.of(withoutVote),
            OptionalLong.of(0)));
  }

  private Probed<ServerFacts> serving(
      ResourceNames resourceNames, Member member, ServerMode mode, ServerFacts.Sync sync) {
    return Probed.known(
        new ServerFacts.Serving(
            mode,
            zxid(member.disk().transactions()),
            "3.9.5",
            Probed.known(sync),
            Probed.known(config(resourceNames, member.disk().config())),
            Probed.unknown("not asked"),
            Probed.unknown("not asked"),
            ServerFacts.Timings.NONE,
            ServerFacts.LogDirectory.DATA_DIR,
            Probed.known(true)));
  }

  /** Returns the zxid of the last transaction, which is from this epoch or an earlier one. */
  private long zxid(int has) {
    var term = servers.term();
    return has > term.from()
        ? ((long) term.epoch() << EPOCH_BITS) + has - term.from()
        : ((long) (term.epoch() - 1) << EPOCH_BITS) + has;
  }

  static QuorumConfig config(ResourceNames resourceNames, VoterConfig voterConfig) {
    var observers =
        voterConfig.hasObserver() ? MemberBitSet.only(SimObserver.BIT) : MemberBitSet.NONE;
    return new QuorumConfig(
        voterConfig.version(),
        lines(resourceNames, new MembershipRecord(voterConfig.voters(), observers, true, 0)));
  }
}
