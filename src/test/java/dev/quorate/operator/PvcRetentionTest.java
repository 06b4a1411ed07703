package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests who owns the members' PVCs, and so what deletes them. No member runs, so the ensemble has
 * no quorum. {@code PvcRetentionE2E} tests what Kubernetes does with these owners.
 */
class PvcRetentionTest extends OperatorTestBase {
  private static final String WHEN_DELETED = "spec.storage.retention.whenDeleted";
  private static final String SET_POLICY = "spec.persistentVolumeClaimRetentionPolicy.whenDeleted";
  private static final String OBSERVER_PVC = "data-zk-observer-0";
  private static final List<String> PVCS =
      List.of("data-zk-0", "datalog-zk-0", "data-zk-4", OBSERVER_PVC);
  private static final Fault DENIAL = new Fault.Reject(403, "Forbidden", "denied by a policy");
  private static final String CLUSTER =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk}
      spec:
        replicas: 1
        storage: {data: {size: 1Gi}, log: {size: 1Gi}, retention: {whenDeleted: %s}}
      """;

  @BeforeEach
  void startOperator() throws IOException {
    applyFile(CRD_FILE);
    resumeOperator();
  }

  @Test
  void deleteAppliesToTheResourceAndNotToItsStatefulSet() {
    createWithDelete();

    assertThat(statefulSetPolicy()).isEqualTo("Retain");
    client.resource(cluster()).delete();
    Eventually.passes(() -> assertThat(pvcs()).allMatch(HasMetadata::isMarkedForDeletion));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{stopped: true}",
        "{paused: true}",
        "{config: {dataDir: /elsewhere}}",
        "{config: {tickTime: [1]}}"
      })
  void retainAppliesInEveryState(String state) {
    createWithDelete();
    patch(cluster(), MergePatch.of("spec", Yaml.parse(Map.class, state)));
    awaitReconciled();

    patch(cluster(), MergePatch.of(WHEN_DELETED, "Retain"));

    awaitRetained();
  }

  @Test
  void retainAppliesWhileOtherWritesAreRejected() {
    createWithDelete();
    server
        .faultInjector()
        .inject(
            r ->
                r.isWrite()
                    && !r.resource().equals("persistentvolumeclaims")
                    && !r.verb().equals("update"),
            DENIAL);

    client.resource(Yaml.parse(ZookeeperCluster.class, CLUSTER, "Retain")).update();

    Eventually.passes(() -> assertThat(ownedPvcs()).isEmpty());
  }

  @Test
  void retainAppliesToAPvcThatHasLostItsLabels() {
    createWithDelete();
    patch(pvc("data-zk-0"), MergePatch.of("metadata.labels", null));

    patch(cluster(), MergePatch.of(WHEN_DELETED, null));

    awaitRetained();
  }

  @Test
  void observersHaveTheirOwnRetention() {
    createWithDelete();

    var storage = Yaml.parse(Map.class, "{data: {size: 1Gi}, retention: {whenDeleted: Retain}}");
    patch(cluster(), MergePatch.of("spec.observers.storage", storage));

    Eventually.passes(() -> assertThat(recordedRoles()).containsExactly("voter"));
    assertThat(ownedPvcs()).hasSize(3).doesNotContain(OBSERVER_PVC);
  }

  @Test
  void statusReportsARetainThatIsNotInEffect() {
    createWithDelete();
    var denial =
        server.faultInjector().inject(r -> r.isWrite() && "data-zk-0".equals(r.name()), DENIAL);

    patch(cluster(), MergePatch.of(WHEN_DELETED, "Retain"));

    Eventually.passes(() ->
        assertThat(cluster().getStatus().blocked())
            .extracting(BlockedStatus::message)
            .anyMatch(message -> message.matches(".*whenDeleted.*data-zk-0.*denied by a policy")));
    assertThat(cluster().getStatus().conditions())
        .anyMatch(c -> c.type().equals("UpToDate") && c.message().contains("whenDeleted"));
    assertThat(ownedPvcs()).containsExactly("data-zk-0");
    assertThat(recordedRoles()).containsExactly("voter");
    denial.close();
    awaitRetained();
  }

  @Test
  void deleteWaitsWhileTheEnsembleIsPaused() {
    create("Retain");

    patch(cluster(), MergePatch.of(WHEN_DELETED, "Delete").with("spec.paused", true));
    awaitReconciled();
    assertThat(ownedPvcs()).isEmpty();

    patch(cluster(), MergePatch.of("spec.paused", false));
    awaitOwnedByResource();
  }

  @Test
  void pvcsThatAreNotThoseOfMembersGetNoOwner() {
    create("Retain");
    createPvc("backups", Labels.commonLabels("zk"));
    createPvc("data-zk-1", Map.of());

    patch(cluster(), MergePatch.of(WHEN_DELETED, "Delete"));

    Eventually.passes(() -> assertThat(ownedPvcs()).containsAll(PVCS));
    awaitReconciled();
    assertThat(ownedPvcs()).hasSameSizeAs(PVCS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Delete", "Retain"})
  void pausedEnsembleOfAnEarlierReleaseLosesTheStatefulSetAsOwner(String policy)
      throws IOException {
    create("Retain");
    stopOperators();
    patch(cluster(), MergePatch.of(WHEN_DELETED, policy).with("spec.paused", true));
    patch(statefulSet(), MergePatch.of(SET_POLICY, "Delete"));
    var voterPvcs = PVCS.stream().filter(name -> !name.equals(OBSERVER_PVC)).toList();
    for (String name : voterPvcs) {
      var pvc = pvc(name);
      pvc.addOwnerReference(statefulSet()).setController(true);
      client.resource(pvc).update();
    }

    resumeOperator();

    var owners = policy.equals("Delete") ? List.of("ZookeeperCluster") : List.of();
    Eventually.passes(() ->
        assertThat(voterPvcs).allSatisfy(name -> assertThat(ownerKinds(name)).isEqualTo(owners)));
    assertThat(statefulSetPolicy()).isEqualTo("Retain");
  }

  private void resumeOperator() throws IOException {
    start(Map.of(), OperatorWiring::assemble);
  }

  private void create(String policy) {
    client.resource(Yaml.parse(ZookeeperCluster.class, CLUSTER, policy)).create();
    Eventually.holds("the StatefulSet exists", () -> statefulSet() != null);
    PVCS.forEach(name -> createPvc(name, Labels.commonLabels("zk")));
  }

  private void createWithDelete() {
    create("Delete");
    awaitOwnedByResource();
  }

  private void createPvc(String name, Map<String, String> labels) {
    var pvc =
        Yaml.parse(
            PersistentVolumeClaim.class,
            """
            metadata: {name: %s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """,
            name);
    pvc.getMetadata().setLabels(labels);
    client.resource(pvc).create();
  }

  private void awaitOwnedByResource() {
    Eventually.passes(() ->
        assertThat(PVCS)
            .allSatisfy(name -> assertThat(ownerKinds(name)).containsExactly("ZookeeperCluster")));
    assertThat(recordedRoles()).containsExactly("voter", "observer");
  }

  private void awaitRetained() {
    Eventually.passes(() -> assertThat(recordedRoles()).isEmpty());
    assertThat(ownedPvcs()).isEmpty();
  }

  private void awaitReconciled() {
    long generation = cluster().getMetadata().getGeneration();
    Eventually.passes(
        () -> assertThat(cluster().getStatus().observedGeneration()).isEqualTo(generation));
  }

  private List<String> recordedRoles() {
    var status =
        client.getKubernetesSerialization().convertValue(cluster().getStatus(), JsonNode.class);
    return status.path("deletesPvcsOf").valueStream().map(JsonNode::asText).toList();
  }

  private List<String> ownedPvcs() {
    return pvcs().stream()
        .filter(pvc -> !pvc.getMetadata().getOwnerReferences().isEmpty())
        .map(pvc -> pvc.getMetadata().getName())
        .toList();
  }

  private List<String> ownerKinds(String pvc) {
    return pvc(pvc).getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getKind)
        .toList();
  }

  private String statefulSetPolicy() {
    return statefulSet().getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted();
  }

  private void patch(HasMetadata object, MergePatch patch) {
    new ObjectWriter(client).mergePatch(object, patch);
  }

  private ZookeeperCluster cluster() {
    return client.resources(ZookeeperCluster.class).withName("zk").get();
  }

  private StatefulSet statefulSet() {
    return client.apps().statefulSets().withName("zk").get();
  }

  private PersistentVolumeClaim pvc(String name) {
    return client.persistentVolumeClaims().withName(name).get();
  }

  private List<PersistentVolumeClaim> pvcs() {
    return client.persistentVolumeClaims().list().getItems();
  }
}
