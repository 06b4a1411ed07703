package dev.quorate.backup.controller.pod;

import dev.quorate.ensemble.desired.job.JobPod;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.Optional;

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

  /** Builds a pod that runs once, in a namespace that lacks the ensemble. */
  public static Pod of(ObjectMeta metadata, Parameters parameters, JobImage image) {
    return build(metadata, Optional.empty(), parameters, image);
  }

  /** Builds a pod that runs once, and can run wherever the members can. */
  public static Pod of(
      ObjectMeta metadata, Ensemble ensemble, Parameters parameters, JobImage image) {
    return build(metadata, Optional.of(ensemble), parameters, image);
  }

  private static Pod build(
      ObjectMeta metadata, Optional<Ensemble> ensemble, Parameters parameters, JobImage image) {
    var storage = parameters.storage();
    var task =
        new RestoreParameters(
            BackupStorageAccess.location(storage), parameters.backup(), RestoreSource.LATEST, true);
    var container =
        JobPod.containerWithStorage(image, "check", task, storage)
            .withResources(resources(ensemble, parameters.memoryMebibytes()))
            .build();
    // The pod gets the same permissions with and without an ensemble.
    var spec =
        ensemble
            .map(found -> JobPodSpec.of(found, image).edit().withServiceAccountName(null).build())
            .orElseGet(() -> JobPodSpec.withoutEnsemble(image, parameters.hasAssignedUid()));
    var inherited =
        ensemble.map(found -> JobPod.identity(found, storage)).orElse(storage.identity());
    var identity =
        Optional.ofNullable(parameters.serviceAccount())
            .map(inherited::withServiceAccount)
            .orElse(inherited);
    var pod =
        JobPod.standalonePod(
                container, metadata, spec, JobPod.volumesWithStorage(storage), identity)
            .editMetadata()
            .addToAnnotations(Labels.REVISION, JobPod.revision(container, spec, identity))
            .endMetadata();
    return JobPod.runOnce(pod, DEADLINE_SECONDS);
  }

  /** If the members have a CPU limit, a ResourceQuota or a policy may require one. */
  private static ResourceRequirements resources(Optional<Ensemble> ensemble, int mebibytes) {
    var memory = new Quantity(mebibytes + "Mi");
    return ensemble
        .map(found -> found.pod().resources())
        .filter(members -> members.getLimits() != null && members.getLimits().containsKey("cpu"))
        .map(ResourceRequirements::edit)
        .orElseGet(
            () -> new ResourceRequirementsBuilder().addToRequests("cpu", new Quantity("100m")))
        .addToRequests("memory", memory)
        .addToLimits("memory", memory)
        .build();
  }
}
