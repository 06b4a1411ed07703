package dev.quorate.tenant.user.plan;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Implements {@code spec.whenDeleted: Revoke}, the default: ends all credentials of a user that is
 * deleted or has a new ensemble. The finalizer is released as soon as the revocation is recorded,
 * because a background job updates the members and the ACLs from that record. A user that was
 * deleted without a finalizer is revoked from the record of issued users.
 *
 * @param suffixGenerator generates the suffix for the certificates of a later user with this name
 */
public record DepartureRule(UserFacts facts, Supplier<String> suffixGenerator) {

  /**
   * Returns whether the user has a new ensemble. A wrong reference must not lock the application
   * out, so the new ensemble must accept the user. An ensemble of another operator installation
   * only has to exist, because this operator does not know its state.
   *
   * @param lookup the ensemble that the spec names now
   */
  public static boolean hasMoved(
      ZookeeperUser user, ResourceID previous, EnsembleLookup.Result lookup) {
    if (EnsembleLookup.refersTo(previous, user, user.getSpec().clusterRef())) {
      return false;
    }
    return lookup instanceof EnsembleLookup.Result.Found(CachedEnsemble ensemble)
        ? UserSpecCheck.isAccepted(user.getSpec(), ensemble)
        : lookup instanceof EnsembleLookup.Result.OtherInstallation;
  }

  UserPlan plan() {
    // CASCADE: the CRD or the ensemble is deleted too, so nothing is revoked. The same applies
    // without a cause, when the user has whenDeleted: Keep or never had credentials.
    return switch (facts.departure().orElse(DepartureCause.CASCADE)) {
      case UNKNOWN -> UserPlan.keepStatus(ResourceRequeueDelays.SOON);
      case CASCADE -> releaseFinalizer();
      case DELIBERATE ->
          canRecordRevocation() ? releaseFinalizer().after(revoke()) : waitForEnsemble();
    };
  }

  /** A user in the record of issued users was admitted once, even if its namespace no longer is. */
  private boolean canRecordRevocation() {
    return facts.ensemble().isPresent()
        && (!facts.isDenied() || registered().uid().equals(facts.uid()));
  }

  private IssuedUser registered() {
    return facts.ensemble().orElseThrow().registered();
  }

  private static UserPlan releaseFinalizer() {
    return UserPlan.keepStatus(ResourceRequeueDelays.SOON)
        .after(List.of(new UserWrite.SetFinalizer(/* isSet= */ false, Optional.empty())));
  }

  private List<UserWrite> revoke() {
    var claimedPaths = IssuedFor.of(facts.user()).orElseThrow().paths();
    var writes = endAccess(facts.uid(), facts.claimed(), claimedPaths);
    if (facts.ownedSecret().isPresent()) {
      writes.add(resetSecret());
    }
    writes.add(new UserWrite.Forget());
    writes.add(new UserWrite.Unregister());
    return writes;
  }

  /** The next user or ensemble of this Secret starts without credentials and without a history. */
  private static UserWrite resetSecret() {
    var keys = new ArrayList<>(UserWrite.ClearSecret.CREDENTIAL_KEYS);
    keys.add(ResourceKeys.USERNAME);
    var annotations = new HashMap<>(LoginHistory.annotationsAfterRevocation(""));
    annotations.put(Labels.PASSWORD_CHANGED_AT, null);
    return new UserWrite.ClearSecret(keys, annotations);
  }

  /** Returns whether an earlier user of this name was deleted without a finalizer. */
  boolean hasPredecessor() {
    return facts.admittedEnsemble().isPresent()
        && !registered().uid().equals(facts.uid())
        && registered().isRevokedByAbsenceFrom(facts.ensemble().orElseThrow().cached());
  }

  /** Revokes a user that no longer exists. Leaves the Secret alone, which a successor may own. */
  List<UserWrite> revokeAbsentUser() {
    var ensemble = facts.ensemble().orElseThrow();
    var nothing = ClaimedCredentials.of(facts.name(), new Secret(), ensemble.revocations());
    var writes = endAccess(registered().uid(), nothing, List.of());
    boolean hasSuccessorElsewhere =
        facts.lastIdentity().isPresent()
            && !facts.known().orElseThrow().cluster().equals(ensemble.cached().id());
    if (!hasSuccessorElsewhere) {
      writes.add(new UserWrite.Forget());
    }
    writes.add(new UserWrite.Unregister());
    return writes;
  }

  /**
   * Records the revocation, and then removes the SASL logins, whose passwords it needs. A SASL name
   * stays denied only until a new user has it again.
   *
   * @param claimedPaths the subtrees in the user's annotation
   */
  private List<UserWrite> endAccess(
      String uid, ClaimedCredentials claimed, List<String> claimedPaths) {
    var ensemble = facts.ensemble().orElseThrow();
    var name = facts.name();
    var sasl = ensemble.logins().of(facts.user()).toList();
    var logins = new ArrayList<>(claimed.logins(facts.now()).toList());
    logins.add(claimed.subject(ensemble.revocations().of(name).subjectSuffix()));
    logins.addAll(facts.lastLogins());
    sasl.stream().flatMap(Revocations::saslPasswords).forEach(logins::add);
    var paths = new Registration(facts).pathsIn(ensemble).plus(claimedPaths).paths();
    var request = "departure of " + uid;
    var suffix = suffixGenerator.get();
    UnaryOperator<Revocations> change =
        all -> {
          var last = all.of(name);
          // This departure was already recorded before a crash or a retry.
          if (last.departure().absent() && last.wasRecordedFor(request)) {
            return all;
          }
          var next = last.next(suffix, facts.now(), request).plus(registered()).plus(logins);
          return all.with(name, next.departed(sasl.stream().map(SaslLogin::name).toList(), paths));
        };
    var writes = new ArrayList<>(ensemble.changeRecord(change));
    if (!sasl.isEmpty()) {
      writes.add(new UserWrite.RemoveLogins());
    }
    return writes;
  }

  private UserPlan waitForEnsemble() {
    if (facts.lookup() instanceof EnsembleLookup.Result.Unavailable cause) {
      return new UserPlan(List.of(), waitFor(facts.user(), cause.condition().message()));
    }
    var cause = "a different operator installation manages the previous ensemble";
    return facts.user().isMarkedForDeletion()
        ? UserPlan.keepStatus(ResourceRequeueDelays.WHILE_WAITING)
        : new UserPlan(List.of(), waitFor(facts.user(), cause));
  }

  /** Reports why the revocation of a deleted or moved user has to wait, and how to skip it. */
  public static UserPlan.Report waitFor(ZookeeperUser user, String cause) {
    var command =
        ShellLine.format(
            "kubectl patch zkuser/%s -n %s --type=merge -p {\"metadata\":{\"finalizers\":null}}",
            user.getMetadata().getName(), user.getMetadata().getNamespace());
    var condition =
        user.isMarkedForDeletion()
            ? ConditionValue.ofFalse(
                Reason.DELETION_WAITS,
                ("the credentials may still work: %s; to finish the deletion without waiting for their"
                        + " revocation, remove the finalizer: %s")
                    .formatted(cause, command))
            : ConditionValue.ofFalse(
                Reason.WAITING_FOR_CLUSTER,
                ("the revocation in the previous ensemble has not finished: %s; to skip it, set"
                        + " spec.whenDeleted to Keep")
                    .formatted(cause));
    return UserPlan.Report.ofCondition(user, condition, ResourceRequeueDelays.WHILE_WAITING);
  }
}
