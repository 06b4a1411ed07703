package dev.quorate.cli.command.backup;

import dev.quorate.api.JvmSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.JvmSettings;
import dev.quorate.model.spec.NewHistoryRequest;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what the {@code restore} command needs to know about the target ensemble from its spec and
 * pods: how much data its members can load, whether it supports TTL znodes, and whether a requested
 * restore has started.
 */
public record RestoreTarget(ApiConnection apiConnection, ZookeeperCluster cluster) {

  /**
   * Returns the limits on the data that the members can load. The heap size is read from the pods,
   * because the operator may derive it.
   */
  public MemberLimits limits() {
    int heap =
        podSpecs()
            .flatMap(pod -> pod.getContainers().stream())
            .flatMap(container -> container.getEnv().stream())
            .filter(variable -> variable.getName().equals(ResourceKeys.HEAP_VARIABLE))
            .map(EnvVar::getValue)
            .filter(value -> value != null && value.matches("\\d{1,9}"))
            .mapToInt(Integer::parseInt)
            .max()
            .orElse(0);
    var options = Optional.ofNullable(cluster.getSpec().jvm()).map(JvmSpec::options);
    return MemberLimits.of(
        ClusterFacts.configOf(cluster), new JvmSettings(heap, options.orElse(List.of())));
  }

  boolean supportsTtlZnodes() {
    return MemberLimits.supportsTtlZnodes(ClusterFacts.configOf(cluster));
  }

  /**
   * Returns whether a member's pod was created for the restore request with this annotation value.
   */
  boolean hasPodFor(String request) {
    return podSpecs()
        .flatMap(pod -> pod.getInitContainers().stream())
        .filter(container -> container.getName().equals(ResourceKeys.RESTORE_CONTAINER))
        .flatMap(container -> container.getEnv().stream())
        .map(EnvVar::getValue)
        .anyMatch(
            value -> value != null && value.contains(NewHistoryRequest.restoreMarker(request)));
  }

  /** Whether the voters are stopped, by the spec or for an earlier restore or recovery. */
  boolean isStopped() {
    return Boolean.TRUE.equals(cluster.getSpec().stopped()) || hasNoVoterReplicas();
  }

  private boolean hasNoVoterReplicas() {
    var name = cluster.getMetadata().getName();
    var voters = new ResourceNames(apiConnection.namespace(), name, "").votersStatefulSet();
    return apiConnection
        .resources(StatefulSet.class)
        .withLabels(Labels.clusterSelector(name))
        .list()
        .getItems()
        .stream()
        .anyMatch(set ->
            voters.equals(set.getMetadata().getName())
                && Objects.equals(set.getSpec().getReplicas(), 0));
  }

  boolean hasPod(String name) {
    return pods().anyMatch(pod -> pod.getMetadata().getName().equals(name));
  }

  /** Returns the specs of the members' pods. */
  private Stream<PodSpec> podSpecs() {
    return pods()
        .filter(pod -> pod.getMetadata().getLabels().containsKey(Labels.ROLE))
        .map(Pod::getSpec)
        .filter(Objects::nonNull);
  }

  /** Returns the pods of the ensemble, or none if the user may not list pods. */
  private Stream<Pod> pods() {
    try {
      return apiConnection
          .pods()
          .withLabels(Labels.clusterSelector(cluster.getMetadata().getName()))
          .list()
          .getItems()
          .stream();
    } catch (KubernetesClientException _) {
      return Stream.empty();
    }
  }
}
