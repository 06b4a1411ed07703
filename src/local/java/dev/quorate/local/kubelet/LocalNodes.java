package dev.quorate.local.kubelet;

import dev.quorate.local.controllers.MergePatcher;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Registers the Node objects of the local cluster. There can be one or several, and all represent
 * this machine.
 */
final class LocalNodes {
  private static final String NAME = "local";
  private static final Map<String, Quantity> CAPACITY =
      Map.of(
          "cpu", new Quantity("2"),
          "memory", new Quantity("4Gi"),
          "pods", new Quantity("250"));

  private final KubernetesClient client;
  private final List<String> names;

  LocalNodes(KubernetesClient client, int count) {
    this.client = client;
    this.names =
        count == 1
            ? List.of(NAME)
            : IntStream.rangeClosed(1, count).mapToObj(i -> NAME + "-" + i).toList();
  }

  /** Returns whether one of these nodes has the given name. */
  boolean contains(String name) {
    return name != null && names.contains(name);
  }

  void register(Instant now) {
    names.forEach(name -> register(name, now));
  }

  private void register(String name, Instant now) {
    var node =
        client
            .resource(
                new NodeBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .addToLabels("kubernetes.io/hostname", name)
                    .addToLabels("kubernetes.io/os", "linux")
                    .addToLabels("kubernetes.io/arch", "amd64")
                    .addToLabels("topology.kubernetes.io/zone", name)
                    .endMetadata()
                    .withNewSpec()
                    .endSpec()
                    .build())
            .createOr(existing -> existing.update());
    reportReady(node, now);
  }

  /** Reports that a node is ready again. */
  void reportReady(String name, Instant now) {
    reportReady(client.nodes().withName(name).get(), now);
  }

  private void reportReady(Node node, Instant now) {
    var time = LocalContainerState.formatTime(now);
    var condition =
        new NodeConditionBuilder()
            .withType("Ready")
            .withStatus("True")
            .withReason("KubeletReady")
            .withMessage("kubelet is posting ready status")
            .withLastHeartbeatTime(time)
            .withLastTransitionTime(time)
            .build();
    new MergePatcher(client)
        .patchStatus(
            node,
            Map.of(
                "capacity", CAPACITY,
                "allocatable", CAPACITY,
                "addresses", List.of(Map.of("type", "InternalIP", "address", "127.0.0.1")),
                "nodeInfo", Map.of("kubeletVersion", "v1.33.0-quorate", "osImage", "this machine"),
                "conditions", List.of(condition)));
  }
}
