package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.ApiVersions;
import java.util.function.Consumer;

/**
 * A definition with all versions that are served. Each needs the whole schema, and together they
 * have to fit into one annotation; so rules are written tightly, and descriptions stand once.
 */
final class ServedVersions {
  private static final String SCHEMA = "/schema/openAPIV3Schema";
  private static final String DESCRIPTION = "description";

  private ServedVersions() {}

  /** Of a definition with only the version of the classes, which is the one that is stored. */
  static ObjectNode of(ObjectNode generated) {
    var crd = generated.deepCopy();
    var versions = crd.withArray("/spec/versions");
    var stored = (ObjectNode) versions.get(0);
    forEachSchema(stored.at(SCHEMA), ServedVersions::tighten);
    RepeatedDescriptions.shorten(stored.at(SCHEMA + "/properties/spec"));
    versions.insert(0, stored.deepCopy().put("name", ApiVersions.PREFERRED).put("storage", false));

    var root = (ObjectNode) stored.at(SCHEMA);
    var description = root.path(DESCRIPTION).asText();
    forEachSchema(root, schema -> schema.remove(DESCRIPTION));
    root.put(
        DESCRIPTION,
        "%s The same fields as in %s, which describes them."
            .formatted(description, ApiVersions.PREFERRED));
    return crd;
  }

  private static void tighten(ObjectNode schema) {
    for (JsonNode rule : schema.path("x-kubernetes-validations")) {
      ((ObjectNode) rule).put("rule", CelText.tight(rule.path("rule").asText()));
    }
  }

  private static void forEachSchema(JsonNode node, Consumer<ObjectNode> change) {
    if (node instanceof ObjectNode schema) {
      change.accept(schema);
      schema.path("properties").forEach(field -> forEachSchema(field, change));
      forEachSchema(schema.path("items"), change);
      forEachSchema(schema.path("additionalProperties"), change);
    }
  }
}
