package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the planning and execution steps of one reconciliation while an edit is rejected. It
 * keeps certificates, credentials and the PDB current for the {@link AcceptedSpec}.
 *
 * @param observation what was observed for the rejected spec
 */
record UpkeepStep(
    ReconcilerComponents components,
    ValidationStep validation,
    ZookeeperCluster cluster,
    ResourceNames names,
    Observation observation,
    RecentObservations recent,
    Context<ZookeeperCluster> context) {
  private static final Logger LOG = LoggerFactory.getLogger(UpkeepStep.class);

  ReconcileSummary forInvalidSpec(ValidationResult.Invalid invalid) {
    var upkeep = run(invalid.violations(), ReconcileSummary.InvalidSpec.blockersOf(invalid));
    var state = upkeep.map(ReconcileSummary::state).orElse(observation.state());
    return new ReconcileSummary.InvalidSpec(names, invalid, state, upkeep);
  }

  /**
   * Returns empty if the plan is to be executed. A discarded plan gets the upkeep too, because
   * certificates must be renewed even while the planner fails.
   */
  Optional<ReconcileSummary.Planned> forBlockedPlan(Ensemble requested, Plan plan) {
    boolean needsUpkeep =
        switch (plan.outcome()) {
          case PRECONDITION_FAILED -> true;
          case DISCARDED -> !requested.paused();
          case RULES_EVALUATED, PAUSED, PREPARING_ADOPTION, REPAIRS_ONLY, UPKEEP -> false;
        };
    return needsUpkeep ? run(List.of(), plan.blockers()) : Optional.empty();
  }

  private Optional<ReconcileSummary.Planned> run(
      List<Violation> violations, List<Blocker> rejection) {
    try {
      return AcceptedSpec.of(cluster, names, observation)
          .find(violations, resource -> validation.validateAccepted(resource, names, observation))
          .flatMap(accepted -> planAndExecute(accepted, rejection));
    } catch (KubernetesClientException e) {
      throw e;
    } catch (RuntimeException e) {
      // The status must still report the rejection.
      LOG.atError()
          .setCause(e)
          .log("planning for the last accepted spec failed with an unexpected error");
      return Optional.empty();
    }
  }

  private Optional<ReconcileSummary.Planned> planAndExecute(
      AcceptedSpec.Found accepted, List<Blocker> rejection) {
    var ensemble = accepted.valid().ensemble();
    var observed = observe(accepted.resource(), ensemble.names());
    var state = observed.state();
    var plan = components.planner().planUpkeep(ensemble, state, rejection, recent);
    if (plan.isEmpty()) {
      return Optional.empty();
    }
    var writer = components.writers().create(ensemble, state, observed.objects()::get, context);
    var result = components.planExecutor().execute(plan.get(), writer);
    return Optional.of(
        new ReconcileSummary.Planned(
            LiveStateWarnings.prependTo(accepted.valid(), observed), state, plan.get(), result));
  }

  /**
   * Observes again only if the rejected edit changes what is read, such as the name of a Secret.
   */
  private Observation observe(ZookeeperCluster accepted, ResourceNames acceptedNames) {
    var request = ObservationRequestReader.read(accepted, acceptedNames, cluster.getStatus());
    return acceptedNames.equals(names)
            && request.equals(ObservationRequestReader.read(cluster, names, cluster.getStatus()))
        ? observation
        : components.stateCollector().collect(acceptedNames, request, context);
  }
}
