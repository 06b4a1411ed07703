package dev.quorate.tenant.user;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationStore;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.plan.EnsembleFacts;
import dev.quorate.tenant.user.plan.UserFacts;
import dev.quorate.tenant.user.plan.UserPlan;
import dev.quorate.tenant.user.plan.UserWrite;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Executes the writes of a {@link UserPlan}, in Kubernetes and in the in-memory index. Apart from
 * the status, all writes of the user controller go through this class.
 */
public record UserWriter(
    KubernetesClient client, RevocationStores stores, UserZnodeIndex index, InstantSource clock) {

  /**
   * Executes the writes in order, and stops at the first failure.
   *
   * @return why a {@link UserWrite.BestEffort} has failed
   */
  Optional<KubernetesClientException> execute(UserFacts facts, List<UserWrite> writes) {
    var rejection = Optional.<KubernetesClientException>empty();
    for (var write : writes) {
      try {
        execute(facts, write);
      } catch (KubernetesClientException e) {
        if (!(write instanceof UserWrite.BestEffort) || isOutdated(facts.user(), e)) {
          throw e;
        }
        rejection = Optional.of(e);
      }
    }
    return rejection;
  }

  /** Returns whether a request has failed because the facts have changed. */
  static boolean isOutdated(ZookeeperUser user, KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT || ApiRejection.isDeleted(user, e);
  }

  private void execute(UserFacts facts, UserWrite write) {
    var id = ResourceID.fromResource(facts.user());
    switch (write) {
      case UserWrite.ChangeRecord(var change) -> store(facts).update(change);
      case UserWrite.PutLogins(var logins) -> putLogins(facts.ensemble().orElseThrow(), logins);
      case UserWrite.RemoveLogins _ ->
          removeLogins(
              facts.ensemble().orElseThrow().cached(), SaslLogins.ownerOf(facts.user())::equals);
      case UserWrite.ApplySecret(var secret) -> applySecret(facts, secret);
      case UserWrite.ClearSecret clear -> clearSecret(facts.secret().orElseThrow(), clear);
      case UserWrite.SetFinalizer finalizer -> setFinalizer(facts.user(), finalizer);
      case UserWrite.Register(var entry) -> store(facts).putIssued(facts.name(), entry);
      case UserWrite.Unregister _ -> store(facts).removeIssued(facts.name());
      case UserWrite.Remember(var known) -> index.putUser(id, known);
      case UserWrite.Forget _ -> index.removeUser(id);
      case UserWrite.BestEffort(var writes) -> writes.forEach(each -> execute(facts, each));
    }
  }

  /**
   * Marks the user as reconciled even without credentials, so that no ZookeeperZnode waits for it.
   */
  void markReconciled(ZookeeperUser user) {
    UserFacts.clusterOf(user)
        .ifPresent(cluster -> index.putUserIfAbsent(ResourceID.fromResource(user), cluster));
  }

  private RevocationStore store(UserFacts facts) {
    return stores.of(facts.ensemble().orElseThrow().cached());
  }

  /** All users of an ensemble share that Secret, so concurrent writes would conflict. */
  private synchronized void putLogins(EnsembleFacts ensemble, List<SaslLogin> logins) {
    SaslUsersSecret.readOrCreate(client, ensemble.cached())
        .put(logins, ensemble.logins(), clock.instant());
  }

  /** Removes the SASL logins whose owner, as {@code namespace/name}, matches. */
  synchronized void removeLogins(CachedEnsemble cached, Predicate<String> isOwner) {
    SaslUsersSecret.read(client, cached).remove(isOwner, clock.instant());
  }

  private void applySecret(UserFacts facts, Secret secret) {
    var writer = new ObjectWriter(client);
    facts
        .secret()
        .ifPresent(
            existing -> OwnedObjectMetadata.removeStaleOwner(existing, facts.user(), writer));
    writer.apply(secret);
  }

  private void clearSecret(Secret secret, UserWrite.ClearSecret clear) {
    var data = new HashMap<String, String>();
    clear.keys().forEach(key -> data.put(key, null));
    var patch = MergePatch.of("metadata.annotations", clear.annotations()).with("data", data);
    new ObjectWriter(client).mergePatch(secret, patch);
  }

  private void setFinalizer(ZookeeperUser user, UserWrite.SetFinalizer desired) {
    var finalizers = new ArrayList<>(user.getFinalizers());
    finalizers.remove(Labels.REVOKE);
    if (desired.isSet()) {
      finalizers.add(Labels.REVOKE);
    }
    var annotation = desired.issuedFor().map(issued -> issued.toAnnotation(user));
    new ObjectWriter(client)
        .mergePatch(
            user,
            MergePatch.ifUnchanged(user)
                .with("metadata.finalizers", finalizers)
                .withAnnotation(Labels.ISSUED_FOR, annotation.orElse(null)));
  }
}
