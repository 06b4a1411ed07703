package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.BackupStorage;
import dev.quorate.model.JobImage;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberMount;
import dev.quorate.model.ResourceKeys;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the common parts of the pods and containers that run the backup program from the
 * operator's image, to take, check or restore a backup.
 */
public final class JobPod {
  /**
   * Higher than any {@code jute.maxbuffer} that an ensemble can have, so that all of its data can
   * be read.
   */
  private static final int MAX_ZNODE_BYTES = 0x3fffffff;

  private JobPod() {}

  /**
   * Builds the container without the environment and mounts that specify the data.
   *
   * @param command the subcommand of the backup program
   */
  public static Container container(JobImage image, String command) {
    return new ContainerBuilder()
        .withImage(image.name())
        .withCommand(
            "/opt/quorate/bin/java",
            "-XX:+UseSerialGC",
            "-XX:MaxRAMPercentage=75",
            "-XX:+ExitOnOutOfMemoryError",
            // Otherwise Netty and Snappy cause JVM warnings in the log.
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Djute.maxbuffer=" + MAX_ZNODE_BYTES,
            "-cp",
            "/app/classpath/*:/app/libs/*",
            "dev.quorate.BackupMain",
            command)
        .withSecurityContext(ServerContainer.restrictedSecurityContext())
        // The last log lines explain a failure, and this policy copies them to the pod's status.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .build();
  }

  /** Builds the container of a job that reads the backup storage and has a temporary folder. */
  static ContainerBuilder containerWithStorage(
      JobImage image, String command, Record task, BackupStorage storage) {
    return new ContainerBuilder(container(image, command))
        .withName(ResourceKeys.BACKUP_CONTAINER)
        .withEnv(BackupStorageAccess.environment(task, storage))
        .withVolumeMounts(BackupStorageAccess.mounts(storage))
        .addToVolumeMounts(MemberMount.TMP.toVolumeMount());
  }

  /** Returns the volumes that a {@link #containerWithStorage} mounts. */
  static List<Volume> volumesWithStorage(BackupStorage storage) {
    return Stream.concat(
            BackupStorageAccess.volumes(storage).stream(),
            Stream.of(MemberVolumes.emptyDir(MemberMount.TMP)))
        .toList();
  }

  /** Completes a pod that is not restarted, and that Kubernetes stops at a deadline. */
  static Pod runOnce(PodBuilder pod, long deadlineSeconds) {
    return pod.editSpec()
        .withRestartPolicy("Never")
        .withActiveDeadlineSeconds(deadlineSeconds)
        .endSpec()
        .build();
  }

  /**
   * Builds a pod with only this container, which may run on any node that a member may run on.
   *
   * @param memberSpec the pod spec of a member
   */
  static PodBuilder standalonePod(
      Container container,
      ObjectMeta metadata,
      PodSpec memberSpec,
      List<Volume> volumes,
      BackupStorage.PodIdentity identity) {
    var pvcName = BackupPvcAffinity.findPvcName(volumes);
    return new PodBuilder()
        .withNewMetadataLike(withMetadataOf(identity, metadata))
        .addToLabels(pvcName.map(BackupPvcAffinity::label).orElse(Map.of()))
        .addToAnnotations(Labels.DEFAULT_CONTAINER, container.getName())
        .endMetadata()
        .withNewSpecLike(memberSpec)
        .withServiceAccountName(
            identity.serviceAccount().orElse(memberSpec.getServiceAccountName()))
        .withAffinity(
            pvcName.map(name -> BackupPvcAffinity.of(name, Optional.empty())).orElse(null))
        .withTopologySpreadConstraints()
        .withTerminationGracePeriodSeconds(5L)
        .withContainers(container)
        .withVolumes(volumes)
        .endSpec();
  }

  /** Adds the labels and annotations of the identity. Existing keys keep their values. */
  static ObjectMeta withMetadataOf(BackupStorage.PodIdentity identity, ObjectMeta metadata) {
    return new ObjectMetaBuilder(metadata)
        .addToLabels(identity.labels())
        .addToLabels(metadata.getLabels())
        .addToAnnotations(identity.annotations())
        .addToAnnotations(metadata.getAnnotations())
        .build();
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
