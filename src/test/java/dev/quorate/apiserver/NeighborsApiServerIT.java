package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests what monitoring, admission policies and Reloader see of an ensemble. */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NeighborsApiServerIT {
  private static final String RELOADER_IGNORE = "reloader.stakater.com/ignore";

  /** Lets one pod be evicted whatever the PDB says, as a safeguard of AKS does. */
  private static final String PDB_MUTATION =
      """
      apiVersion: admissionregistration.k8s.io/v1beta1
      kind: MutatingAdmissionPolicy
      metadata: {name: pdb}
      spec:
        reinvocationPolicy: Never
        matchConstraints:
          resourceRules:
          - {apiGroups: [policy], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [poddisruptionbudgets]}
        matchConditions: [{name: blocks, expression: "object.spec.maxUnavailable == 0"}]
        mutations:
        - patchType: JSONPatch
          jsonPatch: {expression: '[JSONPatch{op: "replace", path: "/spec/maxUnavailable", value: 1}]'}
      ---
      apiVersion: admissionregistration.k8s.io/v1beta1
      kind: MutatingAdmissionPolicyBinding
      metadata: {name: pdb}
      spec: {policyName: pdb}
      """;

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;

  @BeforeAll
  void startEnsemble() {
    cluster = ControlPlaneCluster.start();
    cluster.startOperator();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(1, "");
    zk.awaitReady();
  }

  /** The pod template changes after the bootstrap, and again for the new voters. */
  @Test
  @Order(1)
  void statefulSetCountsMembersAsUpdatedWithoutARestart() {
    String uid = cluster.kubectl("get", "pod/zk-0", "-o=jsonpath={.metadata.uid}");
    awaitUpdatedReplicas(1);

    zk.apply(3, "");
    zk.awaitReady();

    awaitUpdatedReplicas(3);
    assertThat(cluster.kubectl("get", "pod/zk-0", "-o=jsonpath={.metadata.uid}")).isEqualTo(uid);
  }

  @Test
  @Order(2)
  void mutatedPdbCausesAWarningAndBlocksNothing() {
    cluster.kubectlWithInput(PDB_MUTATION, "apply", "-f", "-");
    zk.await(() ->
        assertThat(
                cluster.kubectl(
                    "create",
                    "pdb",
                    "probe",
                    "--selector=a=b",
                    "--max-unavailable=0",
                    "--dry-run=server",
                    "-o=yaml"))
            .contains("maxUnavailable: 1"));

    zk.apply(1, "");
    zk.awaitReady();

    assertThat(cluster.kubectl("get", "events", "--field-selector=type=Warning"))
        .contains(
            "maxUnavailable of PodDisruptionBudget zk from 0 to 1",
            "a node drain can evict a voter");
    cluster.kubectl("delete", "mutatingadmissionpolicybinding/pdb");
  }

  @Test
  @Order(3)
  void reloaderIgnoresOnlyWhatTheMembersMount() {
    // Earlier releases wrote no such annotation.
    cluster.kubectl("annotate", "secret/zk-superuser", RELOADER_IGNORE + "-");

    zk.await(() ->
        assertThat(zk.objects())
            .filteredOn(
                object -> object.getMetadata().getAnnotations().containsKey(RELOADER_IGNORE))
            .map(object -> object.getMetadata().getName())
            .contains("zk-superuser", "zk-membership")
            .doesNotContain("zk-connection"));
  }

  @Test
  @Order(4)
  void commonMetadataReachesEveryObjectAndCanBeRemoved() {
    cluster.kubectl("label", "secret/zk-superuser", "backup=daily");

    patchSpec(
        "commonMetadata: {labels: {team: data, tier: gold}, annotations: {example.com/owner: ops}},"
            + " clientService: {labels: {tier: silver}}");

    zk.await(() ->
        assertThat(objects())
            .allSatisfy(object -> {
              var metadata = object.getMetadata();
              assertThat(metadata.getLabels())
                  .as(metadata.getName())
                  .containsEntry("team", "data")
                  .containsEntry(
                      "tier", metadata.getName().equals("zk-client") ? "silver" : "gold");
              assertThat(metadata.getAnnotations()).containsEntry("example.com/owner", "ops");
            }));

    patchSpec("commonMetadata: null, clientService: null");

    zk.await(() ->
        assertThat(objects())
            .allSatisfy(object -> {
              var metadata = object.getMetadata();
              assertThat(metadata.getLabels())
                  .as(metadata.getName())
                  .doesNotContainKeys("team", "tier");
              assertThat(metadata.getAnnotations()).doesNotContainKey("example.com/owner");
            }));
    assertThat(cluster.kubectl("get", "secrets", "-l", "backup=daily")).contains("zk-superuser");
    awaitUpdatedReplicas(1);
  }

  @Test
  @Order(5)
  void memberThatWaitsForARestartIsNotCountedAsUpdated() {
    patchSpec("rollout: {paused: true}");

    cluster.kubectl("rollout", "restart", "statefulset/zk");

    zk.await(() -> assertThat(zk.condition("UpToDate")).startsWith("False"));
    zk.awaitNoMoreWrites();
    assertThat(cluster.kubectl("get", "statefulset/zk", "-o=jsonpath={.status.updatedReplicas}"))
        .isIn("", "0");
  }

  /** Leaves out what the removed voters have left behind: their PVCs and unused Services. */
  private List<HasMetadata> objects() {
    return Stream.concat(
            zk.objects(), Stream.of(cluster.client().pods().withName("zk-0").require()))
        .filter(object -> !object.getMetadata().getName().matches("data-zk-[12]|zk-member-[34]"))
        .toList();
  }

  private void patchSpec(String fields) {
    cluster.kubectl("patch", "zkc/zk", "--type=merge", "-p", "spec: {%s}".formatted(fields));
    zk.awaitReady();
  }

  private void awaitUpdatedReplicas(int replicas) {
    zk.await(() -> {
      StatefulSet set = cluster.client().apps().statefulSets().withName("zk").require();
      assertThat(set.getStatus().getObservedGeneration())
          .isEqualTo(set.getMetadata().getGeneration());
      assertThat(set.getStatus().getUpdatedReplicas()).isEqualTo(replicas);
    });
  }
}
