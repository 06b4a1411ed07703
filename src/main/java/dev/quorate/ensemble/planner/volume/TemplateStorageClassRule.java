package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.quorum.MemberId;
import java.util.Optional;

/**
 * Replaces the StatefulSet if its volumeClaimTemplates have a different storage class, labels,
 * annotations or VolumeAttributesClass than the spec. This happens before any member gets a new
 * volume, because a PVC cannot change its class later. Existing volumes are not touched.
 */
public final class TemplateStorageClassRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return PvcTemplates.all(input)
        .filter(templates ->
            (templates.hasCreationSettingChanged() && !waitsForRestart(input, templates))
                || replacementNeedsNewSize(input, templates)
                || firstPvcNeedsNewSize(input, templates))
        .filter(templates -> new VolumeExpansion(input, templates).findViolations().isEmpty())
        .flatMap(
            templates -> nextStep(input, new StatefulSetReplacement(input, templates)).stream())
        .findFirst()
        .orElse(RuleResult.notApplicable());
  }

  /**
   * Kubernetes updates every pod when it deletes only the StatefulSet. An admission policy can
   * reject that until the pods have a new label, and a terminating StatefulSet recreates no pod. So
   * outdated pods restart first, unless a new PVC is due or could get the wrong class.
   */
  private static boolean waitsForRestart(PlanInput input, PvcTemplates templates) {
    var role = templates.role();
    var ids = input.ensemble().desiredIds(role);
    boolean needsNewPvc =
        input.state().replicas(role) < ids.size()
            || ids.stream().anyMatch(id -> isReplacementRequested(input, id));
    return !needsNewPvc
        && !templates.hasStorageClassChanged()
        && !input.state().statefulSet(role).orElseThrow().version().terminating()
        && ids.stream()
            .map(input.state()::member)
            .anyMatch(member -> member.pod().isPresent() && !input.runsDesiredRevision(member));
  }

  /** A new size otherwise reaches the templates only after all volumes have been expanded. */
  private static boolean replacementNeedsNewSize(PlanInput input, PvcTemplates templates) {
    return templates.hasSizeChanged()
        && input.ensemble().desiredIds(templates.role()).stream()
            .anyMatch(id -> isReplacementRequested(input, id));
  }

  /** A quota may have refused the old size, and the first observer would wait for its PVC. */
  private static boolean firstPvcNeedsNewSize(PlanInput input, PvcTemplates templates) {
    return templates.hasUnusedSizeChanged(
        input.state().statefulSet(templates.role()).orElseThrow().volumes());
  }

  private static Optional<RuleResult> nextStep(
      PlanInput input, StatefulSetReplacement replacement) {
    return replacement
        .waitIfInProgress()
        .or(() ->
            areOtherVotersSynced(input) ? Optional.of(replacement.start()) : Optional.empty());
  }

  /**
   * No pod is recreated during the replacement, so all voters must be synced, except for those that
   * are to get new volumes.
   */
  private static boolean areOtherVotersSynced(PlanInput input) {
    return input.committedConfig().voters().stream()
        .allMatch(id -> input.quorum().synced().contains(id) || isReplacementRequested(input, id));
  }

  private static boolean isReplacementRequested(PlanInput input, MemberId id) {
    return input.pod(id).map(p -> p.userRequests().replace()).orElse(false);
  }
}
