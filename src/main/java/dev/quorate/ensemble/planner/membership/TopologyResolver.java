package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.planner.auth.NextAuthStage;
import dev.quorate.ensemble.planner.recovery.NewHistoryProgress;
import dev.quorate.ensemble.planner.tls.NextClientTls;
import dev.quorate.ensemble.planner.tls.NextTlsStage;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.health.AccessRulesCheck;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.state.health.MemberTlsWait;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.ensemble.state.health.PinnedVersion;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Computes the {@link Topology} from which the Kubernetes objects are rendered, above all the list
 * of members. That list is the committed configuration if a leader is reachable, and otherwise the
 * recorded membership. The spec is used only for an ensemble that never had members, because a list
 * rendered from the spec would revert membership changes.
 */
public final class TopologyResolver {
  private TopologyResolver() {}

  /**
   * Returns empty if the recorded membership exists but cannot be read, because unknown is unsafe
   * (invariant I2).
   */
  public static Optional<Topology> resolve(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    return resolve(ensemble, state, formationState, state.memberRecords());
  }

  /** Resolves the topology with updated records. A restore or recovery ends every quarantine. */
  public static Optional<Topology> resolve(
      Ensemble ensemble,
      ObservedState state,
      FormationState formationState,
      MemberRecords updated) {
    var records =
        NewHistoryProgress.findReadyToStart(ensemble, state).isPresent()
            ? new MemberRecords(
                MemberRecords.NONE.quarantine(), updated.spread(), updated.joinQueue())
            : updated;
    var accessRules = new AccessRulesCheck(ensemble, state).nextStage();
    return resolveServers(ensemble, state, formationState)
        .map(servers -> buildTopology(servers, ensemble, state, formationState, records))
        .map(topology -> topology.advanceAccessRules(accessRules));
  }

  private static Topology buildTopology(
      List<ServerLine> servers,
      Ensemble ensemble,
      ObservedState state,
      FormationState formationState,
      MemberRecords records) {
    var initialVoters = new InitialVoters(ensemble, state, formationState);
    int voters =
        initialVoters.areOutdated() && !initialVoters.mayChangeNow()
            ? state.replicas(Role.VOTER)
            : replicas(Role.VOTER, servers, ensemble, state);
    var addresses = VoterAddresses.of(ensemble, state);
    boolean asksIfEmpty = needsEmptyConfirmation(ensemble, state, formationState);
    // A waiting pod could neither confirm that it is empty, nor take part in a bootstrap.
    var joinQueue =
        asksIfEmpty || !formationState.isFormed()
            ? JoinQueue.EMPTY
            : JoinQueueSteps.prune(
                records.joinQueue(), ensemble, state, managedIds(servers, ensemble));
    return new Topology(
        voters,
        replicas(Role.OBSERVER, servers, ensemble, state),
        servers,
        formationState.isFormed(),
        maxUnavailable(ensemble, state),
        addresses,
        security(ensemble, state),
        new Topology.StoredData(
            // A member that bootstraps records no history, and would discard its data at its next
            // start.
            state.history().filter(_ -> formationState.isFormed()),
            NewHistoryProgress.isRestoring(ensemble, state),
            NewHistoryProgress.awaitsSecondVoterOfNewEnsemble(ensemble, state, formationState),
            new PinnedVersion(state, ensemble.names()).previousOf(ensemble.version()),
            state.lastKnownVersion(),
            asksIfEmpty,
            records.with(joinQueue)),
        VoterAddresses.podDnsMode(ensemble, state, voters, addresses.keySet()));
  }

  private static Security security(Ensemble ensemble, ObservedState state) {
    var tls = NextTlsStage.of(ensemble, state);
    var clientTls = tls.usesTls() ? NextClientTls.of(ensemble, state) : ClientTls.NONE;
    var wait = new MemberTlsWait(ensemble, state);
    return new Security(tls, clientTls, NextAuthStage.of(ensemble, state), Set.of())
        .with(
            Security.Flag.SERVER_CERTIFICATE,
            clientTls.hasPort() && hasServerCertificate(ensemble, state))
        .with(Security.Flag.TRUST_STORE, state.tls().clientSecret().requiresTrustStore())
        .with(Security.Flag.ADMIN_ON_LOOPBACK, AdminAddressDefault.isLoopback(state))
        .with(Security.Flag.TLS_ONLY_MEMBER, state.hasTlsOnlyMember())
        .with(
            Security.Flag.CLIENT_TLS_INCOMPLETE,
            clientTls.hasPort()
                && !state.clientTlsStages().stream().allMatch(ClientTls.OPEN::equals))
        .with(Security.Flag.AWAITS_RESTART_FOR_TLS, wait.awaitsRestart())
        .with(Security.Flag.SKIPS_TLS_STAGES, wait.skipsStages())
        .with(
            Security.Flag.KEEPS_CLIENT_CAS,
            clientTls == ClientTls.CLOSING && state.auth().hasClientCas());
  }

