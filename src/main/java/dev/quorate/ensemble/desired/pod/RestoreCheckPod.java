package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.BackupStorage;
import dev.quorate.model.JobImage;
import dev.quorate.model.PodSecurityDefaults;
import dev.quorate.model.RestoreSource;
import dev.quorate.model.job.RestoreParameters;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;

/**
 * Builds the pod of a restore check, which runs in a Kubernetes cluster that may have no ensemble.
 */
public final class RestoreCheckPod {
  private static final long DEADLINE_SECONDS = 6 * 3600;

  private RestoreCheckPod() {}

  /**
   * What the pod reads, and with which resources.
   *
   * @param backup the name of a backup that selects the ensemble; may be null
   * @param serviceAccount null for that of the storage, or else the default
   * @param hasAssignedUid whether the Kubernetes cluster assigns the user ID
   */
  public record Parameters(
      BackupStorage storage,
      String backup,
      int memoryMebibytes,
      String serviceAccount,
      boolean hasAssignedUid) {}

  /** Builds a pod that runs once. */
  public static Pod of(ObjectMeta metadata, Parameters parameters, JobImage image) {
    var storage = parameters.storage();
    var task =
        new RestoreParameters(
            BackupStorageAccess.location(storage), parameters.backup(), RestoreSource.LATEST, true);
    var memory = new Quantity(parameters.memoryMebibytes() + "Mi");
    var container =
        JobPod.containerWithStorage(image, "check", task, storage)
            .withNewResources()
            .addToRequests("memory", memory)
            .addToRequests("cpu", new Quantity("100m"))
            .addToLimits("memory", memory)
            .endResources()
            .build();
    var spec =
        new PodSpecBuilder()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withSecurityContext(PodSecurityDefaults.restrictedContext(parameters.hasAssignedUid()))
            .withServiceAccountName(parameters.serviceAccount())
            .withImagePullSecrets(image.mergePullSecrets(List.of()))
            .build();
    var volumes = JobPod.volumesWithStorage(storage);
    var identity =
        parameters.serviceAccount() == null
            ? storage.identity()
            : storage.identity().withoutServiceAccount();
    return JobPod.runOnce(
        JobPod.standalonePod(container, metadata, spec, volumes, identity), DEADLINE_SECONDS);
  }
}
