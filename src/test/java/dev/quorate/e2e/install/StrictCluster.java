package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives namespaces the rules of a typical production cluster: admission policies, Pod Security, a
 * LimitRange and a ResourceQuota.
 */
record StrictCluster(RealCluster cluster, List<String> namespaces) implements AutoCloseable {
  private static final String POLICIES = "src/test/resources/e2e/strict-policies.yaml";

  /** The LimitRange has no defaults, which would hide a container without limits. */
  private static final String LIMITS =
      """
      apiVersion: v1
      kind: LimitRange
      metadata: {name: strict, labels: {team: platform}}
      spec:
        limits:
          - {type: Pod, min: {cpu: 10m, memory: 32Mi}, max: {cpu: "4", memory: 2Gi}}
          - {type: PersistentVolumeClaim, max: {storage: 10Gi}}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: strict, labels: {team: platform}}
      spec:
        hard: {pods: "12", requests.cpu: "2", requests.memory: 4Gi, limits.cpu: "24", limits.memory: 4Gi}
      """;

  private static final String OPERATOR_KUSTOMIZATION =
      """
      resources: [install.yaml]
      labels: [{pairs: {team: data}, includeTemplates: true}]
      patches:
        - target: {kind: Deployment}
          patch: '[{"op": "add", "path": "/spec/template/spec/containers/0/resources/limits/cpu", "value": "2"}]'
      """;

  /** Writes the operator's manifest with the settings that these rules require. */
  Path renderOperator(Path folder) throws IOException {
    Files.copy(Path.of("deploy/install.yaml"), folder.resolve("install.yaml"));
    Files.writeString(folder.resolve("kustomization.yaml"), OPERATOR_KUSTOMIZATION);
    return Files.writeString(
        folder.resolve("strict.yaml"), cluster.kubectl("kustomize", folder.toString()));
  }

  /** Returns when the API server enforces the rules. */
  void enforce() {
    cluster.kubectl("apply", "-f", POLICIES);
    for (String namespace : namespaces) {
      cluster.kubectlWithInput(LIMITS, "apply", "-n", namespace, "-f", "-");
      cluster.kubectl(
          "label",
          "--overwrite",
          "namespace",
          namespace,
          "example.com/strict=true",
          "pod-security.kubernetes.io/enforce=restricted");
      cluster.await(
          namespace,
          () -> assertThat(tryUnlabeledObject(namespace)).contains("the label team is required"));
    }
  }

  /** Lifts the rules for an earlier release, which cannot satisfy them. */
  void exempt() {
    for (String namespace : namespaces) {
      cluster.kubectl("label", "namespace", namespace, "example.com/strict-");
      cluster.kubectlWithInput(LIMITS, "delete", "-n", namespace, "-f", "-");
      cluster.await(namespace, () -> assertThat(tryUnlabeledObject(namespace)).contains("created"));
    }
  }

  private String tryUnlabeledObject(String namespace) {
    return cluster
        .tryKubectl("", "create", "configmap", "probe", "-n", namespace, "--dry-run=server")
        .text();
  }

  @Override
  public void close() {
    cluster.kubectl("delete", "--ignore-not-found", "-f", POLICIES);
  }
}
