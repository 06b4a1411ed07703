package dev.quorate.ensemble.state;

import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The quorum state of an ensemble: the leader, the committed configuration and the synced members.
 * It is computed from what the ZooKeeper servers report, never from pod status.
 *
 * <p>A follower is synced if it reports the broadcast phase and the leader counts at least as many
 * synced followers as report that phase. Zxids cannot be used for this: after an election, a
 * follower shows the new epoch only once a write has been committed (seen on 3.8.6 and 3.9.5).
 *
 * @param leader the member that leads a majority; unknown during an election, if two members claim
 *     to lead, or if the claim cannot be confirmed
 * @param config the dynamic configuration that the leader has committed
 * @param synced voters in normal operation in the leader's epoch, including the leader
 * @param joinable members that are not in the configuration but have all of the leader's
 *     transactions; they follow without a vote and acknowledge proposals
 * @param observing configured observers that report normal operation; their own report is enough
 *     because no vote depends on it, and the leader does not count observers that are attached to a
 *     follower ({@code observerMasterPort})
 * @param external configured servers that the operator does not manage: their host name is not one
 *     of this ensemble's, and no managed member participates with their ID. Such a voter is synced
 *     only if it reports that itself and the leader counts every voter, because the leader counts a
 *     follower before it has copied the data
 * @param reportedFollowing for each unsynced voter, whether it reports that it follows a leader,
 *     which a server does only once it has all of the leader's data
 */
