package dev.quorate.ensemble.desired.job;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.pod.BackupProgram;
import dev.quorate.ensemble.desired.pod.BackupPvcAffinity;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds what all job pods have in common, such as their placement and their probes. */
public final class JobPod {
  private JobPod() {}

  /** Builds the container of a job that reads the backup storage and has a temporary folder. */
  public static ContainerBuilder containerWithStorage(
      JobImage image, String command, Record task, BackupStorage storage) {
    return new ContainerBuilder(BackupProgram.container(image, command))
        .withName(ResourceKeys.BACKUP_CONTAINER)
        .withEnv(BackupStorageAccess.environment(task, storage))
        .withVolumeMounts(BackupStorageAccess.mounts(storage))
        .addToVolumeMounts(MemberMount.TMP.toVolumeMount());
  }

  /** Returns the volumes that a {@link #containerWithStorage} mounts. */
  public static List<Volume> volumesWithStorage(BackupStorage storage) {
    return Stream.concat(
            BackupStorageAccess.volumes(storage).stream(),
            Stream.of(MemberVolumes.emptyDir(MemberMount.TMP)))
        .toList();
  }

  /** Returns what {@code storage.pod} and {@code spec.commonMetadata} add to a pod. */
  public static BackupStorage.PodIdentity identity(Ensemble ensemble, BackupStorage storage) {
    return storage.identity().withDefaults(ensemble.commonMetadata());
  }

  /** Completes a pod that is not restarted, and that Kubernetes stops at a deadline. */
  public static Pod runOnce(PodBuilder pod, long deadlineSeconds) {
    return pod.editSpec()
        .withRestartPolicy("Never")
        .withActiveDeadlineSeconds(deadlineSeconds)
        .endSpec()
        .build();
  }

  /**
   * Builds a pod with only this container. Every job pod is built here.
   *
   * @param inherited the result of {@link JobPodSpec}
   */
  public static PodBuilder standalonePod(
      Container container,
      ObjectMeta metadata,
      PodSpec inherited,
      List<Volume> volumes,
      BackupStorage.PodIdentity identity) {
    var pod =
        new PodBuilder()
            .withNewMetadataLike(BackupProgram.withMetadataOf(identity, metadata))
            .addToAnnotations(Labels.DEFAULT_CONTAINER, container.getName())
            .endMetadata()
            .withNewSpecLike(JobPodSpec.withSettingsOf(identity, inherited))
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(5L)
            .withContainers(JobProbes.withDefaults(container))
            .withVolumes(volumes)
            .endSpec();
    return BackupPvcAffinity.findPvcName(volumes)
        .map(name -> BackupPvcAffinity.withPreferredAffinity(pod, name, List.of()))
        .orElse(pod);
  }

  /** Hashes what decides whether and where a pod can start, regardless of its task. */
  public static String revision(
      Container container, PodSpec inherited, BackupStorage.PodIdentity identity) {
    return fingerprint(
        identity,
        container.getImage(),
        container.getCommand(),
        container.getResources(),
        JobPodSpec.withSettingsOf(identity, inherited));
  }

  /** Hashes the parts of a pod. The default identity leaves the hash of earlier releases. */
  static String fingerprint(BackupStorage.PodIdentity identity, Object... parts) {
    var all = new ArrayList<>(List.of(parts));
    if (!identity.equals(BackupStorage.PodIdentity.DEFAULT)) {
      all.addAll(
          List.of(identity.serviceAccount().orElse(""), identity.labels(), identity.annotations()));
    }
    return Fingerprint.of(all);
  }
}
