package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.SaslCredentials;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether the Secret of a user can be written, and with which credentials. A new Secret is
 * deferred briefly, so that it already has its chroot path and its login (its ACL identity) is in
 * the ACLs when the first pod reads it.
 *
 * @param passwordGenerator generates a random password
 */
record SecretRule(UserFacts facts, EnsembleFacts ensemble, Supplier<String> passwordGenerator) {

  /**
   * How long a new user waits for its ZookeeperZnode. Both are often applied together, the user
   * first.
   */
  private static final Duration ZNODE_WAIT = Duration.ofSeconds(3);

  /** How long a new Secret waits for ACL updates. Most subtrees are walked within this time. */
  private static final Duration ACL_WAIT = Duration.ofSeconds(30);

  private static final ConditionValue WAITING_FOR_ACLS =
      ConditionValue.ofFalse(
          Reason.WAITING_FOR_PATH,
          "the operator writes the Secret after the ACLs of this user's ZookeeperZnodes accept"
              + " its credentials");

  /** Returns why the existing Secret must not be changed. */
  Optional<ConditionValue> findBlocker() {
    if (facts.secret().isPresent() && facts.ownedSecret().isEmpty()) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              ("Secret %s already exists and does not belong to this ZookeeperUser; rename the"
                      + " Secret or the ZookeeperUser")
                  .formatted(secretName())));
    }
    if (facts.user().getSpec().type() != UserType.PASSWORD
        || !facts.claimed().hasRejectedPassword()) {
      return Optional.empty();
    }
    var revoked =
        "the password in Secret %s is revoked; write a different password, or remove that key to get a generated one"
            .formatted(secretName());
    return Optional.of(
        new UserStatusRule(facts)
            .findMissingRecord(ensemble)
            .orElse(ConditionValue.ofFalse(Reason.CREDENTIALS_INVALID, revoked)));
  }

  /** The members must already have the login {@code sasl}, which only a Sasl user has. */
  UserPlan plan(Optional<SaslCredentials> sasl) {
    var source = new CredentialSource(facts, ensemble, passwordGenerator);
    IssuedCredentials credentials;
    try {
      credentials = source.issue(sasl);
    } catch (GeneralSecurityException e) {
      var problem =
          "cannot issue the client certificate because the CA Secret %s cannot be read: %s"
              .formatted(ensemble.cached().ensemble().names().caSecret(), e.getMessage());
      return new UserStatusRule(facts)
          .blocked(ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, problem));
    }
    if (facts.secret().isEmpty() && shouldDefer(credentials)) {
      return defer(credentials);
    }
    // Restoring an older Secret replaces the password too, so applications have to restart.
    boolean isRotated =
        credentials.replaces(facts.secretData()) || source.findRestored().isPresent();
    // The status also tells until when a login works that only the ACLs know.
    var reported =
        facts.subtrees().hasUnlistedLogin() ? credentials.withUnlistedLogin() : credentials;
    return new Publication(facts, ensemble, reported, sasl).plan(isRotated);
  }

  /**
   * A pod that starts with an incomplete Secret would use the root path, and a login that is in no
   * ACL yet would be denied. The wait is limited, because a ZookeeperZnode may never become ready.
   */
  private boolean shouldDefer(IssuedCredentials credentials) {
    // A rejected ZookeeperZnode may have waited only for the user's first identity.
    boolean areAclsReady =
        facts.subtrees().allContain(credentials.userIdentity().logins())
            && (facts.unpublished().isPresent() || !facts.subtrees().hasRejectedZnode());
    return facts.now().isBefore(createdAt().plus(ZNODE_WAIT))
        || (!areAclsReady && facts.now().isBefore(deferredSince().plus(ACL_WAIT)));
  }

  private Instant createdAt() {
    return Instant.parse(facts.user().getMetadata().getCreationTimestamp());
  }

  private Instant deferredSince() {
    return facts.unpublished().map(KnownUser.Unpublished::since).orElse(facts.now());
  }

  /** Reports nothing during the first seconds, when waiting is normal. */
  private UserPlan defer(IssuedCredentials credentials) {
    var since = deferredSince();
    var known =
        new KnownUser(
            ensemble.cached().id(),
            Optional.of(credentials.userIdentity()),
            facts.known().flatMap(KnownUser::certificateSince),
            Optional.of(new KnownUser.Unpublished(facts.uid(), credentials, since)));
    // A change of the ACLs triggers a reconciliation earlier.
    var delay =
        Stream.of(createdAt().plus(ZNODE_WAIT), since.plus(ZNODE_WAIT), since.plus(ACL_WAIT))
            .filter(facts.now()::isBefore)
            .map(deadline -> Duration.between(facts.now(), deadline))
            .reduce(ResourceRequeueDelays.WHILE_WAITING, Durations::min);
    return new UserPlan(
        List.of(new UserWrite.Remember(known)),
        facts.now().isBefore(since.plus(ZNODE_WAIT))
            ? new UserPlan.KeepStatus(delay)
            : new UserPlan.Report(
                WAITING_FOR_ACLS, Optional.empty(), Optional.empty(), List.of(), delay));
  }

  private String secretName() {
    return OwnedObjectMetadata.name(facts.user());
  }
}