public record QuorumView(
    Probed<MemberId> leader,
    Probed<QuorumConfig> config,
    SortedSet<MemberId> synced,
    SortedSet<MemberId> joinable,
    SortedSet<MemberId> observing,
    SortedSet<MemberId> external,
    SortedMap<MemberId, Probed<Boolean>> reportedFollowing) {

  /**
   * The number of transactions that a leader can send to a lagging follower from memory (its {@code
   * commitLogCount}).
   */
  private static final long MAX_ZXID_LAG = 500;

  private static final int EPOCH_BITS = 32;

  /** Creates a view in which no unsynced voter has reported anything. */
  public QuorumView(
      Probed<MemberId> leader,
      Probed<QuorumConfig> config,
      SortedSet<MemberId> synced,
      SortedSet<MemberId> joinable,
      SortedSet<MemberId> observing,
      SortedSet<MemberId> external) {
    this(leader, config, synced, joinable, observing, external, Collections.emptySortedMap());
  }

  private record ServerReport(MemberId id, Serving serving) {}

  /**
   * Computes the view from the reports of the members.
   *
   * @param resourceNames identifies the managed members in the dynamic configuration
   * @param externalFollowing whether each external voter reports that it follows a leader
   */
  public static QuorumView of(
      ResourceNames resourceNames,
      Collection<ObservedMember> members,
      Map<MemberId, Probed<Boolean>> externalFollowing) {
    return of(resourceNames, members, externalFollowing, SourceEnsembleFacts.NONE);
  }

  /**
   * Computes the view during a migration, when servers of the source ensemble participate and one
   * of them may be the leader.
   */
  public static QuorumView of(
      ResourceNames resourceNames,
      Collection<ObservedMember> managedMembers,
      Map<MemberId, Probed<Boolean>> externalFollowing,
      SourceEnsembleFacts source) {
    var members =
        Stream.concat(
                managedMembers.stream(),
                source.credibleServers(resourceNames, managedMembers).stream())
            .toList();
    Map<MemberId, Probed<Boolean>> reportedFollowing = new TreeMap<>(externalFollowing);
    members.stream()
        .filter(ObservedMember::isElecting)
        .forEach(m -> reportedFollowing.put(m.id(), Probed.known(false)));
    List<ServerReport> allReports =
        members.stream()
            .flatMap(m -> m.serving().map(s -> new ServerReport(m.id(), s)).stream())
            .toList();
    List<ServerReport> serving =
        allReports.stream().filter(report -> mayBelongToEnsemble(resourceNames, report)).toList();
    return switch (findLeader(serving)) {
      case Probed.Unknown<ServerReport>(String reason) ->
          withoutLeader(reason + describeUnrelatedServers(allReports, serving));
      case Probed.Known<ServerReport>(ServerReport leader) ->
          switch (leader.serving().config()) {
            case Probed.Unknown<QuorumConfig>(String reason) ->
                leaderOnly(
                    Probed.known(leader.id()),
                    "member %s is the leader, but its dynamic configuration is unknown: %s"
                        .formatted(leader.id(), reason));
            case Probed.Known<QuorumConfig>(QuorumConfig config) ->
                withConfirmedMajority(resourceNames, leader, config, serving, reportedFollowing);
          };
    };
  }

  /** Computes the view when no external server was probed. */
  public static QuorumView of(ResourceNames resourceNames, Collection<ObservedMember> members) {
    return of(resourceNames, members, Map.of());
  }

  /**
   * The IP address of a recently deleted pod may already belong to a server of another ensemble.
   * The configuration of such a server contains none of this cluster's host names.
   */
  private static boolean mayBelongToEnsemble(ResourceNames resourceNames, ServerReport report) {
    if (!(report.serving().config() instanceof Probed.Known<QuorumConfig>(QuorumConfig config))) {
      return true;
    }
    return config.servers().stream().anyMatch(resourceNames::isManagedInAnyDomain)
        || config.servers().stream().anyMatch(resourceNames.origin()::isSourceServer);
  }

  private static String describeUnrelatedServers(
      List<ServerReport> allReports, List<ServerReport> serving) {
    return allReports.stream()
        .filter(report -> !serving.contains(report))
        .map(report ->
            "; a server of a different ensemble responds at the address of member %s"
                .formatted(report.id()))
        .collect(Collectors.joining());
  }

  private static QuorumView withoutLeader(String reason) {
    return leaderOnly(Probed.unknown(reason), reason);
  }

  private static QuorumView leaderOnly(Probed<MemberId> leader, String reason) {
    SortedSet<MemberId> none = Collections.emptySortedSet();
    return new QuorumView(leader, Probed.unknown(reason), none, none, none, none);
  }

  private static QuorumView withConfirmedMajority(
      ResourceNames resourceNames,
      ServerReport leader,
      QuorumConfig config,
      List<ServerReport> serving,
      Map<MemberId, Probed<Boolean>> reportedFollowing) {
    long followers =
        lacksFollowerCount(leader)
            ? countFollowingVoters(config, serving)
            : countVotingFollowers(leader.serving());
    if (followers + 1 < config.majority()) {
      return withoutLeader(
          ("member %s reports that it is the leader with %d synced"
                  + " followers, which is not a majority of %d voters")
              .formatted(leader.id(), followers, config.voters().size()));
    }
    List<ServerReport> broadcastFollowers =
        serving.stream().filter(c -> isInBroadcast(c, ServerMode.FOLLOWER)).toList();
    List<MemberId> synced = new ArrayList<>(List.of(leader.id()));
    synced.addAll(
        idsIfWithinCount(
            followers,
            broadcastFollowers.stream().filter(c -> config.voters().contains(c.id())).toList()));
    List<MemberId> joinable =
        idsIfWithinCount(
            countNonVotingFollowers(leader.serving()),
            broadcastFollowers.stream()
                .filter(c -> config.server(c.id()).isEmpty())
                .filter(c -> isCaughtUp(c.serving(), leader.serving()))
                .toList());
    List<MemberId> observing =
        serving.stream()
            .filter(c -> config.observers().contains(c.id()))
            .filter(c -> isInBroadcast(c, ServerMode.OBSERVER))
            .map(ServerReport::id)
            .toList();
    List<MemberId> external = findExternalServers(resourceNames, config, serving);
    if (followers + 1 == config.voters().size()) {
      external.stream()
          .filter(config.voters()::contains)
          .filter(id -> Probed.known(true).equals(reportedFollowing.get(id)))
          .forEach(synced::add);
    }
    SortedMap<MemberId, Probed<Boolean>> unsyncedFollowing = new TreeMap<>(reportedFollowing);
    unsyncedFollowing.keySet().retainAll(config.voters());
    unsyncedFollowing.keySet().removeAll(synced);
    return new QuorumView(
        Probed.known(leader.id()),
        Probed.known(config),
        sorted(synced),
        sorted(joinable),
        sorted(observing),
        sorted(external),
        Collections.unmodifiableSortedMap(unsyncedFollowing));
  }

  /**
   * Whether the leader is a member that is being adopted and does not answer {@code mntr}. A
   * session has already shown that it commits writes.
   */
  private static boolean lacksFollowerCount(ServerReport leader) {
    return leader.serving().sync().equals(Probed.known(ServerFacts.Sync.ASSUMED_FROM_SERVING));
  }

  private static long countFollowingVoters(QuorumConfig config, List<ServerReport> serving) {
    return serving.stream()
        .filter(c -> isInBroadcast(c, ServerMode.FOLLOWER) && config.voters().contains(c.id()))
        .count();
  }

  private static SortedSet<MemberId> sorted(Collection<MemberId> ids) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(ids));
  }

  private static List<MemberId> findExternalServers(
      ResourceNames resourceNames, QuorumConfig config, List<ServerReport> serving) {
    Set<MemberId> participating =
        serving.stream()
            .filter(c ->
                Stream.of(ServerMode.LEADER, ServerMode.FOLLOWER, ServerMode.OBSERVER)
                    .anyMatch(mode -> isInBroadcast(c, mode)))
            .map(ServerReport::id)
            .collect(Collectors.toSet());
    return config.servers().stream()
        .filter(server -> !resourceNames.isManaged(server))
        .filter(server ->
            !participating.contains(server.id()) || resourceNames.origin().isSourceServer(server))
        .map(ServerLine::id)
        .toList();
  }

  private static boolean isInBroadcast(ServerReport report, ServerMode mode) {
    return report.serving().mode() == mode && report.serving().isInBroadcast();
  }

  /**
   * Returns no IDs if more servers report that they follow than the leader counts, because one of
   * the reports must be wrong.
   */
  private static List<MemberId> idsIfWithinCount(long leaderCount, List<ServerReport> reports) {
    return reports.size() <= leaderCount
        ? reports.stream().map(ServerReport::id).toList()
        : List.of();
  }

  /**
   * Whether the follower is in the leader's epoch and close behind it, or nothing has been written
   * in that epoch yet.
   */
  private static boolean isCaughtUp(Serving follower, Serving leader) {
    boolean nothingWrittenYet = leader.zxid() << EPOCH_BITS == 0;
    boolean sameEpoch = leader.epoch() == follower.epoch();
    return nothingWrittenYet || (sameEpoch && leader.zxid() - follower.zxid() <= MAX_ZXID_LAG);
  }

  private static long countNonVotingFollowers(Serving leader) {
    return leader.sync().ifKnown().map(s -> s.syncedNonVotingFollowers().orElse(0)).orElse(0L);
  }

  private static Probed<ServerReport> findLeader(List<ServerReport> serving) {
    List<ServerReport> leaders =
        serving.stream().filter(c -> c.serving().mode() == ServerMode.LEADER).toList();
    return switch (leaders.size()) {
      case 0 -> Probed.unknown("no member reports that it is the leader");
      case 1 ->
          leaders.getFirst().serving().sync().ifKnown().isPresent()
              ? Probed.known(leaders.getFirst())
              : Probed.unknown(
                  "member %s reports that it is the leader, but does not report its followers"
                      .formatted(leaders.getFirst().id()));
      default ->
          Probed.unknown(
              "members %s each report that they are the leader"
                  .formatted(leaders.stream().map(ServerReport::id).toList()));
    };
  }

  public static long countVotingFollowers(Serving leader) {
    return leader
        .sync()
        .ifKnown()
        .map(s -> s.syncedFollowers().orElse(0) - s.syncedNonVotingFollowers().orElse(0))
        .orElse(0L);
  }

  /** Whether a member reports that it leads, and its follower count confirms a majority. */
  public boolean isAvailable() {
    return leader.ifKnown().isPresent() && config.ifKnown().isPresent();
  }

  /**
   * Whether writes can be committed, as far as can be observed. False if so many voters report that
   * they are not serving that the followers counted by the leader must still be copying its data.
   */
  public boolean canCommitWrites() {
    long notServing =
        reportedFollowing.values().stream().filter(Probed.known(false)::equals).count();
    return isAvailable()
        && config.ifKnown().filter(c -> c.voters().size() - notServing >= c.majority()).isPresent();
  }

  /** Whether a majority is synced. External voters count, because they may not answer probes. */
  public boolean hasSyncedMajority() {
    long missing = unsyncedVoters().stream().filter(id -> !external.contains(id)).count();
    return config.ifKnown().filter(c -> c.voters().size() - missing >= c.majority()).isPresent();
  }

  /** Whether the member is synced with the leader, as a voter or as an observer. */
  public boolean isSyncedOrObserving(MemberId id) {
    return synced.contains(id) || observing.contains(id);
  }

  /**
   * The voters of the committed configuration that are not synced; empty if the configuration is
   * unknown.
   */
  public SortedSet<MemberId> unsyncedVoters() {
    SortedSet<MemberId> voters =
        new TreeSet<>(config.ifKnown().map(QuorumConfig::voters).orElse(new TreeSet<>()));
    voters.removeAll(synced);
    return voters;
  }

  /** How many synced voters the ensemble can lose and still commit writes; 0 if unknown. */
  public int tolerableFailures() {
    return config.ifKnown().map(c -> Math.max(0, synced.size() - c.majority())).orElse(0);
  }

  /**
   * Whether the ensemble has exactly two voters and no external servers. It then tolerates no
   * failure.
   */
  public boolean hasTwoManagedVoters() {
    return external.isEmpty() && config.ifKnown().filter(c -> c.voters().size() == 2).isPresent();
  }

  /** The server lines of the voters that the operator does not manage. */
  public List<ServerLine> externalVoters() {
    return config.ifKnown().stream()
        .flatMap(c -> c.servers().stream().filter(s -> c.voters().contains(s.id())))
        .filter(server -> external.contains(server.id()))
        .toList();
  }

  /** The external voters that are not known to have all data. */
  public SortedSet<MemberId> unsyncedExternalVoters() {
    SortedSet<MemberId> voters = unsyncedVoters();
    voters.retainAll(external);
    return voters;
  }

  /** Whether every voter of the committed configuration is synced; false when unknown. */
  public boolean areAllVotersSynced() {
    return config.ifKnown().isPresent() && unsyncedVoters().isEmpty();
  }

  /**
   * The leader, or empty if it is unknown. Use this only where an unknown leader and no leader lead
   * to the same decision.
   */
  public Optional<MemberId> knownLeader() {
    return leader.ifKnown();
  }
}
