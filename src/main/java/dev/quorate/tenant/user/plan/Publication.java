package dev.quorate.tenant.user.plan;

import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes a user's Secret, and brings the other records in line with it. A requested revocation is
 * completed in the same write, as soon as the revoked credentials have no access any more.
 *
 * @param sasl the login of a Sasl user, which the members already have
 */
record Publication(
    UserFacts facts,
    EnsembleFacts ensemble,
    IssuedCredentials credentials,
    Optional<SaslCredentials> sasl) {

  private static final ConditionValue REVOKING =
      ConditionValue.ofFalse(
          Reason.REVOKING,
          "the Secret has new credentials; the operator is removing the revoked ones from the ACLs");

  private static final ConditionValue REPLACING_DENIED =
      REVOKING.withMessage(
          "the members deny the revoked credentials; the operator is adding the new ones to the ACLs");

  /** The credentials are rotated if they replace those that applications use. */
  UserPlan plan(boolean isRotated) {
    var events = new ArrayList<ClusterEvent>();
    if (isRotated) {
      events.add(credentials.rotationEvent(OwnedObjectMetadata.name(facts.user())));
    }
    var revocation = facts.revocationProgress();
    if (revocation.isRunning() && areRevokedCredentialsGone()) {
      revocation = revocation.complete();
      events.add(credentials.revocationEvent());
    }
    var content = new SecretContent(facts, ensemble, credentials);
    var status = new UserStatusRule(facts);
    var revoking = areRevokedCredentialsDenied() ? REPLACING_DENIED : REVOKING;
    var ready =
        status
            .findMissingRecord(ensemble)
            .orElse(revocation.isRunning() ? revoking : content.readyCondition());
    return new UserPlan(
        writes(content.writes(revocation)), status.issued(credentials, ready, events));
  }

  /**
   * A user that had left is marked as present before it gets credentials, because its next
   * departure would otherwise count as already recorded. The other writes describe the Secret, so
   * they follow it.
   */
  private List<UserWrite> writes(List<UserWrite> secret) {
    var writes = new ArrayList<>(ensemble.changeRecord(all -> all.withPresentUser(facts.name())));
    writes.addAll(secret);
    writes.add(remember());
    writes.addAll(updateSaslStates(credentials.userIdentity()));
    writes.addAll(new Registration(facts).writesFor(credentials.userIdentity()));
    return writes;
  }

  /** They must have left the ACLs. Members that enforce access rules must also deny them. */
  private boolean areRevokedCredentialsGone() {
    boolean needsDenial = ensemble.cached().running().access().isActive();
    return facts.subtrees().containOnly(credentials.userIdentity())
        && (!needsDenial || areRevokedCredentialsDenied());
  }

  private boolean areRevokedCredentialsDenied() {
    var entry = ensemble.revocations().of(facts.name());
    return ensemble.denials().filter(denials -> denials.covers(entry)).isPresent();
  }

  /** Passes the logins to the ZookeeperZnodes. */
  private UserWrite remember() {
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
  private List<UserWrite> updateSaslStates(UserIdentity identity) {
    var changed = new ArrayList<SaslLogin>();
    for (var login : ensemble.logins().of(facts.user()).filter(SaslLogin::isValid).toList()) {
      var desired = sasl.filter(wanted -> wanted.aclName().equals(login.name()));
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
}
