package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.OperatorJvm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * People and other controllers change the objects of a running ensemble. The operator reverts or
 * reports each change, and then stops writing.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForeignChangesApiServerIT {
  private static final Duration LONG_DIAGNOSIS_INTERVAL = Duration.ofMinutes(5);
  private static final String FAILING_INIT_CONTAINER =
      "[{name: fail, image: 'docker.io/library/zookeeper:3.9.5', command: ['false']}]";

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;
  private OperatorJvm operator;

  @BeforeAll
  void startEnsemble() {
    cluster = ControlPlaneCluster.start();
    // This API server enforces the permissions for owner references.
    cluster.kubectl("apply", "-f", "deploy/openshift");
    operator = cluster.startOperator(LONG_DIAGNOSIS_INTERVAL);
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(1, "");
    zk.awaitReady();
  }

  @AfterEach
  void ensembleIsReady() {
    zk.awaitReady();
  }

  /** Runs first, because Kubernetes keeps only the last revisions of the template. */
  @Test
  @Order(1)
  void manualAdditionsToTheTemplateAreRemovedWithoutARestart() {
    var template = template();
    var pod = podUid();

    // The first revision has the container and the variable that allow an empty start.
    cluster.kubectl("rollout", "undo", "statefulset/zk", "--to-revision=1");
    awaitEvent("env[QUORATE_BOOTSTRAP]");
    cluster.kubectl("set", "env", "statefulset/zk", "JVMFLAGS=-Xbad");
    awaitEvent(
        "removed what kubectl-set had added to StatefulSet zk",
        "containers[zookeeper].env[JVMFLAGS]");
    patchTemplate("{spec: {nodeSelector: {disk: ssd}, volumes: [{name: extra, emptyDir: {}}]}}");
    awaitEvent("kubectl-patch", "spec.nodeSelector", "spec.volumes[extra]");

    zk.awaitNoMoreWrites();
    assertThat(template()).isEqualTo(template);
    assertThat(podUid()).isEqualTo(pod);
  }

  @Test
  void editIsReportedAsKeptWhileAChangeIsHeldBack() {
    var template = template();
    patchSpec("{rollout: {paused: true}, config: {maxClientCnxns: '200'}}");
    zk.await(() -> assertThat(zk.condition("UpToDate")).startsWith("False"));

    cluster.kubectl(
        "patch",
        "statefulset/zk",
        "--field-manager=kubectl-edit",
        "-p",
        "spec: {minReadySeconds: 1, template: {spec: {nodeSelector: {held: back}}}}");

    awaitEvent("removed what kubectl-edit", "spec.minReadySeconds");
    assertThat(repairEvents())
        .noneMatch(note -> note.contains("minReadySeconds") && note.contains("nodeSelector"));
    awaitEvent("kubectl-edit", "held back", "spec.nodeSelector");
    cluster.kubectl("set", "env", "statefulset/zk", "HELD=back");
    awaitEvent("kubectl-set", "held back", "env[HELD]");
    assertThat(template().getNodeSelector()).containsKey("held");

    patchSpec("{rollout: null, config: null}");
    zk.await(() -> assertThat(template()).isEqualTo(template));
  }

  /** A new operator cannot tell such a difference from the output of an earlier release. */
  @Test
  @Order(2)
  void onlyChangesWhileThisOperatorRunsAreReportedAsRepairs() throws InterruptedException {
    operator.signal("TERM");
    Eventually.awaitExitCode(operator);
    cluster.kubectl("patch", "pdb/zk", "--type=merge", "-p", "spec: {maxUnavailable: 7}");
    operator = cluster.startOperator(LONG_DIAGNOSIS_INTERVAL);
    zk.await(() -> assertThat(get("pdb/zk", "{.spec.maxUnavailable}")).isNotEqualTo("7"));
    zk.awaitNoMoreWrites();
    assertThat(repairEvents()).noneMatch(note -> note.contains("PodDisruptionBudget"));

    cluster.kubectl("delete", "pdb/zk");

    awaitEvent("PodDisruptionBudget zk was changed or deleted");
  }

  @Test
  void podThatIsStuckOnAManualAdditionIsReplaced() {
    setPaused(true);
    patchTemplate("{spec: {initContainers: %s}}".formatted(FAILING_INIT_CONTAINER));
    cluster.kubectl("delete", "pod/zk-0");
    zk.await(() -> assertThat(get("pod/zk-0", "{.spec.initContainers[*].name}")).isEqualTo("fail"));

    setPaused(false);

    zk.await(() -> assertThat(get("pod/zk-0", "{.spec.initContainers}")).isEmpty());
  }

  @Test
  void additionOfAControllerIsReportedAndKept() {
    var start = Instant.now();
    patchTemplate(
        "{metadata: {annotations: {example.com/inject: 'yes'}}}", "--field-manager=injector");

    zk.await(() ->
        assertThat(warnings())
            .contains(
                "injector has added spec.template.metadata.annotations.example.com/inject",
                "kubectl edit statefulset zk"));
    zk.awaitNoMoreWrites();
    assertThat(zk.writesSince(start)).noneMatch(write -> write.resource().equals("statefulsets"));

    cluster.kubectlEdit("statefulset/zk", "/example.com.inject/d");
    zk.await(() -> assertThat(warnings()).doesNotContain("injector"));
  }

  @Test
  void bothStrategiesOfReloaderRestartTheMembers() {
    assertRestarts(
        "{spec: {containers: [{name: zookeeper, env: [{name: STAKATER_EXTRA_CONFIGMAP, value: a1}]}]}}");
    assertRestarts("{metadata: {annotations: {reloader.stakater.com/last-reloaded-from: b2}}}");
  }

  private void assertRestarts(String change) {
    var before = podUid();
    patchTemplate(change);
    zk.await(() -> assertThat(podUid()).isNotEqualTo(before));
    zk.awaitReady();
  }

  @Test
  void revertedReplicaCountIsReported() {
    cluster.kubectl("scale", "statefulset/zk", "--replicas=0");

    awaitEvent("kubectl", "scaled StatefulSet zk to 0", "spec.replicas");
  }

  @Test
  void recreatedResourceOwnsItsSecretAgain() {
    cluster.kubectl("delete", "zkc/zk", "--cascade=orphan");
    zk.apply(1, "");

    var uid = get("zkc/zk", "{.metadata.uid}");
    zk.await(() ->
        assertThat(get("secret/zk-superuser", "{.metadata.ownerReferences[*].uid}"))
            .isEqualTo(uid));
  }

  @Test
  void statefulSetOfAnotherEnsembleIsANameConflict() {
    var other = new ControlPlaneEnsemble(cluster, "main-observer");
    other.apply(1, "");
    other.await(() -> get("statefulset/main-observer", "{.metadata.name}"));
    var main = new ControlPlaneEnsemble(cluster, "main");

    main.apply(1, "stopped: true\n  observers: {replicas: 1}");

    main.await(() -> assertThat(main.condition("Ready")).isEqualTo("False NameConflict"));
    assertThat(get("statefulset/main-observer", "{.spec.replicas}")).isEqualTo("1");
    cluster.kubectl("delete", "zkc/main", "zkc/main-observer");
  }

  @Test
  void pvcSettingsAndTrafficDistributionChangeWithoutARestart() {
    var pod = podUid();
    cluster.kubectl("label", "pvc/data-zk-0", "owner=somebody-else");

    patchSpec(
        "{clientService: {trafficDistribution: PreferClose}, storage: {data:"
            + " {labels: {team: a, tier: b}, annotations: {backup: daily}, volumeAttributesClassName: gold}}}");
    awaitPvcAndTemplate("a b daily gold");
    assertThat(get("service/zk-client", "{.spec.trafficDistribution}")).isEqualTo("PreferClose");

    patchSpec("{storage: {data: {labels: {team: c, tier: null}, annotations: null}}}");
    awaitPvcAndTemplate("c   gold");

    zk.awaitReady();
    zk.awaitNoMoreWrites();
    assertThat(get("pvc/data-zk-0", "{.metadata.labels.owner}")).isEqualTo("somebody-else");
    assertThat(podUid()).isEqualTo(pod);
  }

  private void awaitPvcAndTemplate(String expected) {
    var fields =
        "{@.metadata.labels.team} {@.metadata.labels.tier} {@.metadata.annotations.backup} {@.spec.volumeAttributesClassName}";
    zk.await(() -> {
      assertThat(get("pvc/data-zk-0", fields.replace("@", ""))).isEqualTo(expected);
      assertThat(get("statefulset/zk", fields.replace("@", ".spec.volumeClaimTemplates[0]")))
          .isEqualTo(expected);
    });
  }

  private void setPaused(boolean paused) {
    patchSpec("{paused: %s}".formatted(paused));
    zk.await(() -> assertThat(zk.condition("Paused")).startsWith(paused ? "True" : "False"));
  }

  private void patchSpec(String spec) {
    cluster.kubectl("patch", "zkc/zk", "--type=merge", "-p", "spec: " + spec);
  }

  private void patchTemplate(String template) {
    patchTemplate(template, "--field-manager=kubectl-patch");
  }

  private void patchTemplate(String template, String option) {
    cluster.kubectl(
        "patch", "statefulset/zk", option, "-p", "spec: {template: %s}".formatted(template));
  }

  private String get(String object, String path) {
    return cluster.kubectl("get", object, "-o=jsonpath=" + path).strip();
  }

  private String podUid() {
    return get("pod/zk-0", "{.metadata.uid}");
  }

  private PodSpec template() {
    return cluster
        .client()
        .apps()
        .statefulSets()
        .withName("zk")
        .get()
        .getSpec()
        .getTemplate()
        .getSpec();
  }

  private String warnings() {
    return zk.resource().get().getStatus().conditions().stream()
        .filter(condition -> condition.type().equals("SpecWarnings"))
        .map(Condition::message)
        .toList()
        .toString();
  }

  private void awaitEvent(String... parts) {
    zk.await(() -> assertThat(repairEvents()).anySatisfy(note -> assertThat(note).contains(parts)));
  }

  private List<String> repairEvents() {
    return cluster.client().events().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> event.getReason().equals("ObjectRepaired"))
        .map(Event::getNote)
        .toList();
  }
}
