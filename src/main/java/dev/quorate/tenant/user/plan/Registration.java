package dev.quorate.tenant.user.plan;

import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import java.util.List;
import java.util.Optional;

/**
 * Records in advance what the revocation of a deleted user needs, because its Secret and
 * ZookeeperZnodes may be gone by then. A finalizer keeps the deleted user, its annotation {@code
 * issued-for} names the ensemble, and the ensemble's record of issued users has its logins and
 * paths.
 *
 * <p>A namespaced installation (an operator with only Roles) revokes from that record alone.
 * Kubernetes deletes the operator's Role together with a namespace, so nothing could remove a
 * finalizer.
 */
record Registration(UserFacts facts) {

  /** Returns the writes that bring the finalizer and the record up to date. */
  List<UserWrite> writes() {
    var register = register(List.of());
    var finalizer = updateFinalizer();
    // A namespaced installation removes an earlier finalizer only once the user is registered.
    var writes = facts.isNamespaced() ? List.of(register, finalizer) : List.of(finalizer, register);
    return bestEffort(writes.stream().flatMap(List::stream).toList());
  }

  /** Returns the write that adds the logins of new credentials to the record. */
  List<UserWrite> writesFor(UserIdentity issued) {
    var register = register(issued.revocableLogins());
    return register.equals(register(List.of())) ? List.of() : bestEffort(register);
  }

  /** If the API server rejects these writes, the user still gets its credentials. */
  private static List<UserWrite> bestEffort(List<UserWrite> writes) {
    return writes.isEmpty() ? List.of() : List.of(new UserWrite.BestEffort(writes));
  }

  private List<UserWrite> updateFinalizer() {
    var user = facts.user();
    var issuedFor = desiredAnnotation();
    boolean wasSet = user.hasFinalizer(Labels.REVOKE);
    // A namespaced installation only keeps an existing finalizer while it cannot register the user.
    boolean isSet =
        issuedFor.isPresent()
            && (!facts.isNamespaced() || (wasSet && facts.admittedEnsemble().isEmpty()));
    var text = issuedFor.map(desired -> desired.toAnnotation(user)).orElse("");
    return isSet == wasSet && text.equals(OwnedObjectMetadata.annotation(user, Labels.ISSUED_FOR))
        ? List.of()
        : List.of(new UserWrite.SetFinalizer(isSet, issuedFor));
  }

  /** The annotation keeps naming the previous ensemble until the user is revoked there. */
  private Optional<IssuedFor> desiredAnnotation() {
    if (!IssuedFor.isRevokedWhenDeleted(facts.user())) {
      return Optional.empty();
    }
    return IssuedFor.of(facts.user())
        .or(() ->
            facts.admittedEnsemble().map(first -> new IssuedFor(first.cached().id(), List.of())))
        .map(issued -> issued.plus(facts.subtrees().pathsIn(issued.cluster())));
  }

  private List<UserWrite> register(List<String> newLogins) {
    if (facts.admittedEnsemble().isEmpty()) {
      return List.of();
    }
    var ensemble = facts.admittedEnsemble().get();
    var last = ensemble.registered();
    boolean isRevokedByAbsence =
        facts.isNamespaced() && IssuedFor.isRevokedWhenDeleted(facts.user());
    var revokeIn = isRevokedByAbsence ? ensemble.cached().ensemble().owner().uid() : "";
    var entry = new IssuedUser(facts.uid(), revokeIn, last.logins(), pathsIn(ensemble).paths());
    // At its first registration, the user may already have credentials in its Secret.
    if (!last.uid().equals(facts.uid()) && facts.ownedSecret().isPresent()) {
      entry = entry.plus(facts.claimed().logins(facts.now()).toList());
    }
    entry = entry.plus(facts.lastLogins()).plus(saslPasswords(ensemble)).plus(newLogins);
    return entry.equals(last) ? List.of() : List.of(new UserWrite.Register(entry));
  }

  /** The members' Secret forgets a replaced password, but an older copy of it can be restored. */
  private List<String> saslPasswords(EnsembleFacts ensemble) {
    return ensemble
        .logins()
        .of(facts.user())
        .flatMap(login ->
            login
                .password()
                .map(SaslLogin::digest)
                .map(digest -> Revocations.saslPassword(login.name(), digest))
                .stream())
        .toList();
  }

  /** Returns the subtrees of an ensemble that have or had the user in their ACLs. */
  IssuedFor pathsIn(EnsembleFacts ensemble) {
    var cluster = ensemble.cached().id();
    return new IssuedFor(cluster, ensemble.registered().paths())
        .plus(facts.subtrees().pathsIn(cluster));
  }
}
