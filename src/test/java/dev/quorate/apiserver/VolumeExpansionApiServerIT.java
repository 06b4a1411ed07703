package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * After volume expansion has recreated the StatefulSet, the real Kubernetes controllers adopt the
 * existing pods. This must work with the shipped permissions, even if PVCs are configured to be
 * deleted with the ensemble.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VolumeExpansionApiServerIT {
  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;

  @BeforeAll
  void start() {
    cluster = ControlPlaneCluster.start();
    cluster.startOperator();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(manifest("1Gi"));
    zk.awaitReady();
  }

  private static String manifest(String size) {
    return Manifests.ensemble("zk", 3)
        .replace(
            "data: {size: 1Gi}",
            "data: {size: %s}\n    retention: {whenDeleted: Delete}".formatted(size));
  }

  @Test
  void volumesExpandAndAllPodsAndPvcsAreKept() {
    var uids = uids();
    var oldUid = statefulSet().getMetadata().getUid();
    zk.apply(manifest("2Gi"));
    zk.awaitReady();

    zk.await(() -> {
      assertThat(statefulSet().getMetadata().getUid()).isNotEqualTo(oldUid);
      assertThat(size(statefulSet().getSpec().getVolumeClaimTemplates().getFirst()))
          .isEqualTo("2Gi");
      var metadata = statefulSet().getMetadata();
      assertThat(ownerUids(Pod.class)).containsExactly(metadata.getUid());
      assertThat(ownerUids(PersistentVolumeClaim.class))
          .containsExactly(metadata.getOwnerReferences().getFirst().getUid());
    });
    assertThat(uids()).isEqualTo(uids).hasSize(6);
    assertThat(objectsOfType(PersistentVolumeClaim.class))
        .allMatch(pvc -> pvc.getMetadata().getDeletionTimestamp() == null)
        .allMatch(pvc -> size(pvc).equals("2Gi"));
    assertThat(cluster.operatorRequests())
        .filteredOn(r -> r.statusCode() == 401 || r.statusCode() == 403)
        .isEmpty();
  }

  private StatefulSet statefulSet() {
    return cluster.client().apps().statefulSets().inNamespace("default").withName("zk").get();
  }

  private static String size(PersistentVolumeClaim pvc) {
    return pvc.getSpec().getResources().getRequests().get("storage").toString();
  }

  private <T extends HasMetadata> List<T> objectsOfType(Class<T> type) {
    return zk.objects().filter(type::isInstance).map(type::cast).toList();
  }

  private SortedMap<String, String> uids() {
    SortedMap<String, String> uids = new TreeMap<>();
    for (Class<? extends HasMetadata> type : List.of(Pod.class, PersistentVolumeClaim.class)) {
      for (HasMetadata object : objectsOfType(type)) {
        uids.put(object.getMetadata().getName(), object.getMetadata().getUid());
      }
    }
    return uids;
  }

  private List<String> ownerUids(Class<? extends HasMetadata> type) {
    return objectsOfType(type).stream()
        .flatMap(object ->
            object.getMetadata().getOwnerReferences().stream().map(OwnerReference::getUid))
        .distinct()
        .toList();
  }
}
