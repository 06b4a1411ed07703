package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Issues a user's next credentials from its current ones. These are in its Secret, in memory while
 * a new Secret is deferred, or only in the status after the Secret was deleted.
 *
 * @param passwordGenerator generates a random password
 */
record CredentialSource(
    UserFacts facts, EnsembleFacts ensemble, Supplier<String> passwordGenerator) {

  /**
   * Returns the credentials that the Secret should contain.
   *
   * @param sasl the login of a Sasl user, which the members already have
   * @throws GeneralSecurityException if the CA Secret cannot be parsed
   */
  IssuedCredentials issue(Optional<SaslCredentials> sasl) throws GeneralSecurityException {
    var user = facts.user();
    var current = current().accepted(login -> ensemble.logins().confirms(user, login), facts.now());
    var rotationId = OwnedObjectMetadata.annotation(user, Labels.ROTATE_AT);
    var request =
        new CredentialIssuer.Request(user.getSpec().type(), rotationId, ensemble.cas(), sasl);
    var issued =
        new CredentialIssuer(facts.name(), passwordGenerator)
            .issue(request, current, facts.subtrees(), facts.now());
    return sasl.map(issued::withProgressOf).orElse(issued);
  }

  /** Returns empty unless an older copy has replaced the Secret since the last reconciliation. */
  Optional<ClaimedCredentials> findRestored() {
    return facts.lastIdentity().flatMap(last -> facts.claimed().afterRestore(last, facts.now()));
  }

  private ClaimedCredentials current() {
    var secret = facts.ownedSecret();
    if (secret.isPresent()) {
      return findRestored()
          .orElseGet(() -> facts.claimed().datedByLastRestore(secret.get(), facts.now()));
    }
    // The members' Secret has the unpublished password of a Sasl user.
    var type = facts.user().getSpec().type();
    return facts
        .unpublished()
        .map(KnownUser.Unpublished::credentials)
        .filter(held ->
            type != UserType.SASL
                && UserIdentity.typeOf(held.userIdentity().currentLogin()) == type)
        .map(held -> claim(held.data(), held.annotations()))
        .orElseGet(() -> claim(Map.of(), annotationsOfLostSecret()));
  }

  private ClaimedCredentials claim(Map<String, String> data, Map<String, String> annotations) {
    return new ClaimedCredentials(facts.name(), data, annotations, ensemble.revocations());
  }

  /**
   * Reconstructs the annotations of a deleted Secret, whose login applications may still use. If
   * the user requests a revocation, nothing shows whether that login is older than the request.
   */
  private Map<String, String> annotationsOfLostSecret() {
    var annotations = new TreeMap<String, String>();
    if (ensemble.revocations().mayOmit(facts.name())) {
      annotations.putAll(LoginHistory.annotationsAfterRevocation(UserIdentity.newSubjectSuffix()));
    }
    if (facts.revocationRequest().isEmpty()) {
      facts.reportedIdentity().ifPresent(shown -> annotations.put(Labels.LOGIN, lostLogin(shown)));
    }
    return annotations;
  }

  /**
   * The status omits the digest of a password. After an operator restart, a random one stands in
   * for it, so that the status still reports its expiry.
   */
  private String lostLogin(String reported) {
    if (UserIdentity.typeOf(reported) != UserType.PASSWORD) {
      return reported;
    }
    return facts
        .lastIdentity()
        .map(UserIdentity::currentLogin)
        .orElseGet(() -> UserIdentity.passwordLogin(facts.name(), passwordGenerator.get()));
  }
}
