package dev.quorate.testing;

import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.SourceEnsembleFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.testing.ObservedMemberBuilder.ServerState;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Builds the {@link ObservedState} of the ensemble {@code ns/zk} for tests. Start with {@link
 * #justCreated}, {@link #starting} or {@link #healthy} and describe the differences, for example
 * {@code ObservedStates.healthy(3).unreachable(1).build()}. Members are identified by their
 * ZooKeeper ID. The leader of a healthy ensemble is the voter with the second-highest ID (member 2
 * of 3).
 */
public final class ObservedStates extends MemberStateBuilder<ObservedStates> {
  public static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

  /** The revision that every pod runs by default. */
  public static final String REVISION = "5d7c9b41aa";

  /** The default revision, as a plan reports it. */
  public static final Optional<Revisions> REVISIONS =
      Optional.of(new Revisions(REVISION, Optional.empty(), false));

  /** Epoch of the healthy ensemble. */
  public static final long EPOCH = 3;

  private static final long FIRST_CONFIG = 1L << 32;

  private final List<LiveObject> objects = new ArrayList<>();
  private int uncountedFollowers;
  private Instant now = NOW;
  private QuorumConfig config;
  private boolean formedInStatus;
  private List<String> publishedPlan = List.of();
  private Probed<Optional<RecordedMembership>> membership = Probed.known(Optional.empty());
  private boolean hideNonVotersFromLeader;
  private final ExternalServersBuilder externalServers = new ExternalServersBuilder();
  private final StatefulSetsBuilder statefulSets = new StatefulSetsBuilder();
  private SuperuserFacts superuser = SuperuserFacts.ABSENT;
  private TlsFacts tls = TlsFacts.NONE;
  private StableAddressFacts podNames = StableAddressFacts.DISABLED;

  private ObservedStates(int voters) {
    this(voters, Ensembles.of(voters).build().names());
  }

  private ObservedStates(int voters, ResourceNames resourceNames) {
    super(resourceNames);
    for (int ordinal = 0; ordinal < voters; ordinal++) {
      var id = ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal);
      members.put(id, new ObservedMemberBuilder(resourceNames, id));
    }
    config = new QuorumConfig(FIRST_CONFIG, serverLines());
  }

  /** A resource that was just created: the spec asks for voters, but no objects exist yet. */
  public static ObservedStates justCreated(int voters) {
    return new ObservedStates(voters);
  }

  /** An ensemble with custom names and no members yet. */
  public static ObservedStates withNames(ResourceNames resourceNames) {
    var states = new ObservedStates(0, resourceNames);
    states.superuser = SuperuserFacts.COMPLETE;
    return states;
  }

  /**
   * The members were formed by another operator and are serving. No object managed by this operator
   * exists.
   */
  public static ObservedStates formedByOtherOperator(int voters) {
    var states = new ObservedStates(voters, Ensembles.of(voters).adopted().build().names());
    states.forEachMember(m -> {
      m.hasPvc = true;
      m.setServing(ServerState.FOLLOWING, EPOCH);
    });
    return states.leader(Math.max(1, voters - 1));
  }

  /** All objects have been created and all pods are starting, but no server responds yet. */
  public static ObservedStates starting(int voters) {
    var states = new ObservedStates(voters);
    states.superuser = SuperuserFacts.COMPLETE;
    states.membership =
        Probed.known(
            Optional.of(
                RecordedMemberships.of(states.config.servers(), false, Optional.empty(), false)));
    states.forEachMember(m -> {
      m.setWaiting("ContainerCreating", "");
      m.setRevision(REVISION);
      m.hasPvc = true;
    });
    return states;
  }

  /** All voters are synced, and the ensemble has formed and is recorded as formed. */
  public static ObservedStates healthy(int voters) {
    var states = starting(voters);
    states.forEachMember(m -> m.setServing(ServerState.FOLLOWING, EPOCH));
    states.leader(Math.max(1, voters - 1));
    return states.formed();
  }

  private List<ServerLine> serverLines() {
    return members.keySet().stream().map(id -> resourceNames.serverLine(id, Role.VOTER)).toList();
  }

  public ObservedStates logDirectories(LogDirectory directory) {
    forEachMember(member -> member.logDirectory = directory);
    return this;
  }

  private void forEachMember(Consumer<ObservedMemberBuilder> change) {
    members.values().forEach(change);
  }

  /** The status, the recorded membership and all PVCs record that the ensemble has formed. */
  public ObservedStates formed() {
    formedInStatus = true;
    membership =
        Probed.known(
            Optional.of(RecordedMemberships.of(config.servers(), true, Optional.empty(), false)));
    members.values().stream().filter(m -> m.hasPvc).forEach(m -> m.setFormedRecord(config));
    return this;
  }

  /** Nothing records yet that the ensemble has formed. */
  public ObservedStates withoutFormedRecord() {
    formedInStatus = false;
    membership =
        Probed.known(
            Optional.of(RecordedMemberships.of(config.servers(), false, Optional.empty(), false)));
    forEachMember(ObservedMemberBuilder::clearFormedRecord);
    return this;
  }

  public ObservedStates formedInStatus(boolean isFormed) {
    formedInStatus = isFormed;
    return this;
  }

  /** Sets the plan that the status shows. */
  public ObservedStates publishedPlan(List<String> lines) {
    publishedPlan = lines;
    return this;
  }

  /** The given member is the leader, and any previous leader becomes a follower. */
  public ObservedStates leader(int id) {
    forEachMember(m ->
        m.serverState =
            m.serverState == ServerState.LEADING ? ServerState.FOLLOWING : m.serverState);
    return change(id, m -> m.setServing(ServerState.LEADING, EPOCH));
  }

  /** Sets the epoch of all members. */
  public ObservedStates epoch(long epoch) {
    forEachMember(m -> m.epoch = epoch);
    return this;
  }

  /** All servers respond, but none has a leader. */
  public ObservedStates electing() {
    forEachMember(m -> m.setServing(ServerState.ELECTING, 0));
    return this;
  }

  /** No server responds. */
  public ObservedStates unreachable() {
    members.keySet().forEach(id -> unreachable(id.value()));
    return this;
  }

  /** All pods are at the given TLS stage. */
  public ObservedStates tls(TlsStage stage) {
    forEachMember(m -> m.tls = stage);
    return this;
  }

  /** All pods and the pod template are at the given stages. */
  public ObservedStates tls(TlsStage stage, ClientTls clientTls) {
    forEachMember(m -> m.clientTls = Optional.of(clientTls));
    return tls(stage).templateTls(stage, clientTls);
  }

  /** Sets the stages of the pod template, which apply to new pods. */
  public ObservedStates templateTls(TlsStage stage, ClientTls clientTls) {
    var template = StatefulSetsBuilder.templateWithTlsStage(stage);
    template.pod().getMetadata().getAnnotations().put(Labels.CLIENT_TLS, clientTls.text());
    return template(Role.VOTER, template);
  }

  /** Sets the TLS stage of the observers' pod template only. */
  public ObservedStates observerTemplateTls(TlsStage stage) {
    statefulSets.observerPods = Optional.of(StatefulSetsBuilder.templateWithTlsStage(stage));
    return this;
  }

  /** Sets the pod template of a StatefulSet. */
  public ObservedStates template(Role role, ObservedPodTemplate template) {
    if (role == Role.OBSERVER) {
      statefulSets.observerPods = Optional.of(template);
    } else {
      statefulSets.pods = Optional.of(template);
    }
    return this;
  }

  /** Sets whether Kubernetes has observed the latest changes of the StatefulSets. */
  public ObservedStates statefulSetsObserved(boolean observed) {
    statefulSets.observed = observed;
    return this;
  }

  /** Sets the TLS stage of the pod template, which applies to new pods. */
  public ObservedStates templateTls(TlsStage stage) {
    statefulSets.pods = Optional.of(StatefulSetsBuilder.templateWithTlsStage(stage));
    return this;
  }

  /** Either all servers reject plaintext connections, or none does. */
  public ObservedStates rejectingPlaintext(boolean rejects) {
    forEachMember(m -> m.rejectsPlaintext = rejects);
    return this;
  }

  /** All pods run the given revision. */
  public ObservedStates revision(String revision) {
    members.keySet().forEach(id -> revision(id.value(), revision));
    return this;
  }

  /** The member's PVC has the formed record. */
  public ObservedStates pvcWithFormedRecord(int id) {
    return change(id, m -> m.setFormedRecord(config));
  }

  /** Sets the committed dynamic configuration to the given voter IDs and increments its version. */
  public ObservedStates committed(Integer... voters) {
    SortedSet<Integer> ids = new TreeSet<>(Arrays.asList(voters));
    return committed(
        new QuorumConfig(
            config.version() + 1,
            ids.stream()
                .map(id -> resourceNames.serverLine(new MemberId(id), Role.VOTER))
                .toList()));
  }

  public ObservedStates committed(QuorumConfig newConfig) {
    config = newConfig;
    return this;
  }

  public ObservedStates membership(Probed<Optional<RecordedMembership>> recorded) {
    membership = recorded;
    return this;
  }

  /** Stores the records in the membership ConfigMap of a formed ensemble. */
  public ObservedStates memberRecords(MemberRecords records) {
    return membership(
        Probed.known(
            Optional.of(
                new RecordedMembership(
                    config.servers(),
                    true,
                    Optional.empty(),
                    false,
                    false,
                    RecordedMembership.FALLBACK_VERSION,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    MemberRecords.parse(records.toData()),
                    AccessRulesStage.NONE))));
  }

  public ObservedStates object(LiveObject object) {
    objects.add(object);
    return this;
  }

  /** Also lists the data PVCs of the first voters as objects, as the real observation does. */
  public ObservedStates pvcObjects(int voters) {
    for (int ordinal = 0; ordinal < voters; ordinal++) {
      object(new LiveObjectBuilder("PersistentVolumeClaim", "data-zk-" + ordinal).build());
    }
    return this;
  }

  public ObservedStates pvcTemplates(PersistentVolumeClaim... templates) {
    statefulSets.templates = Optional.of(List.of(templates));
    return this;
  }

  /** Sets the replicas of the voters' StatefulSet. The default is the number of members. */
  public ObservedStates replicas(int pods) {
    statefulSets.voters = OptionalInt.of(pods);
    return this;
  }

  /** The leader counts one follower less than report that they follow. */
  public ObservedStates leaderMissesAFollower() {
    uncountedFollowers = 1;
    return this;
  }

  /** The leader counts no observers or non-voting followers, whatever those members report. */
  public ObservedStates leaderCountsNoNonVoters() {
    hideNonVotersFromLeader = true;
    return this;
  }

  /** The leader counts the given number of external voters as synced. */
  public ObservedStates externalSynced(int voters) {
    externalServers.synced = voters;
    return this;
  }

  /**
   * Sets what an external voter reports about itself. By default, external voters follow if the
   * leader counts them.
   */
  public ObservedStates externalFollows(int id, Probed<Boolean> follows) {
    externalServers.setFollowing(id, follows);
    return this;
  }

  /**
   * Sets the replicas of the observers' StatefulSet. By default, that StatefulSet does not exist.
   */
  public ObservedStates observerReplicas(int pods) {
    statefulSets.observers = OptionalInt.of(pods);
    return this;
  }

  public ObservedStates superuser(SuperuserFacts facts) {
    superuser = facts;
    return this;
  }

  public ObservedStates certificates(TlsFacts facts) {
    tls = facts;
    return this;
  }

  public ObservedStates podNames(StableAddressFacts facts) {
    podNames = facts;
    return this;
  }

  public ObservedStates at(Instant time) {
    now = time;
    return this;
  }

  private int countSynced(Predicate<MemberId> filter) {
    return (int) members.values().stream().filter(m -> m.isSynced() && filter.test(m.id)).count();
  }

  public ObservedState build() {
    int synced = externalServers.synced + countSynced(config.voters()::contains);
    int nonVotingFollowers =
        hideNonVotersFromLeader ? 0 : countSynced(id -> config.server(id).isEmpty());
    int observing = hideNonVotersFromLeader ? 0 : countSynced(config.observers()::contains);
    SortedMap<MemberId, ObservedMember> observedMembers = new TreeMap<>();
    members.forEach((id, m) ->
        observedMembers.put(
            id, m.build(config, synced - uncountedFollowers, nonVotingFollowers, observing)));
    return new ObservedState(
        now,
        objects,
        formedInStatus,
        publishedPlan,
        membership,
        statefulSets.build(members.values()),
        superuser,
        tls,
        observedMembers,
        QuorumView.of(
            resourceNames,
            observedMembers.values(),
            externalServers.followerStates(config, resourceNames)),
        ServerIdMapping.DEFAULT,
        SourceEnsembleFacts.NONE,
        podNames,
        AuthFacts.NONE,
        RecordedFacts.NONE);
  }

  @Override
  ObservedStates self() {
    return this;
  }

  /** Sets the TLS stage and the authentication stage of all pods and of the pod template. */
  public ObservedStates stages(TlsStage tlsStage, AuthStage stage) {
    return stages(tlsStage, ClientTls.impliedBy(tlsStage), stage);
  }

  public ObservedStates stages(TlsStage tlsStage, ClientTls clientTls, AuthStage stage) {
    forEachMember(m -> m.auth = stage);
    tls(tlsStage, clientTls);
    statefulSets
        .pods
        .orElseThrow()
        .pod()
        .getMetadata()
        .getAnnotations()
        .putAll(stage.toAnnotations());
    return this;
  }
}
