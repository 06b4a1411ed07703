package dev.quorate.planner.membership;

import dev.quorate.facts.ObservedState;
import dev.quorate.facts.Probed;
import dev.quorate.facts.QuorumView;
import dev.quorate.facts.RecordedMembership;
import dev.quorate.facts.TlsFacts.TrustStore;
import dev.quorate.health.Formation;
import dev.quorate.health.PodReadiness;
import dev.quorate.health.RoleChange;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MemberId;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.model.Tls;
import dev.quorate.model.Topology;
import dev.quorate.model.ZooKeeperVersion;
import dev.quorate.planner.tls.NextTlsStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Who is listed as a member? The committed configuration when a leader can be asked, else what was
 * recorded, and the specification only for an ensemble that never had a member (a list that is
 * rendered from the specification reverts a membership).
 */
public final class TopologyDecision {
  private TopologyDecision() {}

  /** Empty when the recorded list exists but cannot be read: unknown is unsafe (I2). */
  public static Optional<Topology> decide(
      Ensemble ensemble, ObservedState state, Formation formation) {
    return servers(ensemble, state, formation)
        .map(servers -> topology(servers, ensemble, state, formation));
  }

  private static Topology topology(
      List<ServerLine> servers, Ensemble ensemble, ObservedState state, Formation formation) {
    int voters = replicas(Role.VOTER, servers, ensemble, state);
    var addresses = VoterAddresses.of(ensemble, state);
    return new Topology(
        voters,
        replicas(Role.OBSERVER, servers, ensemble, state),
        servers,
        formation.isFormed(),
        maxUnavailable(ensemble, state),
        addresses,
        NextTlsStage.of(ensemble, state),
        hasServerCertificate(ensemble, state),
        state.tls().trustStore() == TrustStore.PRESENT,
        state.history(),
        HistoryChange.isRestoring(ensemble, state),
        FirstAdminAddress.isLoopback(state),
        state.lastVersion(),
        VoterAddresses.podNames(ensemble, state, voters, addresses.keySet()));
  }

  /** Pods that mount what is not there do not start. */
  private static boolean hasServerCertificate(Ensemble ensemble, ObservedState state) {
    var tls = state.tls();
    return ensemble.tls().flatMap(Tls::certificate).isPresent()
        && (tls.member().isEmpty() || tls.server().isPresent());
  }

  private static Optional<List<ServerLine>> servers(
      Ensemble ensemble, ObservedState state, Formation formation) {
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
              .or(() -> Optional.of(firstList(ensemble, state, formation)));
    };
  }

  private static List<ServerLine> firstList(
      Ensemble ensemble, ObservedState state, Formation formation) {
    SortedSet<MemberId> voters =
        formation.recordedVoters().isEmpty()
            ? firstVoters(ensemble, formation)
            : formation.recordedVoters();
    return voters.stream()
        .map(id -> ensemble.names().serverLine(id, roleInFirstList(state, formation, id)))
        .map(line -> needsNoPlaintext(ensemble, formation) ? line.withoutClientPorts() : line)
        .toList();
  }

  /**
   * A server opens the port that its line names, and clients learn it there. So only an ensemble
   * that nobody has known yet can do without.
   */
  private static boolean needsNoPlaintext(Ensemble ensemble, Formation formation) {
    return !formation.isFormed()
        && ensemble.tls().filter(Tls::required).isPresent()
        && ensemble.version().compareTo(ZooKeeperVersion.V3_10) >= 0;
  }

  /** One alone begins with a backup: the others could win with nothing, and copy it instead. */
  private static SortedSet<MemberId> firstVoters(Ensemble ensemble, Formation formation) {
    return ensemble.restore().isPresent() && !formation.isFormed()
        ? new TreeSet<>(Set.of(ensemble.voterIds().first()))
        : ensemble.voterIds();
  }

  /**
   * Its own volume does not say that it had a vote, or says that it had left, and the newest record
   * that it got its vote next: it had copied the leader's data, and its vote may have been
   * proposed. Listed as one that joins it keeps that data; set aside, the others would wait for a
   * vote that nobody can give any more (I7).
   */
  private static Role roleInFirstList(ObservedState state, Formation formation, MemberId id) {
    boolean wasNext =
        state
            .member(id)
            .claim()
            .filter(claim ->
                claim.leftVersion().isPresent()
                    || (formation.recordedVoters().contains(id) && !claim.hasFormed()))
            .isPresent();
    return wasNext ? Role.OBSERVER : Role.VOTER;
  }

  private static List<ServerLine> withJoiners(
      QuorumConfig committed, Ensemble ensemble, ObservedState state) {
    List<ServerLine> servers = new ArrayList<>(committed.servers());
    servers.addAll(Joiners.of(committed, ensemble, state));
    return servers;
  }

  /** Pods come and go by a rule that has looked at everything else, never in passing. */
  private static int replicas(
      Role role, List<ServerLine> servers, Ensemble ensemble, ObservedState state) {
    int live = state.replicas(role);
    // While members are stopped, nobody brings them back.
    return ensemble.stopped() || HistoryChange.pending(ensemble, state).isPresent()
        ? live
        : Math.max(state.numbering().podsFor(role, ours(servers, ensemble)), live);
  }

  /** A server that somebody else listed has no pod, whatever its id. */
  private static List<MemberId> ours(List<ServerLine> servers, Ensemble ensemble) {
    return servers.stream().filter(ensemble.names()::isOurs).map(ServerLine::id).toList();
  }

  /**
   * One voter may be evicted while writes commit, the others can do without it, no member comes,
   * and every voter that is missing is one that Kubernetes counts itself. A pod that is ready
   * although its server is not synced would be counted as there. When a voter leaves, the planner
   * lowers it: a removal that only waits keeps no node from being drained.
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
            .map(config -> RoleChange.of(Role.VOTER, config, ensemble).isJoining(state))
            .orElse(false);
    if (joining || quorum.isPair()) {
      return 0;
    }
    boolean counted =
        quorum.unsynced().stream().allMatch(id -> id.isOurs(Role.VOTER) && !isReady(state, id));
    return quorum.isAvailable() && counted && oursSuffice(quorum) ? 1 : 0;
  }

  /** There is no pod to protect, and AKS rejects upgrades while any PDB has maxUnavailable 0. */
  private static boolean isStopped(Ensemble ensemble, ObservedState state) {
    return ensemble.stopped()
        && state.replicas(Role.VOTER) == 0
        && state.pods().findAny().isEmpty();
  }

  /** Kubernetes knows nothing of voters that are not ours, so none of them is relied on. */
  private static boolean oursSuffice(QuorumView quorum) {
    var config = quorum.config().ifKnown().orElseThrow();
    long ours = config.voters().stream().filter(id -> !quorum.foreign().contains(id)).count();
    return ours == config.voters().size() || ours - 1 >= config.majority();
  }

  private static boolean isReady(ObservedState state, MemberId id) {
    return state.member(id).pod().filter(pod -> PodReadiness.holds(pod, state.now())).isPresent();
  }
}
