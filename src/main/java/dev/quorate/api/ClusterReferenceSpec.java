package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** The ensemble that a user, a znode, a backup or a schedule refers to. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ClusterReferenceSpec(
    @JsonPropertyDescription("Name of the ZookeeperCluster.") @Required @Size(min = 1, max = 63)
        String name,
    @JsonPropertyDescription(
            "Namespace of the ZookeeperCluster. A ZookeeperUser or ZookeeperZnode may name a different"
                + " namespace if the ZookeeperCluster admits its own in spec.applications.namespaces."
                + " A backup or schedule may not. Default: this namespace.")
        @Size(min = 1, max = 63)
        String namespace) {

  /**
   * The namespace that is meant.
   *
   * @param resource that has the reference
   */
  public String namespaceFor(HasMetadata resource) {
    return namespace == null || namespace.isBlank()
        ? resource.getMetadata().getNamespace()
        : namespace.strip();
  }

  /**
   * Whether this is a cluster.
   *
   * @param resource that has the reference
   */
  public boolean isTo(HasMetadata cluster, HasMetadata resource) {
    return name != null
        && name.strip().equals(cluster.getMetadata().getName())
        && namespaceFor(resource).equals(cluster.getMetadata().getNamespace());
  }
}
