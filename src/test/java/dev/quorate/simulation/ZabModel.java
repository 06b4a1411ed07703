package dev.quorate.simulation;

import dev.quorate.simulation.Disk.Proposal;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.ReconfigRequest;
import dev.quorate.simulation.SimState.Term;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A model of ZooKeeper's ZAB protocol, as far as membership changes depend on it. Each method is
 * one event in an ensemble, and {@link Transitions} chooses among the possible ones.
 */
final class ZabModel {
  private ZabModel() {}

  // Elections

  /**
   * Returns the members that could win an election now. The newest configuration on any volume in
   * the group determines the voters, and a server without a database is ignored. The newest epoch
   * wins, then the longest history, then the highest ID. A quorum need not wait for the others, so
   * any member that is ahead of a majority can win.
   */
  static MemberBitSet possibleWinners(SimState simState, MemberBitSet group) {
    return electing(simState, group)
        .and(newestConfigOnDisk(simState, group).voters())
        .where(i -> canLead(simState, i) && canWin(simState, group, i));
  }

  private static MemberBitSet electing(SimState simState, MemberBitSet group) {
    var looking = simState.inMode(Mode.LOOKING).or(simState.inMode(Mode.JOINING));
    return group.and(looking).and(simState.membersWhere(m -> m.disk().hasDatabase()));
  }

  /** A winner that cannot lead loses its followers again. */
  private static boolean canLead(SimState simState, int winner) {
    return simState
        .member(winner)
        .pod()
        .filter(pod -> SimTemplate.settings(pod.template()) == SimTemplate.FOLLOWERS_ONLY)
        .isEmpty();
  }

  /** A new membership that the winner knows of needs a majority as well. */
  private static boolean canWin(SimState simState, MemberBitSet group, int winner) {
    MemberBitSet supporters = supporters(simState, group, winner);
    return supporters.isMajorityOf(newestConfigOnDisk(simState, group).voters())
        && supporters.isMajorityOf(newestKnownConfig(simState, winner).voters());
  }

  /**
   * A voter supports only a candidate that is ahead of it. A proposed voter supports any candidate.
   * Votes are not forwarded, so across a partition a voter neither reaches the candidate nor counts
   * the other's vote.
   */
  private static MemberBitSet supporters(SimState simState, MemberBitSet group, int winner) {
    MemberBitSet voters = newestConfigOnDisk(simState, group).voters();
    MemberBitSet proposed = newestKnownConfig(simState, winner).voters().minus(voters);
    MemberBitSet electing = electing(simState, group);
    MemberBitSet willing =
        electing
            .and(voters)
            .where(i -> isAhead(simState, winner, i))
            .or(electing.and(proposed))
            .with(winner);
    return willing.where(
        i -> i == winner || seesLeaderAndQuorum(simState, i, winner, willing, voters));
  }

  /** A server follows a leader only after a majority has told it about that leader. */
  static boolean seesLeaderAndQuorum(
      SimState simState, int ordinal, int leader, MemberBitSet agreeing, MemberBitSet voters) {
    var unreachable = simState.unreachableFrom(ordinal);
    return unreachable.isEmpty()
        || (!unreachable.contains(leader) && agreeing.minus(unreachable).isMajorityOf(voters));
  }

  private static boolean isAhead(SimState simState, int one, int other) {
    long first = simState.member(one).disk().electionRank();
    long second = simState.member(other).disk().electionRank();
    return first > second || (first == second && one > other);
  }

  /** Returns the newest membership in a server's history, committed or not. */
  private static VoterConfig newestKnownConfig(SimState simState, int ordinal) {
    Disk disk = simState.member(ordinal).disk();
    VoterConfig known =
        disk.transactions() >= simState.committed().transactionIndex()
            ? disk.config().newer(simState.committed())
            : disk.config();
    return disk.uncommitted().flatMap(Proposal::voterConfig).orElse(known);
  }

  private static VoterConfig newestConfigOnDisk(SimState simState, MemberBitSet group) {
    return group
        .and(simState.inMode(Mode.LOOKING))
        .ordinals()
        .mapToObj(i -> simState.member(i).disk().config())
        .reduce(VoterConfig.NONE, VoterConfig::newer);
  }

