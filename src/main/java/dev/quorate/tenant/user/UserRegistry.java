package dev.quorate.tenant.user;

import dev.quorate.api.UserDeletionPolicy;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the logins and paths of every user in its ensemble's namespace. A namespaced installation
 * also revokes users from these entries, instead of with a finalizer: Kubernetes deletes the
 * operator's Role together with a namespace, so nothing could remove that finalizer.
 *
 * @param isNamespaced whether the operator has a Role in each namespace that it watches
 */
public record UserRegistry(
    KubernetesClient client, RevocationStores stores, Revoker revoker, boolean isNamespaced) {
  private static final Logger LOG = LoggerFactory.getLogger(UserRegistry.class);

  /** Knows and ends the access of users. */
  public interface Revoker {
    /** Returns the passwords and certificate subjects of the user's last reconciliation. */
    List<String> knownLogins(ZookeeperUser user);

    /** Returns the passwords and certificate subjects in the user's Secret. */
    List<String> storedLogins(ZookeeperUser user, CachedEnsemble ensemble);

    /** Returns the subtrees that have the user in their ACLs now. */
    List<String> currentPaths(ZookeeperUser user, ResourceID cluster);

    /** Revokes a user that is being deleted, or that now refers to a different ensemble. */
    void revokeDeparted(ZookeeperUser user, CachedEnsemble ensemble, List<String> paths);

    /** Revokes a user that no longer exists. Its Secret may belong to a successor. */
    void revokeAbsent(ZookeeperUser user, CachedEnsemble ensemble, List<String> paths);
  }

  static boolean revokes(ZookeeperUser user) {
    return user.getSpec() != null && user.getSpec().whenDeleted() != UserDeletionPolicy.KEEP;
  }

  private static String nameOf(ZookeeperUser user) {
    return UserIdentity.nameOf(ResourceID.fromResource(user));
  }

  /** Revokes a deleted user of the same name if that is still due, and updates the user's entry. */
  public void register(ZookeeperUser user, CachedEnsemble cached) {
    var name = nameOf(user);
    var uid = user.getMetadata().getUid();
    var store = stores.of(cached);
    boolean isNew = !isRegistered(user, cached);
    if (isNew) {
      revokeIfDue(cached, name, store.issued().of(name).uid());
    }
    var stored = isNew ? revoker.storedLogins(user, cached) : List.<String>of();
    var revokeIn = isNamespaced && revokes(user) ? cached.ensemble().owner().uid() : "";
    store
        .issued()
        .update(
            name,
            last -> {
              var paths = pathsOf(user, cached, last).paths();
              return new IssuedUser(uid, revokeIn, last.logins(), paths)
                  .plus(stored)
                  .plus(revoker.knownLogins(user));
            });
    store.onUserFound();
  }

  boolean isRegistered(ZookeeperUser user, CachedEnsemble cached) {
    return stores.of(cached).issued().of(nameOf(user)).uid().equals(user.getMetadata().getUid());
  }

  /** Sends no request. */
  boolean hasKnownLogins(ZookeeperUser user, CachedEnsemble cached) {
    var entry = stores.of(cached).issued().of(nameOf(user));
    return entry.plus(revoker.knownLogins(user)).equals(entry);
  }

  private IssuedFor pathsOf(ZookeeperUser user, CachedEnsemble cached, IssuedUser entry) {
    return new IssuedFor(cached.id(), entry.paths()).plus(revoker.currentPaths(user, cached.id()));
  }

  /**
   * Revokes a user that is being deleted, or that now refers to a different ensemble.
   *
   * @param claimedPaths the subtrees in the user's annotation
   */
  void revoke(ZookeeperUser user, CachedEnsemble cached, List<String> claimedPaths) {
    var issued = stores.of(cached).issued();
    var paths = pathsOf(user, cached, issued.of(nameOf(user))).plus(claimedPaths).paths();
    revoker.revokeDeparted(user, cached, paths);
    issued.remove(nameOf(user));
  }

  /**
   * Returns the users that were deleted without a finalizer, and are not revoked yet.
   *
   * @param isAbsent receives a user with only its name, namespace and UID
   */
  public List<ZookeeperUser> findAbsent(CachedEnsemble cached, Predicate<ZookeeperUser> isAbsent) {
    return stores.of(cached).issued().all().entrySet().stream()
        .filter(entry -> isDue(entry.getValue(), cached))
        .map(entry -> toUser(entry.getKey(), entry.getValue().uid()))
        .filter(isAbsent)
        .toList();
  }

  /**
   * Revokes users unless their CRD or ensemble was deleted too.
   *
   * @param absent users that have been absent for {@link CascadingDeletionDetector#DISCOVERY_DELAY}
   */
  public void revokeAbsent(CachedEnsemble cached, List<ZookeeperUser> absent) {
    if (absent.isEmpty()) {
      return;
    }
    var cascade =
        new CascadingDeletionDetector(client)
            .findDeletedCrdOrCluster(absent.getFirst(), cached.id());
    for (var user : absent) {
      if (cascade.isEmpty()) {
        revokeIfDue(cached, nameOf(user), user.getMetadata().getUid());
      } else {
        var id = EnsembleLookup.format(ResourceID.fromResource(user));
        LOG.info("ZookeeperUser {} is not revoked, because {}", id, cascade.get());
        stores
            .of(cached)
            .issued()
            .update(
                nameOf(user), last -> new IssuedUser(last.uid(), "", last.logins(), last.paths()));
      }
    }
  }

  /** Returns whether the absence of the user, given as {@code namespace/name}, will revoke it. */
  public boolean isDue(String user, CachedEnsemble cached) {
    var name = user.replaceFirst("(.*)/(.*)", "$2.$1");
    return isNamespaced && isDue(stores.of(cached).issued().of(name), cached);
  }

  /** A restored or recreated ZookeeperCluster has a new UID, and its users may still follow. */
  private static boolean isDue(IssuedUser entry, CachedEnsemble cached) {
    return entry.revokeIn().equals(cached.ensemble().owner().uid());
  }

  /** The lock keeps a successor from getting credentials before its predecessor is revoked. */
  private synchronized void revokeIfDue(CachedEnsemble cached, String name, String uid) {
    var issued = stores.of(cached).issued();
    var entry = issued.of(name);
    if (entry.uid().equals(uid) && isDue(entry, cached)) {
      var user = toUser(name, uid);
      revoker.revokeAbsent(user, cached, pathsOf(user, cached, entry).paths());
      issued.remove(name);
    }
  }

  private static ZookeeperUser toUser(String name, String uid) {
    var id = UserIdentity.toResourceId(name);
    var user = new ZookeeperUser();
    user.setMetadata(
        new ObjectMetaBuilder()
            .withName(id.getName())
            .withNamespace(id.getNamespace().orElseThrow())
            .withUid(uid)
            .build());
    return user;
  }
}
