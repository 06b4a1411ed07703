package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.job.JobImage;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.resource.BackupImageProvider;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kstatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/**
 * Runs the backup, schedule and restore controllers against an API server. A test plays the kubelet
 * and sets the pod status.
 */
abstract class BackupControllersTestBase {
  static final String NAMESPACE = "ns";
  private final ApiServer server = ApiServer.start();
  final KubernetesClient client = server.client();
  final FakeKubelet kubelet = new FakeKubelet(client);
  final EnsembleCache ensembles = new EnsembleCache();
  private final ClusterMeters meters = new ClusterMeters(InstantSource.system());
  volatile Optional<String> imageFailure = Optional.empty();
  final Queue<String> uploadRequests = new ConcurrentLinkedQueue<>();
  final Queue<Notification> notifications = new ConcurrentLinkedQueue<>();
  volatile List<String> podLog = List.of();
  volatile Duration clockOffset = Duration.ZERO;
  private final BackupControllers controllers =
      new BackupControllers(
          new BackupControllers.Dependencies(
              new ControllerGroup.SharedContext(
                  client,
                  new LoopSettings(
                      Set.of(NAMESPACE),
                      2,
                      Duration.ofSeconds(10),
                      Duration.ofSeconds(10),
                      _ -> {}),
                  new OperatorMeters(new SimpleMeterRegistry()),
                  _ -> {}),
              "quorate",
              new FakeImageProvider(),
              Set.of(),
              () -> true,
              cached -> uploadRequests.add(cached.ensemble().names().cluster()),
              _ -> podLog,
              meters.backups(),
              notifications::add,
              this::now),
          ensembles);

  private final class FakeImageProvider implements BackupImageProvider {
    @Override
    public JobImage get() {
      return imageFailure.isPresent() ? JobImage.UNKNOWN : new JobImage("quorate:1", List.of());
    }

    @Override
    public Optional<String> readFailure() {
      return imageFailure;
    }
  }

  Instant now() {
    return Instant.now().plus(clockOffset);
  }

  @BeforeEach
  void setUp(TestInfo test) throws Exception {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).endMetadata().build())
        .create();
    installCrd("zookeeperbackups");
    installCrd("zookeeperbackupschedules");
    // The other tests show that backups work after an upgrade that lacks this CRD.
    if (test.getDisplayName().startsWith("restore")) {
      installCrd("zookeeperrestores");
    }
    controllers.start();
  }

  private void installCrd(String plural) throws IOException {
    try (var crd = Files.newInputStream(Path.of("crds", plural + ".zookeeper.quorate.dev.yaml"))) {
      client.load(crd).create();
    }
  }

  @AfterEach
  void tearDown() {
    controllers.close();
    client.close();
    server.close();
  }

  void create(String kind, String name, String spec) {
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: %s
            metadata: {name: %s, namespace: ns}
            spec: {clusterRef: {name: zk}, storage: {s3: {bucket: backups}}%s}
            """
                .formatted(kind, name, spec))
        .create();
  }

  List<ZookeeperBackup> listBackups() {
    return client.resources(ZookeeperBackup.class).inNamespace(NAMESPACE).list().getItems();
  }

  void finishBackupPod(String name) throws Exception {
    kubelet.terminatePod(
        name, 0, "{\"manifest\": {\"taken\": \"%s\", \"zxid\": \"1\"}}".formatted(now()));
  }

  /** Completes the backup that the new schedule {@code nightly} takes immediately. */
  void completeFirstBackup() throws Exception {
    Eventually.passes(() -> assertThat(listBackups()).hasSize(1));
    var pod = OwnedPods.name(listBackups().getFirst()) + "-backup";
    Eventually.passes(() -> assertThat(kubelet.pod(pod)).isNotNull());
    finishBackupPod(pod);
    Eventually.passes(() ->
        assertThat(resource(ZookeeperBackupSchedule.class, "nightly").getStatus().lastBackup())
            .isNotNull());
  }

  <R extends CustomResource<?, ?>> void awaitReady(
      Class<R> type, String name, String status, Kstatus expectedKstatus) {
    Eventually.passes(() -> {
      var resource = resource(type, name);
      assertThat(condition(resource, "Ready")).contains(status);
      assertThat(Kstatus.of(resource)).isEqualTo(expectedKstatus);
    });
  }

  <R extends HasMetadata> R resource(Class<R> type, String name) {
    return client.resources(type).inNamespace(NAMESPACE).withName(name).get();
  }

  static Optional<String> condition(HasMetadata resource, String type) {
    for (var condition : new ObjectMapper().valueToTree(resource).at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return Optional.of(
            condition.path("status").asText() + " " + condition.path("reason").asText());
      }
    }
    return Optional.empty();
  }

  List<Double> gauge(String name) {
    return meters.collect().stream()
        .filter(metric -> metric.getMetadata().getName().equals(name))
        .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
        .filter(point -> "zk".equals(point.getLabels().get("ensemble")))
        .map(point -> point.getValue())
        .toList();
  }

  void removeStatusField(String plural, String field) {
    client
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(plural + ".zookeeper.quorate.dev")
        .edit(crd -> {
          for (var version : crd.getSpec().getVersions()) {
            var status = version.getSchema().getOpenAPIV3Schema().getProperties().get("status");
            status.getProperties().remove(field);
          }
          return crd;
        });
  }
}
