package dev.quorate.ensemble.validation.rule;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationReport;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Validates the user's raw overlay for the members' pod template. The overlay may only add
 * settings, and must not change what the operator manages: the member's identity, its process, its
 * volumes and its probes.
 */
final class TemplateOverlayValidator {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int MAX_JSON_LENGTH = 64 * 1024;
  private static final int MAX_DEPTH = 20;

  private final String root;
  private final ValidationReport report;
  private final ConfigKeys keys;
  private final Map<String, String> remedyByReservedField;

  TemplateOverlayValidator(String root, ValidationReport report, ConfigKeys keys) {
    this.root = root;
    this.report = report;
    this.keys = keys;
    this.remedyByReservedField =
        reservedFieldRemedies(root.substring(0, root.lastIndexOf('.') + 1));
  }

  /**
   * Maps each reserved pod field to its remedy.
   *
   * @param fieldPrefix the path prefix of the pod settings, for example {@code spec.pod.}
   */
  private static Map<String, String> reservedFieldRemedies(String fieldPrefix) {
    var remedies = new HashMap<String, String>();
    ReservedPodSettings.FIELDS_IN_SPEC_POD.forEach(
        name -> remedies.put(name, "remove it and set " + fieldPrefix + name));
    remedies.put("serviceAccount", "remove it and set " + fieldPrefix + "serviceAccountName");
    ReservedPodSettings.FORBIDDEN_FIELDS.forEach(name -> remedies.put(name, "remove it"));
    return remedies;
  }

  void check(JsonNode template) {
    if (!template.isObject()) {
      report.reject(root, "is not an object", "use a pod template with metadata and spec");
    } else if (template.toString().length() > MAX_JSON_LENGTH
        || isDeeperThan(template, MAX_DEPTH)) {
      report.reject(
          root,
          "is larger than 64 KiB or nested more than 20 levels deep",
          "make the template smaller");
    } else if (hasNullOrDirective(template)) {
      report.reject(
          root,
          "contains null values or patch directives (keys that start with $)",
          "remove them, because the template can only add settings");
    } else if (!isPodTemplate(template)) {
      report.reject(
          root,
          "contains a value of the wrong type for a pod template",
          "compare the types with kubectl explain pod.spec");
    } else {
      checkAllowedKeys(root, template, Set.of("metadata", "spec"));
      checkMetadata(template.path("metadata"));
      checkSpec(template.path("spec"));
    }
  }

  private void checkMetadata(JsonNode metadata) {
    String field = root + ".metadata";
    checkAllowedKeys(field, metadata, Set.of("labels", "annotations"));
    MetadataRules.check(
        field,
        textValues(metadata.path("labels")),
        textValues(metadata.path("annotations")),
        report);
  }

  private void checkSpec(JsonNode spec) {
    String field = root + ".spec";
    checkObjectOrAbsent(field, spec);
    spec.forEachEntry((key, _) -> {
      if (remedyByReservedField.containsKey(key)) {
        report.reject(
            field + "." + key,
            "cannot be set in the pod template, because the operator manages this field",
            remedyByReservedField.get(key));
      }
    });
    checkVolumes(field + ".volumes", spec.path("volumes"));
    var containers =
        new ContainerOverlayValidator(root.substring(0, root.lastIndexOf('.')), report, keys);
    namedItems(field + ".containers", spec.path("containers")).forEach(containers::checkContainer);
    namedItems(field + ".initContainers", spec.path("initContainers"))
        .forEach(containers::checkInitContainer);
  }

  private void checkVolumes(String field, JsonNode volumes) {
    namedItems(field, volumes)
        .forEach((path, volume) -> {
          String name = volume.path("name").asText();
          if (ReservedPodSettings.VOLUMES.contains(name)) {
            report.reject(
                path,
                MessageValues.quote(name) + " is the name of a volume that the operator manages",
                "use a different name");
          }
        });
  }

  /** Returns the items of a list by field path, and rejects items without a name. */
  private Map<String, JsonNode> namedItems(String field, JsonNode list) {
    var items = new LinkedHashMap<String, JsonNode>();
    if (!list.isMissingNode() && !list.isArray()) {
      report.reject(field, "is not a list", "use a list of items that each have a name");
    }
    int index = 0;
    for (JsonNode item : list) {
      if (!item.path("name").isTextual()) {
        report.reject(field + "[" + index + "]", "has no name", "add a name");
      } else {
        items.put(field + "[" + index + "]", item);
      }
      index++;
    }
    return items;
  }

  private void checkAllowedKeys(String field, JsonNode node, Set<String> allowed) {
    checkObjectOrAbsent(field, node);
    node.forEachEntry((key, _) -> {
      if (!allowed.contains(key)) {
        report.reject(
            field + "." + MessageValues.pathSegment(key),
            "cannot be set in the pod template",
            "remove it");
      }
    });
  }

  private void checkObjectOrAbsent(String field, JsonNode node) {
    if (!node.isMissingNode() && !node.isObject()) {
      report.reject(field, "is not an object", "use an object, or remove the field");
    }
  }

  private static Map<String, String> textValues(JsonNode node) {
    var textValues = new TreeMap<String, String>();
    node.forEachEntry((key, value) -> textValues.put(key, value.textValue()));
    return textValues;
  }

  private static boolean hasNullOrDirective(JsonNode node) {
    return node.isNull()
        || node.propertyStream().anyMatch(property -> property.getKey().startsWith("$"))
        || node.valueStream().anyMatch(TemplateOverlayValidator::hasNullOrDirective);
  }

  private static boolean isPodTemplate(JsonNode template) {
    try {
      return MAPPER.treeToValue(template, PodTemplateSpec.class) != null;
    } catch (JsonProcessingException _) {
      return false;
    }
  }

  private static boolean isDeeperThan(JsonNode node, int levels) {
    return levels == 0 || node.valueStream().anyMatch(child -> isDeeperThan(child, levels - 1));
  }
}
