package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;

/**
 * Turns a generated CRD into the shipped CRD with all served versions. Each version needs the whole
 * schema, and all versions together must fit into one annotation. CEL rules are therefore minified,
 * and only the storage version has descriptions.
 */
final class ServedVersions {
  private static final String SCHEMA = "/schema/openAPIV3Schema";
  private static final String DESCRIPTION = "description";

  /** Stored objects and Helm releases name this version. */
  private static final String DEPRECATED_VERSION = "v1alpha1";

  private ServedVersions() {}

  /**
   * Returns the CRD with all served versions.
   *
   * @param generated a CRD with only the version of the API classes, which is the storage version
   */
  static ObjectNode addServedVersions(ObjectNode generated) {
    var crd = generated.deepCopy();
    var versions = crd.withArray("/spec/versions");
    var stored = (ObjectNode) versions.get(0);
    forEachSchema(stored.at(SCHEMA), ServedVersions::minifyRules);
    DescriptionDeduplicator.shorten(stored.at(SCHEMA + "/properties/spec"));
    var deprecated = stored.deepCopy().put("name", DEPRECATED_VERSION);
    versions.add(deprecated.put("storage", false).put("deprecated", true));

    var root = (ObjectNode) deprecated.at(SCHEMA);
    var description = root.path(DESCRIPTION).asText();
    forEachSchema(root, schema -> schema.remove(DESCRIPTION));
    root.put(
        DESCRIPTION,
        "%s This version has the same fields as %s; see that version for their descriptions."
            .formatted(description, stored.path("name").asText()));
    return crd;
  }

  private static void minifyRules(ObjectNode schema) {
    for (JsonNode rule : schema.path("x-kubernetes-validations")) {
      ((ObjectNode) rule).put("rule", CelMinifier.minify(rule.path("rule").asText()));
    }
  }

  private static void forEachSchema(JsonNode node, Consumer<ObjectNode> action) {
    if (node instanceof ObjectNode schema) {
      action.accept(schema);
      schema.path("properties").forEach(field -> forEachSchema(field, action));
      forEachSchema(schema.path("items"), action);
      forEachSchema(schema.path("additionalProperties"), action);
    }
  }
}
