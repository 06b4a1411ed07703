package dev.quorate.tenant.user.plan;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserSpec;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.acl.UserSubtrees;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import dev.quorate.tenant.credential.revocation.RevocationProgress;
import dev.quorate.tenant.credential.revocation.Revocations;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything from which {@link UserPlanner} decides about one ZookeeperUser.
 *
 * @param secret the Secret with the name of the user's Secret, which may belong to something else
 * @param providedPassword the password in the Secret of {@code spec.passwordSecretName}
 * @param known what the last reconciliation has left in memory
 * @param departure present if the user is leaving the ensemble in which it has credentials; {@code
 *     lookup} and {@code ensemble} then describe that ensemble
 * @param ensemble empty if the operator has not reconciled the ensemble
 * @param isDenied whether the user's namespace has no access to the ensemble
 * @param isNamespaced whether the operator has only a Role in each namespace that it watches
 */
public record UserFacts(
    ZookeeperUser user,
    Optional<Secret> secret,
    Optional<String> providedPassword,
    Optional<KnownUser> known,
    UserSubtrees subtrees,
    Optional<DepartureCause> departure,
    EnsembleLookup.Result lookup,
    Optional<EnsembleFacts> ensemble,
    boolean isDenied,
    boolean isNamespaced,
    Instant now) {

  /** Returns empty if an invalid spec names no ensemble. */
  public static Optional<ResourceID> clusterOf(ZookeeperUser user) {
    return Optional.ofNullable(user.getSpec())
        .map(ZookeeperUserSpec::clusterRef)
        .filter(reference -> reference.name() != null)
        .map(reference -> EnsembleLookup.clusterId(user, reference));
  }

  /** Returns the name by which servers identify the user. */
  public String name() {
    return UserIdentity.nameOf(ResourceID.fromResource(user));
  }

  String uid() {
    return user.getMetadata().getUid();
  }

  Optional<Secret> ownedSecret() {
    return secret.filter(found -> OwnedObjectMetadata.belongsTo(found, user, Labels.USER));
  }

  Map<String, String> secretData() {
    return ownedSecret().map(Secret::getData).orElseGet(Map::of);
  }

  /** Returns the ensemble if the user's namespace may use it. */
  Optional<EnsembleFacts> admittedEnsemble() {
    return isDenied ? Optional.empty() : ensemble;
  }

  /** Returns the credentials in the user's Secret. */
  ClaimedCredentials claimed() {
    var revocations = ensemble.map(EnsembleFacts::revocations).orElse(Revocations.NONE);
    return ClaimedCredentials.of(name(), ownedSecret().orElseGet(Secret::new), revocations);
  }

  Optional<UserIdentity> lastIdentity() {
    return known.flatMap(KnownUser::identity);
  }

  /** Returns the passwords and certificate subjects of the last reconciliation. */
  List<String> lastLogins() {
    return lastIdentity().map(UserIdentity::revocableLogins).orElseGet(List::of);
  }

  Optional<KnownUser.Unpublished> unpublished() {
    return known.flatMap(KnownUser::unpublished).filter(held -> held.uid().equals(uid()));
  }

  /** Returns the identity that the status shows. */
  Optional<String> reportedIdentity() {
    return Optional.ofNullable(user.getStatus()).map(ZookeeperUserStatus::identity);
  }

  /** Returns the value of the annotation {@code revoke-at}; empty if it is not set. */
  String revocationRequest() {
    return OwnedObjectMetadata.annotation(user, Labels.REVOKE_AT);
  }

  RevocationProgress revocationProgress() {
    // A new Secret has none of the credentials that the request revokes.
    return ownedSecret()
        .map(RevocationProgress::of)
        .orElseGet(() -> new RevocationProgress(revocationRequest(), ""));
  }

  /** Returns whether the user requests a revocation that has not completed. */
  boolean isRevocationPending() {
    return !revocationRequest().isEmpty()
        && !revocationRequest().equals(revocationProgress().completed());
  }

  @Override
  public String toString() {
    return "UserFacts[" + name() + "]";
  }
}
