package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.Cost;
import java.util.stream.Stream;

/**
 * What a definition says already in another place. A field that restarts members always says so.
 */
final class RepeatedDescriptions {
  private static final String DESCRIPTION = "description";
  private static final String CHANGING = " Changing it: ";

  private RepeatedDescriptions() {}

  static void shorten(JsonNode spec) {
    refer(spec.at("/properties/observers"), spec, "spec");
    refer(
        spec.at("/properties/storage/properties/log"),
        spec.at("/properties/storage/properties/data"),
        "spec.storage.data");
    refer(
        spec.at("/properties/restoreFrom/properties/storage"),
        CrdGeneration.zookeeperBackups()
            .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/storage"),
        "in a ZookeeperBackup: spec.storage");
    spec.path("properties").forEach(RepeatedDescriptions::leaveToSection);
  }

  private static void refer(JsonNode copy, JsonNode original, String path) {
    for (var field : copy.path("properties").properties()) {
      var same = original.path("properties").path(field.getKey());
      var name = path + "." + field.getKey();
      var text = text(field.getValue());
      var meaning = text.substring(0, Math.max(0, text.lastIndexOf(CHANGING)));
      var reference = "As %s.".formatted(name);
      if (meaning.length() > reference.length() && text(same).startsWith(meaning)) {
        ((ObjectNode) field.getValue()).put(DESCRIPTION, text.replace(meaning, reference));
      }
      refer(field.getValue(), same, name);
    }
  }

  private static void leaveToSection(JsonNode section) {
    for (JsonNode field : section.path("properties")) {
      leaveToSection(field);
      Stream.of(Cost.LIVE, Cost.NOTHING)
          .map(cost -> CHANGING + cost.phrase() + ".")
          .filter(sentence -> text(section).endsWith(sentence) && text(field).endsWith(sentence))
          .forEach(
              sentence -> ((ObjectNode) field).put(DESCRIPTION, text(field).replace(sentence, "")));
    }
  }

  private static String text(JsonNode schema) {
    return schema.path(DESCRIPTION).asText();
  }
}
