package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.execute.voters.RemainingVotersCheck;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class KubernetesWriterTest extends ApiServerTestBase {
  private final Ensemble ensemble = Ensembles.of(3).inNamespace("default").build();

  private volatile Instant now = ObservedStates.NOW;

  private KubernetesWriter writer(Optional<HasMetadata> live) {
    return writer(() -> live);
  }

  private KubernetesWriter writer(Supplier<Optional<HasMetadata>> live) {
    return writer(ensemble, live, false);
  }

  private KubernetesWriter writer(
      Ensemble desiredEnsemble, Supplier<Optional<HasMetadata>> live, boolean isUpToDate) {
    ObservedState state = ObservedStates.justCreated(3).build();
    return new KubernetesWriter(
        new KubernetesWriter.PlanBasis(desiredEnsemble, state, (_, _) -> live.get(), () -> now),
        new MembershipWriter((_, _) -> {
          throw new IllegalStateException("no session is opened here");
        }),
        new RemainingVotersCheck((_, _) -> Optional.empty()),
        new ResourceApplier(Labels.MANAGER),
        () -> "secret",
        client,
        (_, _) -> isUpToDate);
  }

  private static ConfigMap configMap(String value) {
    return Yaml.parse(
        ConfigMap.class,
        "{metadata: {namespace: default, name: zk-membership}, data: {formed: '%s'}}",
        value);
  }

  private static Service service(String name, int port) {
    return Yaml.parse(
        Service.class,
        """
        metadata: {namespace: default, name: zk-client}
        spec: {ports: [{name: '%s', port: '%s', protocol: TCP}]}
        """,
        name,
        port);
  }

  /**
   * An apply alone would produce two ports with the same name, which the API server always rejects.
   */
  @Test
  void manuallyChangedServicePortIsRestored() {
    var desired = service("client", 2181);
    var writer = writer(() -> Optional.ofNullable(client.resource(desired).get()));
    writer.apply(new Action.Apply(desired));
    client
        .resource(desired)
        .edit(s -> {
          s.getSpec().getPorts().getFirst().setPort(2182);
          return s;
        });

    assertThat(writer.apply(new Action.Apply(desired))).isEqualTo(WriteResult.changed());
    var live = client.resource(desired).get();
    assertThat(live.getSpec().getPorts()).extracting(p -> p.getPort()).containsExactly(2181);
    assertThat(live.getMetadata().getManagedFields())
        .filteredOn(entry -> entry.getManager().equals(Labels.MANAGER))
        .extracting(entry -> entry.getOperation())
        .containsExactly("Apply");
  }

  @Test
  void applyIsNotRepeatedEvenIfTheComparisonFindsADifference() {
    var writer = writer(() -> Optional.ofNullable(client.resource(configMap("")).get()));
    assertThat(writer.apply(new Action.Apply(configMap("false")))).isEqualTo(WriteResult.changed());
    assertThat(writer.apply(new Action.Apply(configMap("false"))))
        .isEqualTo(WriteResult.unchanged());
    assertThat(server.requestLog().entries(e -> e.request().verb().equals("apply"))).hasSize(1);
  }

  @Test
  void editWithTheSameStringHashCodeIsApplied() {
    var writer = writer(() -> Optional.ofNullable(client.resource(configMap("")).get()));
    writer.apply(new Action.Apply(configMap("Aa")));
    writer.apply(new Action.Apply(configMap("BB")));
    assertThat(client.resource(configMap("")).get().getData()).containsEntry("formed", "BB");
  }

  @Test
  void applyBasedOnAStaleCacheIsRejected() {
    ConfigMap old = client.resource(configMap("false")).create();
    client.resource(configMap("true")).forceConflicts().serverSideApply();
    var result = writer(Optional.of(old)).apply(new Action.Apply(configMap("false")));
    assertThat(result)
        .isInstanceOfSatisfying(
            WriteResult.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(Reason.SITUATION_CHANGED));
    assertThat(client.resource(configMap("")).get().getData()).containsEntry("formed", "true");
  }

  @Test
  void existingSuperuserSecretIsNeverReplaced() {
    assertThat(writer().createSuperuser(new Action.CreateSuperuser()))
        .isEqualTo(WriteResult.changed());
    assertThat(writer().createSuperuser(new Action.CreateSuperuser()))
        .isInstanceOfSatisfying(
            WriteResult.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(Reason.SITUATION_CHANGED));
  }

  @Test
  void pvcAnnotationRestoredByABackupToolIsRemoved() {
    var pvc = createPvc(Map.of(Labels.FORMED, "100000000", "backup", "nightly"));
    var left = Map.of(Labels.LEFT, "200000000");
    var action = new Action.AnnotatePvc("data-zk-0", pvc.getMetadata().getUid(), left);

    assertThat(writer().annotatePvc(action)).isEqualTo(WriteResult.changed());
    assertThat(client.resource(pvc).get().getMetadata().getAnnotations())
        .containsOnly(Map.entry(Labels.LEFT, "200000000"), Map.entry("backup", "nightly"));
  }

  private PersistentVolumeClaim createPvc(Map<String, String> annotations) {
    var pvc =
        Yaml.parse(
            PersistentVolumeClaim.class,
            "{metadata: {name: data-zk-0}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
    pvc.getMetadata().setAnnotations(annotations);
    return client.resource(pvc).create();
  }

  @Test
  void onlyThePvcWithTheObservedUidIsAnnotated() {
    var pvc = createPvc(Map.of());
    var annotations = Map.of(Labels.FORMED, "100000000");
    var uid = pvc.getMetadata().getUid();
    writer().annotatePvc(new Action.AnnotatePvc("data-zk-0", uid, annotations));
    assertThat(client.resource(pvc).get().getMetadata().getAnnotations())
        .containsAllEntriesOf(annotations);
    assertThat(writer().annotatePvc(new Action.AnnotatePvc("data-zk-0", "another", annotations)))
        .isInstanceOf(WriteResult.Failed.class);
  }

  private Pod pod() {
    return client
        .resource(
            Yaml.parse(
                Pod.class,
                """
                metadata: {namespace: default, name: zk-0}
                spec: {containers: [{name: zookeeper, image: i}]}
                """))
        .create();
  }

  /** By default the client retries for a while, and other members may have failed by then. */
  @Test
  void disruptiveRequestsAreNotRetried() {
    var meta = pod().getMetadata();
    var delete = delete(meta.getUid(), meta.getResourceVersion());
    var evict = evict(meta.getUid(), meta.getResourceVersion());
    var withRetries = new ConfigBuilder(server.config()).withRequestRetryBackoffLimit(3).build();
    client.close();
    client = new KubernetesClientBuilder().withConfig(withRetries).build();
    for (var fault :
        List.of(
            new FaultInjector.Fault.Reject(500, "InternalError", "later"),
            new FaultInjector.Fault.DropConnection())) {
      try (var injection = server.faultInjector().inject(r -> !r.verb().equals("get"), fault)) {
        assertThat(writer().deletePod(delete)).isInstanceOf(WriteResult.Failed.class);
        assertThat(injection.hits()).isEqualTo(1);
        assertThat(writer().evictPod(evict)).isInstanceOf(WriteResult.Failed.class);
        assertThat(injection.hits()).isEqualTo(2);
      }
    }
  }

  /** A rejection marks the ensemble as stalled, which fails a waiting command or a GitOps sync. */
  @Test
  void disruptiveRequestWithoutAResponseIsNoRejection() {
    var meta = pod().getMetadata();
    var fault = new FaultInjector.Fault.DropConnection();
    try (var _ = server.faultInjector().inject(r -> !r.verb().equals("get"), fault)) {
      assertThat(writer().deletePod(delete(meta.getUid(), meta.getResourceVersion())))
          .isInstanceOfSatisfying(
              WriteResult.Failed.class,
              failed -> assertThat(failed.reason()).isEqualTo(Reason.SITUATION_CHANGED));
    }
  }

  /** The precondition check was in time, but the dry run of the eviction took too long. */
  @Test
  void evictionIsNotSentAfterTheObservationHasExpired() {
    var meta = pod().getMetadata();
    var late = new FaultInjector.Fault.ApplyThen(() -> now = ObservedStates.NOW.plusSeconds(12));
    try (var tried = server.faultInjector().inject(r -> !r.verb().equals("get"), late)) {
      assertThat(writer().evictPod(evict(meta.getUid(), meta.getResourceVersion())))
          .isInstanceOfSatisfying(
              WriteResult.Failed.class,
              failed ->
                  assertThat(failed.message())
                      .endsWith(
                          "because the observed state of the members is 12 s old; the operator will plan again"));
      assertThat(tried.hits()).isEqualTo(1);
    }
    assertThat(client.pods().withName("zk-0").get()).isNotNull();
  }

  /**
   * The PDB would block its eviction indefinitely, because Kubernetes does not count the pod as
   * healthy.
   */
  @Test
  void podThatThePdbCountsAsUnhealthyIsDeletedWithoutEviction() {
    var meta = pod().getMetadata();
    var missed =
        new Action.EvictPod(
            new MemberId(1),
            "zk-0",
            meta.getUid(),
            meta.getResourceVersion(),
            false,
            true,
            "it is outdated");
    var evictions = new FaultInjector.Fault.Reject(429, "TooManyRequests", "the budget needs 2");
    try (var injection = server.faultInjector().inject(r -> r.verb().equals("create"), evictions)) {
      assertThat(writer().evictPod(missed)).isEqualTo(WriteResult.changed());
      assertThat(injection.hits()).isZero();
    }
    assertThat(client.pods().withName("zk-0").get()).isNull();
  }

  private static Action.EvictPod evict(String uid, String resourceVersion) {
    return new Action.EvictPod(
        new MemberId(1), "zk-0", uid, resourceVersion, false, false, "it is outdated");
  }

  /** The changed annotation makes the kubelet sync the pod. Nothing else in the pod may change. */
  @Test
  void startIsRetriedByAnnotatingTheObservedPod() {
    Pod pod = pod();
    var uid = pod.getMetadata().getUid();
    assertThat(writer().retryStart(new Action.RetryStart("zk-0", uid, "3s")))
        .isEqualTo(WriteResult.changed());
    assertThat(writer().retryStart(new Action.RetryStart("zk-0", "another", "12s")))
        .isInstanceOf(WriteResult.Failed.class);

    var after = client.resource(pod).get();
    assertThat(after.getMetadata().getAnnotations())
        .containsExactly(Map.entry(Labels.START_AWAITED, "3s"));
    assertThat(after.getSpec()).isEqualTo(pod.getSpec());
  }

  @Test
  void onlyThePodWithTheObservedUidAndVersionIsDeleted() {
    Pod pod = pod();
    var meta = pod.getMetadata();
    assertThat(writer().deletePod(delete(meta.getUid(), "1")))
        .isInstanceOfSatisfying(
            WriteResult.Failed.class,
            failed -> assertThat(failed.reason()).isEqualTo(Reason.SITUATION_CHANGED));
    assertThat(writer().deletePod(delete("another", meta.getResourceVersion())))
        .isInstanceOf(WriteResult.Failed.class);
    assertThat(client.resource(pod).get()).isNotNull();
    assertThat(writer().deletePod(delete(meta.getUid(), meta.getResourceVersion())))
        .isEqualTo(WriteResult.changed());
    assertThat(client.resource(pod).get()).isNull();
  }

  private static Action.DeletePod delete(String uid, String resourceVersion) {
    return new Action.DeletePod(
        new MemberId(1), "zk-0", uid, resourceVersion, Reason.HEALING, "it has ended");
  }

  @Test
  void preconditionCheckDetectsADeletedResource() {
    assertThat(writer().findChangeSincePlan()).contains("the ZookeeperCluster was deleted");
  }

  /**
   * After {@code kubectl delete --cascade=orphan}, the cache can show an object without its owner
   * before it shows the deletion. A new owner reference would get the object deleted after all.
   */
  @Test
  void orphanedObjectIsNotGivenBackToADeletedCluster() throws Exception {
    var deleted = createClusterResource();
    var desired = configMap("true");
    desired.addOwnerReference(client.resource(Manifests.ensemble("zk", 3)).get());
    var orphan = client.resource(configMap("true")).create();
    var adopt =
        new Action.AdoptObject(
            "ConfigMap", "zk-membership", orphan.getMetadata().getUid(), Map.of(), Set.of());
    client.resource(Manifests.ensemble("zk", 3)).delete();

    var writer = writer(deleted, () -> Optional.of(orphan), false);

    assertThat(writer.apply(new Action.Apply(desired))).isInstanceOf(WriteResult.Failed.class);
    assertThat(writer.adopt(adopt)).isInstanceOf(WriteResult.Failed.class);
    assertThat(client.resource(orphan).get().getMetadata().getOwnerReferences()).isEmpty();
  }

  /** Creates the CRD and a cluster resource, and returns the matching ensemble. */
  private Ensemble createClusterResource() throws IOException {
    try (var crd =
        Files.newInputStream(Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml"))) {
      client.load(crd).serverSideApply();
    }
    String uid = client.resource(Manifests.ensemble("zk", 3)).create().getMetadata().getUid();
    return Ensembles.of(3).inNamespace("default").uid(uid).build();
  }

  /** Removing an annotation does not change the generation of the resource. */
  @Test
  void preconditionCheckDetectsACanceledRecovery() throws Exception {
    var uid = createClusterResource().owner().uid();
    var requested = Ensembles.of(3).inNamespace("default").uid(uid).recoverFrom(2).build();
    var writer = writer(requested, Optional::empty, false);
    assertThat(writer.findChangeSincePlan()).contains("the restore or recovery was canceled");

    client
        .resource(Manifests.ensemble("zk", 3))
        .accept(zk -> zk.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "zk-1")));

    assertThat(writer.findChangeSincePlan()).isEmpty();
  }

  @Test
  void preconditionCheckDetectsAnExpiredObservation() throws Exception {
    var writer = writer(createClusterResource(), Optional::empty, false);
    now = ObservedStates.NOW.plusSeconds(9);
    assertThat(writer.findChangeSincePlan()).isEmpty();
    now = ObservedStates.NOW.plusSeconds(10);
    assertThat(writer.findChangeSincePlan())
        .contains("the observed state of the members is 10 s old");
  }

  /**
   * A stale cache showed the desired state, so no apply was sent, although the object had already
   * been changed.
   */
  @Test
  void preconditionCheckDetectsAChangedMembershipConfigMap() throws Exception {
    var ensemble = createClusterResource();
    var cached = client.resource(configMap("true")).create();
    var writer = writer(ensemble, () -> Optional.of(cached), true);
    assertThat(writer.apply(new Action.Apply(configMap("true"))))
        .isEqualTo(WriteResult.unchanged());
    assertThat(writer.findChangeSincePlan()).isEmpty();
    client.resource(configMap("false")).update();
    assertThat(writer.findChangeSincePlan()).contains("ConfigMap zk-membership has changed");
  }

  private KubernetesWriter writer() {
    return writer(Optional::empty);
  }
}
