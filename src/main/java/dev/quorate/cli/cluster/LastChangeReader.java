package dev.quorate.cli.cluster;

import dev.quorate.api.ConfigurationChangeStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the most recent spec change and the previous values. The status lists only the names of
 * changed settings, so the values come from a pod that has not been restarted since.
 */
final class LastChangeReader {
  private final KubernetesClient client;

  LastChangeReader(ApiConnection apiConnection) {
    this.client = apiConnection.client();
  }

  /** Returns empty if the members run with the current spec, or the change is making progress. */
  Optional<LastChange> find(ClusterFacts facts) {
    var ready = facts.condition(ConditionType.READY);
    if (ready.filter(Conditions::isTrue).isPresent()) {
      return Optional.empty();
    }
    return ready.filter(c -> Reason.INVALID_SPEC.text().equals(c.reason())).isPresent()
        ? findRejectedChange(facts)
        : findAppliedChange(facts);
  }

  private Optional<LastChange> findRejectedChange(ClusterFacts facts) {
    var fields =
        facts.blocked().stream()
            .filter(blocked -> Reason.INVALID_SPEC.text().equals(blocked.reason()))
            .flatMap(blocked -> Stream.ofNullable(blocked.subject()))
            .filter(field -> field.startsWith("spec."))
            .distinct()
            .toList();
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(toLastChange(facts, fields, null, pods(facts.resource()).findFirst()));
  }

  private Optional<LastChange> findAppliedChange(ClusterFacts facts) {
    boolean isOutdated =
        facts.condition(ConditionType.UP_TO_DATE).filter(Conditions::isFalse).isPresent();
    var pods = pods(facts.resource()).toList();
    return facts.status().stream()
        .flatMap(status -> Stream.ofNullable(status.configurationHistory()))
        .flatMap(List::stream)
        .findFirst()
        .filter(newest -> newest.changed() != null)
        .filter(newest -> (isOutdated && facts.isStalled()) || hasBrokenMember(facts, pods, newest))
        .map(newest -> toLastChange(facts, pods, newest));
  }

  /** A change that was rolled out completely is an old one, and not the cause. */
  private static boolean hasBrokenMember(
      ClusterFacts facts, List<Pod> pods, ConfigurationChangeStatus change) {
    boolean isRollingOut =
        pods.stream().anyMatch(pod -> isVoter(pod) && !hasChange(pod, change))
            || facts
                .status()
                .map(status -> status.rollout())
                .map(RolloutStatus::startedAt)
                .filter(start -> start.equals(change.time()))
                .isPresent();
    return isRollingOut
        && pods.stream().anyMatch(pod -> hasChange(pod, change) && PodSummaries.cannotRun(pod));
  }

  /** The history lists only the voters' revisions. Observers have others, and restart first. */
  private static boolean hasChange(Pod pod, ConfigurationChangeStatus change) {
    return isVoter(pod)
        ? Objects.equals(revisionOf(pod), change.revision())
        : !Instant.parse(pod.getMetadata().getCreationTimestamp())
            .isBefore(Instant.parse(change.time()));
  }

  private static boolean isVoter(Pod pod) {
    return Role.VOTER.label().equals(pod.getMetadata().getLabels().get(Labels.ROLE));
  }

  private LastChange toLastChange(
      ClusterFacts facts, List<Pod> pods, ConfigurationChangeStatus newest) {
    var outdatedPod =
        pods.stream().filter(pod -> isVoter(pod) && !hasChange(pod, newest)).findFirst();
    var fields = PreviousSettings.toSpecFields(newest.changed(), facts.resource());
    return toLastChange(facts, fields, newest.time(), outdatedPod);
  }

  private static String revisionOf(Pod pod) {
    var annotations = pod.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(Labels.REVISION);
  }

  private LastChange toLastChange(
      ClusterFacts facts, List<String> fields, String time, Optional<Pod> outdatedPod) {
    return new LastChange(
        fields,
        time,
        outdatedPod
            .flatMap(pod ->
                new PreviousSettings(facts.resource(), pod, readConfigMap(pod))
                    .buildUndoPatch(fields))
            .map(patch ->
                ShellLine.format(
                    "kubectl patch zkc %s -n %s --type=merge -p %s",
                    facts.name(), facts.namespace(), patch))
            .orElse(
                ShellLine.format("kubectl edit zkc %s -n %s", facts.name(), facts.namespace())));
  }

  /**
   * Returns no pods if they may not be read; the change is then reported without the previous
   * values.
   */
  private Stream<Pod> pods(ZookeeperCluster resource) {
    try {
      return client
          .pods()
          .inNamespace(resource.getMetadata().getNamespace())
          .withLabels(Labels.clusterSelector(resource.getMetadata().getName()))
          .withLabel(Labels.ROLE)
          .list()
          .getItems()
          .stream();
    } catch (KubernetesClientException _) {
      return Stream.empty();
    }
  }

  private Optional<ConfigMap> readConfigMap(Pod pod) {
    try {
      return PreviousSettings.configMapName(pod)
          .map(name ->
              client
                  .configMaps()
                  .inNamespace(pod.getMetadata().getNamespace())
                  .withName(name)
                  .get());
    } catch (KubernetesClientException _) {
      return Optional.empty();
    }
  }
}
