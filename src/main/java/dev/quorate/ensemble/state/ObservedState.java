package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An immutable snapshot of everything that one reconciliation observed about an ensemble, from
 * Kubernetes and from the ZooKeeper servers. The planner and the status are computed from it.
 *
 * @param now when the facts were collected
 * @param objects every object that exists under a name that the ensemble needs, regardless of its
 *     owner
 * @param formedInStatus whether the status records that the ensemble has formed (had a quorum)
 * @param publishedOutline the lines of the plan preview in the status; empty if the status shows
 *     none
 * @param membership the content of the membership ConfigMap; empty if it does not exist
 * @param statefulSets the existing StatefulSets
 * @param tls the state of certificates and of plaintext clients
 * @param members every member that has a pod or a PVC, or is configured
 * @param numbering how pod ordinals map to member IDs
 * @param recorded what earlier reconciliations have recorded about requests and revisions
 */
public record ObservedState(
    Instant now,
    List<LiveObject> objects,
    boolean formedInStatus,
    List<String> publishedOutline,
    Probed<Optional<RecordedMembership>> membership,
    Map<Role, StatefulSetFacts> statefulSets,
    SuperuserFacts superuser,
    TlsFacts tls,
    SortedMap<MemberId, ObservedMember> members,
    QuorumView quorum,
    ServerIdMapping numbering,
    SourceEnsembleFacts source,
    StableAddressFacts podNames,
    AuthFacts auth,
    RecordedFacts recorded) {

  public ObservedState {
    objects = List.copyOf(objects);
    publishedOutline = List.copyOf(publishedOutline);
    statefulSets = Map.copyOf(statefulSets);
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /**
   * Returns a copy without the values that change while the ensemble is idle: time, transaction
   * counters and load.
   */
  public ObservedState withoutVolatileFields() {
    SortedMap<MemberId, ObservedMember> stableMembers = new TreeMap<>();
    members.forEach((id, member) -> stableMembers.put(id, member.withoutVolatileFields()));
    return copyWith(
        Instant.EPOCH, stableMembers, quorum, source.withoutVolatileFields(), auth, recorded);
  }

  /**
   * Returns a copy that is updated with the results of a later probe of the servers.
   *
   * @param servers the result for each server, including those of a source ensemble; a member
   *     without an entry was not probed and stays unchanged
   * @param externalFollowing whether each external voter reports that it follows a leader
   */
  public ObservedState withProbeResults(
      ResourceNames resourceNames,
      Instant time,
      Map<MemberId, Probed<ServerFacts>> servers,
      Map<MemberId, Probed<Boolean>> externalFollowing) {
    SortedMap<MemberId, ObservedMember> updatedMembers = new TreeMap<>();
    members.forEach((id, member) ->
        updatedMembers.put(id, member.withServerFacts(servers.getOrDefault(id, member.server()))));
    var sourceResults = new TreeMap<>(servers);
    sourceResults.keySet().retainAll(source.probeResults().keySet());
    var updatedSource = source.withProbeResults(sourceResults);
    updatedMembers.replaceAll(
        (id, member) -> sourceResults.containsKey(id) ? members.get(id) : member);
    var view =
        QuorumView.of(resourceNames, updatedMembers.values(), externalFollowing, updatedSource);
    return copyWith(time, updatedMembers, view, updatedSource, auth, recorded);
  }

  public ObservedState withAuth(AuthFacts facts) {
    return copyWith(now, members, quorum, source, facts, recorded);
  }

  public ObservedState withRecorded(RecordedFacts facts) {
    return copyWith(now, members, quorum, source, auth, facts);
  }

  private ObservedState copyWith(
      Instant now,
      SortedMap<MemberId, ObservedMember> members,
      QuorumView quorum,
      SourceEnsembleFacts source,
      AuthFacts auth,
      RecordedFacts recorded) {
    return new ObservedState(
        now,
        objects,
        formedInStatus,
        publishedOutline,
        membership,
        statefulSets,
        superuser,
        tls,
        members,
        quorum,
        numbering,
        source,
        podNames,
        auth,
        recorded);
  }

  /** Finds an object among those with a name that the cluster needs. */
  public Optional<LiveObject> findObject(String kind, String name) {
    return objects.stream().filter(o -> o.kind().equals(kind) && o.name().equals(name)).findFirst();
  }

  /** The recorded membership; empty if its ConfigMap does not exist or cannot be parsed. */
  public Optional<RecordedMembership> knownMembership() {
    return membership.ifKnown().flatMap(recorded -> recorded);
  }

  /** The servers of the {@link #knownMembership}. */
  public List<ServerLine> recordedServers() {
    return knownMembership().map(RecordedMembership::servers).orElse(List.of());
  }

  /** The committed servers or, without a leader, the recorded ones. */
  public List<ServerLine> knownServers() {
    return quorum.config().ifKnown().map(QuorumConfig::servers).orElseGet(this::recordedServers);
  }

  /** The ID of the history that volumes must belong to; empty for the ensemble's first history. */
  public Optional<String> history() {
    return membership.equals(Probed.known(Optional.empty()))
        ? historyOfTemplate()
        : knownMembership().flatMap(RecordedMembership::history);
  }

  /**
   * Replaces the record of a deleted membership ConfigMap, if the voters of that history are known
   * too. If they came from the spec, the first member of an unfinished recovery would set its data
   * aside.
   */
  private Optional<String> historyOfTemplate() {
    return statefulSet(Role.VOTER)
        .flatMap(StatefulSetFacts::template)
        .flatMap(ObservedPodTemplate::history)
        .filter(_ -> quorum.isAvailable() || dataPvcs().anyMatch(DataPvcFacts::hasFormed));
  }

  /** The StatefulSet of a role; empty if it does not exist. */
  public Optional<StatefulSetFacts> statefulSet(Role role) {
    return Optional.ofNullable(statefulSets.get(role));
  }

  /**
   * The replica count of a role's StatefulSet. If the StatefulSet is being recreated or was
   * deleted, the count is derived from the remaining pods. A new StatefulSet with fewer replicas
   * would delete some of these pods before the operator has checked what they are.
   */
  public int replicas(Role role) {
    return statefulSet(role)
        .map(StatefulSetFacts::replicas)
        .orElseGet(() ->
            numbering.requiredReplicas(
                role,
                members.values().stream()
                    .filter(member -> member.pod().filter(pod -> !pod.terminating()).isPresent())
                    .map(ObservedMember::id)
                    .toList()));
  }

  /** Whether the replica count of the member's StatefulSet includes the member's pod. */
  public boolean isWithinReplicas(MemberId id) {
    return numbering.isWithinReplicas(id, replicas(id.role()));
  }

  /** Returns the member with this ID, or an empty placeholder if nothing was observed about it. */
  public ObservedMember member(MemberId id) {
    return Optional.ofNullable(members.get(id))
        .orElseGet(() ->
            new ObservedMember(
                id, Optional.empty(), Optional.empty(), Probed.unknown("the member has no pod")));
  }

  public Stream<DataPvcFacts> dataPvcs() {
    return members.values().stream().flatMap(member -> member.pvc().stream());
  }

  /** The existing pods, ordered by member ID. */
  public Stream<PodFacts> pods() {
    return members.values().stream().map(ObservedMember::pod).flatMap(Optional::stream);
  }

  /** Whether a pod rejects plaintext clients, whatever the spec now requests. */
  public boolean hasTlsOnlyMember() {
    return pods().anyMatch(pod -> pod.has(PodFacts.Flag.REJECTS_PLAINTEXT));
  }

  /** The members that the StatefulSets should run, whether or not their pods currently exist. */
  public Stream<ObservedMember> expectedMembers() {
    return statefulSets.entrySet().stream()
        .flatMap(
            set -> numbering.idsOfOrdinalRange(set.getKey(), 0, set.getValue().replicas()).stream())
        .map(this::member);
  }

  /** Whether every voter is synced and every member that should have a pod is serving. */
  public boolean isFullyHealthy() {
    return quorum.areAllVotersSynced()
        && expectedMembers().allMatch(member -> member.serving().isPresent());
  }

  /**
   * The TLS stages that new pods get from the current pod templates. StatefulSets with zero
   * replicas are ignored.
   */
  public Stream<TlsStage> templateTlsStages() {
    return templatesInUse().map(ObservedPodTemplate::tlsStage);
  }

  /** The TLS stages of all servers that run, or that the current pod templates would start. */
  public List<TlsStage> tlsStages() {
    return Stream.concat(livePods().map(PodFacts::tls), templateTlsStages()).toList();
  }

  /** Like {@link #tlsStages}, for TLS with clients. */
  public List<ClientTls> clientTlsStages() {
    return Stream.concat(
            livePods().map(PodFacts::clientTls),
            templatesInUse().map(ObservedPodTemplate::clientTls))
        .toList();
  }

  /** Whether any pod or pod template has the TLS client port. */
  public boolean servesTlsClients() {
    return clientTlsStages().stream().anyMatch(ClientTls::hasPort);
  }

  private Stream<PodFacts> livePods() {
    return pods().filter(pod -> !pod.isInTerminalPhase());
  }

  /** Like {@link #templateTlsStages}, for the authentication stages. */
  public Stream<AuthStage> templateAuthStages() {
    return templatesInUse().map(ObservedPodTemplate::authStage);
  }

  /**
   * The authentication stages of all servers that run, or that the current pod templates would
   * start.
   */
  public List<AuthStage> authStages() {
    return Stream.concat(livePods().map(facts -> facts.settings().auth()), templateAuthStages())
        .toList();
  }

  private Stream<ObservedPodTemplate> templatesInUse() {
    return statefulSets.values().stream()
        .filter(set -> set.replicas() > 0)
        .flatMap(set -> set.template().stream());
  }

  /**
   * The largest total size of all znodes that any member reports, in bytes; empty if no member
   * reports it.
   */
  public OptionalLong dataSize() {
    return members.values().stream()
        .flatMap(member -> member.serving().stream())
        .flatMap(serving -> serving.load().ifKnown().stream())
        .flatMapToLong(load -> load.dataSize().stream())
        .max();
  }

  /** The oldest ZooKeeper version that a member runs; empty if no member reports its version. */
  public Optional<ZooKeeperVersion> oldestVersion() {
    return runningVersions().min(Comparator.naturalOrder());
  }

  /** The ZooKeeper version of each member that reports one. */
  public Stream<ZooKeeperVersion> runningVersions() {
    return members.values().stream()
        .flatMap(m -> m.serving().stream())
        .flatMap(s -> ZooKeeperVersion.parse(s.version()).stream());
  }

  /**
   * The oldest running version or, if no member responds, the one that was last recorded; empty if
   * neither is known.
   */
  public Optional<ZooKeeperVersion> lastKnownVersion() {
    return oldestVersion()
        .or(() -> knownMembership().flatMap(RecordedMembership::lastRunningVersion));
  }

  /**
   * The largest {@code jute.maxbuffer} that a member was started with; empty if all use ZooKeeper's
   * default.
   */
  public OptionalLong maxJuteMaxBuffer() {
    return pods().flatMapToLong(pod -> pod.limits().juteMaxBuffer().stream()).max();
  }

  /** The stage in the membership ConfigMap, which members read when they start. */
  public AccessRulesStage recordedAccessRules() {
    return knownMembership().map(RecordedMembership::accessRules).orElse(AccessRulesStage.NONE);
  }

  /** What the membership ConfigMap records about single members. */
  public MemberRecords memberRecords() {
    return knownMembership().map(RecordedMembership::memberRecords).orElse(MemberRecords.NONE);
  }

  /** Whether the member's turn to join has not come. Its pod may be terminating or deleted. */
  public boolean isQueued(MemberId id) {
    return memberRecords().joinQueue().waitingPods().containsKey(id)
        && member(id).server().ifKnown().isEmpty();
  }

  /** Whether the member's pod was requested ahead of its turn to join, and must still wait. */
  public boolean waitsToJoin(MemberId id) {
    return isQueued(id) && isWithinReplicas(id);
  }

  /** Whether the member has been in the join queue since then. That wait counts for no deadline. */
  public boolean hasWaitedToJoinSince(MemberId id, Instant time) {
    return isQueued(id)
        || memberRecords()
            .joinQueue()
            .startTime(id)
            .filter(start -> !start.isBefore(time))
            .isPresent();
  }

  /** Returns the configuration that the pod was started with, if its ConfigMap still exists. */
  public Optional<ServerConfig> configOf(PodFacts pod) {
    return pod.settings()
        .configMap()
        .flatMap(name -> findObject("ConfigMap", name))
        .flatMap(LiveObject::serverConfig);
  }

  /**
   * Whether the server closes new connections, and may have a connection limit. It may still vote
   * and serve the clients that it has, although its pod is not ready.
   */
  public boolean mayBeFull(ObservedMember member) {
    return member.closesConnections()
        && member.pod().flatMap(this::configOf).map(ServerConfig::limitsConnections).orElse(true);
  }
}
