package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a scheduled backup whose pod has not finished when the ensemble is restored. */
@Tag("slow")
class BackupDuringRestoreTest {
  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();
  private final EnsembleCache ensembles = new EnsembleCache();
  private final FakeKubelet kubelet = new FakeKubelet(client);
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
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackupSchedule
            metadata: {name: nightly, namespace: ns}
            spec: {clusterRef: {name: zk}, schedule: "@daily", storage: {s3: {bucket: backups}}}
            """)
        .create();
    awaitRetention(true);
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
                () -> Instant.now().plus(Duration.ofDays(1))),
            ensembles);
    controllers.start();
  }

  @AfterEach
  void tearDown() {
    controllers.close();
    client.close();
    server.close();
  }

  private void awaitRetention(boolean applies) {
    Eventually.passes(() -> assertThat(kubelet.retentionOfPods()).containsExactly(applies));
  }

  private static ObservedStates restored() {
    var membership =
        RecordedMemberships.of(
            Topologies.servers(Ensembles.three()), true, Optional.of("restore nightly"), false);
    return ObservedStates.healthy(3).membership(Probed.known(Optional.of(membership)));
  }

  @Test
  void podOfTheEarlierHistoryIsReplaced() {
    EnsembleCacheFixture.reconcile(ensembles, Ensembles.three(), restored());

    Eventually.passes(() ->
        assertThat(client.pods().inNamespace("ns").list().getItems())
            .singleElement()
            .asString()
            .contains("restore nightly"));
  }

  private void reconcileCopy(String namespace, String path, ObservedStates states) {
    var source =
        new RestoreSource(
            new JobImage("quorate:1", List.of()),
            Optional.of("nightly"),
            Optional.empty(),
            EnsembleCacheFixture.readOnlyBucket(path));
    var copy = Ensembles.of(3).inNamespace(namespace).withName("copy").restore(source).build();
    EnsembleCacheFixture.reconcile(ensembles, copy, states);
  }

  @Test
  void nothingExpiresUntilANewEnsembleHasRestoredFromThePath() {
    reconcileCopy("ns", "ns/zk", ObservedStates.justCreated(3));
    awaitRetention(false);

    reconcileCopy("ns", "ns/zk", ObservedStates.healthy(3));
    client.pods().inNamespace("ns").delete();
    awaitRetention(true);
  }

  /** Another tenant could otherwise fill the storage, only by naming it. */
  @ParameterizedTest
  @CsvSource({"ns, ns/other", "other, ns/zk"})
  void restoreFromAnotherPathOrNamespaceDoesNotPauseRetention(String namespace, String path) {
    reconcileCopy(namespace, path, ObservedStates.justCreated(3));
    client.pods().inNamespace("ns").delete();
    awaitRetention(true);
  }

  @Test
  void nothingExpiresUntilTheRestoreHasFinished() {
    EnsembleCacheFixture.reconcile(ensembles, RestoreTrials.DESIRED, ObservedStates.healthy(3));
    awaitRetention(false);

    EnsembleCacheFixture.reconcile(ensembles, RestoreTrials.DESIRED, restored());
    awaitRetention(true);
  }
}
