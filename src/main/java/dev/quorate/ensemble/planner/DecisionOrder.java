package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.NamedRule;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.adjust.AdjustedRule;
import dev.quorate.ensemble.planner.adjust.Adjustment;
import dev.quorate.ensemble.planner.adjust.Decision;
import dev.quorate.ensemble.planner.adjust.RepairsOnly;
import dev.quorate.ensemble.planner.adjust.TemplateHold;
import dev.quorate.ensemble.planner.adjust.TerminatingPvcGuard;
import dev.quorate.ensemble.planner.adjust.WhileWaiting;
import dev.quorate.ensemble.planner.adoption.AdoptionPlanner;
import dev.quorate.ensemble.planner.adoption.AdoptionRule;
import dev.quorate.ensemble.planner.auth.AuthPreconditions;
import dev.quorate.ensemble.planner.auth.AuthRule;
import dev.quorate.ensemble.planner.auth.SaslClientCheck;
import dev.quorate.ensemble.planner.membership.AddMemberRule;
import dev.quorate.ensemble.planner.membership.AddressDriftRule;
import dev.quorate.ensemble.planner.membership.JoinQueueSteps;
import dev.quorate.ensemble.planner.membership.NameConflictCheck;
import dev.quorate.ensemble.planner.membership.RemoveMemberRule;
import dev.quorate.ensemble.planner.membership.ServerLineCompatibility;
import dev.quorate.ensemble.planner.membership.StaleAddressCheck;
import dev.quorate.ensemble.planner.membership.StopEnsembleRule;
import dev.quorate.ensemble.planner.membership.UnmanagedServerRule;
import dev.quorate.ensemble.planner.membership.UnmanagedVoterRule;
import dev.quorate.ensemble.planner.migration.MigrationRule;
import dev.quorate.ensemble.planner.policy.ChangeSlotGate;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import dev.quorate.ensemble.planner.policy.MaintenanceWindowGate;
import dev.quorate.ensemble.planner.policy.PodAdmissionGate;
import dev.quorate.ensemble.planner.policy.ReplacementGate;
import dev.quorate.ensemble.planner.policy.TimeoutGate;
import dev.quorate.ensemble.planner.preview.ApprovalGate;
import dev.quorate.ensemble.planner.preview.PlanPreview;
import dev.quorate.ensemble.planner.quorum.BootstrapRule;
import dev.quorate.ensemble.planner.quorum.HealRule;
import dev.quorate.ensemble.planner.quorum.NoQuorumRule;
import dev.quorate.ensemble.planner.quorum.OrphanedPodRule;
import dev.quorate.ensemble.planner.quorum.RestoreConflictCheck;
import dev.quorate.ensemble.planner.recovery.KeptLogPodCheck;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.planner.recovery.RestoreTrialRule;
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
import dev.quorate.ensemble.planner.tls.CertificateState;
import dev.quorate.ensemble.planner.tls.PlaintextClientCheck;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.planner.volume.RetainedDataCheck;
import dev.quorate.ensemble.planner.volume.StorageClassMismatchRule;
import dev.quorate.ensemble.planner.volume.TemplateStorageClassRule;
import dev.quorate.ensemble.planner.volume.VolumeExpansionRule;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Lists every check that can make the operator wait, and the exemptions from it, in the order of
 * evaluation. The debug log shows the names of those that decided a plan as {@code decidedBy}.
 *
 * <ol>
 *   <li>{@link #earlyExit} and {@link #PRECONDITIONS}: if one applies, the spec is not applied, and
 *       {@code UpkeepStep} maintains the last accepted one.
 *   <li>{@link #RULES}: the first rule that acts, waits or reports decides. The rules that restart
 *       members share the {@link #RESTART_GATE}.
 *   <li>{@link #ADJUSTMENTS} can change that result. One of them is the {@link #DISRUPTION_POLICY}.
 *   <li>{@code PlanStep} and {@code PlanExecutor} add the checks that need API requests.
 * </ol>
 *
 * <p>{@link RoutineActions}, {@code AutomaticExpansion} and {@code EvictionPause} disturb no
 * member, so no gate holds them back. Only the deletion of PVCs, old ConfigMaps and the Services of
 * former voters waits until no rule acts or waits, and {@link MetadataUpdates} wait until no rule
 * acts.
 */
final class DecisionOrder {
  private static final Set<Reason> SCALING = Set.of(Reason.ADDING_MEMBER, Reason.REMOVING_MEMBER);

  /** Step 1: conflicts that make even the ordinary objects of an ensemble unsafe to apply. */
  private static final List<Named<Function<PlanInput, List<Blocker>>>> PRECONDITIONS =
      List.of(
          // First, because the other checks would judge data that is about to be deleted.
          new Named<>(
              "NameConflictCheck.findPvcsOfDeletedCluster",
              input -> NameConflictCheck.findPvcsOfDeletedCluster(input.ensemble(), input.state())),
          // Next, because the other checks identify the PVCs by the server IDs in the spec.
          new Named<>("RetainedDataCheck", RetainedDataCheck::findBlockers),
          new Named<>(
              "RestoreConflictCheck",
              input ->
                  RestoreConflictCheck.findConflicts(
                      input.ensemble(), input.state(), input.formationState())),
          new Named<>(
              "ServerLineCompatibility",
              input -> ServerLineCompatibility.findBlockers(input.ensemble(), input.state())),
          new Named<>(
              "NameConflictCheck",
              input ->
                  NameConflictCheck.findConflicts(
                      input.ensemble(), input.state(), ownedObjects(input))),
          new Named<>(
              "StaleAddressCheck",
              input -> StaleAddressCheck.findBlockers(input.ensemble(), input.state())),
          new Named<>(
              "KeptLogPodCheck",
              input ->
                  KeptLogPodCheck.findBlockers(
                      input.ensemble(), input.state(), input.formationState().isFormed())),
          new Named<>("DecisionOrder.changedVolumeLayout", DecisionOrder::changedVolumeLayout),
          // Exempt: repairs while the removal of SASL waits for clients (RepairsOnly).
          // Last, because those repairs rely on all the other preconditions.
          new Named<>("AuthPreconditions", AuthPreconditions::findBlockers));

  private static final Named<RestartGate.Check> VOTERS_SYNCED =
      new Named<>(
          "MemberAvailability.unsyncedVoter",
          (input, _) -> MemberAvailability.unsyncedVoter(input));

  /**
   * The checks before a restart, declared before the rules because they use it. The rules
   * themselves check {@code spec.rollout.paused}, which holds only planned restarts. All checks
   * must pass, so the order decides which one is reported: members come first, because their
   * absence also unsettles clients. Healing, quarantine, data repair, adoption, migration and the
   * password change of a joining member delete pods without this gate.
   */
  private static final RestartGate RESTART_GATE =
      new RestartGate(
          List.of(
              VOTERS_SYNCED,
              // Exempt: the member to restart, if it serves no clients.
              new Named<>("MemberAvailability.unreadyVoter", MemberAvailability::unreadyVoter),
              // Exempt: an unsynced observer, while every voter rejects the superuser password.
              new Named<>(
                  "MemberAvailability.unavailableObserver",
                  (input, _) -> MemberAvailability.unavailableObserver(input)),
              // Has a time limit. Precedes the next two, which count only connected clients.
              new Named<>(
                  "ClientReconnectCheck", (input, _) -> ClientReconnectCheck.findBlocker(input)),
              // An annotation overrides each of these two.
              new Named<>("PlaintextClientCheck", PlaintextClientCheck::findBlocker),
              new Named<>("SaslClientCheck", SaslClientCheck::findBlocker),
              // Exempt: observers, rollbacks, an unchanged revision, and an accepted canary.
              new Named<>("CanaryCheck", CanaryCheck::findBlocker),
              // Exempt: stable addresses, no clients, and the only serving member of a role.
              // Last, so that this short wait hides no blocker that needs the user.
              new Named<>("DnsCacheGuard", DnsCacheGuard::findBlocker)),
          // An observer that is not synced serves no clients, so only these checks apply to it.
          List.of(VOTERS_SYNCED, new Named<>("RestartGate.terminating", RestartGate::terminating)));

  private static final PlanningRule ROLLING_RESTART = new RollingRestartRule(RESTART_GATE);

  /** Step 2: first quorum and repairs, then the changes that the user asked for, then notices. */
  static final List<PlanningRule> RULES =
      List.of(
          // First, because the other rules need a StatefulSet that the operator manages.
          rule(new AdoptionRule()),
          // These three work without a quorum. A stop also overrides the other two.
          rule(new StopEnsembleRule()),
          rule(new BootstrapRule()),
          rule(new RecoveryRule()),
          // Every later rule relies on a leader and a committed configuration.
          rule(new NoQuorumRule()),
          // Before any rule that lets a member copy the data of a divergent leader (I16).
          rule(new QuarantineRule(new HealRule())),
          // Before any rule that creates a PVC, whose class cannot change later.
          rule(new TemplateStorageClassRule()),
          // Before the rules that change the membership, which need an accepted password.
          rule(new PasswordRotationRule(ROLLING_RESTART)),
          // Both cure voters for which HealRule would wait. The user's request comes first.
          rule(new ReplaceMemberRule()),
          rule(new DataRepairRule()),
          // Blocks the later rules, which would take source servers for unmanaged voters.
          rule(new MigrationRule()),
          // These three keep planned changes waiting for the voters (I1) and the pods' owner.
          rule(new HealRule()),
          rule(new OrphanedPodRule()),
          rule(new UnmanagedVoterRule(new AddMemberRule())),
          // Before the rolling restart, so that no member restarts only to be removed.
          rule(new RemoveMemberRule()),
          // Before new members, so that they join servers with the same settings and version.
          // The rule lists the cases in which it yields to them.
          rule(ROLLING_RESTART),
          rule(new AddMemberRule()),
          // Not urgent: HealRule corrects an address that keeps a voter from syncing.
          rule(new AddressDriftRule()),
          // After the changes of members, because it can wait indefinitely.
          rule(new VolumeExpansionRule()),
          // After the rules that repair data. Before any report, which lets PVCs be deleted.
          rule("DivergenceGate.waitForRepair", DivergenceGate::waitForRepair),
          // The last disruption, because any other restart may already spread the voters.
          rule(new SpreadVotersRule(RESTART_GATE)),
          // Notices come last, because they end the evaluation, and must not block any work.
          rule(new SuperuserSecretRule()),
          rule(new CertificateRule()),
          rule(new AuthRule()),
          rule(new UnmanagedServerRule()),
          rule(new StorageClassMismatchRule()),
          rule("RecoveryRule.reportIfUnneeded", RecoveryRule::reportIfUnneeded),
          rule("RestoreTrialRule", RestoreTrialRule::evaluate),
          // These two can last indefinitely, and would hide the notices above.
          rule("CertificateRule.warnIfCaLost", CertificateRule::warnIfCaLost),
          rule(
              "RestoreConflictCheck.warnIfRestoreSkipped",
              RestoreConflictCheck::warnIfRestoreSkipped));

  /**
   * Step 3: everything that can change the result of a rule. Each entry gets the result of the
   * previous one.
   */
  static final List<Adjustment> ADJUSTMENTS =
      List.of(
          // Needs no gate, because the waiting pods serve nobody.
          Adjustment.ofEachRuleAndPreview(
              "JoinQueueSteps.yieldToRollingRestart", JoinQueueSteps::yieldToRollingRestart),
          Adjustment.ofEachRuleAndPreview(
              "PasswordRotationRule.requireAcceptedPassword",
              PasswordRotationRule::requireAcceptedPassword),
          // A StatefulSet is replaced only after a later rule has released its held template.
          Adjustment.ofEachRule("PendingTemplate.skipIfLost", PendingTemplate::skipIfLost),
          // Exempt: restores, observers, terminated pods, and data that another voter can send.
          Adjustment.ofEachRule("TerminatingPvcGuard", TerminatingPvcGuard::check),
          Adjustment.ofEachRule("DecisionOrder.exemptTwoVoters", DecisionOrder::exemptTwoVoters),
          // The only gate for an action that is exempt from the policy.
          Adjustment.ofResult("PodAdmissionGate", PodAdmissionGate::holdIfRejected),
          Adjustment.ofDecision("DisruptionPolicy", Decision::applyPolicy),
          // Before the later rules, whose restarts the waiting pods would block.
          // Exempt: the wait for a change slot, and fewer than three voters.
          Adjustment.ofDecision(
              "JoinQueueSteps.removeWaitingPods", WhileWaiting::removeWaitingPods),
          Adjustment.ofDecision(
              "WhileWaiting.evaluateLaterRules", WhileWaiting::evaluateLaterRules),
          // Only if all voters are synced, and no later rule has taken over from the held one.
          Adjustment.ofDecision("UrgentExpansion", WhileWaiting::expandVolume),
          // After every entry that can add an action.
          Adjustment.ofDecision("RepairsOnly", RepairsOnly::selectRepair),
          // After the policy, because an allowed disruption releases the template. PendingTemplate
          // exempts reverts, bootstraps, restores, the start of an adoption and the first
          // observers.
          Adjustment.ofDecision("TemplateHold", TemplateHold::holdOrRelease),
          // Last, so that the delayed join has already released its template.
          Adjustment.ofResult(
              "JoinQueueSteps.afterPreviousJoinIsRecorded",
              JoinQueueSteps::afterPreviousJoinIsRecorded));

  /** Evaluates the rules on a projected state, to list the steps that lie ahead. */
  static final PlanPreview PREVIEW = new PlanPreview(AdjustedRule.forPreview(RULES, ADJUSTMENTS));

  /**
   * Holds back a {@link RuleResult.Disrupt} at its first closed gate. A {@link RuleResult.Act} is
   * exempt. That covers:
   *
   * <ul>
   *   <li>a stop, a bootstrap, a recovery, a restore, and the replacement of a StatefulSet;
   *   <li>healing, quarantine, data repair, and the correction of an address or role;
   *   <li>the restart of a broken member, or of a joining one that has an old superuser password;
   *   <li>the removal, replacement or resize of a member that does not serve or has not joined;
   *   <li>the later steps of an operation on one member, and the transfer of votes in a migration;
   *   <li>scaling away from two voters ({@link #exemptTwoVoters}).
   * </ul>
   */
  static final DisruptionPolicy DISRUPTION_POLICY =
      new DisruptionPolicy(
          List.of(
              // These four come first, so that users hear of them before they approve or wait.
              // Exempt: a divergent member, a replacement in a dispute, and PVC expansions.
              new Named<>("DivergenceGate", DivergenceGate::findDisruptionBlocker),
              new Named<>(
                  "SuperuserSecretRule.findDisruptionBlocker",
                  SuperuserSecretRule::findDisruptionBlocker),
              new Named<>(
                  "CertificateRule.findDisruptionBlocker", CertificateRule::findDisruptionBlocker),
              // Exempt: PVC expansions.
              new Named<>("TimeoutGate", TimeoutGate::findBlocker),
              // Before the window, so that users are asked to approve before it opens.
              new Named<>(
                  "ApprovalGate", exceptAfterRecovery(new ApprovalGate(PREVIEW)::findBlocker)),
              new Named<>(
                  "MaintenanceWindowGate", exceptAfterRecovery(MaintenanceWindowGate::findBlocker)),
              // The restart gate for replacements and resizes. Exempt: no clients, or different
              // data.
              new Named<>("ReplacementGate", new ReplacementGate(RESTART_GATE)),
              // Applies only to actions that give up the pod of a serving member.
              new Named<>("PodAdmissionGate", PodAdmissionGate::findBlocker),
              // Last, so that an ensemble requests a slot only when it can use it.
              new Named<>("ChangeSlotGate", ChangeSlotGate::findBlocker)));

  private DecisionOrder() {}

  private static PlanningRule rule(PlanningRule rule) {
    return rule(rule.getClass().getSimpleName(), rule);
  }

  private static PlanningRule rule(String name, PlanningRule rule) {
    return new NamedRule(name, rule);
  }

  /** Lets scaling away from two voters skip the disruption policy. */
  private static RuleResult exemptTwoVoters(PlanInput input, RuleResult result) {
    return result instanceof RuleResult.Disrupt disruption
            && scalesAwayFromTwoVoters(input, disruption)
        ? new RuleResult.Act(disruption.stage(), disruption.action())
        : result;
  }

  /**
   * An ensemble of two voters needs both, so it is less available than one voter. Scaling between
   * one and three voters therefore never stops at two.
   */
  private static boolean scalesAwayFromTwoVoters(PlanInput input, RuleResult.Disrupt disruption) {
    return input.quorum().hasTwoManagedVoters()
        && SCALING.contains(disruption.stage().reason())
        && disruption.action().members().stream().anyMatch(id -> id.role() == Role.VOTER);
  }

  /** The user has requested the recovery or restore, which must not end with a single voter. */
  private static DisruptionPolicy.Gate exceptAfterRecovery(DisruptionPolicy.Gate gate) {
    return (input, disruption) ->
        RecoveryRule.addsSecondVoter(input, disruption.action())
            ? Optional.empty()
            : gate.findBlocker(input, disruption);
  }

  /**
   * Returns the plan for the three cases in which no desired objects are rendered: the ensemble is
   * paused, an adoption or migration is not prepared yet, or the membership is unknown.
   */
  static Optional<Plan> earlyExit(
      Ensemble ensemble, ObservedState state, boolean membershipKnown, PlanBuilder builder) {
    if (ensemble.paused()) {
      return Optional.of(builder.buildPaused().endedBy("PlanBuilder.buildPaused"));
    }
    var adoption = AdoptionPlanner.prepare(ensemble, state);
    if (adoption.isPresent()) {
      return Optional.of(
          builder.buildAdoptionPreparation(adoption.get()).endedBy("AdoptionPlanner"));
    }
    return membershipKnown
        ? Optional.empty()
        : Optional.of(
            builder
                .buildBlocked(
                    Plan.Outcome.PRECONDITION_FAILED, List.of(unknownMembership(ensemble)))
                .endedBy("DecisionOrder.unknownMembership"));
  }

  /** Returns the name and the blockers of the first precondition that fails. */
  static Optional<Named<List<Blocker>>> failedPrecondition(PlanInput input) {
    return PRECONDITIONS.stream()
        .map(check -> new Named<>(check.name(), check.value().apply(input)))
        .filter(result -> !result.value().isEmpty())
        .findFirst();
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
    if (input.ensemble().tls().isPresent() || new CertificateState(input).areNeeded()) {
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
