package dev.quorate.cli.cluster;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the operator has finished all requested changes. The Ready condition alone is not
 * enough: a request by annotation or by {@code kubectl rollout restart} does not change the
 * resource's generation, so Ready stays True until the operator has seen the request.
 *
 * @param pods the members' pods
 */
public record ChangeProgress(
    ZookeeperCluster resource, List<Pod> pods, List<StatefulSet> statefulSets) {
  private static final String REQUESTED = "true";

  /**
   * Returns the Stalled or Paused condition if it is True. Waiting longer would then not help. A
   * restore continues although the outage that it ends has stalled the ensemble.
   */
  public Optional<Condition> findStalledOrPaused() {
    boolean isRestoring =
        condition(ConditionType.READY)
            .filter(ready -> Reason.RECOVERING.text().equals(ready.reason()))
            .isPresent();
    return Stream.of(ConditionType.STALLED, ConditionType.PAUSED)
        .flatMap(type -> condition(type).stream())
        .filter(condition -> !isRestoring && Conditions.isTrue(condition))
        .findFirst();
  }

  /** Returns the Stalled condition if it is True, even if it is for an earlier generation. */
  public Optional<Condition> findLastStall() {
    return lastCondition(ConditionType.STALLED).filter(Conditions::isTrue);
  }

  /** Whether every member runs, votes and has no pending request, whatever Ready says. */
  public boolean areMembersSettled() {
    return condition(ConditionType.MEMBERSHIP_IN_SYNC).filter(Conditions::isTrue).isPresent()
        && condition(ConditionType.DEGRADED).filter(Conditions::isFalse).isPresent()
        && findRemainingPodWork().isEmpty();
  }

  /** Returns what is still to be done; empty if everything is finished. */
  public Optional<String> findRemainingWork() {
    var ready = condition(ConditionType.READY);
    if (ready.isEmpty()) {
      return Optional.of("the operator has not reconciled the current spec yet");
    }
    return Conditions.isTrue(ready.get())
        ? findRemainingPodWork()
        : ready.map(ChangeProgress::describe);
  }

  private Optional<String> findRemainingPodWork() {
    if (pods.size()
        < Objects.requireNonNullElse(resource.getStatus().members(), List.of()).size()) {
      return Optional.of("a member has no pod");
    }
    return pods.stream().flatMap(pod -> findRemainingWork(pod).stream()).findFirst();
  }

  private Optional<String> findRemainingWork(Pod pod) {
    var name = pod.getMetadata().getName();
    if (hasPendingRequest(pod.getMetadata())) {
      return Optional.of(name + " is yet to be restarted or replaced");
    }
    var summary = PodSummaries.of(pod);
    return summary.ready() && summary.isRunning()
        ? Optional.empty()
        : Optional.of(name + " is " + summary.describe());
  }

  public static String describe(Condition condition) {
    return condition.reason() + ": " + condition.message();
  }

  /** The operator ignores a request that a pod has inherited from its template. */
  private boolean hasPendingRequest(ObjectMeta pod) {
    var template =
        statefulSets.stream()
            .filter(set -> pod.getName().matches("\\Q" + set.getMetadata().getName() + "\\E-\\d+"))
            .map(set -> set.getSpec().getTemplate().getMetadata())
            .findFirst()
            .orElseGet(ObjectMeta::new);
    return lacksAnnotationOf(resource.getMetadata(), pod, Labels.RESTART_AT)
        || lacksAnnotationOf(template, pod, Labels.RESTARTED_AT)
        || Stream.of(Labels.RESTART, Labels.REPLACE)
            .anyMatch(key ->
                REQUESTED.equals(annotation(pod, key))
                    && !REQUESTED.equals(annotation(template, key)));
  }

  private static boolean lacksAnnotationOf(ObjectMeta source, ObjectMeta pod, String key) {
    var expected = annotation(source, key);
    return !expected.isEmpty() && !expected.equals(annotation(pod, key));
  }

  private static String annotation(ObjectMeta metadata, String key) {
    return Objects.toString(
            metadata.getAnnotations() == null ? null : metadata.getAnnotations().get(key), "")
        .strip();
  }

  /** Returns empty while the status describes an earlier generation of the spec. */
  public Optional<Condition> condition(ConditionType type) {
    return lastCondition(type)
        .filter(_ ->
            Objects.equals(
                resource.getStatus().observedGeneration(), resource.getMetadata().getGeneration()));
  }

  private Optional<Condition> lastCondition(ConditionType type) {
    return Optional.ofNullable(resource.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), type));
  }
}
