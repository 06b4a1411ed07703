package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.model.kubernetes.Labels;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Drains nodes while a change is held back (I17). The volumes are local, so each evicted pod is
 * unschedulable until its node returns.
 */
class HeldChangeE2E extends WorkersTestBase {
  private static final String NEW_SETTING = "maxClientCnxns=70";

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace("e2e-held-change");
    startEnsembleOn("local");
  }

  @AfterEach
  void uncordonNodes() {
    cluster.uncordon(WORKERS);
  }

  @Test
  @Order(1)
  void drainedMembersReturnWithoutAChangeThatAwaitsApproval(TestReporter reporter)
      throws Exception {
    var revision = templateRevision();
    var generation = generation();
    var before = zk.uids();
    zk.patchSpec("{\"rollout\":{\"approval\":\"Manual\"},\"config\":{\"maxClientCnxns\":\"70\"}}");
    zk.awaitCondition("Reconciling", "True WaitingForApproval");
    env.operator().restart();

    underLoad(
        reporter,
        _ -> {
          var leader = zk.leader();
          zk.followers().forEach(this::drainNodeOf);
          drainNodeOf(leader);
          assertThat(zk.uids()).doesNotContainAnyElementsOf(before);
          assertThat(podRevisions()).containsExactly(revision, revision, revision);
          assertThat(configurations()).noneMatch(zooCfg -> zooCfg.contains(NEW_SETTING));
          assertThat(generation()).as("the generation of the StatefulSet").isEqualTo(generation);

          await(this::approvePlan);
        });

    assertThat(configurations()).hasSize(3).allMatch(zooCfg -> zooCfg.contains(NEW_SETTING));
  }

  @Test
  @Order(2)
  void deletedMemberReturnsDespiteAChangeThatPodSecurityRejects(TestReporter reporter)
      throws Exception {
    var revision = templateRevision();
    zk.patchSpec(
        "{\"rollout\":null,\"pod\":{\"securityContext\":{\"runAsUser\":1000,\"fsGroup\":1000}}}");
    zk.awaitCondition("Stalled", "True PodRefused");

    underLoad(
        reporter,
        _ -> {
          zk.deletePod(zk.followers().getFirst());
          awaitThreeReadyPods();
          assertThat(podRevisions()).containsExactly(revision, revision, revision);
          assertThat(templateRevision()).isEqualTo(revision);

          zk.patchSpec("{\"pod\":{\"securityContext\":null}}");
        });
  }

  private void drainNodeOf(String member) {
    var node = nodeOf(member);
    cluster.kubectl("drain", node, "--delete-emptydir-data", "--timeout=5m");
    zk.awaitMessage("Ready", member, "a change is held back");
    await(() ->
        assertThat(kubectl("get", "pod", member, "-o=jsonpath={.status.conditions[*].reason}"))
            .contains("Unschedulable"));
    cluster.uncordon(List.of(node));
    awaitThreeReadyPods();
  }

  private void awaitThreeReadyPods() {
    await(() ->
        assertThat(ofPods(".status.containerStatuses[0].ready"))
            .containsExactly("true", "true", "true"));
  }

  /** The plan names the pods, so a hash that was read too early is outdated. */
  private void approvePlan() {
    var hash = kubectl("get", "zkc/zk", "-o=jsonpath={.status.plan.hash}");
    kubectl("annotate", "zkc/zk", "--overwrite", Labels.APPROVE + "=" + hash);
    assertThat(kubectl("get", "zkc/zk", "-o=jsonpath={.status.plan.approval}"))
        .isEqualTo("Approved");
  }

  private List<String> configurations() {
    return zk.addresses().keySet().stream()
        .map(member -> kubectl("exec", member, "--", "cat", "/quorate/config/zoo.cfg"))
        .toList();
  }

  private List<String> podRevisions() {
    return ofPods(".metadata.annotations." + Labels.REVISION.replace(".", "\\."));
  }

  private List<String> ofPods(String path) {
    return List.of(
        kubectl("get", "pods", "-l", Labels.ROLE, "-o=jsonpath={.items[*]%s}".formatted(path))
            .split(" "));
  }

  private String templateRevision() {
    return kubectl(
        "get",
        "sts/zk",
        "-o=jsonpath={.spec.template.metadata.annotations.%s}"
            .formatted(Labels.REVISION.replace(".", "\\.")));
  }

  private String generation() {
    return kubectl("get", "sts/zk", "-o=jsonpath={.metadata.generation}");
  }
}
