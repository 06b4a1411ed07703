package dev.quorate.cli.bundle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.cli.text.OutputFormat;
import dev.quorate.model.SecretRedactor;
import dev.quorate.model.kubernetes.RecordKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a Kubernetes object as YAML without secrets. Values are redacted by the name of their
 * field or environment variable, and by patterns in any text. The last-applied-configuration
 * annotation and {@code managedFields} are omitted.
 */
public final class ObjectRedactor {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private ObjectRedactor() {}

  public static String toRedactedYaml(Object object) {
    JsonNode tree = MAPPER.valueToTree(object);
    if (tree.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove("managedFields");
      if (metadata.path("annotations") instanceof ObjectNode annotations) {
        annotations.remove(LAST_APPLIED);
      }
    }
    // Inside a text, the names of fields and environment variables would not be recognized.
    if (tree.path("data") instanceof ObjectNode data && data.has(RecordKeys.SPEC_JSON)) {
      data.set(RecordKeys.SPEC_JSON, parse(data.get(RecordKeys.SPEC_JSON).asText()));
      // A weak password could be guessed from its hash.
      data.remove(RecordKeys.REVISIONS_JSON);
    }
    redact(tree);
    return OutputFormat.toYaml(tree);
  }

  private static JsonNode parse(String json) {
    try {
      return MAPPER.readTree(json);
    } catch (JsonProcessingException _) {
      return TextNode.valueOf("invalid JSON");
    }
  }

  private static void redact(JsonNode node) {
    switch (node) {
      case ObjectNode object -> redactFields(object);
      case ArrayNode array -> redactElements(array);
      default -> {}
    }
  }

  private static void redactFields(ObjectNode object) {
    // For an environment variable, its name decides whether its value is a secret.
    String variable = object.path("name").asText("");
    List<String> names = new ArrayList<>();
    object.fieldNames().forEachRemaining(names::add);
    for (String name : names) {
      if (object.get(name) instanceof TextNode text) {
        object.put(
            name,
            SecretRedactor.redactValue(name.equals("value") ? variable : name, text.textValue()));
      } else {
        redact(object.get(name));
      }
    }
  }

  private static void redactElements(ArrayNode array) {
    for (int i = 0; i < array.size(); i++) {
      if (array.get(i) instanceof TextNode text) {
        array.set(i, TextNode.valueOf(SecretRedactor.redact(text.textValue())));
      } else {
        redact(array.get(i));
      }
    }
  }
}
