package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.RestoreSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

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
        ObjectMetadata.builder(ensemble, ensemble.names().restoreTrialPod())
            .addToLabels(Labels.COMPONENT, "backup")
            .addToAnnotations(Labels.REVISION, revision(ensemble, restoreSource))
            .build();
    var memberSpec = JobPodSpec.of(ensemble, restoreSource.image());
    return JobPod.standalonePod(container(ensemble, restoreSource), metadata, memberSpec, volumes)
        .editSpec()
        .withRestartPolicy("OnFailure")
        .endSpec()
        .build();
  }

  /** Returns the pod's revision, which covers the container and the backup volumes. */
  public static String revision(Ensemble ensemble, RestoreSource restoreSource) {
    return Fingerprint.of(
        List.of(
            container(ensemble, restoreSource),
            BackupStorageAccess.volumes(restoreSource.storage())));
  }

  private static Container container(Ensemble ensemble, RestoreSource restoreSource) {
    var task = RestoreTemplate.restoreParameters(ensemble, restoreSource);
    return JobPod.containerWithStorage(restoreSource.image(), "try", task, restoreSource.storage())
        .withName(ResourceKeys.RESTORE_TRIAL_CONTAINER)
        .withResources(ensemble.pod().resources())
        .build();
  }
}
