package dev.quorate.migration.carryover;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Hands out the fields of a spec, and keeps those that nobody has taken, so that none is dropped
 * silently.
 */
final class SpecFields {
  private static final TypeReference<Map<String, String>> STRINGS = new TypeReference<>() {};

  private final ObjectMapper json =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  private final JsonNode remaining;

  /** The paths of the objects from which a field was requested. */
  private final Set<String> opened = new HashSet<>();

  SpecFields(JsonNode spec) {
    remaining = spec == null ? json.createObjectNode() : spec.deepCopy();
  }

  /**
   * Removes and returns a field. As in Go, an empty value or zero counts as absent.
   *
   * @param path the names below {@code spec}, separated by dots
   */
  <T> Optional<T> take(String path, Class<T> type) {
    return take(path, json.constructType(type));
  }

  private <T> Optional<T> take(String path, JavaType type) {
    var names = List.of(path.split("\\.", -1));
    var parent = remaining;
    var parentPath = new StringJoiner(".").add("spec");
    for (var name : names.subList(0, names.size() - 1)) {
      parent = parent.path(name);
      opened.add(parentPath.add(name).toString());
    }
    var value = parent instanceof ObjectNode object ? object.remove(names.getLast()) : null;
    try {
      return Optional.ofNullable(value)
          .filter(SpecFields::isSet)
          .map(node -> json.<T>convertValue(node, type));
    } catch (IllegalArgumentException _) {
      throw new InvalidFieldException(
          "spec." + path,
          "has the wrong type",
          "compare it with kubectl explain zookeeperclusters.zookeeper.pravega.io");
    }
  }

  <T> List<T> takeList(String path, Class<T> type) {
    return this.<List<T>>take(path, json.getTypeFactory().constructCollectionType(List.class, type))
        .orElse(List.of());
  }

  SortedMap<String, String> takeMap(String path) {
    return new TreeMap<>(
        this.<Map<String, String>>take(path, json.constructType(STRINGS)).orElse(Map.of()));
  }

  /** Returns the paths of the fields that are set and were not taken. */
  List<String> remainingPaths() {
    return remainingPaths("spec", remaining).sorted().toList();
  }

  private Stream<String> remainingPaths(String path, JsonNode node) {
    return node.propertyStream()
        .filter(field -> isSet(field.getValue()))
        .flatMap(field -> {
          String child = path + "." + field.getKey();
          return opened.contains(child) && field.getValue().isObject()
              ? remainingPaths(child, field.getValue())
              : Stream.of(child);
        });
  }

  private static boolean isSet(JsonNode node) {
    return switch (node.getNodeType()) {
      case NULL, MISSING -> false;
      case OBJECT, ARRAY -> !node.isEmpty();
      case STRING -> !node.asText().isBlank();
      case NUMBER -> node.asDouble() != 0;
      default -> node.asBoolean(true);
    };
  }
}
