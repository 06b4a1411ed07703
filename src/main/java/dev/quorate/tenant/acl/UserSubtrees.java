package dev.quorate.tenant.acl;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.tenant.credential.UserAcls;
import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A snapshot of the subtrees that refer to one user. The user's controller learns from it whether
 * the ACLs accept a new login yet, and which paths the user can have as its chroot.
 *
 * @param cluster the user's ensemble; ZookeeperZnodes of others do not count, even if they name it
 * @param isSynced whether the operator knows all ZookeeperZnodes
 * @param znodes the ZookeeperZnodes of that ensemble that name the user, or have it in their ACLs
 * @param entries the in-memory state of those that have been reconciled, and of the user's subtrees
 *     in other ensembles
 */
public record UserSubtrees(
    ResourceID user,
    ResourceID cluster,
    boolean isSynced,
    List<ZookeeperZnode> znodes,
    Map<ResourceID, SubtreeEntry> entries)
    implements UserAcls {

  @Override
  public Optional<String> findRotationBlocker() {
    return isSynced && znodesWithAcls().findAny().isEmpty()
        ? Optional.of(
            "the credentials are not rotated: no ready ZookeeperZnode refers to this user, so the"
                + " operator cannot add new credentials to the ACLs. Create a ZookeeperZnode for the"
                + " user's data (spec.adopt: true) or, if no ACL contains this user, delete the user's"
                + " Secret")
        : Optional.empty();
  }

  @Override
  public boolean allContain(SortedSet<String> logins) {
    return inAllSubtrees(found -> found.logins().containsAll(logins));
  }

  /** Returns whether all ACLs that contain the user have exactly the logins of this identity. */
  public boolean containOnly(UserIdentity identity) {
    return inAllSubtrees(identity::equals);
  }

  /** The test fails for a subtree whose ACLs are not known to contain the user yet. */
  private boolean inAllSubtrees(Predicate<UserIdentity> test) {
    return isSynced
        && znodesWithAcls().allMatch(znode -> identityIn(znode).filter(test).isPresent());
  }

  /** Returns the ZookeeperZnodes whose ACLs contain the user, or are going to. */
  private Stream<ZookeeperZnode> znodesWithAcls() {
    return znodes.stream()
        .filter(znode -> !isGone(znode) && !isRejected(znode))
        .filter(znode -> UserReferences.all(znode).contains(user) || identityIn(znode).isPresent());
  }

  private static boolean isGone(ZookeeperZnode znode) {
    return znode.isMarkedForDeletion() && !znode.hasFinalizer(Labels.ZNODE_FINALIZER);
  }

  private boolean isRejected(ZookeeperZnode znode) {
    return entryOf(znode).filter(entry -> !entry.isProvisioned()).isPresent();
  }

  /** Returns the logins of the user that all ACLs of the subtree contain. */
  private Optional<UserIdentity> identityIn(ZookeeperZnode znode) {
    return entryOf(znode).map(entry -> entry.aclUsers().get(UserIdentity.nameOf(user)));
  }

  /** Returns empty until the resource has been reconciled. */
  private Optional<SubtreeEntry> entryOf(ZookeeperZnode znode) {
    return Optional.ofNullable(entries.get(ResourceID.fromResource(znode)));
  }

  /** Returns whether a ZookeeperZnode names the user, but has not got its path. */
  public boolean hasRejectedZnode() {
    return znodes.stream().anyMatch(this::isRejected);
  }

  /** Reads only specs, so the answer does not wait until the ZookeeperZnodes are reconciled. */
  public boolean isNamedAsOwner() {
    return znodes.stream().anyMatch(znode -> UserReferences.owner(znode).equals(Optional.of(user)));
  }

  /** Returns whether ACLs contain a login of the user that its Secret does not list. */
  public boolean hasUnlistedLogin() {
    return entriesIn(cluster)
        .anyMatch(entry -> entry.usersWithUnlistedLogins().contains(UserIdentity.nameOf(user)));
  }

  /** Returns the paths of the subtrees of an ensemble that have the user in their ACLs. */
  public List<String> pathsIn(ResourceID ensemble) {
    return entriesIn(ensemble)
        .filter(SubtreeEntry.hasUser(user))
        .map(SubtreeEntry::path)
        .sorted()
        .toList();
  }

  private Stream<SubtreeEntry> entriesIn(ResourceID ensemble) {
    return entries.values().stream().filter(entry -> entry.cluster().equals(ensemble));
  }

  /**
   * Returns the paths that the user owns and may get as its chroot, oldest first. A different
   * tenant could otherwise make the application write into a subtree that this tenant can read.
   *
   * @param current the chroot that the user already has; empty if it has none
   */
  public List<String> chrootCandidates(String current) {
    var trusted = List.of(user.getNamespace(), cluster.getNamespace());
    return znodes.stream()
        .map(ResourceID::fromResource)
        .flatMap(znode ->
            Stream.ofNullable(entries.get(znode))
                .filter(entry ->
                    trusted.contains(znode.getNamespace()) || entry.path().equals(current)))
        .filter(entry -> entry.owner().equals(Optional.of(user)))
        .sorted(Comparator.comparing(SubtreeEntry::created).thenComparing(SubtreeEntry::path))
        .map(SubtreeEntry::path)
        .toList();
  }
}
