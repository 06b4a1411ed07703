package dev.quorate.dashboards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.runtime.metrics.Metric;
import dev.quorate.testing.GeneratedBlock;
import dev.quorate.testing.GeneratedMark;
import dev.quorate.testing.GoldenFile;
import dev.quorate.zookeeper.fourletter.MetricNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates the chart's Grafana dashboards from their definitions, and checks that they query only
 * metrics that exist.
 */
class DashboardsTest {
  private static final Pattern VARIABLE_REFERENCE = Pattern.compile("\\$(?!__)(\\w+)");
  private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");
  private static final Pattern METRIC = Pattern.compile("quorate_\\w+");
  private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.*), \\w+\\)");

  static Stream<Dashboard> dashboards() {
    return Dashboards.all().stream();
  }

  static Stream<String> versions() {
    return KnownMetrics.versions().stream();
  }

  @Test
  void chartHasTheGeneratedDashboards() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    dashboards().forEach(d -> expected.put(d.fileName(), d.toJsonText()));
    if (Boolean.getBoolean("quorate.refresh")) {
      write(expected);
    }
    for (String file : expected.keySet()) {
      GeneratedMark.assertPresent(Dashboards.FOLDER.resolve(file));
    }
    assertThat(committedFiles())
        .as("%s is stale; run: %s", Dashboards.FOLDER, GoldenFile.refreshCommand(getClass()))
        .isEqualTo(expected);
  }

  private static void write(Map<String, String> files) throws IOException {
    Files.createDirectories(Dashboards.FOLDER);
    for (String stale : committedFiles().keySet()) {
      Files.delete(Dashboards.FOLDER.resolve(stale));
    }
    for (var file : files.entrySet()) {
      Files.writeString(Dashboards.FOLDER.resolve(file.getKey()), file.getValue());
    }
  }

  private static Map<String, String> committedFiles() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (var files = Files.list(Dashboards.FOLDER)) {
      for (Path file : files.toList()) {
        texts.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return texts;
  }

  @Test
  void monitoringPageListsEveryDashboard() throws IOException {
    var table = new StringJoiner("\n");
    table.add("| Dashboard | Content | Sections |");
    table.add("|---|---|---|");
    for (Dashboard d : Dashboards.all()) {
      var sections = d.sections().stream().map(Dashboard.Section::title).toList();
      table.add(
          "| [%s](../../%s/%s) | %s | %s |"
              .formatted(
                  d.title(),
                  Dashboards.FOLDER,
                  d.fileName(),
                  d.description(),
                  String.join("; ", sections)));
    }
    new GeneratedBlock(Path.of("docs/how-to/monitoring.md"), "dashboards")
        .assertUpToDate(table.toString(), getClass());
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void dashboardJsonHasValidIdsAndLayout(Dashboard dashboard) throws IOException {
    var json = new ObjectMapper().readTree(dashboard.toJsonText());

    assertThat(json.path("schemaVersion").asInt()).isEqualTo(Dashboard.SCHEMA_VERSION);
    assertThat(json.path("uid").asText()).isEqualTo(dashboard.uid()).hasSizeLessThan(41);
    assertThat(json.path("title").asText()).startsWith("Quorate / ");
    assertThat(json.path("panels"))
        .extracting(panel -> panel.path("id").asInt())
        .doesNotContain(0)
        .doesNotHaveDuplicates();
    assertThat(json.has("id")).as("an id belongs to one Grafana alone").isFalse();
    for (JsonNode panel : json.path("panels")) {
      assertThat(panel.at("/gridPos/x").asInt() + panel.at("/gridPos/w").asInt())
          .isLessThanOrEqualTo(24);
    }
    assertThat(Set.copyOf(json.findValuesAsText("uid")))
        .containsExactlyInAnyOrder(dashboard.uid(), "${datasource}");
  }

  @Test
  void dashboardUidsAreUnique() {
    assertThat(dashboards().map(Dashboard::uid)).doesNotHaveDuplicates().hasSize(4);
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void panelsDoNotOverlap(Dashboard dashboard) throws IOException {
    Set<String> cells = new TreeSet<>();
    for (JsonNode panel : new ObjectMapper().readTree(dashboard.toJsonText()).path("panels")) {
      var grid = panel.path("gridPos");
      for (int x = 0; x < grid.path("w").asInt(); x++) {
        for (int y = 0; y < grid.path("h").asInt(); y++) {
          String cell = grid.path("x").asInt() + x + " " + (grid.path("y").asInt() + y);
          assertThat(cells.add(cell)).as("%s at %s", panel.path("title"), cell).isTrue();
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void everyPanelSaysWhatItMeansAndWhenToInvestigate(Dashboard dashboard) {
    assertThat(dashboard.panels()).isNotEmpty();
    for (Panel panel : dashboard.panels()) {
      assertThat(panel.title()).isNotBlank();
      assertThat(panel.summary()).as(panel.title()).endsWith(".").hasSizeGreaterThan(20);
      assertThat(panel.whenToWorry()).as(panel.title()).matches("(if|immediately)\\b.*\\.");
      assertThat(panel.queries()).as(panel.title()).isNotEmpty();
      assertThat(panel.queries()).allMatch(q -> !q.name().isBlank() && !q.expression().isBlank());
    }
    for (var section : dashboard.sections()) {
      assertThat(section.panels()).extracting(Panel::title).doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void referencedDocumentationPagesExist(Dashboard dashboard) {
    PAGE.matcher(dashboard.toJsonText())
        .results()
        .map(r -> Path.of(r.group()))
        .forEach(page -> assertThat(page).exists());
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void everyUsedVariableIsDeclared(Dashboard dashboard) {
    var declared =
        Stream.concat(
                Stream.of("datasource"), dashboard.variables().stream().map(TemplateVariable::name))
            .toList();
    var used =
        Stream.concat(
                expressions(dashboard).map(PromQlExpression::text),
                dashboard.variables().stream().map(TemplateVariable::query))
            .flatMap(text -> VARIABLE_REFERENCE.matcher(text).results().map(r -> r.group(1)))
            .toList();
    assertThat(declared).containsAll(used);
  }

  @ParameterizedTest
  @MethodSource("dashboards")
  void queriesUseOnlyExistingMetrics(Dashboard dashboard) {
    for (String version : KnownMetrics.versions()) {
      var known = new TreeSet<>(KnownMetrics.ofOperator());
      known.addAll(KnownMetrics.ofMember(version));
      known.addAll(KnownMetrics.ofKubelet());
      assertThat(queriedMetrics(dashboard))
          .as("%s with ZooKeeper %s", dashboard.name(), version)
          .isNotEmpty()
          .allSatisfy(names -> assertThat(unknownMetrics(names, known)).isEmpty());
    }
  }

  /** Returns the names that are not known, and for which the query has no known alias either. */
  private static List<String> unknownMetrics(Set<String> names, Set<String> known) {
    return names.stream()
        .filter(name ->
            names.stream().noneMatch(other -> known.contains(other) && areAliases(name, other)))
        .toList();
  }

  private static boolean areAliases(String one, String other) {
    return Stream.of(List.of(one, other), List.of(other, one))
        .anyMatch(pair ->
            MemberPanels.counterNames(pair.getFirst()).contains(pair.getLast())
                || MetricNames.ofGauge(pair.getFirst()).contains(pair.getLast()));
  }

  /** Returns the metric names in each query of the dashboard. */
  private static List<Set<String>> queriedMetrics(Dashboard dashboard) {
    return Stream.concat(
            expressions(dashboard),
            dashboard.variables().stream()
                .flatMap(
                    templateVariable -> LABEL_VALUES.matcher(templateVariable.query()).results())
                .map(values -> new PromQlExpression(values.group(1))))
        .map(PromQlExpression::metricNames)
        .toList();
  }

  @Test
  void everyOperatorMetricIsOnADashboard() {
    String all = dashboards().map(Dashboard::toJsonText).collect(Collectors.joining());
    Set<String> shown =
        METRIC
            .matcher(all)
            .results()
            .map(r -> r.group().replaceAll("_bucket$", ""))
            .collect(Collectors.toSet());
    assertThat(Arrays.stream(Metric.values()).map(Metric::family)).isSubsetOf(shown);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void memberMetricsAreRecordedForEveryRole(String version) throws IOException {
    var recorded = KnownMetrics.RECORDED_METRICS.resolve(version);
    assertThat(List.of("leader.txt", "follower.txt", "observer.txt"))
        .allMatch(role -> Files.isRegularFile(recorded.resolve(role)));
    assertThat(KnownMetrics.ofMember(version)).contains("learners", "znode_count");
  }

  private static Stream<PromQlExpression> expressions(Dashboard dashboard) {
    return dashboard.panels().stream()
        .flatMap(panel -> panel.queries().stream())
        .map(panelQuery -> new PromQlExpression(panelQuery.expression()));
  }
}
