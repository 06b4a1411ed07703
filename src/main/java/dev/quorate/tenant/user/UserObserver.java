package dev.quorate.tenant.user;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.rule.SaslRules;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.sasl.SaslUserSpec;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.user.plan.DepartureRule;
import dev.quorate.tenant.user.plan.UserFacts;
import dev.quorate.tenant.user.plan.UserSpecCheck;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Reads the {@link UserFacts} of a ZookeeperUser. It first finds out which ensemble matters: the
 * one in the spec, or the one that a deleted or moved user is leaving. The user's Secret always
 * comes from the API server, because an older copy could bring back a revoked password.
 */
public record UserObserver(
    EnsembleLookup ensembles,
    EnsembleFactsReader ensembleFacts,
    UserZnodeIndex index,
    InstantSource clock) {

  /** Stands for the ensemble of a user whose spec names none. */
  private static final ResourceID NO_CLUSTER = new ResourceID("");

  private static final ConditionValue DELETED =
      ConditionValue.ofFalse(Reason.DELETION_WAITS, "the user is being deleted");

  UserFacts observe(ZookeeperUser user) {
    var now = clock.instant();
    var reference = user.getSpec() == null ? null : user.getSpec().clusterRef();
    var lookup = lookUp(user);
    var previous =
        IssuedFor.of(user)
            .map(IssuedFor::cluster)
            .filter(id -> user.isMarkedForDeletion() || DepartureRule.hasMoved(user, id, lookup));
    if (previous.isEmpty()) {
      return observeIn(user, reference, lookup, Optional.empty(), now);
    }
    var id = previous.get();
    var cause = new CascadingDeletionDetector(client()).findDepartureCause(user, id, now);
    var left = new ClusterReferenceSpec(id.getName(), id.getNamespace().orElseThrow());
    return observeIn(user, left, ensembles.find(user, left), Optional.of(cause), now);
  }

  /**
   * A lookup makes the ensemble enforce access rules, which an invalid user must not cause. It can
   * also fail for a wrong reference, which must not hold up a deletion.
   */
  private EnsembleLookup.Result lookUp(ZookeeperUser user) {
    var obstacle =
        user.isMarkedForDeletion() ? Optional.of(DELETED) : UserSpecCheck.findViolation(user);
    return obstacle.isPresent()
        ? new EnsembleLookup.Result.NotReady(obstacle.get())
        : ensembles.find(user, user.getSpec().clusterRef());
  }

  private UserFacts observeIn(
      ZookeeperUser user,
      ClusterReferenceSpec reference,
      EnsembleLookup.Result lookup,
      Optional<DepartureCause> departure,
      Instant now) {
    var id = ResourceID.fromResource(user);
    var cluster =
        EnsembleLookup.nameOf(reference).isEmpty()
            ? NO_CLUSTER
            : EnsembleLookup.clusterId(user, reference);
    boolean isFound = lookup instanceof EnsembleLookup.Result.Found;
    var cached =
        lookup instanceof EnsembleLookup.Result.Found(CachedEnsemble found)
            ? Optional.of(found)
            : ensembles.ensembles().find(cluster);
    boolean isDenied = !isFound && ensembles.findAccessDenial(user, reference).isPresent();
    boolean isLeaving = departure.isPresent() || user.isMarkedForDeletion();
    var secret = readUserSecret(user, isLeaving);
    return new UserFacts(
        user,
        secret,
        isLeaving || isDenied ? Optional.empty() : readProvidedPassword(user),
        index.findUser(id),
        index.subtreesOf(id, cluster),
        departure,
        lookup,
        cached.map(ensemble ->
            isLeaving
                ? ensembleFacts.readForDeparture(user, ensemble)
                : ensembleFacts.read(user, secret.orElseGet(Secret::new), ensemble, isDenied)),
        isDenied,
        index.resources().isNamespaced(),
        now);
  }

  /** Reads the facts that are needed to revoke a user that no longer exists. */
  UserFacts observeAbsent(ZookeeperUser user, CachedEnsemble cached) {
    var id = ResourceID.fromResource(user);
    return new UserFacts(
        user,
        /* secret= */ Optional.empty(),
        /* providedPassword= */ Optional.empty(),
        index.findUser(id),
        index.subtreesOf(id, cached.id()),
        Optional.of(DepartureCause.DELIBERATE),
        new EnsembleLookup.Result.Found(cached),
        Optional.of(ensembleFacts.readForDeparture(user, cached)),
        /* isDenied= */ false,
        index.resources().isNamespaced(),
        clock.instant());
  }

  /** A namespaced installation loses its permissions when the user's namespace is deleted. */
  private Optional<Secret> readUserSecret(ZookeeperUser user, boolean isLeaving) {
    try {
      return readSecret(user, OwnedObjectMetadata.name(user));
    } catch (KubernetesClientException e) {
      if (!isLeaving || e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Optional<String> readProvidedPassword(ZookeeperUser user) {
    return Optional.ofNullable(user.getSpec())
        .flatMap(spec -> SaslUserSpec.text(spec.passwordSecretName()))
        .flatMap(SaslRules::secretName)
        .flatMap(name -> readSecret(user, name))
        .map(Secret::getData)
        .flatMap(data -> SecretData.decode(data, ResourceKeys.PASSWORD))
        .map(SecretData::withoutLineEnd);
  }

  private Optional<Secret> readSecret(ZookeeperUser user, String name) {
    var secrets = client().secrets().inNamespace(user.getMetadata().getNamespace());
    return Optional.ofNullable(secrets.withName(name).get());
  }

  private KubernetesClient client() {
    return ensembles.client();
  }
}
