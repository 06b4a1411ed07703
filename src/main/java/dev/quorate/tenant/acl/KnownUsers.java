package dev.quorate.tenant.acl;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Departure;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A snapshot of the ZookeeperUsers of all ensembles, from which the ACLs get their logins.
 *
 * @param reconciled what their controller has found out about them
 * @param resources the cached resources
 * @param isSynced whether the cache has all resources
 */
public record KnownUsers(
    Map<ResourceID, KnownUser> reconciled,
    Map<ResourceID, ZookeeperUser> resources,
    boolean isSynced) {

  /**
   * Returns whether a user that has not been reconciled yet may get credentials for the cluster.
   */
  public boolean isAwaitingReconcile(ResourceID user, ResourceID cluster) {
    if (reconciled.containsKey(user)) {
      return false;
    }
    var resource = resources.get(user);
    if (resource == null) {
      return !isSynced;
    }
    return !resource.isMarkedForDeletion()
        && resource.getSpec() != null
        && EnsembleLookup.refersTo(cluster, resource, resource.getSpec().clusterRef());
  }

  public Optional<UserIdentity> identityOf(ResourceID user) {
    return find(user).flatMap(KnownUser::identity);
  }

  /** Returns the ensemble that the user logs in to; empty if the user has no identity. */
  public Optional<ResourceID> clusterOf(ResourceID user) {
    return find(user).filter(known -> known.identity().isPresent()).map(KnownUser::cluster);
  }

  /** Returns when the Secret of the named user got the subject of its certificate. */
  public Optional<Instant> certificateSince(String name) {
    return find(UserIdentity.toResourceId(name)).flatMap(KnownUser::certificateSince);
  }

  private Optional<KnownUser> find(ResourceID user) {
    return Optional.ofNullable(reconciled.get(user));
  }

  /**
   * Returns the identities that the ACLs of an ensemble get.
   *
   * @param isGranted whether a user has permissions, which it keeps even if its namespace is no
   *     longer admitted
   */
  public UserIdentities identitiesIn(
      CachedEnsemble cached, Predicate<String> isGranted, Revocations revocations) {
    var cluster = cached.id();
    var ensemble = cached.ensemble();
    Predicate<ResourceID> isAdmitted =
        id -> ensemble.admitsNamespace(id.getNamespace().orElseThrow());
    var identities = new TreeMap<String, UserIdentity>();
    for (var name : revocations.findDeparted(Departure::absent)) {
      identities.put(name, UserIdentity.revoked(name));
    }
    reconciled.forEach((id, known) -> {
      var user = known.cluster().equals(cluster) ? known.identity().orElse(null) : null;
      if (user != null && (isAdmitted.test(id) || isGranted.test(user.name()))) {
        // A user with a revoked login has no login until it is reconciled again.
        boolean isRevoked = revocations.hasRevokedLogin(user);
        identities.put(user.name(), isRevoked ? UserIdentity.revoked(user.name()) : user);
      }
    });
    var saslOwners = new HashMap<>(revocations.departedSaslOwners());
    cached
        .sasl()
        .loginOwners()
        .forEach((login, owner) ->
            saslOwners.put(login, UserIdentity.nameOf(SaslLogins.toResourceId(owner))));
    return new UserIdentities(
        identities,
        resources.keySet().stream()
            .filter(isAdmitted)
            .map(UserIdentity::nameOf)
            .collect(Collectors.toUnmodifiableSet()),
        saslOwners,
        ensemble.auth().sasl().isPresent() && ensemble.auth().kerberos().isEmpty(),
        revocations::isRevoked);
  }
}
