package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.planner.adoption.AdoptionPlanner;
import dev.quorate.ensemble.planner.adoption.AdoptionRule;
import dev.quorate.ensemble.planner.auth.AuthPreconditions;
import dev.quorate.ensemble.planner.auth.AuthRule;
import dev.quorate.ensemble.planner.auth.SaslClientCheck;
import dev.quorate.ensemble.planner.membership.AddMemberRule;
import dev.quorate.ensemble.planner.membership.AddressDriftRule;
import dev.quorate.ensemble.planner.membership.NameConflictCheck;
import dev.quorate.ensemble.planner.membership.RecoveryRule;
import dev.quorate.ensemble.planner.membership.RemoveMemberRule;
import dev.quorate.ensemble.planner.membership.RestoreTrialRule;
import dev.quorate.ensemble.planner.membership.ServerLineCompatibility;
import dev.quorate.ensemble.planner.membership.StaleAddressCheck;
import dev.quorate.ensemble.planner.membership.StopEnsembleRule;
import dev.quorate.ensemble.planner.membership.UnmanagedServerRule;
import dev.quorate.ensemble.planner.membership.UnmanagedVoterRule;
import dev.quorate.ensemble.planner.migration.MigrationRule;
import dev.quorate.ensemble.planner.preview.ApprovalGate;
import dev.quorate.ensemble.planner.preview.PlanPreview;
import dev.quorate.ensemble.planner.quorum.BootstrapRule;
import dev.quorate.ensemble.planner.quorum.HealRule;
import dev.quorate.ensemble.planner.quorum.NoQuorumRule;
import dev.quorate.ensemble.planner.quorum.OrphanedPodRule;
import dev.quorate.ensemble.planner.quorum.RestoreConflictCheck;
import dev.quorate.ensemble.planner.repair.DataRepairRule;
import dev.quorate.ensemble.planner.repair.DivergenceGate;
import dev.quorate.ensemble.planner.repair.QuarantineRule;
import dev.quorate.ensemble.planner.repair.ReplaceMemberRule;
import dev.quorate.ensemble.planner.restart.CanaryCheck;
import dev.quorate.ensemble.planner.restart.ClientReconnectCheck;
import dev.quorate.ensemble.planner.restart.DnsCacheGuard;
import dev.quorate.ensemble.planner.restart.MemberAvailability;
import dev.quorate.ensemble.planner.restart.RestartGate;
import dev.quorate.ensemble.planner.restart.RollingRestartRule;
import dev.quorate.ensemble.planner.restart.SpreadVotersRule;
import dev.quorate.ensemble.planner.tls.CertificateRule;
import dev.quorate.ensemble.planner.tls.PlaintextClientCheck;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.planner.volume.RetainedDataCheck;
import dev.quorate.ensemble.planner.volume.StorageClassMismatchRule;
import dev.quorate.ensemble.planner.volume.TemplateStorageClassRule;
import dev.quorate.ensemble.planner.volume.VolumeExpansionRule;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists every check that can make the operator wait, in the order in which the {@link Planner}
 * evaluates them. Start here to find out why an ensemble shows a blocker.
 *
 * <ol>
 *   <li>{@link #earlyExit} and {@link #PRECONDITIONS}: if one applies, no rule is evaluated and the
 *       desired objects are not applied. {@link RepairsOnly} is the exception.
 *   <li>{@link #RULES}: the first rule that acts or waits decides the plan.
 *   <li>{@link #RESTART_GATES}: a rule that wants to restart a member waits for the first gate that
 *       is closed.
 *   <li>{@link #DISRUPTION_POLICY}: a safe action that disturbs a serving member is held if the
 *       policy does not allow it yet.
 * </ol>
 *
 * <p>Two more checks need API requests, so {@code ClusterReconciler} applies them to the finished
 * plan: a destructive request must be recorded, and a recreated ensemble must have its SASL logins.
 */
final class DecisionOrder {
  /** Step 1: conflicts that make even the ordinary objects of an ensemble unsafe to apply. */
  private static final List<Function<PlanInput, List<Blocker>>> PRECONDITIONS =
      List.of(
          // First, because the other checks identify the PVCs by the server IDs in the spec.
          RetainedDataCheck::findBlockers,
          input ->
              RestoreConflictCheck.findConflicts(
                  input.ensemble(), input.state(), input.formationState()),
          input -> ServerLineCompatibility.findBlockers(input.ensemble(), input.state()),
          input ->
              NameConflictCheck.findConflicts(input.ensemble(), input.state(), ownedObjects(input)),
          input -> StaleAddressCheck.findBlockers(input.ensemble(), input.state()),
          DecisionOrder::changedVolumeLayout,
          AuthPreconditions::findBlockers);

  /** Step 3. It is declared before the rules because they use it. */
  private static final List<RestartGate.Check> RESTART_GATES =
      List.of(
          (input, _) -> MemberAvailability.unsyncedVoter(input),
          MemberAvailability::unreadyVoter,
          (input, _) -> MemberAvailability.unavailableObserver(input),
          (input, _) -> ClientReconnectCheck.findBlocker(input),
          PlaintextClientCheck::findBlocker,
          SaslClientCheck::findBlocker,
          CanaryCheck::findBlocker,
          DnsCacheGuard::findBlocker);

  private static final PlanningRule ROLLING_RESTART =
      new RollingRestartRule(new RestartGate(RESTART_GATES));

  /** Step 2: first quorum and repairs, then the changes that the user asked for, then notices. */
  static final List<PlanningRule> RULES =
      Stream.<PlanningRule>of(
              new AdoptionRule(),
              new StopEnsembleRule(),
              new BootstrapRule(),
              new RecoveryRule(),
              new NoQuorumRule(),
              new QuarantineRule(new HealRule()),
              new TemplateStorageClassRule(),
              new PasswordRotationRule(ROLLING_RESTART),
              new ReplaceMemberRule(),
              new DataRepairRule(),
              new MigrationRule(),
              new HealRule(),
              new OrphanedPodRule(),
              new UnmanagedVoterRule(new AddMemberRule()),
              new RemoveMemberRule(),
              ROLLING_RESTART,
              new AddMemberRule(),
              new AddressDriftRule(),
              new VolumeExpansionRule(),
              DivergenceGate::waitForRepair,
              new SpreadVotersRule(new RestartGate(RESTART_GATES)),
              new SuperuserSecretRule(),
              new CertificateRule(),
              new AuthRule(),
              new UnmanagedServerRule(),
              new StorageClassMismatchRule(),
              RecoveryRule::reportIfUnneeded,
              RestoreTrialRule::evaluate,
              CertificateRule::warnIfCaLost,
              RestoreConflictCheck::warnIfRestoreSkipped)
          .map(PasswordRotationRule::requireAcceptedPassword)
          .toList();

  /** Evaluates the same rules on a projected state, to list the steps that lie ahead. */
  static final PlanPreview PREVIEW = new PlanPreview(RULES);

  /**
   * Step 4: equal data, credentials, timeouts, approval, maintenance window, the restart gates for
   * replacements, pod admission, concurrency limit.
   */
  static final DisruptionPolicy DISRUPTION_POLICY =
      new DisruptionPolicy(
          List.of(
              DivergenceGate::findDisruptionBlocker,
              SuperuserSecretRule::findDisruptionBlocker,
              CertificateRule::findDisruptionBlocker,
              TimeoutGate::findBlocker,
              exceptAfterRecovery(new ApprovalGate(PREVIEW)::findBlocker),
              exceptAfterRecovery(MaintenanceWindowGate::findBlocker),
              new ReplacementGate(new RestartGate(RESTART_GATES)),
              PodAdmissionGate::findBlocker,
              ChangeSlotGate::findBlocker));

  private DecisionOrder() {}

  /** The user has requested the recovery or restore, which must not end with a single voter. */
  private static DisruptionPolicy.Gate exceptAfterRecovery(DisruptionPolicy.Gate gate) {
    return (input, disruption) ->
        RecoveryRule.addsSecondVoter(input, disruption.action())
            ? Optional.empty()
            : gate.findBlocker(input, disruption);
  }

  /**
   * Returns the plan for the three cases in which no desired objects are rendered: the ensemble is
   * paused, an adoption is not prepared yet, or the membership is unknown.
   */
  static Optional<Plan> earlyExit(
      Ensemble ensemble, ObservedState state, boolean membershipKnown, PlanBuilder builder) {
    if (ensemble.paused()) {
      return Optional.of(builder.buildPaused());
    }
    var adoption = AdoptionPlanner.prepare(ensemble, state);
    if (adoption.isPresent()) {
      return Optional.of(builder.buildAdoptionPreparation(adoption.get()));
    }
    return membershipKnown
        ? Optional.empty()
        : Optional.of(builder.buildBlocked(List.of(unknownMembership(ensemble))));
  }

  /** Returns the blockers of the first precondition that fails, or an empty list. */
  static List<Blocker> failedPrecondition(PlanInput input) {
    return PRECONDITIONS.stream()
        .map(precondition -> precondition.apply(input))
        .filter(blockers -> !blockers.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static Blocker unknownMembership(Ensemble ensemble) {
    return Blocker.of(
        Reason.MEMBERSHIP_UNKNOWN,
        "ConfigMap %s does not contain a valid member list; the operator changes nothing until it"
                .formatted(ensemble.names().membershipConfigMap())
            + " can query a leader or you correct the ConfigMap");
  }

  /**
   * Returns the objects that must not have another owner. The StatefulSet of an adopted ensemble is
   * not among them, because the adoption replaces it.
   */
  private static List<HasMetadata> ownedObjects(PlanInput input) {
    var desired = input.desired();
    List<HasMetadata> objects = new ArrayList<>(desired.inApplyOrder());
    objects.removeAll(desired.voterServices());
    if (AdoptionPlanner.isPending(input.ensemble(), input.state())) {
      objects.remove(desired.voters());
    }
    if (desired.observers().isEmpty() && input.ensemble().observers().replicas() > 0) {
      // The observers are rendered only after the first quorum, but their name must be free.
      String name = input.names().observersStatefulSet();
      objects.add(new StatefulSetBuilder().withNewMetadata().withName(name).endMetadata().build());
    }
    if (input.ensemble().tls().isPresent()) {
      objects.addAll(CertificateSecrets.emptySecrets(input.ensemble()));
    }
    objects.addAll(AuthSecrets.mounted(input.ensemble(), input.topology()));
    return objects;
  }

  /** A pod template that mounts different volumes would start the members without their data. */
  private static List<Blocker> changedVolumeLayout(PlanInput input) {
    return PvcTemplates.all(input)
        .flatMap(templates -> templates.findLayoutViolations().stream())
        .map(text -> Blocker.of(Reason.VOLUME_CHANGE_REFUSED, text))
        .toList();
  }
}
