package dev.quorate.ensemble.desired.job;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.ensemble.desired.pod.RestoreTemplate;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;

/**
 * Builds the pod for a restore trial, which checks that a backup is readable before an in-place
 * restore stops the members. The pod reads the backup as a member would and stores nothing. It
 * retries until it succeeds, each time with the current Secrets.
 */
public final class RestoreTrialPod {
  private RestoreTrialPod() {}

  /** Builds the pod. */
  public static Pod of(Ensemble ensemble, RestoreSource restoreSource) {
    var volumes = JobPod.volumesWithStorage(restoreSource.storage());
    var metadata =
        ObjectMetadata.withoutCommonMetadata(ensemble, ensemble.names().restoreTrialPod())
            .addToLabels(Labels.COMPONENT, "backup")
            .addToAnnotations(Labels.REVISION, revision(ensemble, restoreSource))
            .build();
    var memberSpec = JobPodSpec.of(ensemble, restoreSource.image());
    return JobPod.standalonePod(
            container(ensemble, restoreSource),
            metadata,
            memberSpec,
            volumes,
            identity(ensemble, restoreSource))
        .editSpec()
        .withRestartPolicy("OnFailure")
        .endSpec()
        .build();
  }

  /**
   * Returns the pod's revision, which covers the container, the backup volumes and the identity.
   */
  public static String revision(Ensemble ensemble, RestoreSource restoreSource) {
    return JobPod.fingerprint(
        identity(ensemble, restoreSource),
        container(ensemble, restoreSource),
        BackupStorageAccess.volumes(restoreSource.storage()));
  }

  /** The trial proves nothing unless it has the ServiceAccount and the nodes of the member. */
  private static BackupStorage.PodIdentity identity(
      Ensemble ensemble, RestoreSource restoreSource) {
    return JobPod.identity(ensemble, restoreSource.storage()).onlyMetadata();
  }

  private static Container container(Ensemble ensemble, RestoreSource restoreSource) {
    var task = RestoreTemplate.restoreParameters(ensemble, restoreSource);
    return JobPod.containerWithStorage(restoreSource.image(), "try", task, restoreSource.storage())
        .withName(ResourceKeys.RESTORE_TRIAL_CONTAINER)
        .withResources(ensemble.pod().resources())
        .build();
  }
}
