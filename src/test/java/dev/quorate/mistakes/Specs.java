package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Builds specs from fields, which are written as paths such as {@code storage.data.size}. */
final class Specs {
  private Specs() {}

  static boolean has(ObjectNode spec, String field) {
    return !spec.at("/" + field.replace('.', '/')).isMissingNode();
  }

  /** Returns a spec that has only the given field. */
  static ObjectNode of(String field, JsonNode value) {
    var spec = JsonNodeFactory.instance.objectNode();
    int dot = field.indexOf('.');
    return dot < 0
        ? spec.set(field, value)
        : spec.set(field.substring(0, dot), of(field.substring(dot + 1), value));
  }

  /** Returns a copy with a JSON merge patch applied, in which null removes a field. */
  static ObjectNode merge(ObjectNode spec, JsonNode patch) {
    var result = spec.deepCopy();
    for (var entry : patch.properties()) {
      if (entry.getValue().isNull()) {
        result.remove(entry.getKey());
      } else if (entry.getValue().isObject()) {
        result.set(
            entry.getKey(), merge(result.withObjectProperty(entry.getKey()), entry.getValue()));
      } else {
        result.set(entry.getKey(), entry.getValue());
      }
    }
    return result;
  }

  static ObjectNode manifest(String kind, String name, ObjectNode spec) {
    var manifest = JsonNodeFactory.instance.objectNode();
    manifest.put("apiVersion", "zookeeper.quorate.dev/v1beta1").put("kind", kind);
    manifest.putObject("metadata").put("name", name);
    return manifest.set("spec", spec);
  }
}
