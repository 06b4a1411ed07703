package dev.quorate.facts;

import dev.quorate.model.MemberId;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A member's data volume and what is recorded on it.
 *
 * @param formedVersion config version (hex) of the formed record, empty when there is none
 * @param members voters of that configuration
 * @param leftVersion config version (hex) in which its member was no longer listed, empty while it
 *     is, and for a volume that never had data
 * @param going whether a volume of the member is being deleted, or will be when its last pod is
 *     gone
 * @param repair the last repair of its member that was begun
 * @param wished uid of the pod on which a person has wished for new volumes; with the volume goes
 *     the wish
 * @param restoreFrom the record of the {@code spec.restoreFrom} that it was last used with; empty
 *     for none
 */
public record ClaimFacts(
    String name,
    MemberId member,
    String uid,
    Optional<String> formedVersion,
    SortedSet<MemberId> members,
    Optional<String> leftVersion,
    boolean going,
    Optional<RepairMark> repair,
    Optional<String> wished,
    String restoreFrom) {

  /** One of an ensemble without {@code spec.restoreFrom}. */
  @SuppressWarnings("checkstyle:ParameterNumber")
  public ClaimFacts(
      String name,
      MemberId member,
      String uid,
      Optional<String> formedVersion,
      SortedSet<MemberId> members,
      Optional<String> leftVersion,
      boolean going,
      Optional<RepairMark> repair,
      Optional<String> wished) {
    this(name, member, uid, formedVersion, members, leftVersion, going, repair, wished, "");
  }

  /** The same with a different record of {@code spec.restoreFrom}. */
  public ClaimFacts withRestoreFrom(String record) {
    return new ClaimFacts(
        name, member, uid, formedVersion, members, leftVersion, going, repair, wished, record);
  }

  /** The same with a wish that was made on a pod. */
  public ClaimFacts wishedOn(String pod) {
    return new ClaimFacts(
        name,
        member,
        uid,
        formedVersion,
        members,
        leftVersion,
        going,
        repair,
        Optional.of(pod),
        restoreFrom);
  }

  /** The same when nobody wishes for another volume any more. */
  public ClaimFacts withoutWish() {
    return new ClaimFacts(
        name,
        member,
        uid,
        formedVersion,
        members,
        leftVersion,
        going,
        repair,
        Optional.empty(),
        restoreFrom);
  }

  /** Whether a quorum that included this volume has ever served. */
  public boolean hasFormed() {
    return formedVersion.isPresent();
  }
}