  /**
   * Three steps rely on members being empty: giving up the ephemeral data, deleting the pods of the
   * lost ensemble, and starting a recovery beside running pods.
   */
  private static boolean needsEmptyConfirmation(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    if (!ensemble.hasEphemeralStorage() || state.quorum().isAvailable()) {
      return false;
    }
    if (!formationState.isFormed()) {
      return state.members().values().stream()
          .anyMatch(member -> EphemeralData.waitsForLostEnsemble(state, member));
    }
    return EphemeralData.seemsLost(ensemble, state)
        || NewHistoryProgress.findRequested(ensemble, state)
            .filter(request -> request.backup().isEmpty())
            .isPresent();
  }

  /** A pod does not start if it mounts a certificate that does not exist. */
  private static boolean hasServerCertificate(Ensemble ensemble, ObservedState state) {
    var tls = state.tls();
    if (ensemble.tls().isEmpty()) {
      // Clients may trust only that certificate until they have left TLS.
      return tls.presentsExternalCertificate();
    }
    return ensemble.tls().flatMap(TlsSettings::certificate).isPresent()
        && (tls.memberCertificate().isEmpty() || tls.serverCertificate().isPresent());
  }

  private static Optional<List<ServerLine>> resolveServers(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    var committed = state.quorum().config().ifKnown();
    if (committed.isPresent()) {
      return committed.map(config -> withJoiners(config, ensemble, state));
    }
    return switch (state.membership()) {
      case Probed.Unknown<Optional<RecordedMembership>> _ -> Optional.empty();
      case Probed.Known<Optional<RecordedMembership>>(var recorded) ->
          recorded
              .map(RecordedMembership::servers)
              .filter(Predicate.not(List::isEmpty))
              .filter(_ -> !new InitialVoters(ensemble, state, formationState).mayChangeNow())
              .or(() -> Optional.of(initialServers(ensemble, state, formationState)));
    };
  }

  private static List<ServerLine> initialServers(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    SortedSet<MemberId> voters =
        formationState.recordedVoters().isEmpty()
            ? initialVoters(ensemble, state, formationState)
            : formationState.recordedVoters();
    return voters.stream()
        .map(id -> ensemble.names().serverLine(id, initialRole(state, formationState, id)))
        .map(line ->
            canOmitPlaintextPort(ensemble, formationState) ? line.withoutClientPorts() : line)
        .toList();
  }

  /**
   * A server opens the client port in its server line, and clients learn the port from that line.
   * Only an ensemble that no client has used yet can therefore omit it.
   */
  private static boolean canOmitPlaintextPort(Ensemble ensemble, FormationState formationState) {
    return !formationState.isFormed()
        && ensemble.tls().filter(TlsSettings::required).isPresent()
        && ensemble.version().compareTo(ZooKeeperVersion.V3_10) >= 0;
  }

  /**
   * If the membership ConfigMap is lost before the operator has seen a quorum, members may already
   * have started with the lost list, whatever the spec says now. Two different lists could each
   * form a quorum. The lost list is therefore read from the PVCs, which record it once the
   * bootstrap is allowed. Without that record, it had one voter for each replica of the
   * StatefulSet.
   */
  private static SortedSet<MemberId> initialVoters(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    if (!formationState.isFormed() && ensemble.requests().restore().isPresent()) {
      return new InitialVoters(ensemble, state, formationState).desired();
    }
    var bootstrapVoters = findBootstrapVoters(state);
    if (bootstrapVoters.isPresent()) {
      return bootstrapVoters.get();
    }
    if (formationState.isFormed() || state.statefulSet(Role.VOTER).isEmpty()) {
      return ensemble.voterIds();
    }
    int replicas = state.replicas(Role.VOTER);
    int size = replicas > 0 ? replicas : Math.max(ensemble.voters(), replicasBeforeStop(state));
    return new TreeSet<>(state.numbering().idsOfOrdinalRange(Role.VOTER, 0, size));
  }

  /** Pods that {@link InitialVoters} is stopping may still start with the lost list. */
  private static int replicasBeforeStop(ObservedState state) {
    var withPods =
        state.members().values().stream()
            .filter(member -> member.pod().isPresent())
            .map(ObservedMember::id)
            .toList();
    return state.numbering().requiredReplicas(Role.VOTER, withPods);
  }

