package dev.quorate.tenant.user.plan;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What to do for a ZookeeperUser. The operator may stop after any of the writes, so their order is
 * part of the decision.
 */
public record UserPlan(List<UserWrite> writes, Outcome outcome) {

  /** What follows the writes. */
  public sealed interface Outcome {}

  /** The writes have changed the facts, so the reconciliation reads them again. */
  public record PlanAgain() implements Outcome {}

  /** The reconciliation ends, and the status stays as it is. */
  public record KeepStatus(Duration delay) implements Outcome {}

  /**
   * The reconciliation ends with a new status.
   *
   * @param identity the identity in the user's Secret; empty if there is none
   * @param notAfter when the certificate in that Secret expires
   * @param events the rotation or revocation that has just finished
   * @param delay when to reconcile the user again
   */
  public record Report(
      ConditionValue ready,
      Optional<String> identity,
      Optional<String> notAfter,
      List<ClusterEvent> events,
      Duration delay)
      implements Outcome {

    /** Returns a report that changes only the Ready condition of a user. */
    public static Report ofCondition(ZookeeperUser user, ConditionValue ready, Duration delay) {
      var status = Optional.ofNullable(user.getStatus());
      return new Report(
          ready,
          status.map(ZookeeperUserStatus::identity),
          status.map(ZookeeperUserStatus::notAfter),
          List.of(),
          delay);
    }
  }

  static UserPlan planAgainAfter(List<UserWrite> writes) {
    return new UserPlan(writes, new PlanAgain());
  }

  static UserPlan keepStatus(Duration delay) {
    return new UserPlan(List.of(), new KeepStatus(delay));
  }

  /** Returns this plan with further writes at its start. */
  UserPlan after(List<UserWrite> earlier) {
    return new UserPlan(Stream.concat(earlier.stream(), writes.stream()).toList(), outcome);
  }
}
