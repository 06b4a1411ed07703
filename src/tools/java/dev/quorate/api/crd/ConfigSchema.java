package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.Bounds;
import dev.quorate.ensemble.validation.context.ConfigKeys.ForbiddenKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.ForbiddenValue;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Adds the zoo.cfg keys that are often set or that endanger data to the JSON schema of {@code
 * spec.config}, for Helm, editors and kubeconform. All other keys are accepted with any value.
 */
public final class ConfigSchema {
  /** The integer keys that users often set. */
  private static final List<String> INTEGER_KEYS =
      List.of(
          "tickTime",
          "initLimit",
          "syncLimit",
          "minSessionTimeout",
          "maxSessionTimeout",
          "maxClientCnxns",
          "autopurge.snapRetainCount",
          "autopurge.purgeInterval",
          "snapCount",
          "jute.maxbuffer");

  /** The forbidden keys that nearly every zoo.cfg has, and those that endanger data. */
  private static final List<String> FORBIDDEN_KEYS =
      List.of("clientPort", "dataDir", "dataLogDir", "server.1", "skipACL", "snapshot.trust.empty");

  private final ConfigKeys keys;

  public ConfigSchema(ConfigKeys keys) {
    this.keys = keys;
  }

  public void apply(ObjectNode config) {
    var fields = new TreeMap<String, ObjectNode>();
    INTEGER_KEYS.forEach(key -> fields.put(key, integerSchema(key)));
    FORBIDDEN_KEYS.forEach(
        key -> fields.put(key, forbiddenKeySchema(keys.findForbidden(key).orElseThrow())));
    fields.replaceAll(this::allowEquivalents);
    fields.put("forceSync", stringSchema("forceSync"));
    config.putObject("properties").setAll(fields);
  }

  /** Also accepts the values that the operator removes or replaces before validation. */
  private ObjectNode allowEquivalents(String key, ObjectNode schema) {
    var groups =
        keys.equivalents().stream().filter(group -> group.values().containsKey(key)).toList();
    if (groups.isEmpty()) {
      return schema;
    }
    if (schema.has("minimum")) {
      return schema.without("minimum");
    }
    String values =
        groups.stream().map(group -> group.values().get(key)).collect(Collectors.joining("|"));
    ObjectNode either = newSchema();
    ArrayNode branches = either.putArray("anyOf").add(schema);
    branches.addObject().put("type", "string").put("pattern", "^(" + values + ")$");
    if ("false".matches(values)) {
      branches.addObject().putArray("enum").add(false);
    }
    ConfigIntegers.parse(values)
        .ifPresent(number -> branches.addObject().putArray("enum").add(number));
    return either;
  }

  /** Only the operator checks the bounds of a quoted number. */
  private ObjectNode integerSchema(String key) {
    Bounds bounds = keys.integers().get(key);
    return newSchema()
        .put("maxLength", 11)
        .put("minimum", bounds.min())
        .put("maximum", bounds.max());
  }

  private ObjectNode stringSchema(String key) {
    ObjectNode schema = newSchema().put("maxLength", 1024).put("pattern", "^[!-~]([ -~]*[!-~])?$");
    for (ForbiddenValue forbidden : forbiddenValues(key)) {
      ObjectNode allowedValues = newSchema();
      ArrayNode values = allowedValues.putObject("not").putArray("enum");
      forbidden.values().forEach(values::add);
      if (forbidden.values().contains("no")) {
        values.add(false);
      }
      SchemaErrorHints.allowOnly(
          schema,
          allowedValues,
          "any value except %s, which %s; %s"
              .formatted(
                  String.join(", ", forbidden.values()), forbidden.reason(), forbidden.remedy()));
    }
    return schema;
  }

  /** Builds a schema that rejects strings, numbers and booleans alike. */
  private static ObjectNode forbiddenKeySchema(ForbiddenKeys forbidden) {
    ObjectNode schema = newSchema();
    SchemaErrorHints.rejectAll(
        schema, "none: this key " + forbidden.reason() + "; " + forbidden.remedy());
    return schema;
  }

  private List<ForbiddenValue> forbiddenValues(String key) {
    return keys.refusedValues().stream().filter(forbidden -> forbidden.key().equals(key)).toList();
  }

  private static ObjectNode newSchema() {
    return JsonNodeFactory.instance.objectNode();
  }
}