  private static Optional<SortedSet<MemberId>> findBootstrapVoters(ObservedState state) {
    return state
        .dataPvcs()
        .filter(
            pvc -> !pvc.hasFormed() && !pvc.beingDeleted() && !pvc.records().members().isEmpty())
        .map(facts -> facts.records().members())
        .max(Comparator.comparingInt(Set::size));
  }

  /**
   * Returns observer for a member that was about to get its vote: the newest record names it, but
   * its own PVC has no record of a vote or says that it had left. It had synced, and its promotion
   * may have been proposed. As a joining member it keeps that data. If the data were set aside, the
   * others would wait for a vote that no member can cast (invariant I7).
   */
  private static Role initialRole(ObservedState state, FormationState formationState, MemberId id) {
    boolean wasJoining =
        state
            .member(id)
            .pvc()
            .filter(pvc ->
                pvc.records().leftVersion().isPresent()
                    || (formationState.recordedVoters().contains(id) && !pvc.hasFormed()))
            .isPresent();
    return wasJoining ? Role.OBSERVER : Role.VOTER;
  }

  private static List<ServerLine> withJoiners(
      QuorumConfig committed, Ensemble ensemble, ObservedState state) {
    List<ServerLine> servers = new ArrayList<>(committed.servers());
    servers.replaceAll(ensemble.names()::withFullHostName);
    servers.addAll(JoiningMembers.of(committed, ensemble, state));
    return servers;
  }

  /**
   * Keeps the live replica count where possible. Only a rule that has made all safety checks scales
   * a StatefulSet.
   */
  private static int replicas(
      Role role, List<ServerLine> servers, Ensemble ensemble, ObservedState state) {
    int liveReplicas = state.replicas(role);
    // Do not recreate members that were stopped on purpose.
    return ensemble.requests().stopped() || NewHistoryProgress.keepsMembersStopped(ensemble, state)
        ? liveReplicas
        : Math.max(
            state.numbering().requiredReplicas(role, managedIds(servers, ensemble)), liveReplicas);
  }

  /** An unmanaged server has no pod, whatever its ID is. */
  private static List<MemberId> managedIds(List<ServerLine> servers, Ensemble ensemble) {
    return servers.stream().filter(ensemble.names()::isManaged).map(ServerLine::id).toList();
  }

  /**
   * Allows one eviction only while writes commit, the quorum survives the loss of a voter, no
   * member is joining, and Kubernetes counts every unsynced voter as unavailable. A ready pod with
   * an unsynced server would count as healthy. The planner lowers the value when it actually
   * removes a voter, so that a removal that is only waiting does not block node drains.
   */
  private static int maxUnavailable(Ensemble ensemble, ObservedState state) {
    if (isStopped(ensemble, state)) {
      return 1;
    }
    QuorumView quorum = state.quorum();
    boolean joining =
        quorum
            .config()
            .ifKnown()
            .map(config -> MembershipDiff.of(Role.VOTER, config, ensemble).hasNewPods(state))
            .orElse(false);
    if (joining || quorum.hasTwoManagedVoters() || onlyVoterLosesPvc(state)) {
      return 0;
    }
    boolean unsyncedAreUnready =
        quorum.unsyncedVoters().stream()
            .allMatch(id -> id.isInRangeOf(Role.VOTER) && !isReady(state, id));
    return quorum.isAvailable() && unsyncedAreUnready && managedVotersKeepQuorum(quorum) ? 1 : 0;
  }

  /**
   * A stopped ensemble has no pod to protect, and AKS rejects upgrades while any PDB has
   * maxUnavailable 0.
   */
  private static boolean isStopped(Ensemble ensemble, ObservedState state) {
    return ensemble.requests().stopped()
        && state.replicas(Role.VOTER) == 0
        && state.pods().findAny().isEmpty();
  }

  /** The only voter may be evicted, unless that would delete the only copy of the data. */
  private static boolean onlyVoterLosesPvc(ObservedState state) {
    return state
        .quorum()
        .config()
        .ifKnown()
        .filter(config -> config.voters().size() == 1)
        .filter(config -> state.member(config.voters().first()).losesPvcWithPod())
        .isPresent();
  }

  /** The PDB does not cover unmanaged voters, so the quorum must not depend on them. */
  private static boolean managedVotersKeepQuorum(QuorumView quorum) {
    var config = quorum.config().ifKnown().orElseThrow();
    long managedVoters =
        config.voters().stream().filter(id -> !quorum.external().contains(id)).count();
    return managedVoters == config.voters().size() || managedVoters - 1 >= config.majority();
  }

  private static boolean isReady(ObservedState state, MemberId id) {
    return state
        .member(id)
        .pod()
        .filter(pod -> PodReadiness.isStablyReady(pod, state.now()))
        .isPresent();
  }
}
