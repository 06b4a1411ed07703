package dev.quorate.tenant.acl;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a ZookeeperZnode's subtree that is saved in annotations of its ConfigMap, so that a
 * change of owner or permissions continues after the operator restarts.
 *
 * @param granted the names of the users to whom the operator has granted permissions
 * @param grantedBelow those whose permissions it has also written below the root
 * @param formerUsers the names and SASL logins by which ACL entries of deleted users are recognized
 * @param certificates since when each certificate subject has had a grant
 * @param rootOrigin whether the root znode was created or adopted; empty if it was not saved
 */
public record SavedSubtreeState(
    SubtreeOwnership ownership,
    SortedSet<String> granted,
    SortedSet<String> grantedBelow,
    SortedSet<String> formerUsers,
    CertificateHistory certificates,
    Optional<RootZnodeOrigin> rootOrigin,
    ProtectionState protection) {
  public static final SavedSubtreeState NONE =
      new SavedSubtreeState(
          SubtreeOwnership.UNKNOWN,
          new TreeSet<>(),
          new TreeSet<>(),
          new TreeSet<>(),
          CertificateHistory.NONE,
          Optional.empty(),
          ProtectionState.TOP);

  public SavedSubtreeState {
    granted = Collections.unmodifiableSortedSet(new TreeSet<>(granted));
    grantedBelow = Collections.unmodifiableSortedSet(new TreeSet<>(grantedBelow));
    formerUsers = Collections.unmodifiableSortedSet(new TreeSet<>(formerUsers));
  }

  /**
   * Returns the state of a subtree that is being brought to the desired state.
   *
   * @param areAclsCurrent whether all revoked users and expired owners have been removed from all
   *     ACLs
   */
  public static SavedSubtreeState of(
      DesiredSubtree tree,
      CertificateHistory certificates,
      RootZnodeOrigin origin,
      ProtectionState protection,
      boolean areAclsCurrent,
      Instant now) {
    var policy = tree.aclPolicy();
    var granted = new TreeSet<>(policy.access().keySet());
    if (tree.ownership().hasUserOwner()) {
      granted.add(tree.ownership().owner());
    }
    var former = new TreeSet<>(policy.otherUsers().former());
    if (!areAclsCurrent) {
      // A revoked user counts as granted until its entries are gone, so that the removal continues.
      granted.addAll(policy.revoked());
    } else if (policy.protectsAll()) {
      // The entries that unknown users had in adopted data have been removed.
      former.remove(AclPolicy.OtherUsers.ANY_USER);
    }
    return new SavedSubtreeState(
        areAclsCurrent ? tree.ownership().withoutExpiredOwners(now) : tree.ownership(),
        granted,
        new TreeSet<>(policy.otherUsers().grantedBelow()),
        former,
        certificates,
        Optional.of(origin),
        protection);
  }

  public SavedSubtreeState withProtection(ProtectionState state) {
    return new SavedSubtreeState(
        ownership, granted, grantedBelow, formerUsers, certificates, rootOrigin, state);
  }
}
