package dev.quorate.cli.storageversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts the {@code managedFields} of an object to one API version. Each entry names the version
 * that its manager wrote in, and server-side apply fails for the whole object once the CRD no
 * longer has one of those versions.
 */
final class ManagedFieldsConverter {
  private static final String FIELDS = "fieldsV1";

  private ManagedFieldsConverter() {}

  /**
   * Returns the entries with the same owners and fields in the given version. Field names are the
   * same in all versions.
   */
  static ArrayNode convertTo(String apiVersion, JsonNode entries) {
    var owners = new LinkedHashMap<List<String>, ObjectNode>();
    for (JsonNode entry : entries) {
      var owner =
          Stream.of("manager", "operation", "subresource")
              .map(key -> entry.path(key).asText())
              .toList();
      // A manager that has updated in two versions has two entries. Merge them, because the API
      // server keeps only one of two entries with the same key.
      owners.merge(
          owner,
          entry.<ObjectNode>deepCopy().put("apiVersion", apiVersion),
          ManagedFieldsConverter::mergeEntries);
    }
    return JsonNodeFactory.instance.arrayNode().addAll(owners.values());
  }

  private static ObjectNode mergeEntries(ObjectNode earlier, ObjectNode later) {
    mergeFields(later.withObjectProperty(FIELDS), earlier.path(FIELDS));
    return later;
  }

  /**
   * Merges two field sets. An empty object marks an owned field; if the field also has owned
   * children, the key "." marks it.
   */
  private static void mergeFields(ObjectNode fields, JsonNode additional) {
    for (var field : additional.properties()) {
      var other = field.getValue();
      if (fields.get(field.getKey()) instanceof ObjectNode existing) {
        if (existing.isEmpty() != other.isEmpty()) {
          existing.putObject(".");
        }
        mergeFields(existing, other);
      } else {
        fields.set(field.getKey(), other);
      }
    }
  }
}