  /** The winner commits its history, and its supporters follow it. */
  static SimState elect(SimState simState, MemberBitSet group, int winner) {
    MemberBitSet supporters = supporters(simState, group, winner);
    Disk disk = simState.member(winner).disk();
    int epoch = simState.term().epoch() + 1;
    VoterConfig known = newestKnownConfig(simState, winner);
    SimState next = simState.withTerm(new Term(epoch, simState.history()));
    Disk leaderDisk = disk.withEpoch(epoch);
    if (disk.uncommitted().isPresent()) {
      next = next.withCommitted(next.committed().newer(known), next.history() + 1);
      leaderDisk = leaderDisk.afterCommit(disk.transactions() + 1, known);
    } else {
      next = next.withCommitted(next.committed().newer(known), next.history());
      leaderDisk = leaderDisk.afterCommit(disk.transactions(), known);
    }
    Disk now = leaderDisk;
    next =
        next.change(supporters, m -> m.with(m.disk().syncedWith(now)).withMode(Mode.FOLLOWING))
            .change(winner, m -> m.with(now).withMode(Mode.LEADING));
    return stepDownWithoutQuorum(next);
  }

  /** A leader steps down if it is not a voter or has no majority. */
  static SimState stepDownWithoutQuorum(SimState simState) {
    var leader = simState.leader();
    if (leader.isPresent()) {
      MemberBitSet voters = simState.member(leader.getAsInt()).disk().config().voters();
      if (voters.contains(leader.getAsInt()) && simState.synced().isMajorityOf(voters)) {
        return simState;
      }
    }
    return simState.synced().isEmpty()
        ? simState
        : simState.change(simState.synced(), m -> m.withMode(Mode.LOOKING));
  }

  // Connectivity

  /**
   * Returns all servers that a server can reach, including itself. Two servers are connected if
   * either has the other in its configuration.
   */
  static MemberBitSet reachableGroup(SimState simState, int ordinal) {
    MemberBitSet running =
        simState.membersWhere(m -> m.mode() != Mode.DOWN && m.mode() != Mode.DEPOSED);
    MemberBitSet group = MemberBitSet.only(ordinal);
    while (true) {
      MemberBitSet known = group;
      MemberBitSet next =
          running.where(i ->
              known.contains(i)
                  || !contacts(simState, i).and(known).isEmpty()
                  || !known.where(k -> contacts(simState, k).contains(i)).isEmpty());
      if (next.equals(group)) {
        return group;
      }
      group = next;
    }
  }

  private static MemberBitSet contacts(SimState simState, int ordinal) {
    return simState.member(ordinal).mode() == Mode.JOINING
        ? simState.membership().map(SimState.MembershipRecord::all).orElse(MemberBitSet.NONE)
        : simState.member(ordinal).disk().config().voters();
  }

  // Events with a leader

  /** A server syncs with the leader and follows it, with or without a vote. */
  static SimState syncWithLeader(SimState simState, int ordinal) {
    Disk leader = simState.member(simState.leader().orElseThrow()).disk();
    return simState.change(
        ordinal, m -> m.with(m.disk().syncedWith(leader)).withMode(Mode.FOLLOWING));
  }

  /**
   * Returns the smallest set that commits a proposal: the leader and enough followers for all given
   * majorities, starting from the lowest or the highest ID.
   */
  static MemberBitSet minimalAckSet(
      SimState simState, boolean lowestAckFirst, MemberBitSet... majorities) {
    MemberBitSet reached = simState.inMode(Mode.LEADING);
    int memberCount = simState.members().size();
    for (int n = 0; n < memberCount; n++) {
      int i = lowestAckFirst ? n : memberCount - 1 - n;
      if (isMajorityOfAll(reached, majorities)) {
        return reached;
      }
      reached = simState.synced().contains(i) ? reached.with(i) : reached;
    }
    return reached;
  }

  private static boolean isMajorityOfAll(MemberBitSet reached, MemberBitSet... majorities) {
    return IntStream.range(0, majorities.length).allMatch(i -> reached.isMajorityOf(majorities[i]));
  }

