package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which ZookeeperBackup resources a finished backup deletes. */
@EnableKubernetesMockClient(crud = true, https = false)
class BackupResourcePrunerTest {
  private KubernetesClient client;

  private static ZookeeperBackup backup(String name, String schedule, String reason) {
    return Serialization.unmarshal(
        """
        metadata: {name: %s, namespace: ns, labels: {zookeeper.quorate.dev/schedule: %s}}
        status: {conditions: [{type: Ready, reason: %s}]}
        """
            .formatted(name, schedule, reason),
        ZookeeperBackup.class);
  }

  @Test
  void scheduleKeepsOnlyItsLatestFailedAttempt() {
    var all =
        List.of(
            backup("complete", "nightly", "BackupCompleted"),
            backup("other", "weekly", "BackupFailed"),
            backup("earlier", "nightly", "BackupFailed"),
            backup("latest", "nightly", "BackupFailed"));
    all.forEach(backup -> client.resource(backup).create());

    new BackupResourcePruner(new ObjectWriter(client), all::stream).prune(all.getLast(), List.of());

    assertThat(client.resources(ZookeeperBackup.class).inNamespace("ns").list().getItems())
        .extracting(OwnedPods::name)
        .containsExactlyInAnyOrder("complete", "other", "latest");
  }
}
