package dev.quorate.migration.pravega;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.migration.carryover.InvalidFieldException;
import dev.quorate.migration.carryover.PravegaCarryOver;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The Quorate ZookeeperCluster that a pravega resource owns. It has only the fields that the
 * resource determines, so with server-side apply, users can set all others on it.
 *
 * @param notes the settings of the pravega resource that have no effect
 */
record DesiredCluster(GenericKubernetesResource manifest, List<String> notes) {
  static final ResourceDefinitionContext KIND =
      ResourceDefinitionContext.fromResourceType(ZookeeperCluster.class);

  /** Differs from that of the main controller, which applies the status. */
  static final String FIELD_MANAGER = Labels.MANAGER + "-pravega";

  /**
   * Converts a resource.
   *
   * @throws InvalidFieldException if it cannot be served
   */
  static DesiredCluster of(
      PravegaCluster resource,
      PravegaCarryOver.Target target,
      ConfigKeys keys,
      KubernetesSerialization json) {
    List<String> notes = new ArrayList<>();
    var spec =
        json.convertValue(
            PravegaCarryOver.of(resource.getSpec(), target, keys, notes), ObjectNode.class);
    resource.annotation(Labels.SPEC).ifPresent(yaml -> merge(parse(yaml), spec));
    spec.putObject("adopt").put("from", "PravegaResource");
    var manifest =
        new GenericKubernetesResourceBuilder()
            .withApiVersion(HasMetadata.getApiVersion(ZookeeperCluster.class))
            .withKind(KIND.getKind())
            .withNewMetadata()
            .withNamespace(target.names().namespace())
            .withName(target.names().cluster())
            .addToLabels(Labels.PRAVEGA_RESOURCE, "true")
            .addToAnnotations(
                target.keepsRoot() ? Map.of(Labels.ROOT_OWNED_FILES, "true") : Map.of())
            .addToAnnotations(
                target.keepsCommands() ? Map.of(Labels.PRAVEGA_COMMANDS, "true") : Map.of())
            .endMetadata()
            .addToAdditionalProperties("spec", spec)
            .build();
    var owner = manifest.addOwnerReference(resource);
    owner.setController(true);
    owner.setBlockOwnerDeletion(true);
    return new DesiredCluster(manifest, notes);
  }

  private static ObjectNode parse(String yaml) {
    String field = "metadata.annotations." + Labels.SPEC;
    String remedy = "write fields of Quorate's spec, such as {version: 3.9.7}";
    JsonNode parsed;
    try {
      parsed = new YAMLMapper().readTree(yaml);
    } catch (JsonProcessingException e) {
      throw new InvalidFieldException(
          field,
          "is not valid YAML (%s)".formatted(e.getOriginalMessage().lines().findFirst().orElse("")),
          remedy);
    }
    if (!((parsed.size() == 1 && parsed.has("spec") ? parsed.get("spec") : parsed)
        instanceof ObjectNode fields)) {
      throw new InvalidFieldException(field, "is not a YAML object", remedy);
    }
    if (fields.has("replicas") || fields.has("adopt")) {
      throw new InvalidFieldException(
          field,
          "sets replicas or adopt, from which clients compute the members' addresses",
          "remove these fields");
    }
    return fields;
  }

  /** Follows the rules of a JSON merge patch: null removes a field, and a list replaces a list. */
  private static void merge(JsonNode patch, ObjectNode target) {
    for (var field : patch.properties()) {
      if (field.getValue().isNull()) {
        target.remove(field.getKey());
      } else if (field.getValue().isObject()
          && target.get(field.getKey()) instanceof ObjectNode child) {
        merge(field.getValue(), child);
      } else {
        target.set(field.getKey(), field.getValue());
      }
    }
  }
}
