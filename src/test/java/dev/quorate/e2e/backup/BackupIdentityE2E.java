package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every pod that accesses a backup storage gets its identity, and no member gets its
 * ServiceAccount. The storage is a real S3 server, in which the test also damages a backup.
 */
@Tag("node")
class BackupIdentityE2E {
  private static final String NAMESPACE = "e2e-identity";
  private static final String IDENTITY =
      "pod: {serviceAccountName: backups, labels: {team: ops}, annotations: {example.com/mount: 'true'}}, ";

  /** The ServiceAccount, the label and the annotation that each pod had last. */
  private final Map<String, String> identities = new ConcurrentHashMap<>();

  @TempDir Path folder;

  private static String resource(String kind, String name, String spec) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: %s
    metadata: {name: %s}
    spec: {%s}
    """
        .formatted(kind, name, spec);
  }

  private void remember(Pod pod) {
    var metadata = pod.getMetadata();
    identities.put(
        metadata.getName(),
        "%s %s %s"
            .formatted(
                pod.getSpec().getServiceAccountName(),
                metadata.getLabels().get("team"),
                metadata.getAnnotations().get("example.com/mount")));
  }

  @Test
  void podsHaveTheIdentityOfTheirStorage() throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE);
        var bucket = new TestBucket(env, folder);
        var pods = env.cluster().client().pods().inNamespace(NAMESPACE).inform()) {
      pods.addEventHandler(new PodRecorder());
      var cluster = env.cluster();
      var zk = env.zk();
      var storage = "storage: {" + IDENTITY + bucket.storageSpec().substring(1);
      var common = "clusterRef: {name: zk}, " + storage;
      cluster.kubectlIn(NAMESPACE, "create", "serviceaccount", "backups");
      zk.apply(
          resource(
              "ZookeeperCluster",
              "zk",
              "replicas: 1, jvm: {heap: 128Mi}, storage: {data: {size: 1Gi}}"));
      zk.awaitReady();
      zk.apply(
          resource(
              "ZookeeperBackupSchedule",
              "nightly",
              common + ", schedule: '@yearly', continuous: true"));
      cluster.kubectlIn(
          NAMESPACE, "wait", "--for=condition=LogStored", "--timeout=5m", "zkschedule/nightly");
      zk.apply(resource("ZookeeperBackup", "manual", common));
      cluster.kubectlIn(
          NAMESPACE, "wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/manual");
      assertThat(identities).containsEntry("zk-0", "zk null null");

      var base =
          bucket.backups().stream().filter(StoredBackup::isLogBase).findFirst().orElseThrow();
      Files.writeString(
          folder.resolve("store/backups/prod/zk/" + BackupRepository.dataName(base)), "damaged");
      zk.apply(resource("ZookeeperRestore", "drill", common + ", mode: Check"));
      var report = ", mode: Report, path: /, until: '%s'".formatted(Instant.now().minusSeconds(1));
      zk.apply(resource("ZookeeperRestore", "report", common + report));
      cluster.await(
          "the check names the damaged file",
          NAMESPACE,
          () ->
              cluster
                  .kubectlIn(NAMESPACE, "get", "zkrestore/drill", "-o", "json")
                  .contains(BackupRepository.dataName(base)));
      assertThat(identities)
          .containsEntry("nightly-log", "backups ops true")
          .containsEntry("manual-backup", "backups ops true")
          .containsEntry("drill-check", "backups ops true")
          .containsEntry("report-subtree", "backups ops true");

      cluster.kubectlIn(
          NAMESPACE,
          "patch",
          "zkc/zk",
          "--type=merge",
          "-p",
          "spec: {restoreFrom: {%s}}".formatted(storage));
      var restore =
          CliRunner.using(cluster.kubeconfig())
              .run("restore", "zk", "-n", NAMESPACE, "--backup", "manual", "--yes", "--wait");

      assertThat(restore.exitCode()).as(restore.err()).isZero();
      assertThat(identities)
          .containsEntry("zk-restore-trial", "zk ops true")
          .containsEntry("zk-0", "zk ops true");
    }
  }

  private final class PodRecorder implements ResourceEventHandler<Pod> {
    @Override
    public void onAdd(Pod pod) {
      remember(pod);
    }

    @Override
    public void onUpdate(Pod previous, Pod pod) {
      remember(pod);
    }

    @Override
    public void onDelete(Pod pod, boolean isStateUnknown) {}
  }
}
