package dev.quorate.api.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.validation.context.ValidationTables;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests properties of the ZookeeperCluster CRD as a whole, independent of individual fields. */
class CrdSchemaTest {
  private static final Pattern FIELD_REFERENCE_IN_RULE =
      Pattern.compile("(?<!has\\()\\b(?:self|oldSelf)\\.\\??(\\w+)");

  private final ObjectNode crd =
      QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath());
  private final JsonNode version = crd.at("/spec/versions/0");
  private final JsonNode schema = version.at("/schema/openAPIV3Schema");

  @Test
  void generatedCrdIsDeterministic() {
    assertThat(QuorateCrdGenerator.zookeeperClusters(ValidationTables.fromClasspath()))
        .isEqualTo(crd);
  }

  @Test
  void everyQuorateFieldHasADescription() {
    var undescribed = new ArrayList<String>();
    quorateFields()
        .forEach((path, node) -> {
          if (node.path("description").asText().length() < 10) {
            undescribed.add(path);
          }
        });

    assertThat(undescribed).isEmpty();
    assertThat(quorateFields()).hasSizeGreaterThan(80);
  }

  @Test
  void everyFieldUsedByACelRuleHasASizeLimit() {
    var unbounded = new ArrayList<String>();
    collectUnbounded("", schema, unbounded);

    assertThat(unbounded).isEmpty();
  }

  @Test
  void printerColumnsAreInTheExpectedOrder() {
    assertThat(version.path("additionalPrinterColumns"))
        .extracting(c -> c.path("name").asText() + (c.has("priority") ? " (wide)" : ""))
        .containsExactly(
            "Ready",
            "Leader",
            "Version",
            "Status",
            "Age",
            "Quorum (wide)",
            "Revision (wide)",
            "Endpoint (wide)",
            "Message (wide)");
  }

  @Test
  void crdHasAScaleSubresource() {
    assertThat(version.at("/subresources/scale").toString())
        .isEqualTo(
            "{\"specReplicasPath\":\".spec.replicas\",\"statusReplicasPath\":\".status.replicas\","
                + "\"labelSelectorPath\":\".status.selector\"}");
    assertThat(schema.at("/properties/spec/properties/replicas/default").asInt()).isEqualTo(3);
  }

  @Test
  void conditionsAndMembersMergeByTheirKeys() {
    assertThat(schema.at("/properties/status/properties/conditions/x-kubernetes-list-map-keys"))
        .extracting(JsonNode::asText)
        .containsExactly("type");
    assertThat(schema.at("/properties/status/properties/members/x-kubernetes-list-map-keys"))
        .extracting(JsonNode::asText)
        .containsExactly("name");
  }

  @Test
  void schemaOmitsTheInternalUnreadableField() {
    assertThat(schema.at("/properties/spec/properties").has("unreadable")).isFalse();
  }

  /** The operator cannot replace a rule that compares with the stored resource. */
  @Test
  void observersKeepOnlyTheCelRulesOfTheirStorage() {
    var spec = schema.at("/properties/spec/properties");
    var rules = "x-kubernetes-validations";

    assertThat(spec.at("/observers/properties/pod").findValues(rules)).isEmpty();
    assertThat(spec.at("/observers/properties/storage").findValues(rules))
        .isNotEmpty()
        .isEqualTo(spec.path("storage").findValues(rules));
    assertThat(spec.path("pod").findValues("rule"))
        .extracting(JsonNode::asText)
        .filteredOn(rule -> rule.contains("oldSelf"))
        .as("rules that spec.observers.pod lacks use oldSelf only to accept unchanged values")
        .allMatch(
            rule -> rule.contains("in [?oldSelf") || rule.startsWith("oldSelf.hasValue() &&"));
  }

  private static void collectUnbounded(String path, JsonNode node, List<String> unbounded) {
    for (JsonNode rule : node.path("x-kubernetes-validations")) {
      collectUnboundedSelf(path, node, unbounded);
      var names = FIELD_REFERENCE_IN_RULE.matcher(rule.path("rule").asText());
      while (names.find()) {
        JsonNode property = node.path("properties").path(names.group(1));
        if (property.isObject()) {
          collectUnboundedSelf(path + "/" + names.group(1), property, unbounded);
        }
      }
    }
    node.properties()
        .forEach(e -> collectUnbounded(path + "/" + e.getKey(), e.getValue(), unbounded));
  }

  private static void collectUnboundedSelf(String path, JsonNode node, List<String> unbounded) {
    boolean bounded =
        switch (node.path("type").asText()) {
          case "string" -> node.has("maxLength") || node.has("enum");
          case "array" -> node.has("maxItems") && isBoundedItem(node.path("items"));
          case "object" ->
              !node.has("additionalProperties")
                  || (node.has("maxProperties")
                      && isBoundedItem(node.path("additionalProperties")));
          default -> true;
        };
    if (!bounded) {
      unbounded.add(path);
    }
  }

  private static boolean isBoundedItem(JsonNode item) {
    return !item.path("type").asText().equals("string")
        || item.has("maxLength")
        || item.has("enum");
  }

  /**
   * Returns every field of Quorate's own records by path, excluding the fields of embedded
   * Kubernetes types.
   */
  private Map<String, JsonNode> quorateFields() {
    var fields = new TreeMap<String, JsonNode>();
    collect("spec", ZookeeperClusterSpec.class, schema.at("/properties/spec"), fields);
    collect("status", ZookeeperClusterStatus.class, schema.at("/properties/status"), fields);
    fields.remove("spec.unreadable");
    return fields;
  }

  private static void collect(
      String path, Class<?> type, JsonNode node, Map<String, JsonNode> fields) {
    for (RecordComponent component : type.getRecordComponents()) {
      String field = path + "." + component.getName();
      JsonNode property = node.path("properties").path(component.getName());
      fields.put(field, property);
      Class<?> inner = recordIn(component);
      if (inner != null) {
        collect(field, inner, property.has("items") ? property.path("items") : property, fields);
      }
    }
  }

  private static Class<?> recordIn(RecordComponent component) {
    if (component.getType().isRecord()) {
      return component.getType();
    }
    return component.getGenericType() instanceof ParameterizedType generic
            && generic.getActualTypeArguments()[0] instanceof Class<?> item
            && item.isRecord()
        ? item
        : null;
  }
}
