package dev.quorate.ensemble.desired.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts objects to canonical JSON, with sorted keys and no null fields. Equal content gives
 * identical text, so a hash of the text, such as the revision of a pod template, changes only if
 * the content does.
 */
public final class CanonicalJson {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private CanonicalJson() {}

  /** Returns a new canonical tree, which can be modified without affecting the value. */
  public static JsonNode toTree(Object value) {
    return sorted(MAPPER.valueToTree(value));
  }

  public static JsonNode sorted(JsonNode node) {
    return switch (node) {
      case ObjectNode object -> {
        var fields = new TreeMap<String, JsonNode>();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
          if (!field.getValue().isNull()) {
            fields.put(field.getKey(), sorted(field.getValue()));
          }
        }
        yield MAPPER.createObjectNode().setAll(fields);
      }
      case ArrayNode array -> {
        var elements = MAPPER.createArrayNode();
        array.forEach(element -> elements.add(sorted(element)));
        yield elements;
      }
      default -> node;
    };
  }

  static String toJson(Object value) {
    return toTree(value).toString();
  }

  /**
   * Converts a tree to an object, whose maps keep the key order of the tree.
   *
   * @throws IllegalArgumentException if the tree does not match the type
   */
  public static <T> T fromTree(JsonNode tree, Class<T> type) {
    return MAPPER.convertValue(tree, type);
  }
}
