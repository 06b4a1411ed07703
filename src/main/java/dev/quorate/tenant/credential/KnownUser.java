package dev.quorate.tenant.credential;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Optional;

/**
 * What the operator keeps in memory about a ZookeeperUser between two reconciliations.
 *
 * @param identity the logins that ACLs get; empty if no client can log in as this user
 * @param certificateSince when the user's Secret got the subject of its certificate
 * @param unpublished the credentials of a new user, until its Secret is created
 */
public record KnownUser(
    ResourceID cluster,
    Optional<UserIdentity> identity,
    Optional<Instant> certificateSince,
    Optional<Unpublished> unpublished) {

  /**
   * Credentials whose Secret is not created before the ACLs accept them.
   *
   * @param uid the UID of the user, which may be recreated meanwhile
   */
  public record Unpublished(String uid, IssuedCredentials credentials, Instant since) {}

  /** Returns a user without credentials. */
  public static KnownUser of(ResourceID cluster) {
    return new KnownUser(cluster, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns whether ZookeeperZnodes would see no difference between the two. */
  public boolean hasSameLoginsAs(KnownUser other) {
    return cluster.equals(other.cluster)
        && identity.equals(other.identity)
        && certificateSince.equals(other.certificateSince);
  }
}
