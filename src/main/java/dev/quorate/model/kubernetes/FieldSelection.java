package dev.quorate.model.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * Reduces a part of a Kubernetes object to the fields in one of its {@link FieldSets field sets}.
 */
public final class FieldSelection {
  private static final ObjectMapper JSON = new ObjectMapper();

  private FieldSelection() {}

  /** Returns a copy of the value with only the given fields. Lists keep their order. */
  public static <T> T select(T value, Map<?, ?> fields, Class<T> type) {
    JsonNode tree = JSON.valueToTree(value);
    return JSON.convertValue(select(tree, fields), type);
  }

  /** A field without children stands for its whole value, which can be an atomic list or map. */
  private static JsonNode select(JsonNode value, Map<?, ?> fields) {
    return switch (value) {
      case ObjectNode object when !fields.isEmpty() -> selectProperties(object, fields);
      case ArrayNode list when !fields.isEmpty() -> selectItems(list, fields);
      default -> value;
    };
  }

  private static JsonNode selectProperties(ObjectNode object, Map<?, ?> fields) {
    var selected = JSON.createObjectNode();
    for (var property : object.properties()) {
      if (fields.get("f:" + property.getKey()) instanceof Map<?, ?> children) {
        selected.set(property.getKey(), select(property.getValue(), children));
      }
    }
    return selected;
  }

  private static JsonNode selectItems(ArrayNode list, Map<?, ?> fields) {
    var selected = JSON.createArrayNode();
    for (var item : list) {
      fields.entrySet().stream()
          .filter(field -> identifies((String) field.getKey(), item))
          .findFirst()
          .ifPresent(field -> selected.add(select(item, (Map<?, ?>) field.getValue())));
    }
    return selected;
  }

  /**
   * An item is identified by some of its fields, as in <code>k:{"name":"a"}</code>, or by its
   * value.
   */
  private static boolean identifies(String key, JsonNode item) {
    if (key.startsWith("k:")) {
      return parse(key)
          .propertyStream()
          .allMatch(field -> field.getValue().equals(item.get(field.getKey())));
    }
    return key.startsWith("v:") && parse(key).equals(item);
  }

  private static JsonNode parse(String key) {
    try {
      return JSON.readTree(key.substring("k:".length()));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("managedFields has an invalid key: " + key, e);
    }
  }
}
