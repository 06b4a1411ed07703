package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.ensemble.validation.rule.BackupEligibility;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.NewHistoryRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Checks that the backup named in the restore annotation exists and can be restored. The check runs
 * only until members are stopped for the restore, because the backup may be deleted later.
 */
record RequestedBackupCheck(KubernetesClient client) {

  Optional<Violation> findViolation(ZookeeperCluster cluster, ObservedState state) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Labels.RESTORE))
        .filter(annotation ->
            isValidRequest(cluster, annotation) && isRestorePending(annotation, state))
        .map(RecoveryRules::parseBackupName)
        .flatMap(name ->
            new BackupEligibility(name, find(cluster, name))
                .findViolation(
                    RecoveryRules.RESTORE_FIELD,
                    cluster,
                    state.quorum().isAvailable(),
                    state.now()));
  }

  /** Validation rejects an invalid request anyway. */
  private static boolean isValidRequest(ZookeeperCluster cluster, String annotation) {
    var report = new ValidationReport();
    RecoveryRules.checkRestore(
        annotation, cluster.getSpec() == null ? null : cluster.getSpec().restoreFrom(), report);
    return !report.hasViolations();
  }

  private static boolean isRestorePending(String annotation, ObservedState state) {
    return state.replicas(Role.VOTER) > 0
        && state.history().filter(NewHistoryRequest.restoreMarker(annotation)::equals).isEmpty();
  }

  /**
   * Lists the backups, because that is the only read that the operator is permitted. An operator
   * that may not even list backups creates none.
   */
  private Optional<ZookeeperBackup> find(ZookeeperCluster cluster, String name) {
    try {
      return client
          .resources(ZookeeperBackup.class)
          .inNamespace(cluster.getMetadata().getNamespace())
          .list()
          .getItems()
          .stream()
          .filter(backup -> backup.getMetadata().getName().equals(name))
          .findFirst();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
