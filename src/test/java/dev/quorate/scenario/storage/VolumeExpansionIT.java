package dev.quorate.scenario.storage;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.local.controllers.MergePatcher;
import dev.quorate.local.controllers.PvcController;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.LiveMembers;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Expands the volumes of voters and observers under client load without disturbing any member.
 * After a change of StorageClass, new and replaced members get the new class.
 */
@Tag("storage")
class VolumeExpansionIT extends EnsembleTestBase {
  private static final String OBSERVERS = "zk-observer";
  private static final List<String> ORIGINAL_VOTERS = List.of("zk-0", "zk-1", "zk-2");

  private LiveMembers.Fingerprint before;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("volume-growth", manifest("1Gi", "512Mi"));
    before = liveMembers.takeFingerprint();
  }

  private static String manifest(String data, String log) {
    return threeVoters("observers: {replicas: 1}")
        .replace("data: {size: 1Gi}", "data: {size: %s}\n    log: {size: %s}".formatted(data, log));
  }

  /** A changed size is never silently ignored. */
  @Test
  @Order(1)
  void allPvcsAndTemplatesAreExpanded() {
    var statefulSetUid = statefulSet(ZK).getMetadata().getUid();
    applyAndAwaitReady(manifest("2Gi", "512Mi"));

    awaitSizes("2Gi", "512Mi");
    assertThat(statefulSet(ZK).getMetadata().getUid()).isNotEqualTo(statefulSetUid);
    user.awaitEvents(ZK, "GrowingVolumes");
    assertNoMemberDisturbed();
  }

  @Test
  @Order(2)
  void expansionSurvivesOperatorCrashWhileStatefulSetIsRecreated() {
    cluster.operator().close();
    cluster
        .local()
        .api()
        .faultInjector()
        .inject(
            VolumeExpansionIT::deletesVotersStatefulSet,
            new FaultInjector.Fault.ApplyThen(() -> cluster.operator().close()));
    user.apply(manifest("3Gi", "1Gi"));
    var crashingOperator = cluster.startOperator();
    cluster.await("its death", () -> !crashingOperator.isAlive());
    cluster.await("no set", () -> statefulSet(ZK) == null);
    assertNoMemberDisturbed();

    cluster.local().api().faultInjector().clear();
    cluster.startOperator();
    user.awaitReady(ZK);
    awaitSizes("3Gi", "1Gi");
    assertNoMemberDisturbed();
  }

  /** Waits until every PVC and the PVC templates have the given sizes. */
  private void awaitSizes(String data, String log) {
    cluster.await(() -> {
      assertThat(capacities()).isEqualTo(expectedCapacities(data, log));
      assertThat(templateSizes(ZK)).isEqualTo(Map.of("data", data, "datalog", log));
      assertThat(templateSizes(OBSERVERS)).isEqualTo(Map.of("data", data, "datalog", log));
    });
  }

  private static boolean deletesVotersStatefulSet(ApiRequest request) {
    return request.verb().equals("delete")
        && request.resource().equals("statefulsets")
        && request.name().equals(ZK);
  }

  @Test
  @Order(3)
  void storageClassWithoutExpansionIsReportedAndSizeCanBeReverted() {
    allowExpansion(false);
    user.apply(manifest("4Gi", "1Gi"));
    user.awaitCondition(ZK, "Stalled", "True VolumeCannotGrow");

    cluster.await(() -> {
      assertThat(user.conditions(ZK))
          .contains("Ready=False VolumeCannotGrow", "UpToDate=False VolumeCannotGrow")
          .contains("QuorumAvailable=True LeaderElected");
      assertThat(user.message(ZK, "Stalled"))
          .contains("expand PVC data-zk-")
          .contains("the storageclass that provisions the pvc must support resize")
          .contains("set allowVolumeExpansion: true on StorageClass standard")
          .contains("or set spec.storage.data.size back to 3Gi");
    });
    applyAndAwaitReady(manifest("3Gi", "1Gi"));
    awaitSizes("3Gi", "1Gi");
    assertNoMemberDisturbed();
  }

  @Test
  @Order(4)
  void volumesExpandAsSoonAsStorageClassAllowsIt() {
    user.apply(manifest("3Gi", "2Gi"));
    user.awaitCondition(ZK, "Stalled", "True VolumeCannotGrow");
    allowExpansion(true);
    user.awaitReady(ZK);
    awaitSizes("3Gi", "2Gi");
    assertNoMemberDisturbed();
  }

  @Test
  @Order(5)
  void smallerSizeIsRejected() {
    user.apply(manifest("2Gi", "2Gi"));
    user.awaitCondition(ZK, "Stalled", "True VolumeChangeRefused");
    cluster.await(() -> assertThat(user.message(ZK, "Stalled")).contains("set it to 3Gi or more"));
    awaitSizes("3Gi", "2Gi");
    applyAndAwaitReady(manifest("3Gi", "2Gi"));
    assertNoMemberDisturbed();
  }

  /** Existing members keep their volumes until a user requests a replacement. */
  @Test
  @Order(6)
  void newMembersGetNewSizeAndStorageClass() {
    addFastClass();
    user.apply(
        manifest("3Gi, storageClassName: fast", "2Gi").replace("replicas: 3", "replicas: 5"));
    awaitAdvice("but zk-0, zk-1, zk-2 have PVCs with StorageClass standard");

    assertThat(capacities()).containsEntry("data-zk-4", "3Gi").containsEntry("datalog-zk-4", "2Gi");
    assertThat(liveMembers.voters()).hasSize(5);
    assertThat(ORIGINAL_VOTERS)
        .allSatisfy(pod -> assertThat(storageClassOf(pod)).isEqualTo("standard"));
    assertThat(List.of("zk-3", "zk-4"))
        .allSatisfy(pod -> assertThat(storageClassOf(pod)).isEqualTo("fast"));
    assertThat(user.condition(ZK, "UpToDate")).isEqualTo("False VolumeClassDiffers");
    assertThat(liveMembers.takeFingerprint().pids()).containsAll(before.pids());
  }

  @Test
  @Order(7)
  void replacedMemberGetsNewStorageClass() {
    var victim =
        liveMembers.followers().stream()
            .filter(ORIGINAL_VOTERS::contains)
            .findFirst()
            .orElseThrow();
    var others = ORIGINAL_VOTERS.stream().filter(pod -> !pod.equals(victim)).collect(joining(", "));

    user.annotatePod(victim, Labels.REPLACE, "true");
    awaitAdvice("but " + others + " have PVCs with StorageClass standard");

    assertThat(storageClassOf(victim)).isEqualTo("fast");
    assertThat(liveMembers.voters()).hasSize(5);
    assertThat(liveMembers.mode(victim)).isEqualTo("follower");
  }

  private void assertNoMemberDisturbed() {
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }

  private void allowExpansion(boolean allowed) {
    var client = kubernetes;
    var standard =
        client.storage().v1().storageClasses().withName(PvcController.DEFAULT_STORAGE_CLASS);
    new MergePatcher(client).patch(standard.get(), Map.of("allowVolumeExpansion", allowed));
  }

  private void addFastClass() {
    var classes = kubernetes.storage().v1().storageClasses();
    var fast = classes.withName(PvcController.DEFAULT_STORAGE_CLASS).get();
    fast.setMetadata(new ObjectMetaBuilder().withName("fast").build());
    classes.resource(fast).create();
  }

  private void awaitAdvice(String advice) {
    cluster.await(
        advice,
        () ->
            user.condition(ZK, "Stalled").equals("True VolumeClassDiffers")
                && user.message(ZK, "Stalled").contains(advice));
  }

  private String storageClassOf(String pod) {
    var pvcs = kubernetes.persistentVolumeClaims();
    return pvcs.withName("data-" + pod).get().getSpec().getStorageClassName();
  }

  private StatefulSet statefulSet(String name) {
    return kubernetes.apps().statefulSets().withName(name).get();
  }

  private Map<String, String> templateSizes(String set) {
    Map<String, String> sizes = new TreeMap<>();
    statefulSet(set)
        .getSpec()
        .getVolumeClaimTemplates()
        .forEach(t -> sizes.put(t.getMetadata().getName(), size(t)));
    return sizes;
  }

  private static String size(PersistentVolumeClaim pvc) {
    return pvc.getSpec().getResources().getRequests().get("storage").toString();
  }

  private SortedMap<String, String> capacities() {
    SortedMap<String, String> sizes = new TreeMap<>();
    for (var pvc : kubernetes.persistentVolumeClaims().list().getItems()) {
      sizes.put(
          pvc.getMetadata().getName(),
          Optional.ofNullable(pvc.getStatus().getCapacity().get("storage"))
              .map(Object::toString)
              .orElse(""));
    }
    return sizes;
  }

  private static SortedMap<String, String> expectedCapacities(String data, String log) {
    SortedMap<String, String> sizes = new TreeMap<>();
    for (String pod : List.of("zk-0", "zk-1", "zk-2", "zk-observer-0")) {
      sizes.put("data-" + pod, data);
      sizes.put("datalog-" + pod, log);
    }
    return sizes;
  }
}
