package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.backup.task.ArchiveBacklog;
import dev.quorate.ensemble.desired.job.RestoreTrialPod;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a log archive pod is kept as long as it can follow the ensemble, and is replaced
 * otherwise.
 */
@EnableKubernetesMockClient(crud = true, https = false)
class LogArchivePodsTest {
  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private KubernetesMockServer server;
  private KubernetesClient client;
  private int logPods = 1;

  private ZookeeperBackupSchedule schedule(String storage) {
    return Serialization.unmarshal(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, namespace: ns, uid: one}
        spec: {clusterRef: {name: zk}, schedule: "0 1 * * *", continuous: true, logPods: %d, storage: {%s}}
        """
            .formatted(logPods, storage),
        ZookeeperBackupSchedule.class);
  }

  private List<String> podLog = List.of();

  private LogArchivePods newManager(String image, EnsembleCache ensembles) {
    return new LogArchivePods(
        new BackupPodLauncher(
            new ObjectWriter(client), () -> new JobImage(image, List.of()), _ -> Optional.empty()),
        new BackupEnsembleLookup(new EnsembleLookup(ensembles, client, "quorate")),
        _ -> podLog);
  }

  /** Reconciles once and returns the resulting pods. */
  private List<Pod> reconcile(
      String image, Ensemble ensemble, ObservedStates states, String storage, Instant now) {
    var present = client.pods().inNamespace("ns").list().getItems();
    var schedule = schedule(storage);
    assertThat(
            newManager(image, EnsembleCacheFixture.of(ensemble, states))
                .reconcile(schedule, OwnedPods.of(schedule, present, now)))
        .isEmpty();
    return client.pods().inNamespace("ns").list().getItems();
  }

  private List<Pod> reconcile(String image, Ensemble ensemble, ObservedStates states) {
    return reconcile(image, ensemble, states, "claimName: backups", NOW);
  }

  /** Creates the first pod and adds the metadata that the API server would set. */
  private Pod createFirstPod() {
    var pod = reconcile("quorate:1", Ensembles.three(), ObservedStates.healthy(3)).getFirst();
    return withMetadata(pod, "creationTimestamp: '%s'".formatted(NOW));
  }

  private Pod withMetadata(Pod pod, String metadata) {
    var more = Serialization.unmarshal("metadata: {%s}".formatted(metadata), Pod.class);
    var meta =
        new ObjectMetaBuilder(pod.getMetadata())
            .withCreationTimestamp(NOW.toString())
            .withDeletionTimestamp(more.getMetadata().getDeletionTimestamp())
            .build();
    return new PodBuilder(pod).withMetadata(meta).build();
  }

  /** A schedule reports these problems immediately, not only when its first backup is due. */
  @Test
  void missingImageOrEnsembleBlocksBackups() {
    assertThat(findBlocker("").orElseThrow()).contains("QUORATE_BACKUP_IMAGE");
    assertThat(findBlocker("quorate").orElseThrow())
        .contains("ZookeeperCluster ns/zk does not exist");
    var zk = new ZookeeperCluster();
    zk.setMetadata(new ObjectMetaBuilder().withName("zk").withNamespace("ns").build());
    client.resource(zk).create();
    assertThat(findBlocker("quorate")).isEmpty();
  }

  private Optional<String> findBlocker(String image) {
    return newManager(image, new EnsembleCache())
        .findBackupBlocker(schedule("claimName: backups"))
        .map(ConditionValue::message);
  }

  @Test
  void podIsKeptWhenTheEnsembleIsScaledOrPaused() {
    var name = OwnedPods.name(createFirstPod());
    assertThat(name).isEqualTo("nightly-log");
    var states = ObservedStates.healthy(5);
    assertThat(reconcile("quorate:1", Ensembles.of(5).paused().build(), states))
        .extracting(OwnedPods::name)
        .containsExactly(name);
  }

  @Test
  void podIsDeletedWhenTheImageOrStorageChanges() {
    createFirstPod();
    assertThat(reconcile("quorate:2", Ensembles.three(), ObservedStates.healthy(3))).isEmpty();
    createFirstPod();
    var place = "claimName: others";
    assertThat(reconcile("quorate:1", Ensembles.three(), ObservedStates.healthy(3), place, NOW))
        .isEmpty();
  }

  /** These settings are the remedies for a pod that runs out of memory or finds no node. */
  @Test
  void podIsReplacedWhenTheResourcesOrNodesOfTheMembersChange() {
    var memory =
        new ResourceRequirementsBuilder().addToLimits("memory", new Quantity("8Gi")).build();
    var toleration = new TolerationBuilder().withKey("dedicated").build();
    for (var changed :
        List.of(
            Ensembles.of(3).pod(pod -> pod.resources(memory)),
            Ensembles.of(3).pod(pod -> pod.nodeSelector("pool", "large")),
            Ensembles.of(3).pod(pod -> pod.tolerations(toleration)))) {
      createFirstPod();
      assertThat(reconcile("quorate:1", changed.build(), ObservedStates.healthy(3))).isEmpty();
    }
  }

  /** Otherwise transactions between the two pods could be missing from the archive. */
  @Test
  void archivingPodIsKeptUntilItsSuccessorIsArchiving() {
    var outdated = archiving(createFirstPod());
    assertThat(reconcileWithPods("quorate:2", "claimName: backups", outdated))
        .extracting(OwnedPods::name)
        .containsExactlyInAnyOrder("nightly-log", "nightly-log-r2");
    var next = withMetadata(client.pods().inNamespace("ns").withName("nightly-log-r2").get(), "");
    assertThat(reconcileWithPods("quorate:2", "claimName: backups", outdated, next)).hasSize(2);

    assertThat(reconcileWithPods("quorate:2", "claimName: backups", outdated, archiving(next)))
        .extracting(OwnedPods::name)
        .containsExactly("nightly-log-r2");
    assertThat(reconcileWithPods("quorate:3", "claimName: others", archiving(next))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | error looking up service account ns/misspelled
          true  | the policy denied the request
          true  | failed quota: team: must specify limits.cpu
          true  | exceeded quota: team, requested: limits.memory=64Gi, used: limits.memory=8Gi, limited: limits.memory=16Gi
          false | exceeded quota: team, requested: pods=1, used: pods=4, limited: pods=4
          """)
  void archivingPodOutlivesARejectedSuccessorUnlessItUsesItsQuota(boolean isKept, String cause) {
    var outdated = archiving(createFirstPod());
    var rejection =
        new StatusBuilder().withCode(403).withMessage("the pod is forbidden: " + cause).build();
    server.expect().post().withPath("/api/v1/namespaces/ns/pods").andReturn(403, rejection).once();
    var schedule = schedule("claimName: backups");

    var blocker =
        newManager(
                "quorate:2", EnsembleCacheFixture.of(Ensembles.three(), ObservedStates.healthy(3)))
            .reconcile(schedule, OwnedPods.of(schedule, List.of(outdated), NOW));

    assertThat(blocker.orElseThrow().message()).contains("nightly-log-r2", cause);
    assertThat(client.resource(outdated).get() != null).isEqualTo(isKept);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 | s3: {bucket: backups, secretName: s3}                     | 2
          10 | s3: {bucket: backups, secretName: new}                    | 2
          10 | s3: {bucket: others, secretName: s3}                      | 0
          10 | s3: {bucket: backups, secretName: s3}, keySecretName: key | 0
          """)
  void podsOverlapIfTheyWriteTheSameArchive(String initLimit, String storage, int pods) {
    var before = Ensembles.of(3).config("initLimit", initLimit).build();
    var first =
        reconcile(
            "quorate:1",
            before,
            ObservedStates.healthy(3),
            "s3: {bucket: backups, secretName: s3}",
            NOW);

    assertThat(
            reconcileWithPods("quorate:1", storage, archiving(withMetadata(first.getFirst(), ""))))
        .hasSize(pods);
  }

  @Test
  void archivingPodOfAnotherHistoryIsNotKept() {
    var membership =
        RecordedMemberships.of(
            Topologies.servers(Ensembles.three()), true, Optional.of("restore old"), false);
    var states = ObservedStates.healthy(3).membership(Probed.known(Optional.of(membership)));
    var pod = withMetadata(reconcile("quorate:1", Ensembles.three(), states).getFirst(), "");

    assertThat(reconcileWithPods("quorate:1", "claimName: backups", archiving(pod))).isEmpty();
  }

  @Test
  void newIdentityReplacesThePodWithoutAGap() {
    var outdated = archiving(createFirstPod());

    var pods =
        reconcileWithPods(
            "quorate:1", "claimName: backups, pod: {serviceAccountName: backups}", outdated);

    assertThat(pods)
        .extracting(pod -> pod.getSpec().getServiceAccountName())
        .containsExactlyInAnyOrder("zk", "backups");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pod: {serviceAccountName: Backups} | spec.storage.pod.serviceAccountName",
        "pod: {labels: {zookeeper.quorate.dev/cluster: zk}} | is reserved",
        "pod: {nodeSelector: {pool: a b}} | spec.storage.pod.nodeSelector.pool",
        "pod: {tolerations: [{effect: Never}]} | spec.storage.pod.tolerations",
        "pod: {labels: {team: a b}} | spec.storage.pod.labels.team",
        "pod: {annotations: {a b: c}} | spec.storage.pod.annotations"
      })
  void invalidIdentityIsRejected(String fields, String message) {
    var storage = schedule("claimName: backups, " + fields).getSpec().storage();

    assertThat(new BackupSpecValidator(Set.of()).validate(null, storage).orElseThrow().message())
        .contains(message);
  }

  @Test
  void secondPodStartsAfterTheFirstIsArchivingAndPrefersAnotherNode() {
    logPods = 2;
    var first = createFirstPod();
    assertThat(reconcileWithPods("quorate:1", "claimName: backups", first)).hasSize(1);
    var second =
        withMetadata(
            reconcileWithPods("quorate:1", "claimName: backups", archiving(first)).getLast(), "");

    var terms = second.getSpec().getAffinity().getPodAntiAffinity();
    assertThat(first.getMetadata().getLabels())
        .containsAllEntriesOf(
            terms
                .getPreferredDuringSchedulingIgnoredDuringExecution()
                .getFirst()
                .getPodAffinityTerm()
                .getLabelSelector()
                .getMatchLabels());
    assertThat(reconcileWithPods("quorate:1", "claimName: backups", first, archiving(second)))
        .hasSize(2);
    logPods = 1;
    assertThat(reconcileWithPods("quorate:1", "claimName: backups", first, archiving(second)))
        .extracting(OwnedPods::name)
        .containsExactly("nightly-log-r2");
  }

  private static Pod archiving(Pod pod) {
    var status =
        "status: {phase: Running, containerStatuses: [{name: backup, ready: true, state: {}}]}";
    return new PodBuilder(pod)
        .withStatus(Serialization.unmarshal(status, Pod.class).getStatus())
        .build();
  }

  private List<Pod> reconcileWithPods(String image, String storage, Pod... present) {
    var schedule = schedule(storage);
    newManager(image, EnsembleCacheFixture.of(Ensembles.three(), ObservedStates.healthy(3)))
        .reconcile(
            schedule, OwnedPods.of(schedule, List.of(present), NOW.plusSeconds(present.length)));
    return client.pods().inNamespace("ns").list().getItems();
  }

  /** The archive of one history must not continue with the transactions of another. */
  @Test
  void podIsDeletedWhenTheHistoryChanges() {
    createFirstPod();
    var states = ObservedStates.healthy(3);
    var membership =
        RecordedMemberships.of(
            Topologies.servers(Ensembles.three()), true, Optional.of("restore old"), false);
    assertThat(
            reconcile(
                "quorate:1",
                Ensembles.three(),
                states.membership(Probed.known(Optional.of(membership)))))
        .isEmpty();
  }

  /** Most volumes attach to only one node at a time. */
  @Test
  void podReleasesTheVolumeDuringARestore() {
    createFirstPod();
    var membership =
        RecordedMemberships.of(
            Topologies.servers(Ensembles.three()), true, Optional.of("restore nightly"), false);
    var states =
        ObservedStates.healthy(3).unreachable().membership(Probed.known(Optional.of(membership)));
    assertThat(reconcile("quorate:1", RestoreTrials.DESIRED, states)).isEmpty();
    assertThat(reconcile("quorate:1", RestoreTrials.DESIRED, states)).isEmpty();
  }

  @Test
  void podsThatShareAPvcPreferTheSameNode() {
    var backup = RestoreTrials.DESIRED.requests().newHistory().orElseThrow().backup().orElseThrow();
    assertThat(List.of(createFirstPod(), RestoreTrialPod.of(RestoreTrials.DESIRED, backup)))
        .allSatisfy(pod -> {
          assertThat(pod.getMetadata().getLabels()).containsEntry(Labels.BACKUP_CLAIM, "backups");
          assertThat(
                  pod.getSpec()
                      .getAffinity()
                      .getPodAffinity()
                      .getPreferredDuringSchedulingIgnoredDuringExecution())
              .extracting(term -> term.getPodAffinityTerm().getLabelSelector().getMatchLabels())
              .containsExactly(Map.of(Labels.BACKUP_CLAIM, "backups"));
        });
  }

  private void createPvc(String mode) {
    client
        .resource(
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups, namespace: ns}
            spec: {accessModes: [%s]}
            """
                .formatted(mode))
        .createOr(existing -> existing.update());
  }

  private static List<Map<String, String>> requiredAffinityLabels(Pod pod) {
    return pod
        .getSpec()
        .getAffinity()
        .getPodAffinity()
        .getRequiredDuringSchedulingIgnoredDuringExecution()
        .stream()
        .map(term -> term.getLabelSelector().getMatchLabels())
        .toList();
  }

  /** On a different node, the pod would wait indefinitely. */
  @Test
  void podsThatShareAReadWriteOncePvcRequireTheSameNode() {
    createPvc("ReadWriteOnce");
    var log = createFirstPod();
    assertThat(requiredAffinityLabels(log)).containsExactly(Map.of(Labels.BACKUP_CLAIM, "backups"));

    var placement = new BackupPvcPlacement(client);
    var withoutAffinity =
        new PodBuilder(log).editSpec().editAffinity().withPodAffinity(null).endAffinity();
    var backup = withoutAffinity.endSpec().editMetadata().withName("backup").endMetadata().build();
    assertThat(requiredAffinityLabels(placement.withPlacement(backup, NOW)))
        .isEqualTo(requiredAffinityLabels(log));
    createPvc("ReadWriteMany");
    assertThat(placement.withPlacement(backup, NOW)).isEqualTo(backup);
  }

  @Test
  void readWriteOncePodPvcIsReservedForBackups() {
    createPvc("ReadWriteOncePod");
    var schedule = schedule("claimName: backups");
    var manager =
        newManager(
            "quorate:1", EnsembleCacheFixture.of(Ensembles.three(), ObservedStates.healthy(3)));
    assertThat(
            manager
                .reconcile(schedule, OwnedPods.of(schedule, List.of(), NOW))
                .orElseThrow()
                .message())
        .contains("PVC backups is ReadWriteOncePod", "use a PVC with ReadWriteOnce");
    assertThat(client.pods().inNamespace("ns").list().getItems()).isEmpty();
  }

  @Test
  void podStuckOnALostNodeIsReplaced() {
    var pod = withMetadata(createFirstPod(), "deletionTimestamp: '%s'".formatted(NOW));
    client.resource(pod).delete();
    var schedule = schedule("claimName: backups");
    var manager =
        newManager(
            "quorate:1", EnsembleCacheFixture.of(Ensembles.three(), ObservedStates.healthy(3)));

    manager.reconcile(schedule, OwnedPods.of(schedule, List.of(pod), NOW.plusSeconds(59)));
    assertThat(client.pods().inNamespace("ns").list().getItems()).isEmpty();
    manager.reconcile(schedule, OwnedPods.of(schedule, List.of(pod), NOW.plusSeconds(61)));
    assertThat(client.pods().inNamespace("ns").list().getItems())
        .extracting(OwnedPods::name)
        .containsExactly("nightly-log-r2");
  }

  /** A service mesh inserts its container first, and a registry mirror rewrites image names. */
  @Test
  void podIsKeptAfterAWebhookMutatesIt() {
    var pod = createFirstPod();
    var changed =
        new PodBuilder(pod)
            .editSpec()
            .editFirstContainer()
            .withImage("mirror.example.com/quorate:1")
            .endContainer()
            .addNewContainer()
            .withName("mesh")
            .endContainer()
            .endSpec()
            .build();
    assertThat(LogArchivePods.matchesDesired(changed, pod)).isTrue();
  }

  @Test
  void podIsMarkedSafeToEvictForTheAutoscaler() {
    assertThat(createFirstPod().getMetadata().getAnnotations())
        .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "true");
  }

  @Test
  void podIsOutdatedWhenAMemberAddressChanges() {
    var pod = createFirstPod();
    assertThat(
            LogArchivePods.matchesDesired(
                withHostAlias(pod, "10.0.0.1"), withHostAlias(pod, "10.0.0.1")))
        .isTrue();
    assertThat(
            LogArchivePods.matchesDesired(
                withHostAlias(pod, "10.0.0.1"), withHostAlias(pod, "10.0.0.2")))
        .isFalse();
    assertThat(LogArchivePods.matchesDesired(pod, withHostAlias(pod, "10.0.0.2"))).isTrue();
  }

  private static Pod withHostAlias(Pod pod, String address) {
    return new PodBuilder(pod)
        .editSpec()
        .addNewHostAlias()
        .withHostnames("zk-0")
        .withIp(address)
        .endHostAlias()
        .endSpec()
        .build();
  }

  @Test
  void podDoesNotFollowADivergentLeader() {
    var pods = List.of(createFirstPod());
    var schedule = schedule("claimName: backups");
    var ensembles = EnsembleCacheFixture.of(Ensembles.three(), ObservedStates.healthy(3));
    ensembles.setDataVerdicts(_ -> DataComparisonResult.Verdict.LEADER_DIVERGED);
    assertThat(
            newManager("quorate:1", ensembles)
                .reconcile(schedule, OwnedPods.of(schedule, pods, NOW)))
        .isPresent();
    assertThat(client.pods().inNamespace("ns").list().getItems()).isEmpty();
  }

  private String reconcileWithoutEnsemble(Pod pod) {
    var schedule = schedule("claimName: backups");
    return newManager("quorate:1", new EnsembleCache())
        .reconcile(schedule, OwnedPods.of(schedule, List.of(pod), NOW))
        .orElseThrow()
        .message();
  }

  @Test
  void podOfADeletedEnsembleIsDeletedAfterTheLastMember() {
    var pod = runningAndReadyPod();
    podLog = List.of(ArchiveBacklog.EMPTY.toLogLine());
    var member =
        new PodBuilder()
            .withNewMetadata()
            .withName("zk-0")
            .withNamespace("ns")
            .addToLabels(Labels.clusterSelector("zk"))
            .addToLabels(Labels.ROLE, "voter")
            .endMetadata()
            .build();
    client.resource(member).create();

    reconcileWithoutEnsemble(pod);
    assertThat(client.resource(pod).get()).as("while a member may acknowledge writes").isNotNull();

    client.resource(member).delete();
    reconcileWithoutEnsemble(pod);
    assertThat(client.resource(pod).get()).isNull();
  }

  /** A pod stays ready for two minutes after its uploads have begun to fail. */
  @Test
  void podThatMayHaveUnstoredWritesOutlivesItsEnsemble() {
    var pod = runningAndReadyPod();
    assertThat(reconcileWithoutEnsemble(pod)).contains("kubectl logs nightly-log -n ns");

    podLog = List.of(ArchiveBacklog.EMPTY.toLogLine(), ArchiveBacklog.POSSIBLE.toLogLine());
    reconcileWithoutEnsemble(pod);
    assertThat(client.resource(pod).get()).isNotNull();
  }

  @Test
  void podThatMayHaveUnstoredWritesOutlivesTheRecreationOfItsEnsemble() {
    var earlier = reconcile("quorate:1", Ensembles.three(), withVoterAddress("10.0.0.1"));
    var pods = List.of(runningAndReady(withMetadata(earlier.getFirst(), "")));
    var recreated = Ensembles.of(3).uid("recreated").build();
    var manager =
        newManager("quorate:1", EnsembleCacheFixture.of(recreated, withVoterAddress("10.0.0.2")));
    var schedule = schedule("claimName: backups");

    var warning = manager.reconcile(schedule, OwnedPods.of(schedule, pods, NOW));

    assertThat(client.pods().inNamespace("ns").list().getItems())
        .extracting(OwnedPods::name)
        .containsExactlyInAnyOrder("nightly-log", "nightly-log-r2");
    assertThat(warning.orElseThrow().message()).contains("kubectl logs nightly-log -n ns");

    podLog = List.of(ArchiveBacklog.EMPTY.toLogLine());
    assertThat(manager.reconcile(schedule, OwnedPods.of(schedule, pods, NOW))).isEmpty();
    assertThat(client.resource(pods.getFirst()).get()).isNull();
  }

  private static ObservedStates withVoterAddress(String address) {
    var service = new LiveObjectBuilder("Service", "zk-member-0").clusterIp(Optional.of(address));
    return ObservedStates.healthy(3).object(service.build());
  }

  private Pod runningAndReadyPod() {
    return runningAndReady(createFirstPod());
  }

  private static Pod runningAndReady(Pod pod) {
    pod.setStatus(
        Yaml.parse(
            PodStatus.class,
            """
            phase: Running
            conditions: [{type: Ready, status: "True"}]
            containerStatuses: [{name: backup, ready: true, state: {running: {}}}]
            """));
    return pod;
  }
}
