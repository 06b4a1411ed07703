package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the operator keeps in memory about the subtree of a reconciled ZookeeperZnode.
 *
 * @param owner the user that owns the subtree and uses it as its chroot
 * @param aclUsers the users in the ACLs of the subtree, with the logins that all of these ACLs
 *     contain
 * @param usersWithUnlistedLogins the users of which these ACLs also contain logins that no Secret
 *     lists
 * @param savedState the state that is saved in the ConfigMap
 */
public record SubtreeEntry(
    ResourceID cluster,
    String path,
    Optional<ResourceID> owner,
    SortedMap<String, UserIdentity> aclUsers,
    List<String> usersWithUnlistedLogins,
    SavedSubtreeState savedState,
    Instant created) {

  /** The entry of a ZookeeperZnode whose path was never provisioned. It blocks no user. */
  public static final SubtreeEntry NONE =
      new SubtreeEntry(
          new ResourceID(""),
          "",
          Optional.empty(),
          Collections.emptySortedMap(),
          List.of(),
          SavedSubtreeState.NONE,
          Instant.EPOCH);

  public SubtreeEntry {
    aclUsers = Collections.unmodifiableSortedMap(new TreeMap<>(aclUsers));
  }

  public boolean isProvisioned() {
    return !path.isEmpty();
  }

  /** Returns the owner and the users in the ACLs. */
  public Stream<ResourceID> users() {
    return Stream.concat(
        owner.stream(), aclUsers.keySet().stream().map(UserIdentity::toResourceId));
  }

  /** Returns a test for whether a user is one of these. */
  public static Predicate<SubtreeEntry> hasUser(ResourceID user) {
    var name = UserIdentity.nameOf(user);
    return entry -> entry.aclUsers.containsKey(name) || user.equals(entry.owner.orElse(null));
  }
}
