package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberMount;
import dev.quorate.model.ResourceKeys;
import dev.quorate.model.RestoreSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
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
    var volumes = new ArrayList<Volume>(BackupStorageAccess.volumes(restoreSource.storage()));
    volumes.add(MemberVolumes.emptyDir(MemberMount.TMP));
    var metadata =
        ObjectMetadata.builder(ensemble, ensemble.names().restoreTrialPod())
            .addToLabels(Labels.COMPONENT, "backup")
            .addToAnnotations(Labels.REVISION, revision(ensemble, restoreSource))
            .build();
    var memberSpec = JobPodSpec.of(ensemble, restoreSource.image());
    return BackupContainer.standalonePod(
            container(ensemble, restoreSource), metadata, memberSpec, volumes)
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
    var mounts = new ArrayList<VolumeMount>(BackupStorageAccess.mounts(restoreSource.storage()));
    mounts.add(MemberMount.TMP.toVolumeMount());
    return new ContainerBuilder(BackupContainer.of(restoreSource.image(), "try"))
        .withName(ResourceKeys.RESTORE_TRIAL_CONTAINER)
        .withEnv(
            BackupStorageAccess.environment(
                RestoreTemplate.restoreParameters(ensemble, restoreSource),
                restoreSource.storage()))
        .withResources(ensemble.pod().resources())
        .withVolumeMounts(mounts)
        .build();
  }
}
