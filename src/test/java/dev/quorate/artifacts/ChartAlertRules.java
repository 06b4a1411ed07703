package dev.quorate.artifacts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;

/** The alerting rules in the chart's PrometheusRule. */
public record ChartAlertRules(Object spec) {
  /** The base URL of the runbooks in tests. */
  public static final String RUNBOOKS = "https://runbooks.example.com";

  /** Renders the chart. The values file is written to the given directory. */
  public static ChartAlertRules render(Path folder) throws IOException {
    var rule =
        renderPrometheusRule(
            folder,
            "{diagnosis: {runbooksUrl: %s}, metrics: {prometheusRule: {enabled: true}}}"
                .formatted(RUNBOOKS));
    return new ChartAlertRules(rule.getAdditionalProperties().get("spec"));
  }

  /** Renders the PrometheusRule for the given values, which are written to the given directory. */
  static GenericKubernetesResource renderPrometheusRule(Path folder, String values)
      throws IOException {
    var file = Files.writeString(folder.resolve("values.yaml"), values);
    return Chart.QUORATE.render("quorate", "quorate-system", file).stream()
        .filter(o -> o.getKind().equals("PrometheusRule"))
        .map(GenericKubernetesResource.class::cast)
        .findFirst()
        .orElseThrow();
  }

  /** Writes the rules as a Prometheus rule file. */
  public void write(Path file) throws IOException {
    Files.writeString(file, Serialization.asYaml(spec));
  }

  /** Returns every alert as it appears in the rule file. */
  public List<JsonNode> alerts() {
    var groups = new ObjectMapper().<JsonNode>valueToTree(spec).path("groups");
    return StreamSupport.stream(groups.spliterator(), false)
        .flatMap(group -> StreamSupport.stream(group.path("rules").spliterator(), false))
        .filter(rule -> rule.has("alert"))
        .toList();
  }
}
