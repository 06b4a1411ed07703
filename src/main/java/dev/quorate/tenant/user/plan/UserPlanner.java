package dev.quorate.tenant.user.plan;

import dev.quorate.api.UserType;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.credential.sasl.LoginRejectedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides what to write and to report for a ZookeeperUser. Access ends before new access is given,
 * and the first rule that has something to write decides the plan:
 *
 * <ol>
 *   <li>A user that is deleted or moved is revoked and released: {@link DepartureRule}.
 *   <li>A recreated user waits for the revocation of its predecessor: the same rule.
 *   <li>Credentials that are revoked, or that a restore has brought back, end: {@link
 *       RevocationRule}.
 *   <li>The members get the login of a Sasl user: {@link SaslRule}.
 *   <li>The user's Secret is created or rotated: {@link SecretRule}.
 * </ol>
 *
 * @param passwordGenerator generates a random password
 * @param suffixGenerator generates the suffix for the certificates that follow a revocation
 */
public record UserPlanner(Supplier<String> passwordGenerator, Supplier<String> suffixGenerator) {

  public UserPlan plan(UserFacts facts) {
    var departure = new DepartureRule(facts, suffixGenerator);
    if (facts.user().isMarkedForDeletion() || facts.departure().isPresent()) {
      return departure.plan();
    }
    if (departure.hasPredecessor()) {
      return UserPlan.planAgainAfter(List.of(new UserWrite.BestEffort(planAbsence(facts))));
    }
    // A revocation does not depend on the rest of the spec being valid.
    var revocation =
        facts
            .admittedEnsemble()
            .map(ensemble -> new RevocationRule(facts, ensemble, suffixGenerator).writes())
            .orElseGet(List::of);
    if (!revocation.isEmpty()) {
      return UserPlan.planAgainAfter(revocation);
    }
    var plan = planCredentials(facts);
    return plan.outcome() instanceof UserPlan.PlanAgain
        ? plan
        : plan.after(new Registration(facts).writes());
  }

  /** Returns the writes that revoke the registered user of this name, which no longer exists. */
  public List<UserWrite> planAbsence(UserFacts facts) {
    return new DepartureRule(facts, suffixGenerator).revokeAbsentUser();
  }

  private UserPlan planCredentials(UserFacts facts) {
    var status = new UserStatusRule(facts);
    var violation = UserSpecCheck.findViolation(facts.user());
    if (violation.isPresent()) {
      return status.blocked(violation.get());
    }
    return switch (facts.lookup()) {
      case EnsembleLookup.Result.Found _ ->
          planInRunningEnsemble(facts, facts.ensemble().orElseThrow());
      case EnsembleLookup.Result.Paused(ConditionValue cause) -> status.whilePaused(cause);
      case EnsembleLookup.Result.NotReady(ConditionValue cause) -> {
        var early = registerBeforeFirstQuorum(facts);
        yield early.isEmpty() ? status.whileNotReady(cause) : UserPlan.planAgainAfter(early);
      }
      case EnsembleLookup.Result.Unavailable cause -> status.unavailable(cause.condition());
      case EnsembleLookup.Result.OtherInstallation _ ->
          UserPlan.keepStatus(ResourceRequeueDelays.STEADY_STATE);
    };
  }

  /**
   * Applications of a recreated ensemble connect as soon as it serves, and do not retry a failed
   * SASL login.
   */
  private List<UserWrite> registerBeforeFirstQuorum(UserFacts facts) {
    var ensemble = facts.admittedEnsemble();
    if (!isSasl(facts) || ensemble.isEmpty() || facts.ownedSecret().isEmpty()) {
      return List.of();
    }
    try {
      return SaslRule.of(facts, ensemble.get()).register(passwordGenerator);
    } catch (LoginRejectedException _) {
      // The status reports the problem when the ensemble has formed.
      return List.of();
    }
  }

  private UserPlan planInRunningEnsemble(UserFacts facts, EnsembleFacts ensemble) {
    var status = new UserStatusRule(facts);
    // New credentials that no ACL accepts would lock out the pods that start with them.
    if (ensemble.superuserBlocker().isPresent()
        && (facts.isRevocationPending() || facts.ownedSecret().isEmpty())) {
      return status.whileAclsCannotChange(ensemble.superuserBlocker().get());
    }
    var secret = new SecretRule(facts, ensemble, passwordGenerator);
    var blocker =
        UserSpecCheck.findTypeBlocker(facts.user().getSpec().type(), ensemble.cached())
            .or(secret::findBlocker);
    if (blocker.isPresent()) {
      return status.blocked(blocker.get());
    }
    if (!isSasl(facts)) {
      return secret.plan(Optional.empty());
    }
    try {
      var sasl = SaslRule.of(facts, ensemble);
      var writes = sasl.register(passwordGenerator);
      if (writes.isEmpty()) {
        writes = sasl.readmitName();
      }
      return writes.isEmpty()
          ? secret.plan(Optional.of(sasl.credentials()))
          : UserPlan.planAgainAfter(writes);
    } catch (LoginRejectedException e) {
      return status.blocked(e.condition());
    }
  }

  private static boolean isSasl(UserFacts facts) {
    return facts.user().getSpec().type() == UserType.SASL;
  }
}
