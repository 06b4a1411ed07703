package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A typo in the name of a backup must not stop any member. */
@EnableKubernetesMockClient(crud = true, https = false)
class RequestedBackupCheckTest {
  private KubernetesClient client;

  private static ZookeeperCluster clusterRequestingRestore(String restoreFrom) {
    return Serialization.unmarshal(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata:
          name: zk
          namespace: ns
          annotations: {zookeeper.quorate.dev/restore: nightly}
        spec: {restoreFrom: {%s}}
        """
            .formatted(restoreFrom),
        ZookeeperCluster.class);
  }

  private void createBackup(String status) {
    client
        .resource(
            Serialization.unmarshal(
                """
                apiVersion: zookeeper.quorate.dev/v1beta1
                kind: ZookeeperBackup
                metadata: {name: nightly, namespace: ns}
                spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
                status: {%s}
                """
                    .formatted(status),
                ZookeeperBackup.class))
        .create();
  }

  private Optional<String> violation(String restoreFrom, ObservedStates state) {
    return new RequestedBackupCheck(client)
        .findViolation(clusterRequestingRestore(restoreFrom), state.build())
        .map(Violation::message);
  }

  @Test
  void missingBackupIsRejected() {
    assertThat(violation("storage: {claimName: backups}", ObservedStates.healthy(3)))
        .hasValueSatisfying(text ->
            assertThat(text).contains("/restore: \"nightly\" is not a completed ZookeeperBackup"));
  }

  @Test
  void completedBackupNeedsMatchingStorageAndAValidTargetTime() {
    var running = ObservedStates.healthy(3);
    createBackup("taken: '%s'".formatted(ObservedStates.NOW.minusSeconds(60)));
    assertThat(violation("storage: {claimName: backups}", running)).isEmpty();
    assertThat(violation("storage: {claimName: backups, path: /ns/zk/}", running)).isEmpty();
    assertThat(violation("storage: {claimName: others}", running)).isPresent();
    for (long seconds : List.of(-61L, 1L)) {
      var until = ObservedStates.NOW.plusSeconds(seconds);
      assertThat(violation("storage: {claimName: backups}, until: '%s'".formatted(until), running))
          .hasValueSatisfying(text -> assertThat(text).startsWith("spec.restoreFrom.until: "));
    }
  }

  /** After the loss of all volumes, the end of the archive is the data that users want. */
  @Test
  void latestIsRejectedOnlyWhileTheEnsembleServes() {
    createBackup("taken: '%s'".formatted(ObservedStates.NOW.minusSeconds(60)));
    var restoreFrom = "storage: {claimName: backups}, until: ' latest'";
    assertThat(violation(restoreFrom, ObservedStates.healthy(3)))
        .hasValueSatisfying(
            text -> assertThat(text).startsWith("spec.restoreFrom.until: is Latest"));
    assertThat(violation(restoreFrom, ObservedStates.healthy(3).electing())).isEmpty();
  }

  /** By then, the members wait for the backup themselves, and old backups may be deleted. */
  @Test
  void restoreInProgressIsNotCheckedAgain() {
    var storage = "storage: {claimName: backups}";
    assertThat(violation(storage, ObservedStates.healthy(3).replicas(0))).isEmpty();
    var membership = RecordedMemberships.of(List.of(), true, Optional.of("restore nightly"), false);
    assertThat(
            violation(
                storage,
                ObservedStates.healthy(3).membership(Probed.known(Optional.of(membership)))))
        .isEmpty();
  }
}
