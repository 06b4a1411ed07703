package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Step 3 of a reconciliation. The planner is a pure function of the observed state, so the checks
 * that need API requests or shared state are here. The step plans again after requesting a change
 * slot, and after a dry run of a pod. It discards the plan if a destructive request cannot be
 * recorded, or if a recreated ensemble lacks its SASL logins.
 */
record PlanStep(Planner planner, ChangeSlots slots, PodAdmissionCheck admissionCheck) {
  private static final Logger LOG = LoggerFactory.getLogger(PlanStep.class);

  /** Returns a plan that has passed every check, or one without actions that names the blocker. */
  Plan plan(
      ZookeeperCluster cluster,
      Ensemble ensemble,
      Observation observation,
      RecentObservations recent,
      RequestStep requests,
      Context<ZookeeperCluster> context) {
    var state = observation.state();

    var plan =
        planWithDryRuns(
            cluster, ensemble, observation, recent, AdmissionResults.NONE, context.getClient());
    // A request that discards data must be on record before the plan acts on it (I14).
    var checked =
        requests
            .recordPlan(plan)
            .map(blocker -> new Named<>("RequestStep.recordPlan", blocker))
            .or(() ->
                AffectedUserFinder.of(context)
                    .findMissingLogins(cluster, ensemble, state)
                    .map(blocker -> new Named<>("AffectedUserFinder.findMissingLogins", blocker)))
            .map(failure ->
                planner.planNothing(ensemble, state, failure.value()).endedBy(failure.name()))
            .orElse(plan);
    LOG.atDebug()
        .addKeyValue("outcome", checked.outcome())
        .addKeyValue("decidedBy", String.join(" > ", checked.stage().decidedBy()))
        .addKeyValue("reason", checked.stage().reason().text())
        .log("planned");
    return checked;
  }

  private Plan planWithDryRuns(
      ZookeeperCluster cluster,
      Ensemble ensemble,
      Observation observation,
      RecentObservations recent,
      AdmissionResults admission,
      KubernetesClient client) {
    var id = ResourceID.fromResource(cluster);
    var names = ensemble.names();
    var state = observation.state();
    var objects = observation.objects();
    var plan = runPlanner(id, ensemble, state, recent, admission);
    // A working pod must not be replaced with one that the API server would reject.
    var rejection = admissionCheck.findBlocker(cluster, names, plan, state, objects::get, client);
    if (rejection.isPresent()) {
      return runPlanner(id, ensemble, state, recent, admission.withPodRejection(rejection.get()));
    }
    // After the new pod's dry run, so that a denial which ends between the two releases nothing.
    var ended =
        PodAdmissionCheck.findEndedDenials(cluster, names, plan, state, objects::get, client);
    return admission.endedDenials().containsAll(ended)
        ? plan
        : planWithDryRuns(
            cluster, ensemble, observation, recent, admission.withEndedDenials(ended), client);
  }

  /**
   * An ensemble requests a slot only if it could use it immediately, and then plans again with it.
   */
  private Plan runPlanner(
      ResourceID id,
      Ensemble ensemble,
      ObservedState state,
      RecentObservations recent,
      AdmissionResults admission) {
    try {
      var plan = planner.plan(ensemble, state, slots.current(id), recent, admission);
      return plan.waitsForChangeSlot()
          ? planner.plan(ensemble, state, slots.tryAcquire(id), recent, admission)
          : plan;
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("planning failed with an unexpected error");
      String message = "the operator failed to plan the next step: " + e;
      return planner
          .planNothing(ensemble, state, Blocker.of(Reason.UNEXPECTED_ERROR, message))
          .endedBy("PlanStep.runPlanner");
    }
  }
}
