package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An ensemble loses its quorum while an admission policy rejects every write of its status. */
@Tag("node")
class RejectedStatusE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-rejected-status";
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: %1$s}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
          resourceRules:
            - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [UPDATE], resources: [zookeeperclusters/status]}
        validations: [{expression: "false"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: %1$s}
      spec: {policyName: %1$s, validationActions: [Deny]}
      """
          .formatted(NAMESPACE);

  @Test
  void eventsReportTheOutageThatTheStatusMisses() throws Exception {
    setUpInNamespace(NAMESPACE);
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    var nodes = zk.nodes();

    zk.apply(POLICY);
    try {
      await(() -> assertThat(tryStatusWrite()).contains("denied request"));
      kubectl("delete", "events", "--all");
      cluster.cordon(nodes);
      zk.followers().forEach(zk::deletePod);
      awaitEvent("QuorumLost");
      assertThat(zk.condition("QuorumAvailable")).as("the stale status").startsWith("True");

      cluster.uncordon(nodes);
      awaitEvent("QuorumRestored");
    } finally {
      cluster.uncordon(nodes);
      cluster.kubectlWithInput(POLICY, "delete", "-f", "-");
    }

    zk.patchSpec("{\"paused\":true}");
    await(() -> assertThat(zk.condition("Paused")).as("the new status").startsWith("True"));
  }

  private String tryStatusWrite() {
    var command =
        "patch zkc zk -n %s --subresource=status --type=merge -p {} --dry-run=server"
            .formatted(NAMESPACE);
    return cluster.tryKubectl("", command.split(" ", -1)).text();
  }

  private void awaitEvent(String reason) {
    await(() -> assertThat(kubectl("get", "events", "-o=jsonpath={..reason}")).contains(reason));
  }
}
