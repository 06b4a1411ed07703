package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.api.Cost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The spec fields of one CRD, for which the tables must have rows.
 *
 * @param isImmutable whether the API server rejects every edit of the spec
 */
record Schema(String kind, List<Field> fields, boolean isImmutable) {

  private static final List<Schema> ALL = readAll();

  /**
   * A list, a map, and a Kubernetes type such as {@code pod.affinity} each count as one field.
   *
   * @param description also has the descriptions of the objects that contain the field
   */
  record Field(String path, boolean isRequired, String description) {

    /** Whether the description says that a change is allowed, and keeps the members running. */
    boolean changesWithoutRestart() {
      return Stream.of(Cost.ROLLING_RESTART, Cost.OUTAGE, Cost.UNSAFE, Cost.NEVER)
          .noneMatch(cost -> description.contains("Changing this field " + cost.phrase()));
    }

    @Override
    public String toString() {
      return path;
    }
  }

  static List<Schema> all() {
    return ALL;
  }

  static Schema of(String kind) {
    return ALL.stream().filter(schema -> schema.kind().equals(kind)).findFirst().orElseThrow();
  }

  private static List<Schema> readAll() {
    try (var files = Files.list(Path.of("crds"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("zookeeper"))
          .sorted()
          .map(Schema::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Schema read(Path file) {
    try {
      var crd = new YAMLMapper().readTree(file.toFile());
      var spec = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
      return new Schema(
          crd.at("/spec/names/kind").asText(),
          fieldsOf("", "", spec).toList(),
          spec.path("x-kubernetes-validations").findValuesAsText("rule").contains("self==oldSelf"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Field> fieldsOf(String prefix, String context, JsonNode parent) {
    var required = parent.path("required").valueStream().map(JsonNode::asText).toList();
    return parent
        .get("properties")
        .propertyStream()
        .flatMap(property -> {
          String path = prefix + property.getKey();
          var schema = property.getValue();
          String description = context + "\n" + schema.path("description").asText();
          return schema.has("properties") && !path.matches("(.+\\.)?pod\\.\\w+")
              ? fieldsOf(path + ".", description, schema)
              : Stream.of(new Field(path, required.contains(property.getKey()), description));
        });
  }

  @Override
  public String toString() {
    return kind;
  }
}
