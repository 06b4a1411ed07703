package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.local.controllers.MergePatcher;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeWriterTest extends ApiServerTestBase {
  private VolumeWriter writer;

  @BeforeEach
  void start() {
    writer = new VolumeWriter(client, "default");
  }

  @Test
  void onlyThePvcWithTheObservedUidAndVersionIsExpanded() {
    client.resource(storageClass(true)).create();
    var pvc = createBoundPvc();
    assertThatThrownBy(() -> writer.expand(expandAction(pvc, "another", version(pvc))))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("UID");
    assertThatThrownBy(() -> writer.expand(expandAction(pvc, pvc.getMetadata().getUid(), "1")))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("the object has been modified");
    assertThat(writer.expand(expandAction(pvc, pvc.getMetadata().getUid(), version(pvc))))
        .isEqualTo(WriteResult.changed());
    assertThat(client.resource(pvc).get().getSpec().getResources().getRequests())
        .containsEntry("storage", new Quantity("2Gi"));
  }

  @Test
  void rejectedExpansionReportsTheCauseAndTheRemedy() {
    client.resource(storageClass(false)).create();
    var pvc = createBoundPvc();
    assertThat(writer.expand(expandAction(pvc, pvc.getMetadata().getUid(), version(pvc))))
        .isEqualTo(
            new WriteResult.Failed(
                Reason.VOLUME_CANNOT_GROW,
                "expand PVC data-zk-0 from 1Gi to 2Gi: 403 persistentvolumeclaims \"data-zk-0\" is"
                    + " forbidden: only dynamically provisioned pvc can be resized and the storageclass that"
                    + " provisions the pvc must support resize; put it back"));
  }

  @Test
  void onlyTheObservedStatefulSetIsDeletedWithOrphanPropagation() {
    var set = client.resource(statefulSet()).create();
    assertThatThrownBy(() -> writer.orphanPods(orphanAction("another", version(set))))
        .isInstanceOf(KubernetesClientException.class);
    assertThatThrownBy(() -> writer.orphanPods(orphanAction(set.getMetadata().getUid(), "1")))
        .isInstanceOf(KubernetesClientException.class);
    assertThat(client.resource(set).get().getMetadata().getDeletionTimestamp()).isNull();

    writer.orphanPods(orphanAction(set.getMetadata().getUid(), version(set)));
    var request =
        server
            .requestLog()
            .entries(e -> e.request().verb().equals("delete") && e.status() == 200)
            .getFirst();
    assertThat(request.request().name()).isEqualTo("zk");
  }

  /** The next StatefulSet does not have the annotation of kubectl rollout restart. */
  @Test
  void restartRequestMovesFromTheTemplateToThePodsThatStillNeedIt() {
    var desired = statefulSet();
    var template = desired.getSpec().getTemplate();
    var waiting = createPod("zk-0", template);
    template.getMetadata().setAnnotations(Map.of(Labels.RESTARTED_AT, "2026-07-01T12:00:00Z"));
    var restarted = createPod("zk-1", template);
    var set = client.resource(desired).create();

    writer.orphanPods(orphanAction(set.getMetadata().getUid(), version(set)));

    assertThat(client.resource(waiting).get().getMetadata().getAnnotations())
        .containsEntry(Labels.RESTART, "true");
    assertThat(client.resource(restarted).get().getMetadata().getAnnotations())
        .doesNotContainKey(Labels.RESTART);
  }

  private Pod createPod(String name, PodTemplateSpec template) {
    var pod = new PodBuilder().withMetadata(template.getMetadata()).withSpec(template.getSpec());
    return client.resource(pod.editMetadata().withName(name).endMetadata().build()).create();
  }

  private static StatefulSet statefulSet() {
    var ensemble = Ensembles.of(3).inNamespace("default").build();
    return Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath())
        .voters();
  }

  private static Action.OrphanPods orphanAction(String uid, String resourceVersion) {
    return new Action.OrphanPods("zk", uid, resourceVersion, "");
  }

  private static Action.GrowClaim expandAction(
      PersistentVolumeClaim pvc, String uid, String version) {
    return new Action.GrowClaim(
        pvc.getMetadata().getName(), uid, version, "1Gi", "2Gi", "put it back");
  }

  private static String version(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }

  private static StorageClass storageClass(boolean allowed) {
    return Yaml.parse(
        StorageClass.class,
        """
        metadata: {name: standard}
        provisioner: quorate.dev/none
        allowVolumeExpansion: '%s'
        """,
        allowed);
  }

  private PersistentVolumeClaim createBoundPvc() {
    var pvc =
        client
            .resource(
                Yaml.parse(
                    PersistentVolumeClaim.class,
                    """
                    metadata: {namespace: default, name: data-zk-0}
                    spec:
                      accessModes: [ReadWriteOnce]
                      storageClassName: standard
                      resources: {requests: {storage: 1Gi}}
                    """))
            .create();
    new MergePatcher(client)
        .patchStatus(pvc, Map.of("phase", "Bound", "capacity", Map.of("storage", "1Gi")));
    return client.resource(pvc).get();
  }
}
