package dev.quorate.tenant.user.plan;

import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the identity from the Secret of a user that cannot get new credentials at the moment, for
 * example because its spec is invalid. Its applications still use that Secret, so the status keeps
 * showing the identity, and the ACLs keep the logins that are not revoked.
 */
record ExistingIdentity(UserFacts facts) {

  /** Returns the identity to display. It may be a SASL login that the members do not have. */
  Optional<UserIdentity> forStatus() {
    return read(_ -> true).filter(identity -> !identity.isRevoked());
  }

  /** Returns the write that gives the ACLs those logins of the Secret that are still valid. */
  UserWrite remember(ResourceID cluster) {
    var claimed = facts.claimed();
    boolean isRevoked = isTrusted() && claimed.predates(claimed.revocations().of(facts.name()));
    var logins = facts.ensemble().map(EnsembleFacts::logins).orElse(SaslLogins.NONE);
    var identity =
        isRevoked
            ? Optional.of(UserIdentity.revoked(facts.name()))
            : read(login -> logins.confirms(facts.user(), login));
    var certificateSince = facts.known().flatMap(KnownUser::certificateSince);
    return new UserWrite.Remember(
        new KnownUser(cluster, identity, certificateSince, facts.unpublished()));
  }

  /**
   * Anyone who can write Secrets in the user's namespace can claim a login. That claim counts only
   * if the namespace has access to the ensemble, or had access when the login was issued.
   */
  private boolean isTrusted() {
    return facts.ownedSecret().isPresent()
        && (!facts.isDenied() || facts.reportedIdentity().isPresent());
  }

  private Optional<UserIdentity> read(Predicate<String> ownsSaslLogin) {
    return isTrusted()
        ? facts
            .claimed()
            .accepted(ownsSaslLogin, facts.now())
            .findIdentity(facts.name(), facts.now())
        : Optional.empty();
  }
}
