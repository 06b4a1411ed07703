package dev.quorate.ensemble.planner.migration;

import dev.quorate.model.quorum.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which server gains or loses a vote next while a migration replaces the source servers
 * with new members.
 *
 * <p>A server that starts with its original configuration accepts a majority of that configuration
 * as a quorum, whatever has been committed since. The ensemble therefore never has more than one
 * extra voter, and a source server is stopped before it is removed. Every running majority of the
 * original configuration then overlaps with every majority that commits.
 *
 * @param source the original voters; the last one leaves first
 * @param target the final voters, in the order in which they join
 * @param voters the voters of the committed configuration
 * @param synced the synced voters
 * @param running the source servers that respond or that the leader counts
 * @param following the servers that are synced but have no vote
 */
record VoteTransfer(
    List<MemberId> source,
    List<MemberId> target,
    Set<MemberId> voters,
    Set<MemberId> synced,
    Set<MemberId> running,
    Set<MemberId> following) {

  /** What must happen to a server. */
  enum Kind {
    /** The operator makes the server a voter. */
    ADD,
    /** The operator removes the server from the configuration. */
    REMOVE,
    /** The user must stop the server permanently. */
    STOP,
    /** The user must start the server again. */
    START,
    /** The operator waits until the server is synced. */
    AWAIT
  }

  /** The next step of the migration. */
  record Step(Kind kind, MemberId server) {}

  /**
   * Returns the next step towards the new members. Call this only while a source server has a vote.
   */
  Step nextForwardStep() {
    var leaver = sourceVoters().getLast();
    var stopRemoved =
        removedSourceServers().stream()
            .filter(running::contains)
            .findFirst()
            .map(id -> new Step(Kind.STOP, id));
    return stopRemoved
        .or(() -> awaitOtherVoters(leaver))
        .or(() ->
            nextJoiner().map(id -> new Step(following.contains(id) ? Kind.ADD : Kind.AWAIT, id)))
        .orElseGet(() -> new Step(running.contains(leaver) ? Kind.STOP : Kind.REMOVE, leaver));
  }

  private Optional<MemberId> nextJoiner() {
    return target.stream()
        .filter(id -> !voters.contains(id) && voters.size() <= source.size())
        .findFirst();
  }

  /** Returns the next step back to the source; empty once exactly the source servers have votes. */
  Optional<Step> nextRollbackStep() {
    if (voters.size() <= source.size() && !removedSourceServers().isEmpty()) {
      return Optional.of(restoreSourceVoter(removedSourceServers().getFirst()));
    }
    var managed = voters.stream().filter(id -> !source.contains(id));
    return managed
        .max(
            Comparator.comparing((MemberId id) -> !synced.contains(id))
                .thenComparing(Comparator.naturalOrder()))
        .map(leaver -> awaitOtherVoters(leaver).orElse(new Step(Kind.REMOVE, leaver)));
  }

  /**
   * A returning server learns the current configuration only from the servers in its original one,
   * so those must be synced.
   */
  private Step restoreSourceVoter(MemberId next) {
    var ifNotFollowing = running.contains(next) ? Kind.AWAIT : Kind.START;
    return sourceVoters().stream()
        .filter(id -> !synced.contains(id))
        .findFirst()
        .map(id -> new Step(Kind.AWAIT, id))
        .orElse(new Step(following.contains(next) ? Kind.ADD : ifNotFollowing, next));
  }

  /** No voter leaves while another voter is not synced (invariant I1). */
  private Optional<Step> awaitOtherVoters(MemberId leaver) {
    return voters.stream()
        .sorted()
        .filter(id -> !synced.contains(id) && !id.equals(leaver))
        .findFirst()
        .map(id -> new Step(Kind.AWAIT, id));
  }

  /** Returns the source servers that still have a vote. */
  List<MemberId> sourceVoters() {
    return source.stream().filter(voters::contains).toList();
  }

  /** Returns the source servers that have lost their vote, in the order in which they regain it. */
  private List<MemberId> removedSourceServers() {
    return source.stream().filter(id -> !voters.contains(id)).toList();
  }
}
