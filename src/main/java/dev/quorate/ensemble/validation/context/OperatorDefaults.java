package dev.quorate.ensemble.validation.context;

import dev.quorate.model.job.JobImage;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The installation-wide defaults for values that a {@code ZookeeperCluster} spec does not set.
 *
 * @param imageRepository the ZooKeeper image without a tag; the tag is the version
 * @param images images for specific versions, which take precedence over the repository
 * @param clusterDomain the DNS domain of the Kubernetes cluster
 * @param memory the default memory limit and request of a member, as a quantity
 * @param cpu the default CPU request of a member, as a quantity
 * @param namespace the namespace that the operator runs in
 * @param backupImage the image that takes and restores backups
 * @param storageTokenHosts the hosts besides the vendors' that may get the token of a workload
 *     identity
 * @param assignedUsers whether the Kubernetes cluster assigns Unix UIDs to pods, as OpenShift does;
 *     empty while unknown
 */
public record OperatorDefaults(
    String imageRepository,
    Map<String, String> images,
    String clusterDomain,
    String memory,
    String cpu,
    String namespace,
    JobImage backupImage,
    Set<String> storageTokenHosts,
    Optional<Boolean> assignedUsers) {
  public OperatorDefaults {
    images = Map.copyOf(images);
  }

  /** Returns the defaults of an installation without any configuration. */
  public static OperatorDefaults builtIn() {
    return new OperatorDefaults(
        "docker.io/library/zookeeper",
        Map.of(),
        "cluster.local",
        "1Gi",
        "200m",
        "quorate-system",
        JobImage.UNKNOWN,
        Set.of(),
        Optional.empty());
  }

  public OperatorDefaults withBackupImage(JobImage image) {
    return new OperatorDefaults(
        imageRepository,
        images,
        clusterDomain,
        memory,
        cpu,
        namespace,
        image,
        storageTokenHosts,
        assignedUsers);
  }

  /** Returns a copy that specifies whether the Kubernetes cluster assigns user IDs to pods. */
  public OperatorDefaults withAssignedUsers(boolean assigned) {
    return new OperatorDefaults(
        imageRepository,
        images,
        clusterDomain,
        memory,
        cpu,
        namespace,
        backupImage,
        storageTokenHosts,
        Optional.of(assigned));
  }

  /** Returns the default image for a ZooKeeper version. */
  public String image(ZooKeeperVersion version) {
    return images.getOrDefault(version.toString(), imageRepository + ":" + version);
  }
}
