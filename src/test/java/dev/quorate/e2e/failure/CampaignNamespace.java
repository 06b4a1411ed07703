package dev.quorate.e2e.failure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The namespace of one worker of a campaign, and an operator that watches only that namespace. The
 * operator runs in a second namespace on the control plane node, which no step disturbs.
 */
final class CampaignNamespace implements AutoCloseable {
  private static final Set<String> SHARED_KINDS =
      Set.of(
          "Namespace",
          "CustomResourceDefinition",
          "ClusterRole",
          "ValidatingAdmissionPolicy",
          "ValidatingAdmissionPolicyBinding");

  private final RealCluster cluster;
  private final String name;

  /**
   * @param cluster a connection from {@link RealCluster#forNamespace}
   */
  CampaignNamespace(RealCluster cluster) {
    this.cluster = cluster;
    this.name = cluster.client().getNamespace();
  }

  /** Replaces what an earlier run has left, and waits until the operator has rolled out. */
  InstalledOperator create(Map<String, String> settings) throws IOException {
    close();
    TestNamespace.recreate(cluster, name);
    TestNamespace.recreate(cluster, cluster.operatorNamespace());
    var manifests =
        Files.readString(Path.of("deploy", "namespaced", "install.yaml"))
            .replace(InstalledOperator.NAMESPACE, cluster.operatorNamespace());
    List<ObjectNode> objects;
    try (var documents =
        new YAMLMapper().readerFor(ObjectNode.class).<ObjectNode>readValues(manifests)) {
      objects = documents.readAll();
    }
    objects.removeIf(object -> SHARED_KINDS.contains(object.path("kind").asText()));
    objects.forEach(object -> adapt(object, settings));
    cluster.kubectlWithInput(
        objects.stream().map(ObjectNode::toString).collect(Collectors.joining("\n")),
        "create",
        "-f",
        "-");
    var operator = InstalledOperator.existingIn(cluster);
    operator.awaitRolledOut();
    return operator;
  }

  private void adapt(ObjectNode object, Map<String, String> settings) {
    switch (object.path("kind").asText() + "/" + object.at("/metadata/name").asText()) {
      case "Role/quorate", "RoleBinding/quorate" ->
          object.withObject("/metadata").put("namespace", name);
      case "Deployment/quorate" -> {
        var pod = object.withObject("/spec/template/spec");
        placeOnControlPlane(pod);
        var container = pod.withObject("/containers/0");
        container.put(
            "image",
            System.getProperty("quorate.campaign.image", container.path("image").asText()));
        // The operators of all workers start at once, which takes minutes on a busy machine.
        container.withObject("/startupProbe").put("failureThreshold", 300);
        var env = container.withArray("/env");
        env.removeIf(variable -> variable.path("name").asText().equals("QUORATE_NAMESPACES"));
        env.addObject().put("name", "QUORATE_NAMESPACES").put("value", name);
        settings.forEach((key, value) -> env.addObject().put("name", key).put("value", value));
      }
      default -> {}
    }
  }

  /** Adds to a pod spec, or to the {@code spec.pod} of an ensemble. */
  static void placeOnControlPlane(ObjectNode pod) {
    pod.putObject("nodeSelector").put("kubernetes.io/hostname", "node");
    pod.putArray("tolerations")
        .addObject()
        .put("key", "node-role.kubernetes.io/control-plane")
        .put("operator", "Exists");
  }

  /** Writes the objects, the events and the logs of both namespaces into the folder. */
  void saveEvidence(Path folder) throws IOException {
    for (var namespace : List.of(name, cluster.operatorNamespace())) {
      var kinds = "zkc,zookeeperbackups,sts,pods,pvc,pdb,configmaps,events";
      save(folder.resolve(namespace + ".yaml"), "get", kinds, "-n", namespace, "-o=yaml");
      for (var pod : cluster.client().pods().inNamespace(namespace).list().getItems()) {
        var podName = pod.getMetadata().getName();
        save(folder.resolve(podName + ".log"), "logs", podName, "-n", namespace);
        save(folder.resolve(podName + ".previous.log"), "logs", podName, "-n", namespace, "-p");
      }
    }
  }

  private void save(Path file, String... command) throws IOException {
    Files.writeString(file, cluster.tryKubectl("", command).text());
  }

  /** Deletes both namespaces. The operator may be broken, so its finalizers are removed. */
  @Override
  public void close() {
    var namespaces = cluster.client().namespaces();
    var both = List.of(namespaces.withName(name), namespaces.withName(cluster.operatorNamespace()));
    both.forEach(namespace -> namespace.delete());
    cluster.await(
        "the namespaces are gone",
        name,
        () -> {
          if (both.stream().allMatch(namespace -> namespace.get() == null)) {
            return true;
          }
          removeFinalizers();
          return false;
        });
  }

  private void removeFinalizers() {
    var client = cluster.client();
    for (var type : List.of(ZookeeperCluster.class, ZookeeperBackup.class, Pod.class)) {
      client.resources(type).list().getItems().stream()
          .filter(object -> !object.getFinalizers().isEmpty())
          .forEach(object ->
              client
                  .resource(object)
                  .patch(
                      PatchContext.of(PatchType.JSON_MERGE),
                      "{\"metadata\":{\"finalizers\":null}}"));
    }
  }
}
