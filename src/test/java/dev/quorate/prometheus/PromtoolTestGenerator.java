package dev.quorate.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.artifacts.ChartAlertRules;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Generates a promtool unit test for each alert of a diagnostic rule. The test expects that the
 * alert fires while the rule reports that severity, that it fires once although two operator
 * replicas export the metric, and that an alert of another rule does not fire.
 */
record PromtoolTestGenerator(List<JsonNode> alerts) {
  private static final Pattern RULE = Pattern.compile("rule=\"(\\w+)\"");

  static PromtoolTestGenerator of(ChartAlertRules rules) {
    return new PromtoolTestGenerator(
        rules.alerts().stream()
            .filter(alert -> RULE.matcher(alert.path("expr").asText()).find())
            .toList());
  }

  void write(Path file) throws IOException {
    var json = JsonNodeFactory.instance.objectNode();
    json.putArray("rule_files").add("rules.yaml");
    json.put("evaluation_interval", "15s");
    var tests = json.putArray("tests");
    alerts.forEach(alert -> addTest(tests.addObject(), alert, alertOfOtherRule(alert)));
    new YAMLMapper().writeValue(file.toFile(), json);
  }

  private JsonNode alertOfOtherRule(JsonNode alert) {
    return alerts.stream().filter(a -> !rule(a).equals(rule(alert))).findAny().orElseThrow();
  }

  private static String severity(JsonNode alert) {
    return alert.at("/labels/severity").asText();
  }

  private static DiagnosticRule rule(JsonNode alert) {
    var name = RULE.matcher(alert.path("expr").asText());
    if (!name.find()) {
      throw new IllegalArgumentException(alert.toString());
    }
    return DiagnosticRules.findByName(name.group(1)).orElseThrow();
  }

  private static void addTest(ObjectNode test, JsonNode alert, JsonNode other) {
    String rule = rule(alert).name();
    int severityValue = severity(alert).equals("critical") ? 2 : 1;
    // One value every 15 seconds. The problem is present from minute 1 until minute 2. The alert
    // lasts
    // two minutes longer, because a failed scrape looks the same.
    String values = "_ _ _ _ %1$d %1$d %1$d %1$d stale".formatted(severityValue);
    test.put("name", rule + ", " + severity(alert)).put("interval", "15s");
    var series = test.putArray("input_series");
    addSeries(series, "cluster=\"zk\",pod=\"quorate-0\"", rule, values);
    addSeries(series, "cluster=\"zk\",pod=\"quorate-1\"", rule, values);
    addSeries(series, "cluster=\"calm\",pod=\"quorate-0\"", rule, "0 0 0 0 0 0 0 0 0");
    var expected = test.putArray("alert_rule_test");
    addExpectationAt(expected, "45s", alert);
    expectFiring(addExpectationAt(expected, "1m", alert).addObject(), alert);
    addExpectationAt(expected, "1m", other);
    expectFiring(addExpectationAt(expected, "105s", alert).addObject(), alert);
    expectFiring(addExpectationAt(expected, "210s", alert).addObject(), alert);
    addExpectationAt(expected, "4m", alert);
  }

  private static void addSeries(ArrayNode list, String labels, String rule, String values) {
    list.addObject()
        .put(
            "series",
            "quorate_cluster_problem{namespace=\"orders\",%s,rule=\"%s\"}".formatted(labels, rule))
        .put("values", values);
  }

  private static ArrayNode addExpectationAt(ArrayNode expected, String time, JsonNode alert) {
    return expected
        .addObject()
        .put("eval_time", time)
        .put("alertname", alert.path("alert").asText())
        .putArray("exp_alerts");
  }

  private static void expectFiring(ObjectNode expected, JsonNode alert) {
    var rule = rule(alert);
    expected
        .putObject("exp_labels")
        .put("severity", severity(alert))
        .put("namespace", "orders")
        .put("cluster", "zk");
    expected
        .putObject("exp_annotations")
        .put("runbook_url", ChartAlertRules.RUNBOOKS + "/" + rule.name() + ".md")
        .put("summary", replaceLabels(alert.at("/annotations/summary")))
        .put("description", replaceLabels(alert.at("/annotations/description")));
  }

  private static String replaceLabels(JsonNode text) {
    return text.asText()
        .replace("{{ $labels.namespace }}", "orders")
        .replace("{{ $labels.cluster }}", "zk");
  }
}
