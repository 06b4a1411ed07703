package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.OperatorJvm;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests one ensemble under a policy that rejects PDBs with {@code maxUnavailable: 0} and a quota
 * that rejects its client Service. Uses the real admission control, StatefulSet controller and
 * garbage collector.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RejectedWritesApiServerIT {
  private static final String RESTRICTIONS =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: open-pdbs}
      spec:
        matchConstraints:
          resourceRules:
            - {apiGroups: [policy], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [poddisruptionbudgets]}
        validations: [{expression: "object.spec.maxUnavailable != 0"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: open-pdbs}
      spec: {policyName: open-pdbs, validationActions: [Deny]}
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: small}
      spec: {hard: {services.nodeports: "0", requests.storage: 10Gi}}
      """;

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;
  private OperatorJvm operator;

  @BeforeAll
  void start() {
    cluster = ControlPlaneCluster.start();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    cluster.kubectlWithInput(RESTRICTIONS, "apply", "-f", "-");
    zk.await(
        "the policy is enforced",
        () ->
            cluster
                .tryKubectl(
                    "create",
                    "pdb",
                    "x",
                    "--selector=a=b",
                    "--max-unavailable=0",
                    "--dry-run=server")
                .toString()
                .contains("denied request"));
    operator = cluster.startOperator(Duration.ofSeconds(10));
  }

  private void apply(int voters, String data) {
    zk.apply(
        Manifests.ensemble("zk", voters, "clientService: {type: NodePort}")
            .replace(
                "data: {size: 1Gi}",
                "data: {%s}\n    log: {size: 1Gi}\n    retention: {whenScaled: Delete}"
                    .formatted(data)));
  }

  @Test
  @Order(1)
  void ensembleIsCreatedAndRestartedAndTheRejectionIsReported() {
    apply(3, "size: 1Gi");
    awaitOnlyServiceRejected();
    assertThat(cluster.operatorLog()).contains("apply PodDisruptionBudget zk: 422");

    String before = uids(Pod.class).get("zk-0");
    zk.annotatePod("zk-0", Labels.GROUP + "/restart", "true");
    zk.await("a new pod", () -> !uids(Pod.class).getOrDefault("zk-0", before).equals(before));
    awaitOnlyServiceRejected();
  }

  /** The quota allows 4Gi more, so two of the three PVCs can expand from 1Gi to 3Gi. */
  @Test
  @Order(2)
  void volumesExpandAsFarAsTheQuotaAllows() {
    apply(3, "size: 3Gi, maxSize: 8Gi");
    zk.await(() -> {
      assertThat(blockerMessages())
          .anyMatch(b -> b.matches("expand PVC .*raise that ResourceQuota"));
      assertThat(cluster.kubectl("get", "zkc", "zk", "-o", "jsonpath={.status.conditions}"))
          .contains("the next automatic expansion would be rejected");
      assertThat(cluster.kubectl("get", "pvc", "-o", "jsonpath={..capacity.storage}").split(" "))
          .filteredOn("3Gi"::equals)
          .hasSize(2);
    });
    apply(3, "size: 1Gi");
    awaitOnlyServiceRejected();
  }

  /** One PVC starts with an owner reference to its pod, as {@code whenScaled: Delete} sets it. */
  @Test
  @Order(3)
  void scalingTheStatefulSetToZeroWithoutAnOperatorDeletesNoPvc() {
    var pvcUids = uids(PersistentVolumeClaim.class);
    operator.close();
    String owner =
        "{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"zk-2\",\"uid\":\"%s\",\"controller\":true}]}}"
            .formatted(uids(Pod.class).get("zk-2"));
    cluster.kubectl("patch", "pvc", "data-zk-2", "--type=merge", "-p", owner);
    cluster.kubectl("scale", "sts", "zk", "--replicas=0");
    zk.await("no pods", () -> uids(Pod.class).isEmpty());
    assertThat(cluster.kubectl("get", "pvc", "-o", "jsonpath={..ownerReferences}")).isBlank();

    operator = cluster.startOperator(Duration.ofSeconds(10));
    zk.await("three pods", () -> uids(Pod.class).size() == 3);
    awaitOnlyServiceRejected();
    assertThat(uids(PersistentVolumeClaim.class)).hasSize(6).isEqualTo(pvcUids);
  }

  @Test
  @Order(4)
  void scaleDownWaitsForTheExemptionAndThenDeletesThePvcsOfMembersThatLeft() {
    apply(1, "size: 1Gi");
    zk.await(() ->
        assertThat(blockerMessages())
            .anyMatch(b ->
                b.matches(".*exempt this object.*blocks the next step: change the membership.*")));
    assertThat(uids(Pod.class)).hasSize(3);

    cluster.kubectl("delete", "validatingadmissionpolicybinding", "open-pdbs");
    zk.await(() ->
        assertThat(uids(PersistentVolumeClaim.class))
            .containsOnlyKeys("data-zk-0", "datalog-zk-0"));
    cluster.kubectl("delete", "resourcequota", "small");
    zk.awaitReady();
  }

  private void awaitOnlyServiceRejected() {
    zk.await(() -> {
      assertThat(zk.resource().get().getStatus()).isNotNull();
      assertThat(blockerMessages())
          .singleElement()
          .asString()
          .matches("apply Service zk-client: 403 .*raise that ResourceQuota");
      assertThat(cluster.kubectl("get", "pdb", "-o", "jsonpath={..disruptionsAllowed}").strip())
          .isEqualTo("1");
    });
  }

  private List<String> blockerMessages() {
    return zk.resource().get().getStatus().blocked().stream().map(BlockedStatus::message).toList();
  }

  private Map<String, String> uids(Class<? extends HasMetadata> type) {
    return zk.objects()
        .filter(type::isInstance)
        .map(HasMetadata::getMetadata)
        .collect(Collectors.toMap(meta -> meta.getName(), meta -> meta.getUid()));
  }
}
