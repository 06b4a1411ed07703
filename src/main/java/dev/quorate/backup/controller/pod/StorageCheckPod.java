package dev.quorate.backup.controller.pod;

import dev.quorate.backup.task.StorageCheckTask;
import dev.quorate.ensemble.desired.job.JobPod;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;

/**
 * Builds the pod that checks the storage of a schedule. It has the identity, the placement and the
 * resources of a backup pod, so that it starts only if a backup can. It retries until it succeeds,
 * each time with the current Secrets.
 */
public final class StorageCheckPod {
  private StorageCheckPod() {}

  /** Builds the pod. */
  public static Pod of(
      ObjectMeta metadata, Ensemble ensemble, BackupStorage storage, JobImage image) {
    var task = new StorageCheckTask(BackupStorageAccess.location(storage));
    var container =
        JobPod.containerWithStorage(image, "storage", task, storage)
            .withResources(ensemble.pod().resources())
            .build();
    var spec = JobPodSpec.of(ensemble, image);
    var identity = JobPod.identity(ensemble, storage);
    return JobPod.standalonePod(
            container, metadata, spec, JobPod.volumesWithStorage(storage), identity)
        .editMetadata()
        .addToAnnotations(Labels.REVISION, JobPod.revision(container, spec, identity))
        .endMetadata()
        .editSpec()
        .withRestartPolicy("OnFailure")
        .endSpec()
        .build();
  }
}
