package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.Bounds;
import dev.quorate.ensemble.validation.context.ConfigKeys.ForbiddenKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Generates the Markdown tables of the API reference page from the CRDs and the table of zoo.cfg
 * keys.
 */
final class ReferenceTables {
  /** Objects with the same fields as an object that has its own table. */
  private static final List<String> SKIPPED_SECTIONS =
      List.of("observers.storage.", "observers.pod.", "storage.log.", "restoreFrom.storage.");

  /** Fields for which a CEL rule accepts fewer values than the enum or range of the schema. */
  private static final Map<String, String> VALUES_ALLOWED_BY_RULES =
      Map.of(
          "replicas", "1, 3, 5, 7, 9",
          "clientService.perMember.type", "`LoadBalancer`, `NodePort`");

  private final JsonNode version;
  private final ConfigKeys keys;

  ReferenceTables(ObjectNode crd, ConfigKeys keys) {
    this.version = crd.at("/spec/versions/0");
    this.keys = keys;
  }

  /** Returns one table per object in the ZookeeperCluster spec, except for repeated objects. */
  String specTables() {
    var text = new StringBuilder(sectionTable("spec", SpecFields.of(ZookeeperClusterSpec.class)));
    SpecFields.all().stream()
        .filter(SpecField::isObject)
        .filter(field -> SKIPPED_SECTIONS.stream().noneMatch((field.path() + ".")::startsWith))
        .forEach(field ->
            text.append('\n').append(sectionTable("spec." + field.path(), field.fields())));
    return text.toString();
  }

  /** Returns the table of the ZookeeperCluster status. */
  String statusTable() {
    return formatStatusTable(
        statusRows("status", version.at("/schema/openAPIV3Schema/properties/status")));
  }

  /**
   * Returns the tables for a kind other than ZookeeperCluster: one for its spec and one for its
   * status. Fields whose path starts with one of the skipped prefixes are omitted.
   */
  static String simpleKindTables(ObjectNode crd, Class<?> specType, String... skippedPrefixes) {
    var schema = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties");
    var fields = new ArrayList<String>();
    for (var field : SpecFields.flatten(SpecFields.of(specType))) {
      if (Stream.of(skippedPrefixes).anyMatch(field.path()::startsWith)) {
        continue;
      }
      fields.addAll(
          specRows(field, FieldDescriptions.schemaAt(schema.path("spec"), field.path()), false));
    }
    var status = statusRows("status", schema.path("status"));
    status.removeIf(row -> row.contains("conditions[]."));
    return formatTable(List.of("Field", "Type", "Default", "Description"), fields)
        + "\n"
        + formatStatusTable(status);
  }

  private String sectionTable(String title, List<SpecField> fields) {
    var spec = version.at("/schema/openAPIV3Schema/properties/spec");
    var rows =
        fields.stream()
            .flatMap(field ->
                specRows(field, FieldDescriptions.schemaAt(spec, field.path()), true).stream())
            .toList();
    return "### `%s`\n\n".formatted(title)
        + formatTable(
            List.of("Field", "Type", "Default", "Description", "Effect of a change"), rows);
  }

  /** Returns the row of a field and, for a list of Quorate's own objects, those of their fields. */
  private static List<String> specRows(SpecField field, JsonNode schema, boolean withCost) {
    var rows = new ArrayList<String>();
    String path = "spec." + field.path();
    List<String> cost = withCost ? List.of(field.costLabel()) : List.of();
    rows.add(specRow(path, field, schema, cost));
    for (var item : SpecFields.ofListItems(field)) {
      var itemSchema = FieldDescriptions.schemaAt(schema.path("items"), item.path());
      rows.add(specRow(path + "[]." + item.path(), item, itemSchema, cost));
    }
    return rows;
  }

  private static String specRow(String path, SpecField field, JsonNode schema, List<String> cost) {
    var text = ParsedDescription.parse(schema.path("description").asText());
    String type = ReferenceTypeNames.of(field.component());
    String allowed = VALUES_ALLOWED_BY_RULES.getOrDefault(field.path(), allowedValues(schema));
    var cells =
        Stream.of(
            formatCode(path),
            allowed.isEmpty() ? type : type + ": " + allowed,
            field.isRequired() ? "required" : text.defaultValue(),
            text.meaning());
    return formatRow(Stream.concat(cells, cost.stream()).toArray(String[]::new));
  }

