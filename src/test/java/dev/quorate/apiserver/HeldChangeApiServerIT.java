package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests when a denied pod releases a change that waits for approval (I17). The real StatefulSet
 * controller backs off after each denial, so its last event outlives the cause.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HeldChangeApiServerIT {
  /** The delay doubles from 5 ms, so the next attempt is then at least ten seconds away. */
  private static final int DENIALS_FOR_LONG_BACKOFF = 14;

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;

  @BeforeAll
  void holdAChangeBack() {
    cluster = ControlPlaneCluster.start();
    cluster.startOperator();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(1, "");
    zk.awaitReady();
    cluster.kubectl(
        "patch",
        "zkc/zk",
        "--type=merge",
        "-p",
        "spec: {rollout: {approval: Manual}, pod: {labels: {team: data}}}");
    awaitApprovalRequest();
  }

  @Test
  @Order(1)
  void denialThatHasEndedReleasesNothing() {
    deletePodUnderPolicy("false");
    zk.await(() -> assertThat(countDenials()).isGreaterThanOrEqualTo(DENIALS_FOR_LONG_BACKOFF));

    cluster.kubectl("delete", "validatingadmissionpolicybinding/pods");

    assertThat(awaitPodLabels()).doesNotContainKey("team");
    awaitApprovalRequest();
  }

  @Test
  @Order(2)
  void denialThatTheChangeCuresReleasesIt() {
    deletePodUnderPolicy("has(object.metadata.labels) && 'team' in object.metadata.labels");

    assertThat(awaitPodLabels()).containsEntry("team", "data");
    zk.awaitReady();
  }

  private void awaitApprovalRequest() {
    zk.await(() -> assertThat(zk.condition("Ready")).isEqualTo("False WaitingForApproval"));
  }

  private void deletePodUnderPolicy(String validation) {
    cluster.kubectlWithInput(policy(validation), "apply", "-f", "-");
    zk.await(() ->
        assertThat(cluster.tryKubectl("run", "probe", "--image=none", "--dry-run=server").text())
            .contains("failed expression: " + validation));
    cluster.kubectl("delete", "pod/zk-0");
  }

  private static String policy(String validation) {
    return """
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata: {name: pods}
    spec:
      matchConstraints:
        resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      validations: [{expression: "%s"}]
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata: {name: pods}
    spec: {policyName: pods, validationActions: [Deny]}
    """
        .formatted(validation);
  }

  private int countDenials() {
    return cluster.client().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> "FailedCreate".equals(event.getReason()))
        .map(Event::getCount)
        .filter(Objects::nonNull)
        .reduce(0, Integer::sum);
  }

  private Map<String, String> awaitPodLabels() {
    var pod = cluster.client().pods().inNamespace("default").withName("zk-0");
    zk.await("the pod exists", () -> pod.get() != null);
    return pod.get().getMetadata().getLabels();
  }
}
