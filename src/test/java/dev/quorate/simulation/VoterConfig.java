package dev.quorate.simulation;

/**
 * A committed membership in the simulation. As in ZooKeeper, its version is the zxid of its
 * transaction, with the epoch in the upper half. Here the lower half is the transaction's index in
 * the whole history.
 */
record VoterConfig(long version, MemberBitSet voters, boolean hasObserver) {
  private static final int EPOCH_BITS = 32;

  /** The configuration of a server that knows no committed one. */
  static final VoterConfig NONE = new VoterConfig(-1, MemberBitSet.NONE, false);

  /** Returns the configuration with which the servers of a new ensemble start. */
  static VoterConfig initial(MemberBitSet voters) {
    return new VoterConfig(0, voters, false);
  }

  static VoterConfig at(int epoch, int transactionIndex, MemberBitSet voters) {
    return new VoterConfig(((long) epoch << EPOCH_BITS) | transactionIndex, voters, false);
  }

  /** Returns the index of the transaction that created this configuration. */
  int transactionIndex() {
    return (int) version;
  }

  VoterConfig withObserver(boolean isConfigured) {
    return new VoterConfig(version, voters, isConfigured);
  }

  VoterConfig newer(VoterConfig other) {
    return other.version > version ? other : this;
  }
}
