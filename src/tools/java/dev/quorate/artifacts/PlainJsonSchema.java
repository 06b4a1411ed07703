package dev.quorate.artifacts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.crd.ConfigSchema;
import dev.quorate.ensemble.validation.context.ValidationTables;
import java.util.ArrayList;
import java.util.List;

/** Converts the schema of a CRD to plain JSON Schema by removing the Kubernetes extensions. */
final class PlainJsonSchema {
  private static final String EXTENSION = "x-kubernetes-";
  private static final String PRESERVE_UNKNOWN_FIELDS = EXTENSION + "preserve-unknown-fields";

  private PlainJsonSchema() {}

  /**
   * Returns the schema of a manifest. It fits every served version, because all have the same
   * fields.
   */
  static JsonNode ofResource(JsonNode crd) {
    var schema = (ObjectNode) of(crd.at("/spec/versions/0/schema/openAPIV3Schema"));
    var fields = schema.withObject("/properties");
    var versions = fields.putObject("apiVersion").putArray("enum");
    crd.at("/spec/versions")
        .forEach(version ->
            versions.add(crd.at("/spec/group").asText() + "/" + version.path("name").asText()));
    fields.putObject("kind").putArray("enum").add(crd.at("/spec/names/kind"));
    fields.putObject("metadata").put("type", "object");
    fields.putObject("status").put("type", "object");
    if (fields.at("/spec/properties/config") instanceof ObjectNode config) {
      new ConfigSchema(ValidationTables.fromClasspath().configKeys()).apply(config);
    }
    return schema.put("$schema", "http://json-schema.org/draft-07/schema#");
  }

  static JsonNode of(JsonNode schema) {
    var plain = (ObjectNode) schema.deepCopy();
    simplify(plain);
    return plain;
  }

  private static void simplify(ObjectNode schema) {
    boolean isClosed =
        schema.has("properties") && !schema.path(PRESERVE_UNKNOWN_FIELDS).booleanValue();
    List<String> extensions = new ArrayList<>();
    schema
        .fieldNames()
        .forEachRemaining(n -> {
          if (n.startsWith(EXTENSION)) {
            extensions.add(n);
          }
        });
    schema.remove(extensions);
    if (isClosed) {
      // The API server silently prunes unknown fields, but Helm should report a typo.
      schema.put("additionalProperties", false);
    }
    schema.path("properties").forEach(PlainJsonSchema::simplifyObject);
    simplifyObject(schema.path("items"));
    simplifyObject(schema.path("additionalProperties"));
  }

  private static void simplifyObject(JsonNode schema) {
    if (schema instanceof ObjectNode object) {
      simplify(object);
    }
  }
}
