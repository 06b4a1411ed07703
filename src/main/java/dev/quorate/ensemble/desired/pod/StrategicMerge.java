package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;

/**
 * Merges a partial pod template into a complete one, like the strategic merge of {@code kubectl
 * patch}. Objects are merged field by field, {@code null} removes a field, lists with a merge key
 * are merged by that key, and other lists are replaced. The directives {@code $patch: delete} and
 * {@code $patch: replace} are supported in objects and lists.
 */
final class StrategicMerge {
  private static final String DIRECTIVE = "$patch";

  /**
   * The merge key of each list, by the path of the list, as defined in the Kubernetes API
   * reference.
   */
  private static final Map<String, String> MERGE_KEYS =
      Map.ofEntries(
          Map.entry("spec.containers", "name"),
          Map.entry("spec.containers.env", "name"),
          Map.entry("spec.containers.ports", "containerPort"),
          Map.entry("spec.containers.volumeMounts", "mountPath"),
          Map.entry("spec.containers.volumeDevices", "devicePath"),
          Map.entry("spec.initContainers", "name"),
          Map.entry("spec.initContainers.env", "name"),
          Map.entry("spec.initContainers.ports", "containerPort"),
          Map.entry("spec.initContainers.volumeMounts", "mountPath"),
          Map.entry("spec.initContainers.volumeDevices", "devicePath"),
          Map.entry("spec.volumes", "name"),
          Map.entry("spec.imagePullSecrets", "name"),
          Map.entry("spec.hostAliases", "ip"),
          Map.entry("spec.schedulingGates", "name"),
          Map.entry("spec.resourceClaims", "name"),
          Map.entry("spec.topologySpreadConstraints", "topologyKey"));

  private StrategicMerge() {}

  /** Returns a new tree and does not modify the arguments. */
  static ObjectNode merge(JsonNode template, JsonNode patch) {
    return mergeObject(template, patch, "");
  }

  private static ObjectNode mergeObject(JsonNode base, JsonNode patch, String path) {
    var merged =
        base.isObject() && !"replace".equals(directive(patch))
            ? ((ObjectNode) base).deepCopy()
            : JsonNodeFactory.instance.objectNode();
    patch.forEachEntry((name, value) -> {
      if (!name.equals(DIRECTIVE)) {
        merge(merged, name, value, path);
      }
    });
    return merged;
  }

  private static void merge(ObjectNode into, String name, JsonNode patch, String path) {
    String fieldPath = path.isEmpty() ? name : path + "." + name;
    if (patch.isNull() || "delete".equals(directive(patch))) {
      into.remove(name);
    } else if (patch.isObject()) {
      into.set(name, mergeObject(into.path(name), patch, fieldPath));
    } else if (patch.isArray() && MERGE_KEYS.containsKey(fieldPath)) {
      into.set(name, mergeList(into.path(name), patch, fieldPath));
    } else {
      into.set(name, patch.deepCopy());
    }
  }

  /** Existing elements keep their position, and new ones are appended in the order of the patch. */
  private static ArrayNode mergeList(JsonNode base, JsonNode patch, String path) {
    String key = MERGE_KEYS.get(path);
    var merged = JsonNodeFactory.instance.arrayNode();
    if (patch.valueStream().noneMatch(e -> isBareDirective(e, "replace"))) {
      base.forEach(element -> merged.add(element.deepCopy()));
    }
    for (JsonNode element : patch) {
      if (isBareDirective(element, "replace")) {
        continue;
      }
      var existingIndex = indexOf(merged, key, element.path(key));
      if ("delete".equals(directive(element))) {
        existingIndex.ifPresent(merged::remove);
      } else if (existingIndex.isPresent()) {
        merged.set(
            existingIndex.get(), mergeObject(merged.get(existingIndex.get()), element, path));
      } else {
        merged.add(mergeObject(JsonNodeFactory.instance.objectNode(), element, path));
      }
    }
    return merged;
  }

  static Optional<Integer> indexOf(JsonNode list, String key, JsonNode value) {
    for (int i = 0; i < list.size(); i++) {
      if (!value.isMissingNode() && list.get(i).path(key).equals(value)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private static boolean isBareDirective(JsonNode element, String directive) {
    return element.size() == 1 && directive.equals(directive(element));
  }

  private static String directive(JsonNode patch) {
    return patch.path(DIRECTIVE).asText("");
  }
}
