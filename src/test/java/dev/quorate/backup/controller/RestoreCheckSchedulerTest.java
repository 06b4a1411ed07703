package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreStatus;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.TaskJson;
import dev.quorate.runtime.metrics.BackupMeters;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a restore check passes only while its pods run and succeed. */
@EnableKubernetesMockClient(crud = true, https = false)
class RestoreCheckSchedulerTest {
  private static final Instant START = Instant.parse("2026-12-01T12:00:00Z");
  private static final String RUNNING =
      "phase: Running, containerStatuses: [{name: backup, state: {running: {}}}]";

  private KubernetesMockServer server;
  private KubernetesClient client;
  private final EnsembleCache ensembles = new EnsembleCache();
  private final BackupMeters meters = new BackupMeters();
  private final Map<String, Pod> pods = new TreeMap<>();
  private final ZookeeperRestore restore =
      Serialization.unmarshal(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperRestore
          metadata: {name: drill, namespace: ns, uid: one, creationTimestamp: '%s'}
          spec: {clusterRef: {name: zk}, mode: Check, storage: {s3: {bucket: backups}}}
          """
              .formatted(START),
          ZookeeperRestore.class);

  /** Reconciles some minutes after the start, and returns the reason and the message. */
  private String reconcileAt(int minutes) {
    var now = START.plus(Duration.ofMinutes(minutes));
    var launcher =
        new BackupPodLauncher(
            new ObjectWriter(client),
            () -> new JobImage("quorate:1", List.of()),
            _ -> Optional.empty());
    var state =
        new RestoreCheckScheduler(
                launcher, new EnsembleLookup(ensembles, client, "quorate"), () -> false, meters)
            .reconcile(restore, OwnedPods.of(restore, pods.values(), now), Optional.empty());
    var conditions =
        BackupConditions.ofBackup(new StatusConditions(null, 1, now), state.condition());
    var dataTime = state.dataTime().map(Instant::toString).orElse(null);
    restore.setStatus(
        new ZookeeperRestoreStatus(
            1L, null, null, null, null, null, null, dataTime, conditions, null));
    var stored = client.pods().inNamespace("ns").list().getItems();
    pods.keySet().retainAll(stored.stream().map(OwnedPods::name).toList());
    for (var pod : stored) {
      pod.getMetadata().setCreationTimestamp(now.toString());
      pods.putIfAbsent(OwnedPods.name(pod), pod);
    }
    assertThat(isFailing())
        .as("the metric")
        .isEqualTo(
            !state.condition().isTrue() && state.condition().reason() != Reason.RESTORE_RUNNING);
    return state.condition().reason().text() + ": " + state.condition().message();
  }

  private boolean isFailing() {
    return meters
        .snapshots()
        .filter(metric -> metric.getMetadata().getName().equals("quorate_restore_check_failing"))
        .anyMatch(metric -> ((GaugeSnapshot) metric).getDataPoints().getFirst().getValue() == 1);
  }

  private void setStatus(String pod, String status) {
    pods.get(pod).setStatus(Serialization.unmarshal("---\n{" + status + "}", PodStatus.class));
  }

  private void finish(String pod, RestoreCheckResult result) {
    setStatus(
        pod,
        "phase: Succeeded, containerStatuses: [{name: backup, state: {terminated: {exitCode: 0, message: '%s'}}}]"
            .formatted(TaskJson.write(result)));
  }

  private void succeedAt(int minutes, String pod) {
    finish(pod, new RestoreCheckResult(START.plus(Duration.ofMinutes(minutes)), "loaded"));
    assertThat(reconcileAt(minutes)).isEqualTo("DataRestorable: loaded");
  }

  private void passFirstCheck() {
    assertThat(reconcileAt(0)).startsWith("RestoreRunning");
    succeedAt(1, "drill-check");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CreateContainerConfigError, no key | containerStatuses: [{name: backup, state: {waiting: {reason: CreateContainerConfigError, message: no key}}}]",
        "ImagePullBackOff | containerStatuses: [{name: backup, state: {waiting: {reason: ImagePullBackOff}}}]",
        "Unschedulable, no memory | conditions: [{type: PodScheduled, status: \"False\", reason: Unschedulable, message: no memory}]",
        "kubectl describe pod drill-check-r2 | conditions: []"
      })
  void podThatDoesNotStartFailsTheCheckUntilAPodSucceeds(String cause, String status) {
    passFirstCheck();
    assertThat(reconcileAt(61)).startsWith("DataRestorable");
    setStatus("drill-check-r2", "phase: Pending, " + status);
    assertThat(reconcileAt(65)).startsWith("DataRestorable");
    assertThat(reconcileAt(67)).startsWith("DataNotRestorable").contains(cause);
    restore.setStatus(null);
    assertThat(reconcileAt(68)).startsWith("DataNotRestorable").contains(cause);

    assertThat(reconcileAt(77)).contains(cause);
    assertThat(pods).as("the pod is replaced").isEmpty();
    assertThat(reconcileAt(78)).contains(cause);
    setStatus("drill-check", RUNNING);
    assertThat(reconcileAt(79)).startsWith("DataNotRestorable");
    succeedAt(80, "drill-check");
  }

  @Test
  void damagedFileFailsTheCheckAlthoughTheNewestDataIsIntact() {
    reconcileAt(0);
    finish("drill-check", new RestoreCheckResult(START, "file old.json is corrupt", true, null));

    assertThat(reconcileAt(1)).startsWith("DataNotRestorable").contains("old.json");
    assertThat(restore.getStatus().dataTime()).isEqualTo(START.toString());
  }

  @Test
  void dataMayBeAsOldAsTheIntervalOfTheBackupsByDefault() {
    reconcileAt(0);
    var taken = START.minus(Duration.ofHours(26));
    finish("drill-check", new RestoreCheckResult(taken, "loaded", false, 1440L));

    assertThat(reconcileAt(5)).startsWith("DataRestorable");
    assertThat(reconcileAt(6)).startsWith("DataNotRestorable").contains("1565 minutes ago");
  }

  /** The operator may not know the ensemble yet when it has just started. */
  @Test
  void waitingPodIsReplacedByOneWithThePlacementOfTheEnsemble() {
    reconcileAt(0);
    var ensemble = Ensembles.of(3).pod(pod -> pod.nodeSelector("pool", "large")).build();
    EnsembleCacheFixture.reconcile(ensembles, ensemble, ObservedStates.healthy(3));
    reconcileAt(1);
    reconcileAt(2);

    assertThat(pods.get("drill-check").getSpec().getNodeSelector()).containsKey("pool");
  }

  @Test
  void oldDataOfAnArchiveNamesTheFieldThatAllowsItsAge() {
    reconcileAt(0);
    finish("drill-check", new RestoreCheckResult(START.minus(Duration.ofHours(11)), "loaded"));

    assertThat(reconcileAt(1))
        .startsWith("DataNotRestorable")
        .contains("more than 125 minutes ago", "spec.check.maxAgeMinutes");
  }

  @Test
  void firstPodThatDoesNotStartFailsTheCheck() {
    reconcileAt(0);
    assertThat(reconcileAt(4)).startsWith("RestoreRunning");
    assertThat(reconcileAt(6)).startsWith("DataNotRestorable");
  }

  @Test
  void podThatHangsFailsTheCheckAndIsReplaced() {
    passFirstCheck();
    reconcileAt(61);
    setStatus("drill-check-r2", RUNNING);
    assertThat(reconcileAt(120)).startsWith("DataRestorable");
    assertThat(reconcileAt(122)).startsWith("DataNotRestorable").contains("has not finished");
    assertThat(pods).containsKey("drill-check-r2");
    assertThat(reconcileAt(187)).contains("has not finished");
    assertThat(pods).isEmpty();
    assertThat(reconcileAt(188)).contains("has not finished");
    // This pod is so slow that the next one is due when it finishes.
    succeedAt(250, "drill-check");
  }

  @Test
  void rejectedPodFailsTheCheckUntilAPodSucceeds() {
    passFirstCheck();
    server
        .expect()
        .post()
        .withPath("/api/v1/namespaces/ns/pods")
        .andReturn(403, new StatusBuilder().withCode(403).withMessage("exceeded quota").build())
        .once();
    assertThat(reconcileAt(61))
        .startsWith("PodRefused")
        .contains("exceeded quota")
        .doesNotContain("Status(");
    assertThat(reconcileAt(62)).startsWith("DataNotRestorable").contains("exceeded quota");
    succeedAt(63, "drill-check");
  }

  @Test
  void podThatItsNodeRejectsShowsTheCause() {
    reconcileAt(0);
    setStatus("drill-check", "phase: Failed, reason: OutOfcpu, message: the node has no CPU left");
    assertThat(reconcileAt(1)).startsWith("DataNotRestorable").contains("the node has no CPU left");
  }
}
