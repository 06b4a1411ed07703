package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;

/**
 * Builds what a pod needs to run the backup program from the operator's image, whether it is a job
 * pod or the member that restores a backup.
 */
public final class BackupProgram {
  /**
   * Higher than any {@code jute.maxbuffer} that an ensemble can have, so that all of its data can
   * be read.
   */
  private static final int MAX_ZNODE_BYTES = 0x3fffffff;

  private BackupProgram() {}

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
            // Otherwise loading a storage's classes causes a full collection, which enlarges the
            // heap.
            "-XX:MetaspaceSize=128m",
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

  /** Adds the labels and annotations of the identity. Existing keys keep their values. */
  public static ObjectMeta withMetadataOf(BackupStorage.PodIdentity identity, ObjectMeta metadata) {
    return new ObjectMetaBuilder(metadata)
        .addToLabels(identity.labels())
        .addToLabels(metadata.getLabels())
        .addToAnnotations(identity.annotations())
        .addToAnnotations(metadata.getAnnotations())
        .build();
  }
}
