package dev.quorate.bench;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Optional;

/**
 * Creates many ZookeeperClusters for {@link FleetBench}. Their pods exist only as API objects, and
 * {@link FakeMemberServers} answers in place of the members.
 */
final class SimulatedFleet implements AutoCloseable {
  private static final String NAMESPACE = "fleet";
  private static final int VOTERS = 3;
  private static final int BATCH_SIZE = 50;

  private final KubernetesClient client;
  private final FakeMemberServers members = new FakeMemberServers();
  private int size;

  SimulatedFleet(KubernetesClient client) {
    this.client = client;
    var namespace =
        new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).endMetadata().build();
    client.resource(namespace).create();
  }

  /**
   * Creates clusters in batches until there are this many, and waits until all are Ready.
   *
   * @param afterEachStep runs after each batch
   */
  void growTo(int clusters, Runnable afterEachStep) throws IOException {
    while (size < clusters) {
      int first = size;
      size = Math.min(clusters, size + BATCH_SIZE);
      for (int i = first; i < size; i++) {
        var cluster =
            QuickstartManifest.withName(clusterName(i))
                + "  version: %s\n".formatted(FakeMemberServers.VERSION);
        client.resource(cluster).inNamespace(NAMESPACE).create();
      }
      for (int i = first; i < size; i++) {
        createMembers(i);
      }
      afterEachStep.run();
    }
    BenchAwait.untilWithSlowPolling("all Ready", () -> countReady() == clusters);
  }

  /**
   * Requests a restart of every cluster. No eviction is granted, so the first clusters keep their
   * disruption slots.
   *
   * @param afterEachStep runs after each cluster
   */
  void requestRestarts(Runnable afterEachStep) {
    var restartPatch =
        "{\"metadata\":{\"annotations\":{\"%s\":\"now\"}}}".formatted(Labels.RESTART_AT);
    for (int i = 0; i < size; i++) {
      client
          .resources(ZookeeperCluster.class)
          .inNamespace(NAMESPACE)
          .withName(clusterName(i))
          .patch(PatchContext.of(PatchType.JSON_MERGE), restartPatch);
      afterEachStep.run();
    }
  }

  private static String clusterName(int cluster) {
    return "zk-%04d".formatted(cluster);
  }

  /** Returns the number of clusters that are Ready. */
  long countReady() {
    return client
        .resources(ZookeeperCluster.class)
        .inNamespace(NAMESPACE)
        .list()
        .getItems()
        .stream()
        .filter(c -> c.getStatus() != null)
        .filter(c ->
            c.getStatus().conditions().stream()
                .anyMatch(s -> s.type().equals("Ready") && s.status().equals("True")))
        .count();
  }

  private void createMembers(int cluster) throws IOException {
    var statefulSet =
        BenchAwait.untilPresent(
            "StatefulSet " + clusterName(cluster),
            () ->
                Optional.ofNullable(
                    client
                        .apps()
                        .statefulSets()
                        .inNamespace(NAMESPACE)
                        .withName(clusterName(cluster))
                        .get()));
    var addresses =
        new FakeMemberServers.MemberAddresses(
            cluster, statefulSet.getSpec().getServiceName() + "." + NAMESPACE);
    for (int ordinal = 0; ordinal < VOTERS; ordinal++) {
      members.serve(addresses, clusterName(cluster), ordinal);
      var pvc = client.resource(buildPvc(statefulSet, ordinal)).create();
      pvc.setStatus(boundStatus(pvc));
      client.resource(pvc).updateStatus();
      var pod = client.resource(buildPod(statefulSet, ordinal)).create();
      pod.setStatus(runningStatus(addresses.address(ordinal)));
      client.resource(pod).updateStatus();
    }
  }

  private static PersistentVolumeClaimStatus boundStatus(PersistentVolumeClaim pvc) {
    return new PersistentVolumeClaimStatusBuilder()
        .withPhase("Bound")
        .withCapacity(pvc.getSpec().getResources().getRequests())
        .build();
  }

  private static io.fabric8.kubernetes.api.model.PodStatus runningStatus(String address) {
    return new PodStatusBuilder()
        .withPhase("Running")
        .withPodIP(address)
        .withConditions(new PodConditionBuilder().withType("Ready").withStatus("True").build())
        .withContainerStatuses(
            new ContainerStatusBuilder()
                .withName("zookeeper")
                .withReady(true)
                .withStarted(true)
                .withRestartCount(0)
                .withNewState()
                .withNewRunning()
                .withStartedAt("2026-01-01T00:00:00Z")
                .endRunning()
                .endState()
                .build())
        .build();
  }

  private static Pod buildPod(StatefulSet statefulSet, int ordinal) {
    var template = statefulSet.getSpec().getTemplate();
    return new PodBuilder()
        .withMetadata(
            podMetadata(statefulSet, template.getMetadata(), podName(statefulSet, ordinal)))
        .withSpec(template.getSpec())
        .build();
  }

  private static PersistentVolumeClaim buildPvc(StatefulSet statefulSet, int ordinal) {
    var template = statefulSet.getSpec().getVolumeClaimTemplates().getFirst();
    var name = template.getMetadata().getName() + "-" + podName(statefulSet, ordinal);
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withNamespace(NAMESPACE)
        .withName(name)
        .withLabels(template.getMetadata().getLabels())
        .endMetadata()
        .withSpec(template.getSpec())
        .build();
  }

  private static String podName(StatefulSet statefulSet, int ordinal) {
    return statefulSet.getMetadata().getName() + "-" + ordinal;
  }

  private static ObjectMeta podMetadata(StatefulSet statefulSet, ObjectMeta template, String name) {
    var owner = statefulSet.getMetadata();
    return new ObjectMetaBuilder()
        .withNamespace(NAMESPACE)
        .withName(name)
        .withLabels(template.getLabels())
        .withAnnotations(template.getAnnotations())
        .withOwnerReferences(
            new OwnerReferenceBuilder()
                .withApiVersion(statefulSet.getApiVersion())
                .withKind(statefulSet.getKind())
                .withName(owner.getName())
                .withUid(owner.getUid())
                .withController(true)
                .build())
        .build();
  }

  @Override
  public void close() throws IOException {
    members.close();
  }
}
