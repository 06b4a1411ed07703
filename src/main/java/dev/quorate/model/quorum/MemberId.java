package dev.quorate.model.quorum;

/**
 * A ZooKeeper server ID ({@code myid}). It is between 0 and 254, because TTL znodes reserve the
 * byte value 255 (see {@code extendedTypesEnabled} in the ZooKeeper Administrator's Guide).
 */
public record MemberId(int value) implements Comparable<MemberId> {
  public static final int MIN_VALUE = 0;
  public static final int MAX_VALUE = 254;

  public MemberId {
    if (value < MIN_VALUE || value > MAX_VALUE) {
      throw new IllegalArgumentException(
          "a ZooKeeper server ID must be between 0 and 254, but is " + value);
    }
  }

  /** Returns the role whose ID range contains this ID. */
  public Role role() {
    return isInRangeOf(Role.OBSERVER) ? Role.OBSERVER : Role.VOTER;
  }

  /** Returns whether this ID is in the range that the operator uses for the role. */
  public boolean isInRangeOf(Role role) {
    return role == Role.OBSERVER
        ? value >= Role.OBSERVER.idOffset()
        : value < Role.OBSERVER.idOffset();
  }

  /**
   * Returns the ordinal of the member's pod. Valid only for the default {@link ServerIdMapping}.
   */
  public int ordinal() {
    return ServerIdMapping.DEFAULT.ordinal(this);
  }

  @Override
  public int compareTo(MemberId other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Integer.toString(value);
  }
}
