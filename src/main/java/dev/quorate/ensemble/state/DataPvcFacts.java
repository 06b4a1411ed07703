package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.quorum.MemberId;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A member's data PVC and the records that the operator keeps in its annotations.
 *
 * @param beingDeleted whether a PVC of the member is being deleted, or will be deleted with its
 *     last pod
 * @param repair the most recently started repair of the member
 * @param replaceRequestPodUid UID of the pod on which the user requested new volumes; the request
 *     disappears with the PVC
 */
public record DataPvcFacts(
    String name,
    MemberId member,
    String uid,
    Records records,
    boolean beingDeleted,
    Optional<RepairMark> repair,
    Optional<String> replaceRequestPodUid) {

  /**
   * What the annotations record about the ensemble and the member.
   *
   * @param formedVersion version (hex) of the dynamic configuration in the record that the ensemble
   *     has formed (had a quorum); empty if there is no such record
   * @param members the voters of that configuration; without such a record, the voters that were
   *     allowed to bootstrap
   * @param leftVersion version (hex) of the dynamic configuration that no longer contained the
   *     member; empty while the member is configured or joining
   * @param restoreFrom the record of the {@code spec.restoreFrom} that the PVC was last used with;
   *     empty for none
   * @param joinedPodUid UID of the pod in which the member joined the running ensemble
   * @param layout how a voter has written its volumes; empty for the PVCs of earlier releases
   * @param requiresAccessRules whether members must not start without enforcing access rules
   */
  public record Records(
      Optional<String> formedVersion,
      SortedSet<MemberId> members,
      Optional<String> leftVersion,
      String restoreFrom,
      Optional<String> joinedPodUid,
      Optional<DataLayout> layout,
      boolean requiresAccessRules) {}

  /** Returns a copy with a different record of {@code spec.restoreFrom}. */
  public DataPvcFacts withRestoreFrom(String record) {
    return withRecords(record, records.layout(), records.requiresAccessRules());
  }

  /** Returns a copy with a different record of the layout. */
  public DataPvcFacts withLayout(DataLayout layout) {
    return withRecords(records.restoreFrom(), Optional.of(layout), records.requiresAccessRules());
  }

  /** Returns a copy with a different record of whether access rules are required. */
  public DataPvcFacts withAccessRulesRequired(boolean isRequired) {
    return withRecords(records.restoreFrom(), records.layout(), isRequired);
  }

  private DataPvcFacts withRecords(
      String restoreFrom, Optional<DataLayout> layout, boolean requiresAccessRules) {
    return new DataPvcFacts(
        name,
        member,
        uid,
        new Records(
            records.formedVersion(),
            records.members(),
            records.leftVersion(),
            restoreFrom,
            records.joinedPodUid(),
            layout,
            requiresAccessRules),
        beingDeleted,
        repair,
        replaceRequestPodUid);
  }

  /** Returns a copy with a request for new volumes that was made on the pod with this UID. */
  public DataPvcFacts withReplaceRequest(String podUid) {
    return new DataPvcFacts(name, member, uid, records, beingDeleted, repair, Optional.of(podUid));
  }

  public DataPvcFacts withoutReplaceRequest() {
    return new DataPvcFacts(name, member, uid, records, beingDeleted, repair, Optional.empty());
  }

  /** Whether a quorum that included this volume has ever served. */
  public boolean hasFormed() {
    return records.formedVersion().isPresent();
  }
}
