package dev.quorate.tenant.user.plan;

import dev.quorate.model.SaslLogin;
import dev.quorate.model.SaslLogin.State;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.Revocation;
import dev.quorate.tenant.credential.revocation.RevocationProgress;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.LoginUpdate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Ends all credentials of a user when its annotation {@code revoke-at} has a new value, and ends
 * revoked ones again if older Secrets have come back. The ZookeeperZnodes then remove them from the
 * ACLs, and {@link SecretRule} issues new ones.
 *
 * @param suffixGenerator generates the suffix for the certificates that follow the revocation
 */
record RevocationRule(UserFacts facts, EnsembleFacts ensemble, Supplier<String> suffixGenerator) {

  /**
   * Returns the writes to the record of revocations, the members' SASL Secret and the user's
   * Secret. The user's Secret is last, because it marks the request as started.
   */
  List<UserWrite> writes() {
    var name = facts.name();
    if (!isRequested() && !ensemble.revocations().contains(name)) {
      return List.of();
    }
    var claimed = facts.claimed();
    var last = latestRevocation(claimed);
    // All logins in the Secret end if it is older than the revocation, as after a restore.
    boolean endsSecret = isRequested() || claimed.predates(last);
    var validSubject = claimed.subject(last.subjectSuffix());
    var ended = claimed.logins(facts.now()).filter(login -> !login.equals(validSubject));
    var entry = endsSecret ? last.plus(ended.toList()) : last;
    UnaryOperator<Revocations> change =
        all -> entry.equals(all.of(name)) ? all : all.with(name, entry);

    var writes = new ArrayList<>(ensemble.changeRecord(change));
    writes.addAll(endSaslLogins(change.apply(ensemble.revocations())));
    if (endsSecret && facts.ownedSecret().isPresent() && canChangeAcls()) {
      writes.addAll(clearSecret(claimed, entry));
    }
    return List.copyOf(writes);
  }

  private Revocation recorded() {
    return ensemble.revocations().of(facts.name());
  }

  /** Returns whether the user has a request that has not been started. */
  private boolean isRequested() {
    var request = facts.revocationRequest();
    boolean isStarted =
        facts.ownedSecret().isPresent()
            ? facts.revocationProgress().started().equals(request)
            : recorded().wasRecordedFor(request);
    return !request.isEmpty() && !isStarted;
  }

  /** Returns the user's entry for the record, which is new if the request is. */
  private Revocation latestRevocation(ClaimedCredentials claimed) {
    var last = recorded();
    var request = facts.revocationRequest();
    // A recreated user can use the value of an earlier request again. A Secret with the suffix of
    // the last revocation was issued after it, so its request is a new one.
    boolean isNew =
        isRequested()
            && (!last.wasRecordedFor(request) || claimed.suffix().equals(last.subjectSuffix()));
    if (isNew) {
      return revokeAll(claimed, revokedSaslCredentials(/* includesRequest= */ true));
    }
    return last.equals(Revocation.UNKNOWN) ? completeEntry(claimed) : last;
  }

  /** Returns the entry that revokes all credentials that the user is known to have had. */
  private Revocation revokeAll(ClaimedCredentials claimed, List<String> saslCredentials) {
    var logins = new ArrayList<>(saslCredentials);
    logins.add(claimed.subject(recorded().subjectSuffix()));
    logins.addAll(facts.lastLogins());
    return recorded()
        .next(suffixGenerator.get(), facts.now(), facts.revocationRequest())
        .plus(ensemble.registered())
        .plus(logins);
  }

  /**
   * Replaces an entry that is damaged, or has only the user's name as in earlier releases. If the
   * user's Secret was issued after that revocation, it shows the suffix and the time.
   */
  private Revocation completeEntry(ClaimedCredentials claimed) {
    var logins = new ArrayList<>(revokedSaslCredentials(/* includesRequest= */ false));
    if (claimed.suffix().isEmpty()) {
      return revokeAll(claimed, logins);
    }
    logins.add(claimed.subject(""));
    var history = LoginHistory.fromAnnotations("", claimed.annotations(), _ -> false, facts.now());
    return recorded()
        .next(claimed.suffix(), history.changedAt(), facts.revocationRequest())
        .plus(logins);
  }

  /**
   * Returns the user's revoked SASL passwords and principals, as logins for the record.
   *
   * @param includesRequest whether to include those that the current request is about to end
   */
  private List<String> revokedSaslCredentials(boolean includesRequest) {
    var marker = LoginUpdate.recordMarker(facts.user());
    return ensemble
        .logins()
        .of(facts.user())
        .map(login -> includesRequest ? applyRequest(login) : login)
        .flatMap(login ->
            ensemble.hasKerberos() && login.lifecycle().state() == State.REVOKED
                ? Stream.of(UserIdentity.saslLogin(login.name()), marker)
                : login.lifecycle().revoked().stream()
                    .map(digest -> Revocations.saslPassword(login.name(), digest)))
        .toList();
  }

  private List<UserWrite> endSaslLogins(Revocations revocations) {
    return ensemble.putLogins(
        ensemble
            .logins()
            .of(facts.user())
            .map(login -> isRequested() ? applyRequest(login) : login)
            .map(login -> hasRevokedCredentials(login, revocations) ? end(login) : login));
  }

  /** Ends a login once for each value of the annotation. */
  private SaslLogin applyRequest(SaslLogin login) {
    var id = SaslLogin.requestId(facts.revocationRequest());
    return login.lifecycle().revocationId().equals(id) ? login : end(login.revoke(id));
  }

  private static boolean hasRevokedCredentials(SaslLogin login, Revocations revocations) {
    return login.lifecycle().state() != State.REVOKED
        && (revocations.isRevoked(UserIdentity.saslLogin(login.name()))
            || Stream.concat(login.password().stream(), login.previous().keySet().stream())
                .anyMatch(password -> revocations.isPasswordRevoked(login.name(), password)));
  }

  /** Only a readmission that is requested later may make a revoked principal usable again. */
  private SaslLogin end(SaslLogin login) {
    var rotationId = LoginUpdate.rotationId(facts.user(), ensemble.cached().ensemble());
    return login.withState(State.REVOKED).withRotationId(rotationId);
  }

  private boolean canChangeAcls() {
    var spec = ensemble.cached().ensemble();
    return !spec.paused() && !spec.requests().stopped() && ensemble.superuserBlocker().isEmpty();
  }

  private List<UserWrite> clearSecret(ClaimedCredentials claimed, Revocation revocation) {
    var keys = UserWrite.ClearSecret.CREDENTIAL_KEYS;
    var annotations =
        new HashMap<>(LoginHistory.annotationsAfterRevocation(revocation.subjectSuffix()));
    annotations.putAll(new RevocationProgress(facts.revocationRequest(), "").toAnnotations());
    boolean isCleared =
        Collections.disjoint(keys, claimed.data().keySet())
            && claimed.annotations().entrySet().containsAll(annotations.entrySet());
    return isCleared ? List.of() : List.of(new UserWrite.ClearSecret(keys, annotations));
  }
}
