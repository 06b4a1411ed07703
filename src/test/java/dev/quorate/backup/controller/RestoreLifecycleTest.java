package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.TaskJson;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A ZookeeperRestore writes znodes at most once, and does not start long after it was created
 * (invariant I14). The test plays the kubelet.
 */
@Tag("slow")
class RestoreLifecycleTest {
  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();
  private final EnsembleCache ensembles = new EnsembleCache();
  private volatile Duration clockOffset = Duration.ZERO;
  private BackupControllers controllers;

  @BeforeEach
  void setUp() throws IOException {
    client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: ns}").create();
    for (var plural : List.of("backups", "backupschedules", "restores")) {
      var crd = Path.of("crds", "zookeeper" + plural + ".zookeeper.quorate.dev.yaml");
      client.resource(Files.readString(crd)).create();
    }
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    startOperator();
  }

  private void startOperator() {
    var timeout = Duration.ofSeconds(10);
    controllers =
        new BackupControllers(
            new BackupControllers.Dependencies(
                new ControllerGroup.SharedContext(
                    client,
                    new LoopSettings(Set.of("ns"), 2, timeout, timeout, _ -> {}),
                    new OperatorMeters(new SimpleMeterRegistry()),
                    _ -> {}),
                "quorate",
                () -> new JobImage("quorate:1", List.of()),
                Set.of(),
                () -> false,
                _ -> {},
                _ -> List.of(),
                new ClusterMeters(InstantSource.system()).backups(),
                _ -> {},
                () -> Instant.now().plus(clockOffset)),
            ensembles);
    controllers.start();
  }

  @AfterEach
  void tearDown() {
    controllers.close();
    client.close();
    server.close();
  }

  /** Creates the resource from its manifest, as Git or a backup tool does: without a status. */
  private void create(String name) {
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperRestore
            metadata: {name: %s, namespace: ns}
            spec: {clusterRef: {name: zk}, path: /app, until: "2026-01-01T00:00:00Z", storage: {s3: {bucket: backups}}}
            """
                .formatted(name))
        .create();
  }

  private Resource<ZookeeperRestore> restore() {
    return client.resources(ZookeeperRestore.class).inNamespace("ns").withName("undo");
  }

  private List<Pod> pods() {
    return client.pods().inNamespace("ns").list().getItems();
  }

  private void recreate() {
    restore().delete();
    client.pods().inNamespace("ns").withGracePeriod(0).delete();
    create("undo");
  }

  private void setContainerState(ContainerState state) {
    Eventually.holds("a pod", () -> !pods().isEmpty());
    client
        .resource(pods().getFirst())
        .editStatus(pod ->
            new PodBuilder(pod)
                .withNewStatus()
                .withPhase("Running")
                .addNewContainerStatus()
                .withName("backup")
                .withState(state)
                .endContainerStatus()
                .endStatus()
                .build());
  }

  private void finishPod(boolean succeeded) {
    var result = TaskJson.write(SubtreeResult.of(succeeded, "the first result"));
    setContainerState(
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(succeeded ? 0 : 1)
            .withMessage(result)
            .endTerminated()
            .build());
  }

  private void advanceClock(Duration offset) {
    clockOffset = offset;
    restore()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"clock\":\"%s\"}}}".formatted(offset));
  }

  private void awaitReady(String reason, String message) {
    Eventually.passes(() -> {
      var status = restore().get().getStatus();
      assertThat(status).isNotNull();
      Condition ready = status.conditions().getFirst();
      assertThat(ready.reason()).as(ready.message()).isEqualTo(reason);
      assertThat(ready.message()).contains(message);
    });
  }

  @Test
  void recordAndPodGetTheCommonLabels() {
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).commonLabel("team", "data").build(), ObservedStates.healthy(3));

    create("undo");

    Eventually.holds("a pod", () -> !pods().isEmpty());
    assertThat(pods().getFirst().getMetadata().getLabels()).containsEntry("team", "data");
    assertThat(client.configMaps().inNamespace("ns").withLabel("team", "data").list().getItems())
        .hasSize(1);
  }

  @Test
  void recreatedRestoreReportsTheEarlierResultAndStartsNoPod() {
    create("undo");
    finishPod(true);
    awaitReady("RestoreCompleted", "the first result");
    controllers.close();

    recreate();
    startOperator();

    awaitReady("RestoreCompleted", "the first result");
    assertThat(pods()).isEmpty();
    create("again");
    Eventually.holds("a pod for the new name", () -> !pods().isEmpty());
  }

  @Test
  void failedRestoreDoesNotRunWhenItIsRecreated() {
    create("undo");
    finishPod(false);
    awaitReady("RestoreFailed", "the first result");

    recreate();

    awaitReady("RestoreFailed", "new name");
    assertThat(pods()).isEmpty();
  }

  @Test
  void canceledRestoreDoesNotRunWhenItIsRecreated() {
    create("undo");
    awaitReady("RestoreRunning", "undo-subtree");
    controllers.close();

    recreate();
    startOperator();

    awaitReady("RestoreFailed", "was deleted before it finished");
    assertThat(pods()).isEmpty();
  }

  @Test
  void restoreWhosePodCannotStartExpires() {
    create("undo");
    awaitReady("RestoreRunning", "undo-subtree");

    var task =
        pods().getFirst().getSpec().getContainers().getFirst().getEnv().stream()
            .filter(variable -> String.valueOf(variable.getValue()).startsWith("{"))
            .map(variable -> TaskJson.read(variable.getValue(), SubtreeTask.class))
            .findFirst()
            .orElseThrow();
    assertThat(task.findExpiry(Instant.now())).isEmpty();
    assertThat(task.findExpiry(Instant.now().plus(Duration.ofMinutes(61))))
        .as("without an operator")
        .isPresent();

    advanceClock(Duration.ofMinutes(61));

    awaitReady("RestoreFailed", "expired");
    Eventually.holds("no pod", () -> pods().isEmpty());
  }

  @Test
  void restoreExpiresWhileTheEnsembleIsPaused() {
    EnsembleCacheFixture.reconcile(
        ensembles, Ensembles.of(3).paused().build(), ObservedStates.healthy(3));
    create("undo");
    Eventually.holds("a status", () -> restore().get().getStatus() != null);
    controllers.close();

    clockOffset = Duration.ofMinutes(61);
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), ObservedStates.healthy(3));
    startOperator();

    awaitReady("RestoreFailed", "expired");
    assertThat(pods()).isEmpty();
  }

  @Test
  void runningRestoreDoesNotExpire() {
    create("undo");
    setContainerState(new ContainerStateBuilder().withNewRunning().endRunning().build());
    awaitReady("RestoreRunning", "is copying");

    advanceClock(Duration.ofHours(2));
    finishPod(true);

    awaitReady("RestoreCompleted", "the first result");
  }
}
