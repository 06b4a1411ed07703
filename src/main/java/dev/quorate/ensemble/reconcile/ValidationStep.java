package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.LastRestartRequest;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.model.ResourceNames;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.function.Supplier;

/**
 * The validation step of {@link ClusterReconciler}. Validation itself is a pure function; this
 * class collects the live facts that it needs, such as the running version and the existing {@code
 * ZookeeperUser}s.
 */
record ValidationStep(EnsembleValidator validator, Supplier<OperatorDefaults> defaults) {
  ValidationResult validate(
      ZookeeperCluster cluster,
      ResourceNames resourceNames,
      Observation observation,
      Context<ZookeeperCluster> context) {
    return new MigrationSourceCheck(context.getPrimaryCache()::list)
        .check(cluster, observation.state())
        .orElseGet(() ->
            validator.validate(
                cluster, collectFacts(cluster, resourceNames, observation, context)));
  }

  private ValidationContext collectFacts(
      ZookeeperCluster cluster,
      ResourceNames resourceNames,
      Observation observation,
      Context<ZookeeperCluster> context) {
    var state = observation.state();
    var currentDefaults = defaults.get();
    return new ValidationContext(
        currentDefaults.withAssignedUsers(
            AssignedUidPolicy.usesAssignedUids(currentDefaults.assignedUsers(), state)),
        state.oldestVersion(),
        state.lastKnownVersion(),
        state.pinnedVersion(resourceNames),
        state.maxJuteMaxBuffer(),
        AffectedUserFinder.of(context).find(cluster, state),
        new RequestedBackupCheck(context.getClient()).findViolation(cluster, state),
        name -> observation.objects().get("Service", name).map(Service.class::cast),
        AppliedConfigReader.of(resourceNames, observation.objects()).read(state),
        LastRestartRequest.of(resourceNames, observation.objects()));
  }
}
