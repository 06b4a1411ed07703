package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates the Secret of a user, and rotates its credentials. A new Secret is deferred briefly, so
 * that it already has its chroot path and its login (its ACL identity) is in the ACLs when the
 * first pod reads it.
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

  private static final ConditionValue REVOKING =
      ConditionValue.ofFalse(
          Reason.REVOKING,
          "the Secret has new credentials; the operator is removing the revoked ones from the ACLs");

  private static final ConditionValue REPLACING_DENIED =
      REVOKING.withMessage(
          "the members deny the revoked credentials; the operator is adding the new ones to the ACLs");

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
        findMissingRecord().orElse(ConditionValue.ofFalse(Reason.CREDENTIALS_INVALID, revoked)));
  }

  private Optional<ConditionValue> findMissingRecord() {
    if (!facts.claimed().isRecordMissing()) {
      return Optional.empty();
    }
    return Optional.of(
        ConditionValue.ofFalse(
            Reason.REVOCATIONS_MISSING,
            ("Secret %s lacks the last revocation of this user, so the operator cannot recognize the"
                    + " revoked credentials; restore that Secret, or set the annotation %s to a new value")
                .formatted(ensemble.recordName(), Labels.REVOKE_AT)));
  }

  /**
   * Plans the Secret.
   *
   * @param sasl the login of a Sasl user, which the members already have
   */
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
    boolean isRotated =
        credentials.replaces(facts.secretData()) || source.findRestored().isPresent();
    return publish(
        facts.subtrees().hasUnlistedLogin() ? credentials.withUnlistedLogin() : credentials,
        sasl,
        isRotated);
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

  private UserPlan publish(
      IssuedCredentials credentials, Optional<SaslCredentials> sasl, boolean isRotated) {
    var events = new ArrayList<ClusterEvent>();
    if (isRotated) {
      events.add(credentials.rotationEvent(secretName()));
    }
    var revocation = facts.revocationProgress();
    if (revocation.isRunning() && areRevokedCredentialsGone(credentials.userIdentity())) {
      revocation = revocation.complete();
      events.add(credentials.revocationEvent());
    }
    var content = new SecretContent(facts, ensemble, credentials);

    // Mark a recreated user as present in the record of revocations. Otherwise its next deletion
    // would count as already recorded.
    var writes = new ArrayList<>(ensemble.changeRecord(all -> all.withPresentUser(facts.name())));
    writes.addAll(content.writes(revocation));
    writes.add(remember(credentials));
    writes.addAll(updateSaslStates(credentials.userIdentity(), sasl));
    writes.addAll(new Registration(facts).writesFor(credentials.userIdentity()));

    var revoking = areRevokedCredentialsDenied() ? REPLACING_DENIED : REVOKING;
    var ready =
        findMissingRecord().orElse(revocation.isRunning() ? revoking : content.readyCondition());
    return new UserPlan(writes, new UserStatusRule(facts).issued(credentials, ready, events));
  }

  private boolean areRevokedCredentialsGone(UserIdentity identity) {
    return (areRevokedCredentialsDenied() || !ensemble.cached().running().access().isActive())
        && facts.subtrees().containOnly(identity);
  }

  private boolean areRevokedCredentialsDenied() {
    var entry = ensemble.revocations().of(facts.name());
    return ensemble.denials().filter(denials -> denials.covers(entry)).isPresent();
  }

  private UserWrite remember(IssuedCredentials credentials) {
    var identity = credentials.userIdentity();
    var certificateSince =
        UserIdentity.isCertificate(identity.currentLogin())
            ? Optional.of(LoginHistory.parseChangedAt(credentials.annotations()))
            : facts.known().flatMap(KnownUser::certificateSince);
    return new UserWrite.Remember(
        new KnownUser(
            ensemble.cached().id(), Optional.of(identity), certificateSince, Optional.empty()));
  }

  /** Marks a login as active once the Secret has had it, and ends those that are no longer used. */
  private List<UserWrite> updateSaslStates(UserIdentity identity, Optional<SaslCredentials> sasl) {
    var changed = new ArrayList<SaslLogin>();
    for (var login : ensemble.logins().of(facts.user()).filter(SaslLogin::isValid).toList()) {
      var desired = sasl.filter(credentials -> credentials.aclName().equals(login.name()));
      if (desired.isEmpty() && !identity.logins().contains(UserIdentity.saslLogin(login.name()))) {
        changed.add(login.withState(SaslLogin.State.RETIRED));
      } else if (desired.isPresent()
          && desired.get().condition().isEmpty()
          && desired.get().isPublishedIn(facts.secretData())) {
        changed.add(login.withState(SaslLogin.State.ACTIVE));
      }
    }
    return ensemble.putLogins(changed.stream());
  }

  private String secretName() {
    return OwnedObjectMetadata.name(facts.user());
  }
}