  /**
   * Commits a write that the given members, including a majority of the voters, have acknowledged.
   */
  static SimState commitWrite(SimState simState, MemberBitSet reached) {
    int history = simState.history() + 1;
    VoterConfig known = simState.member(simState.leader().orElseThrow()).disk().config();
    return simState
        .withCommitted(simState.committed(), history)
        .change(reached, m -> m.with(m.disk().afterCommit(history, known)));
  }

  /** ZooKeeper's response to a reconfiguration request. */
  enum Answer {
    ACCEPTED,
    NO_LEADER,
    BAD_VERSION,
    NO_QUORUM
  }

  /** The joining member need not be running: a synced majority of the new voters is enough. */
  static Answer answer(SimState simState, ReconfigRequest reconfigRequest) {
    if (simState.leader().isEmpty()) {
      return Answer.NO_LEADER;
    }
    VoterConfig now = simState.member(simState.leader().getAsInt()).disk().config();
    if (reconfigRequest.from() >= 0 && reconfigRequest.from() != now.version()) {
      return Answer.BAD_VERSION;
    }
    MemberBitSet voters = reconfigRequest.applyTo(now.voters());
    return !voters.isEmpty() && simState.synced().isMajorityOf(voters)
        ? Answer.ACCEPTED
        : Answer.NO_QUORUM;
  }

  /**
   * Commits a reconfiguration, which a majority of both the old and the new voters acknowledge. A
   * leader that is removed steps down.
   */
  static SimState commitReconfig(
      SimState simState, ReconfigRequest reconfigRequest, boolean lowestAckFirst) {
    MemberBitSet old = simState.committed().voters();
    MemberBitSet voters = reconfigRequest.applyTo(old);
    int history = simState.history() + 1;
    VoterConfig voterConfig =
        reconfigRequest.applyTo(simState.committed(), simState.term().epoch(), history);
    MemberBitSet reached = minimalAckSet(simState, lowestAckFirst, old, voters);
    return stepDownWithoutQuorum(
        simState
            .withCommitted(voterConfig, history)
            .change(reached, m -> m.with(m.disk().afterCommit(history, voterConfig))));
  }

  /**
   * Partitions the leader. Its followers start an election, while it still considers itself the
   * leader.
   */
  static SimState partitionLeader(SimState simState) {
    int leader = simState.leader().orElseThrow();
    return simState
        .change(simState.inMode(Mode.FOLLOWING), m -> m.withMode(Mode.LOOKING))
        .change(leader, m -> m.withMode(Mode.DEPOSED));
  }

  /**
   * A partitioned leader's proposal stays on its own volume, and it never learns an outcome. It
   * does not propose a membership unless a majority of those voters followed it, because a process
   * that terminated earlier has closed its connection.
   */
  static SimState proposeAsDeposedLeader(
      SimState simState, int deposed, Optional<ReconfigRequest> reconfigRequest) {
    Disk disk = simState.member(deposed).disk();
    var voterConfig =
        reconfigRequest.map(r -> r.applyTo(disk.config(), disk.epoch(), disk.transactions() + 1));
    boolean isRejected =
        voterConfig
            .filter(
                c -> !simState.membersWhere(m -> m.disk().hasDatabase()).isMajorityOf(c.voters()))
            .isPresent();
    return isRejected || disk.uncommitted().isPresent()
        ? simState
        : simState.change(deposed, m -> m.with(disk.withProposal(new Proposal(voterConfig))));
  }

  /**
   * The leader fails after its proposal has reached the given members but before it is committed.
   */
  static SimState failLeaderDuringProposal(
      SimState simState, Optional<ReconfigRequest> reconfigRequest, MemberBitSet reached) {
    int leader = simState.leader().orElseThrow();
    Optional<VoterConfig> voterConfig =
        reconfigRequest.map(
            r -> r.applyTo(simState.committed(), simState.term().epoch(), simState.history() + 1));
    MemberBitSet current =
        reached.where(i -> simState.member(i).disk().transactions() == simState.history());
    return stepDownWithoutQuorum(
        simState
            .change(current, m -> m.with(m.disk().withProposal(new Proposal(voterConfig))))
            .change(leader, m -> m.withMode(Mode.DOWN)));
  }
}
