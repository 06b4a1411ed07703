package dev.quorate.tenant.user;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.BindingStatus;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.user.plan.DepartureRule;
import dev.quorate.tenant.user.plan.UserFacts;
import dev.quorate.tenant.user.plan.UserPlan;
import dev.quorate.tenant.user.plan.UserPlanner;
import dev.quorate.tenant.user.plan.UserWrite;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reconciles ZookeeperUser resources. Each user gets a Secret with the credentials and connection
 * details that its application needs. A reconciliation observes, plans and writes until a plan ends
 * with the status.
 */
@ControllerConfiguration(
    name = "zookeeperuser",
    fieldManager = Labels.MANAGER,
    triggerReconcilerOnAllEvents = true)
public record UserReconciler(
    UserObserver observer,
    UserPlanner planner,
    UserWriter writer,
    StatusReporter statusReporter,
    UserLocks locks,
    InstantSource clock)
    implements Reconciler<ZookeeperUser> {

  /** More than the rules need, unless something else keeps changing the same objects. */
  private static final int MAX_PLANS = 8;

  @Override
  public UpdateControl<ZookeeperUser> reconcile(
      ZookeeperUser user, Context<ZookeeperUser> context) {
    if (context.isPrimaryResourceDeleted()
        || (user.isMarkedForDeletion() && !user.hasFinalizer(Labels.REVOKE))) {
      return UpdateControl.noUpdate();
    }
    UserPlan.Outcome outcome;
    var lock = locks.of(user);
    lock.lock();
    try {
      outcome = runPlans(user);
    } catch (RuntimeException e) {
      writer.markReconciled(user);
      outcome = afterFailure(user, e);
    } finally {
      lock.unlock();
    }
    return requeueAfter(
        switch (outcome) {
          case UserPlan.PlanAgain _ -> ResourceRequeueDelays.SOON;
          case UserPlan.KeepStatus(Duration delay) -> delay;
          case UserPlan.Report report -> {
            writer.markReconciled(user);
            updateStatus(user, report, context);
            yield report.delay();
          }
        });
  }

  private UserPlan.Outcome runPlans(ZookeeperUser user) {
    for (int count = 0; count < MAX_PLANS; count++) {
      var facts = observer.observe(user);
      var plan = planner.plan(facts);
      var rejection = writer.execute(facts, plan.writes());
      if (rejection.isPresent()) {
        return withRejection(user, plan.outcome(), rejection.get());
      }
      if (!(plan.outcome() instanceof UserPlan.PlanAgain)) {
        return plan.outcome();
      }
    }
    return new UserPlan.PlanAgain();
  }

  /** Reports a rejected {@link UserWrite.BestEffort}, unless the user has a worse problem. */
  private static UserPlan.Outcome withRejection(
      ZookeeperUser user, UserPlan.Outcome outcome, KubernetesClientException rejection) {
    var delay = ResourceRequeueDelays.WHILE_WAITING;
    var problem =
        ConditionValue.ofFalse(
            Reason.API_REFUSED,
            ("spec.whenDeleted is not in effect, because the operator cannot update the finalizer or"
                    + " its record of the users: %s; apply the RBAC rules of this operator version, or"
                    + " change the admission policy or quota")
                .formatted(describe(rejection)));
    return switch (outcome) {
      case UserPlan.PlanAgain _ -> UserPlan.Report.ofCondition(user, problem, delay);
      case UserPlan.Report report when report.ready().isTrue() ->
          new UserPlan.Report(
              problem, report.identity(), report.notAfter(), report.events(), delay);
      default -> outcome;
    };
  }

  /** Throws the failure again unless it was a conflict, or holds up a deletion or a move. */
  private static UserPlan.Outcome afterFailure(ZookeeperUser user, RuntimeException failure) {
    if (!(failure instanceof KubernetesClientException e)) {
      throw failure;
    }
    if (UserWriter.isOutdated(user, e)) {
      return new UserPlan.PlanAgain();
    }
    var issuedIn = IssuedFor.of(user).map(IssuedFor::cluster);
    boolean isMoving = issuedIn.isPresent() && !issuedIn.equals(UserFacts.clusterOf(user));
    if (user.isMarkedForDeletion() || isMoving) {
      return DepartureRule.waitFor(user, describe(e));
    }
    throw e;
  }

  private static String describe(KubernetesClientException e) {
    return "the Kubernetes API rejected a request: " + ApiRejection.message(e);
  }

  private void updateStatus(
      ZookeeperUser user, UserPlan.Report report, Context<ZookeeperUser> context) {
    statusReporter.events().publish(user, report.events());
    var previous = user.getStatus() == null ? null : user.getStatus().conditions();
    long generation = user.getMetadata().getGeneration();
    var conditions = new StatusConditions(previous, generation, clock.instant());
    var ready = conditions.toCondition(StatusConditions.READY, report.ready());
    var secret = report.identity().map(_ -> OwnedObjectMetadata.name(user));
    var status =
        new ZookeeperUserStatus(
            generation,
            report.identity().orElse(null),
            secret.orElse(null),
            secret.map(BindingStatus::new).orElse(null),
            Stream.concat(Stream.of(ready), conditions.stalled(report.ready()).stream()).toList(),
            report.notAfter().orElse(null));
    statusReporter.updateStatus(user, new ZookeeperUser(), status, context);
    statusReporter.publishEventIfChanged(user, previous, report.ready());
  }

  /** Watches the Secrets, so that a deleted or edited Secret is rewritten immediately. */
  @Override
  public List<EventSource<?, ZookeeperUser>> prepareEventSources(
      EventSourceContext<ZookeeperUser> context) {
    return List.of(OwnedObjectMetadata.eventSource(Secret.class, Labels.USER, context));
  }
}
