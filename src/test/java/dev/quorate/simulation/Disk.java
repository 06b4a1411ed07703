package dev.quorate.simulation;

import java.util.Optional;

/**
 * The content of a simulated member's volume. All committed transactions form one sequence, so a
 * server's history is a prefix of it plus at most one uncommitted proposal.
 *
 * @param hasDatabase whether there is a database; a server without one is ignored in elections
 * @param epoch the epoch of the last leader that it synced with
 * @param transactions the length of the prefix of committed transactions
 * @param uncommitted an uncommitted proposal after that prefix
 * @param config the newest dynamic configuration that ZooKeeper has written to the volume
 * @param joiner whether the server last started without a vote
 * @param left whether its pod was removed because the member had left
 * @param lineage the marker of the history that the data belongs to
 */
record Disk(
    boolean hasDatabase,
    int epoch,
    int transactions,
    Optional<Proposal> uncommitted,
    VoterConfig config,
    boolean joiner,
    boolean left,
    String lineage) {

  /** A client write or a membership change that the leader has proposed. */
  record Proposal(Optional<VoterConfig> voterConfig) {}

  static final Disk EMPTY =
      new Disk(false, 0, 0, Optional.empty(), VoterConfig.NONE, false, false, "");

  /** Returns a disk with a newly bootstrapped empty database that has never seen a leader. */
  static Disk bootstrapped(MemberBitSet voters) {
    return new Disk(true, 0, 0, Optional.empty(), VoterConfig.initial(voters), false, false, "");
  }

  /** Returns the disk of a voter that has the configuration and all transactions before it. */
  static Disk synced(int epoch, VoterConfig config) {
    return new Disk(
        true, epoch, config.transactionIndex(), Optional.empty(), config, false, false, "");
  }

  /** Whether the start script would consider the disk to have been part of an ensemble. */
  boolean hasServed() {
    return hasDatabase && epoch > 0;
  }

  /** Elections prefer the newer epoch, then the longer history. */
  long electionRank() {
    return ((long) epoch << 32) + transactions + (uncommitted.isPresent() ? 1 : 0);
  }

  /** Returns the disk after it has synced with the leader's. */
  Disk syncedWith(Disk leader) {
    return new Disk(
        true,
        leader.epoch,
        leader.transactions,
        Optional.empty(),
        leader.config,
        joiner,
        false,
        lineage);
  }

  /** Returns the disk after the commit of transaction number {@code history}. */
  Disk afterCommit(int history, VoterConfig known) {
    return new Disk(
        true, epoch, history, Optional.empty(), config.newer(known), joiner, left, lineage);
  }

  Disk withProposal(Proposal proposal) {
    return new Disk(
        hasDatabase, epoch, transactions, Optional.of(proposal), config, joiner, left, lineage);
  }

  Disk withEpoch(int newEpoch) {
    return new Disk(
        hasDatabase, newEpoch, transactions, uncommitted, config, joiner, left, lineage);
  }

  Disk startedAsJoiner(boolean isJoiner) {
    return new Disk(hasDatabase, epoch, transactions, uncommitted, config, isJoiner, left, lineage);
  }

  Disk inLineage(String marker) {
    return new Disk(hasDatabase, epoch, transactions, uncommitted, config, joiner, left, marker);
  }

  Disk leftBehind() {
    return new Disk(hasDatabase, epoch, transactions, uncommitted, config, joiner, true, lineage);
  }
}
