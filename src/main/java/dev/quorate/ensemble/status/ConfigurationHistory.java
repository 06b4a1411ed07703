package dev.quorate.ensemble.status;

import dev.quorate.api.ConfigurationChangeStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.Timestamps;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Computes {@code status.configurationHistory}: the latest revisions of the voters, newest first. A
 * revision is the hash of a pod template and its configuration, and is added once the StatefulSet
 * has it. The changed keys are known only in the reconciliation that updates the StatefulSet, which
 * sees both templates. Values are never reported, because any of them may be a secret.
 */
final class ConfigurationHistory {
  static final int MAX_KEYS = 20;

  private ConfigurationHistory() {}

  static List<ConfigurationChangeStatus> of(ConditionInput input, StatusView before, Instant now) {
    var history = before.configurationHistory();
    return input
        .planned()
        .flatMap(planned -> createEntry(planned, now))
        .filter(entry -> isNew(entry, history))
        .map(entry -> BoundedHistory.prepend(entry, history))
        .orElse(history);
  }

  /** Returns the newest entry if the previous status did not have it yet. */
  static Optional<ConfigurationChangeStatus> findNewEntry(StatusView before, StatusView after) {
    return after.configurationHistory().stream()
        .findFirst()
        .filter(entry -> isNew(entry, before.configurationHistory()));
  }

  private static boolean isNew(
      ConfigurationChangeStatus entry, List<ConfigurationChangeStatus> history) {
    return history.isEmpty() || !Objects.equals(history.getFirst().revision(), entry.revision());
  }

  private static Optional<ConfigurationChangeStatus> createEntry(
      ReconcileSummary.Planned planned, Instant now) {
    var desired = planned.plan().revisions().map(Revisions::voters);
    if (desired.isEmpty()) {
      return Optional.empty();
    }
    String revision = desired.get();
    var live = planned.state().statefulSet(Role.VOTER).flatMap(StatefulSetFacts::template);
    if (live.flatMap(ObservedPodTemplate::revision).equals(desired)) {
      return Optional.of(entryWithoutKeys(revision, now));
    }
    return findAppliedTemplate(planned)
        .filter(applied -> applied.revision().equals(desired))
        .map(applied ->
            live.isPresent()
                ? entryWithKeys(revision, ConfigurationDiff.changedKeys(live.get(), applied), now)
                : entryWithoutKeys(revision, now));
  }

  /**
   * Returns the template that this reconciliation wrote to the voters' StatefulSet, or empty if it
   * wrote none.
   */
  private static Optional<ObservedPodTemplate> findAppliedTemplate(
      ReconcileSummary.Planned planned) {
    String name = planned.resourceNames().votersStatefulSet();
    return appliedObjects(planned.executionResult().done(), StatefulSet.class)
        .filter(set -> set.getMetadata().getName().equals(name))
        .map(set -> set.getSpec().getTemplate())
        .map(template ->
            new ObservedPodTemplate(
                template,
                configurationFiles(
                    planned, ObservedPodTemplate.configMapName(template).orElse(""))))
        .findFirst();
  }

  private static Map<String, String> configurationFiles(
      ReconcileSummary.Planned planned, String configuration) {
    return appliedObjects(planned.plan().actions(), ConfigMap.class)
        .filter(map -> map.getMetadata().getName().equals(configuration))
        .map(ConfigMap::getData)
        .findFirst()
        .orElse(Map.of());
  }

  private static <T extends HasMetadata> Stream<T> appliedObjects(
      List<Action> actions, Class<T> type) {
    return actions.stream()
        .filter(Action.Apply.class::isInstance)
        .map(action -> ((Action.Apply) action).desired())
        .filter(type::isInstance)
        .map(type::cast);
  }

  private static ConfigurationChangeStatus entryWithoutKeys(String revision, Instant now) {
    return new ConfigurationChangeStatus(Timestamps.format(now), revision, null, null);
  }

  private static ConfigurationChangeStatus entryWithKeys(
      String revision, SortedSet<String> keys, Instant now) {
    int more = keys.size() - MAX_KEYS;
    return new ConfigurationChangeStatus(
        Timestamps.format(now),
        revision,
        keys.stream().limit(MAX_KEYS).toList(),
        more > 0 ? more : null);
  }
}
