package dev.quorate.simulation;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A set of members with one bit per ordinal, which is small, comparable and cheap to count. */
record MemberBitSet(int bits) {
  static final MemberBitSet NONE = new MemberBitSet(0);

  static MemberBitSet first(int count) {
    return new MemberBitSet((1 << count) - 1);
  }

  static MemberBitSet only(int ordinal) {
    return new MemberBitSet(1 << ordinal);
  }

  static MemberBitSet of(Collection<MemberId> ids) {
    return new MemberBitSet(ids.stream().mapToInt(id -> 1 << bitOf(id)).reduce(0, (a, b) -> a | b));
  }

  static int bitOf(MemberId id) {
    return id.role() == Role.OBSERVER ? SimObserver.BIT : id.ordinal();
  }

  SortedSet<MemberId> ids() {
    SortedSet<MemberId> ids = new TreeSet<>();
    ordinals()
        .forEach(ordinal ->
            ids.add(
                ordinal == SimObserver.BIT
                    ? SimObserver.ID
                    : ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal)));
    return ids;
  }

  IntStream ordinals() {
    int[] ordinals = new int[count()];
    for (int i = 0, rest = bits; rest != 0; i++, rest &= rest - 1) {
      ordinals[i] = Integer.numberOfTrailingZeros(rest);
    }
    return IntStream.of(ordinals);
  }

  MemberBitSet where(IntPredicate selection) {
    int selected = 0;
    for (int rest = bits; rest != 0; rest &= rest - 1) {
      int ordinal = Integer.numberOfTrailingZeros(rest);
      selected |= selection.test(ordinal) ? 1 << ordinal : 0;
    }
    return new MemberBitSet(selected);
  }

  boolean contains(int ordinal) {
    return (bits >> ordinal & 1) == 1;
  }

  int count() {
    return Integer.bitCount(bits);
  }

  boolean isEmpty() {
    return bits == 0;
  }

  MemberBitSet and(MemberBitSet others) {
    return new MemberBitSet(bits & others.bits);
  }

  MemberBitSet or(MemberBitSet others) {
    return new MemberBitSet(bits | others.bits);
  }

  MemberBitSet with(int ordinal) {
    return new MemberBitSet(bits | 1 << ordinal);
  }

  MemberBitSet without(int ordinal) {
    return new MemberBitSet(bits & ~(1 << ordinal));
  }

  MemberBitSet minus(MemberBitSet others) {
    return new MemberBitSet(bits & ~others.bits);
  }

  boolean isSubsetOf(MemberBitSet others) {
    return minus(others).isEmpty();
  }

  /** Whether this set contains more than half of the given voters. */
  boolean isMajorityOf(MemberBitSet voters) {
    return and(voters).count() > voters.count() / 2;
  }

  /** Returns the replica count that a StatefulSet needs so that all of these members have a pod. */
  int requiredReplicas() {
    return Integer.SIZE - Integer.numberOfLeadingZeros(bits);
  }

  @Override
  public String toString() {
    return ids().toString();
  }
}
