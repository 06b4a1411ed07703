package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * A reference from a ZookeeperUser, ZookeeperZnode, ZookeeperBackup or ZookeeperBackupSchedule to
 * its ZookeeperCluster.
 */
@ResourcePart
public record ClusterReferenceSpec(
    @JsonPropertyDescription("Name of the ZookeeperCluster.") @Required @Size(min = 1, max = 63)
        String name,
    @JsonPropertyDescription(
            "Namespace of the ZookeeperCluster. A ZookeeperBackup or ZookeeperBackupSchedule"
                + " must be in the same namespace as the ZookeeperCluster. A ZookeeperUser or"
                + " ZookeeperZnode may be in any namespace that the ZookeeperCluster lists in"
                + " spec.applications.namespaces. Default: the namespace of this resource.")
        @Size(min = 1, max = 63)
        String namespace) {

  /**
   * Returns the referenced namespace, which defaults to that of the referring resource.
   *
   * @param resource the resource that has this reference
   */
  public String namespaceFor(HasMetadata resource) {
    return namespace == null || namespace.isBlank()
        ? resource.getMetadata().getNamespace()
        : namespace.strip();
  }

  /**
   * Returns whether this reference points to the given cluster.
   *
   * @param resource the resource that has this reference
   */
  public boolean isTo(HasMetadata cluster, HasMetadata resource) {
    return name != null
        && name.strip().equals(cluster.getMetadata().getName())
        && namespaceFor(resource).equals(cluster.getMetadata().getNamespace());
  }
}