  private static String allowedValues(JsonNode schema) {
    var parts = new ArrayList<String>();
    if (schema.has("enum")) {
      parts.add(formatCodeList(stringValues(schema.path("enum")).toList()));
    }
    if (schema.has("minimum")) {
      String minimum = schema.path("minimum").asText();
      parts.add(
          schema.has("maximum")
              ? minimum + " to " + schema.path("maximum").asText()
              : "at least " + minimum);
    }
    for (String limitKeyword : List.of("maxItems", "maxProperties")) {
      if (schema.has(limitKeyword)) {
        parts.add("at most " + schema.path(limitKeyword).asText() + " entries");
      }
    }
    return String.join(", ", parts);
  }

  private static String formatStatusTable(List<String> rows) {
    return formatTable(List.of("Field", "Type", "Description"), rows);
  }

  private static List<String> statusRows(String parent, JsonNode schema) {
    var rows = new ArrayList<String>();
    for (var property : schema.path("properties").properties()) {
      JsonNode field = property.getValue();
      String path = parent + "." + property.getKey();
      String brackets = field.has("items") ? "[]" : "";
      JsonNode element = field.has("items") ? field.path("items") : field;
      rows.add(
          formatRow(
              formatCode(path),
              brackets + element.path("type").asText(),
              field.path("description").asText()));
      rows.addAll(statusRows(path + brackets, element));
    }
    return rows;
  }

  /** Returns the table of the keys that {@code spec.config} allows. */
  String configKeysTable() {
    var allowed = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    keys.integers().forEach((key, bounds) -> allowed.put(key, formatRange(bounds)));
    keys.fractions().forEach(key -> allowed.put(key, "number"));
    keys.booleans().forEach(key -> allowed.put(key, "boolean"));
    keys.wordLists()
        .forEach((key, words) ->
            allowed.put(
                key,
                "comma-separated list of %s, or `*` for all of them; the operator adds the entries that it needs"
                    .formatted(formatCodeList(words))));
    keys.texts().forEach(key -> allowed.put(key, "string"));
    keys.choices().forEach((key, values) -> allowed.put(key, formatCodeList(values)));
    for (var forbidden : keys.refusedValues()) {
      allowed.merge(
          forbidden.key(),
          "; not %s: %s".formatted(formatCodeList(forbidden.values()), forbidden.reason()),
          String::concat);
    }
    var rows = new ArrayList<String>();
    allowed.forEach((key, values) ->
        rows.add(
            formatRow(
                formatCode(key),
                values,
                formatCodeList(keys.defaultsOf(key).stream().limit(1).toList()))));
    return formatTable(List.of("Key", "Allowed values", "Default"), rows);
  }

  /** Returns the table of the keys that affect stored data, other members or backups. */
  String compatibilityTable() {
    var rows = new ArrayList<String>();
    keys.compatibility().forEach((key, effect) -> rows.add(formatRow(formatCode(key), effect)));
    return formatTable(List.of("Key", "Effect on stored data, other members and backups"), rows);
  }

  private static String formatRange(Bounds bounds) {
    var unbounded = new Bounds(null, null);
    return bounds.equals(unbounded)
        ? "integer"
        : "integer, %s"
            .formatted(
                bounds.max().equals(unbounded.max())
                    ? "at least " + bounds.min()
                    : bounds.min() + " to " + bounds.max());
  }

  /** Returns the table of the keys that {@code spec.config} forbids. */
  String forbiddenKeysTable() {
    var rows =
        keys.refused().stream()
            .map(forbidden ->
                formatRow(formatKeyNames(forbidden), forbidden.reason(), forbidden.remedy()))
            .toList();
    return formatTable(List.of("Keys", "Why they are rejected", "What to do instead"), rows);
  }

  private static String formatKeyNames(ForbiddenKeys forbidden) {
    String names =
        formatCodeList(
            Stream.concat(
                    forbidden.prefixes().stream().map(prefix -> prefix + "*"),
                    forbidden.keys().stream())
                .toList());
    return forbidden.except().isEmpty()
        ? names
        : names + ", except " + formatCodeList(forbidden.except());
  }

  private static Stream<String> stringValues(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false).map(JsonNode::asText);
  }

  private static String formatCodeList(Collection<String> words) {
    return words.stream().map(ReferenceTables::formatCode).collect(Collectors.joining(", "));
  }

  private static String formatCode(String text) {
    return "`" + text + "`";
  }

  private static String formatRow(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|").replace("<", "&lt;"))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  private static String formatTable(List<String> header, List<String> rows) {
    return formatRow(header.toArray(String[]::new))
        + "\n"
        + "|---".repeat(header.size())
        + "|\n"
        + String.join("\n", rows)
        + "\n";
  }
}
