package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a new pod can run on the node to which its ReadWriteOnce PVC is attached. */
@EnableKubernetesMockClient(crud = true, https = false)
class BackupPvcPlacementTest {
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private static final String NEW_POD =
      """
      metadata: {name: backup, namespace: ns}
      spec:
        nodeSelector: {arch: amd64, pool: new}
        tolerations: [{key: pool, value: new}]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
        volumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
      """;

  private KubernetesClient client;

  @BeforeEach
  void createPvc() {
    client
        .resource(
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups, namespace: ns}
            spec: {accessModes: [ReadWriteOnce]}
            """)
        .create();
  }

  private void createPod(String yaml) {
    client.pods().inNamespace("ns").resource(Yaml.parse(Pod.class, yaml)).create();
  }

  private void createLogPod(String nodeName) {
    createPod(
        """
        metadata: {name: nightly-log, labels: {%s: backups}}
        spec:
          nodeName: %s
          nodeSelector: {arch: amd64, pool: old}
          tolerations: [{key: pool, value: old}, {key: node.kubernetes.io/unreachable}]
          volumes: [{name: backups, persistentVolumeClaim: {claimName: backups}}]
        """
            .formatted(Labels.BACKUP_CLAIM, nodeName));
  }

  private PodSpec placeNewPod() {
    return new BackupPvcPlacement(client)
        .withPlacement(Yaml.parse(Pod.class, NEW_POD), NOW)
        .getSpec();
  }

  @Test
  void podKeepsItsSettingsUntilThePvcHasANode() {
    createLogPod("null");

    var placed = placeNewPod();

    assertThat(placed.getAffinity().getNodeAffinity()).isNotNull();
    assertThat(placed.getNodeSelector()).containsEntry("pool", "new");
  }

  /** The log pod stays until its successor archives, so neither could ever leave its old pool. */
  @Test
  void nodeOfThePvcWinsOverTheAffinityTheSelectorAndTheTolerations() {
    createLogPod("old-1");

    var placed = placeNewPod();

    assertThat(placed.getAffinity().getNodeAffinity()).isNull();
    assertThat(placed.getNodeSelector()).isEqualTo(Map.of("arch", "amd64"));
    assertThat(placed.getTolerations())
        .extracting(Toleration::getValue)
        .containsExactly("new", "old");
  }

  /** The StatefulSet controller puts the member's own PVCs first. */
  @Test
  void podJoinsTheMemberThatHasRestoredFromThePvc() {
    createPod(
        """
        metadata: {name: zk-0, labels: {%s: zk-0}}
        spec:
          nodeName: node-1
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: data-zk-0}}
            - {name: backups, persistentVolumeClaim: {claimName: backups}}
        """
            .formatted(Labels.POD_NAME));

    var affinity = placeNewPod().getAffinity().getPodAffinity();

    assertThat(affinity.getRequiredDuringSchedulingIgnoredDuringExecution())
        .extracting(term -> term.getLabelSelector().getMatchLabels())
        .containsExactly(Map.of(Labels.POD_NAME, "zk-0"));
  }
}
