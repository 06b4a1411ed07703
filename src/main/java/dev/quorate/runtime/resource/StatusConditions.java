package dev.quorate.runtime.resource;

import dev.quorate.api.Condition;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds the status conditions of a {@code ZookeeperUser}, {@code ZookeeperZnode}, {@code
 * ZookeeperBackup} or {@code ZookeeperBackupSchedule} according to the kstatus conventions that
 * GitOps tools use. Ready is True when reconciliation is complete. Stalled is True when no progress
 * is possible without manual action.
 *
 * @param previous the conditions of the previous status; null if there was none
 */
public record StatusConditions(List<Condition> previous, long generation, Instant now) {
  public static final String READY = "Ready";

  public Condition toCondition(String type, ConditionValue value) {
    return new Condition(
        type,
        value.status().text(),
        value.reason().text(),
        value.message(),
        Conditions.transitionTime(previous, type, value.status(), now),
        generation);
  }

  /** Returns the Stalled condition, which is present only while manual action is required. */
  public Optional<Condition> stalled(ConditionValue value, boolean isStalled) {
    return isStalled
        ? Optional.of(
            toCondition(
                ConditionType.STALLED.text(),
                ConditionValue.ofTrue(value.reason(), value.message())))
        : Optional.empty();
  }

  /**
   * Returns the Stalled condition once a problem that needs manual action has persisted for a
   * while. Resources that depend on each other are often applied together, so a missing dependency
   * may appear shortly.
   */
  public Optional<Condition> stalled(ConditionValue value) {
    return stalled(value, value.reason().needsManualAction() && hasPersisted(value));
  }

  private boolean hasPersisted(ConditionValue value) {
    var threshold = Timestamps.format(now.minus(ResourceRequeueDelays.WHILE_WAITING));
    return !hasReadyChanged(previous, value)
        && Conditions.find(previous, READY)
            .filter(c -> Objects.equals(c.observedGeneration(), generation))
            .filter(c -> c.lastTransitionTime() != null)
            .filter(c -> c.lastTransitionTime().compareTo(threshold) <= 0)
            .isPresent();
  }

  /**
   * Returns whether the status or the reason of the Ready condition differs from the previous one.
   */
  public static boolean hasReadyChanged(List<Condition> previous, ConditionValue ready) {
    return Conditions.find(previous, READY)
        .filter(c ->
            ready.status().text().equals(c.status()) && ready.reason().text().equals(c.reason()))
        .isEmpty();
  }

  /** Returns whether Ready is True for the given generation. */
  public static boolean isReady(List<Condition> conditions, Long generation) {
    return Conditions.find(conditions, READY)
        .filter(c -> Conditions.isTrue(c) && generation.equals(c.observedGeneration()))
        .isPresent();
  }

  /** Returns whether the Ready condition, with any status, was written for the given generation. */
  public static boolean hasObservedGeneration(List<Condition> conditions, Long generation) {
    return Conditions.find(conditions, READY)
        .filter(c -> generation.equals(c.observedGeneration()))
        .isPresent();
  }

  /** Returns a condition of the previous status; empty if that status did not have it. */
  public Optional<Condition> findPrevious(String type) {
    return Conditions.find(previous, type);
  }
}
