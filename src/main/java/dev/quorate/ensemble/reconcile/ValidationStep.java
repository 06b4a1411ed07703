package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.LastRestartRequest;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.PinnedVersion;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.AppliedConfig;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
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

  /** Validates a spec that no member restarts with, so the checks of a change do not apply. */
  ValidationResult validateAccepted(
      ZookeeperCluster accepted, ResourceNames resourceNames, Observation observation) {
    var state = observation.state();
    return validator.validate(
        accepted,
        new ValidationContext(
            defaultsFor(state),
            state.oldestVersion(),
            state.lastKnownVersion(),
            new PinnedVersion(state, resourceNames).find(),
            OptionalLong.empty(),
            UsersByAuthMethod.NONE,
            Optional.empty(),
            name -> observation.objects().get("Service", name).map(Service.class::cast),
            AppliedConfig.NONE,
            Optional.empty()));
  }

  /** Returns the operator's defaults, except where the ensemble keeps what it already has. */
  private OperatorDefaults defaultsFor(ObservedState state) {
    var current = defaults.get();
    return current.withAssignedUsers(
        AssignedUidPolicy.usesAssignedUids(current.assignedUsers(), state));
  }

  private ValidationContext collectFacts(
      ZookeeperCluster cluster,
      ResourceNames resourceNames,
      Observation observation,
      Context<ZookeeperCluster> context) {
    var state = observation.state();
    return new ValidationContext(
        defaultsFor(state),
        state.oldestVersion(),
        state.runningVersions().max(Comparator.naturalOrder()).or(state::lastKnownVersion),
        new PinnedVersion(state, resourceNames).find(),
        state.maxJuteMaxBuffer(),
        AffectedUserFinder.of(context).find(cluster, state),
        new RequestedBackupCheck(context.getClient()).findViolation(cluster, state),
        name -> observation.objects().get("Service", name).map(Service.class::cast),
        AppliedConfigReader.of(resourceNames, observation.objects()).read(state),
        LastRestartRequest.of(resourceNames, observation.objects()));
  }
}
