package dev.quorate.model.spec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.PodSettingsSpec;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The validated settings for the members' pods. Read the resources, the security context and the
 * annotations from this record, not from its spec: their final values also depend on other fields
 * or on the Kubernetes cluster.
 *
 * @param spec the pod section with its defaults; an optional field without a default is null
 */
public record PodSettings(
    PodSettingsSpec spec,
    ResourceRequirements resources,
    Optional<PodSecurityContext> securityContext,
    SortedMap<String, String> annotations) {

  /**
   * Returns the raw overlay for the pod template, which is applied like a {@code kubectl patch}
   * strategic merge. Validation ensures that it changes nothing that the operator manages.
   */
  public Optional<JsonNode> template() {
    return Optional.ofNullable(spec.template()).filter(tree -> !tree.isNull() && !tree.isEmpty());
  }
}
