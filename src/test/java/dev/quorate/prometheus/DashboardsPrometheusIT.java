package dev.quorate.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.dashboards.DashboardQueries;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates dashboard queries with promtool. */
class DashboardsPrometheusIT {
  private static final String ENSEMBLE =
      "{namespace=\"orders\",ensemble=\"zk\",cluster=\"production\"}";
  private static final String MEMBER = "{namespace=\"orders\",pod=\"%s\"}";
  private static final String OLD_HEAP = "{namespace=\"orders\",pod=\"%s\",pool=\"G1 Old Gen\"}";

  /** Before and after the restart, which takes half a minute. */
  private static final List<String> EVALUATION_TIMES = List.of("4m", "8m");

  private final ObjectNode test = JsonNodeFactory.instance.objectNode();
  private final ArrayNode series = test.put("interval", "15s").putArray("input_series");
  private final ArrayNode expressionTests = test.putArray("promql_expr_test");

  /** zk-0 is upgraded from ZooKeeper 3.9 to 3.10, and zk-1 stays on 3.9. */
  @Test
  void panelsShowAllMembersWhileAnUpgradeRenamesMetrics(@TempDir Path folder) throws Exception {
    addRenamedMetric("commit_count", "commit_count_total", MEMBER, "0+60x%d");
    addRenamedMetric("jvm_memory_pool_bytes_used", "jvm_memory_pool_used_bytes", OLD_HEAP, "50x%d");
    addRenamedMetric("jvm_memory_pool_bytes_max", "jvm_memory_pool_max_bytes", OLD_HEAP, "200x%d");

    expectValue("Ensemble, Committed writes", 1, MEMBER, 4);
    expectValue("Ensemble, Heap usage (old generation)", 0, OLD_HEAP, 0.25);
    assertExpectations(folder);
  }

  @Test
  void countsOfFailuresAreAbsentWhileTheOperatorIsDown(@TempDir Path folder) throws Exception {
    addSeries("quorate_cluster_ready" + ENSEMBLE, "1x20 stale");
    for (var panel :
        List.of("Overview, Without quorum", "Overview, Not ready", "Ensemble, Problems")) {
      expectSamples(panel, 0, "4m").addObject().put("labels", "{}").put("value", 0);
      expectSamples(panel, 0, "8m");
    }
    assertExpectations(folder);
  }

  @Test
  void failedScrapeDoesNotRepeatOldElections(@TempDir Path folder) throws Exception {
    addSeries("quorate_cluster_elections_total" + ENSEMBLE, "7x19 stale 7x20");
    expectSamples("Ensemble, Leader elections", 0, "6m")
        .addObject()
        .put("labels", "{}")
        .put("value", 0);
    assertExpectations(folder);
  }

  @Test
  void eventBetweenTheSamplesOfTwoBarsIsCounted(@TempDir Path folder) throws Exception {
    addSeries("quorate_cluster_elections_total" + ENSEMBLE, "7x20 8x20");
    addSeries("diff_count" + MEMBER.formatted("zk-0"), "7x20 8x20");
    for (int minute = 5; minute <= 7; minute++) {
      int events = minute == 6 ? 1 : 0;
      expectSamples("Ensemble, Leader elections", 0, minute + "m")
          .addObject()
          .put("labels", "{}")
          .put("value", events);
      expectSamples("Ensemble, Follower syncs by type", 0, minute + "m")
          .addObject()
          .put("labels", MEMBER.formatted("zk-0"))
          .put("value", events);
    }
    assertExpectations(folder);
  }

  private void assertExpectations(Path folder) throws Exception {
    var json = JsonNodeFactory.instance.objectNode().put("evaluation_interval", "15s");
    json.put("fuzzy_compare", true);
    json.putArray("tests").add(test);
    new YAMLMapper().writeValue(folder.resolve("names-test.yaml").toFile(), json);
    var result = PrometheusBinaries.provide().promtool(folder, "test", "rules", "names-test.yaml");
    assertThat(result.exitCode()).as(result.text()).isZero();
  }

  private void addRenamedMetric(String older, String newer, String labels, String values) {
    addSeries(older + labels.formatted("zk-0"), values.formatted(20) + " stale");
    addSeries(newer + labels.formatted("zk-0"), "_x22 " + values.formatted(20));
    addSeries(older + labels.formatted("zk-1"), values.formatted(44));
  }

  private void addSeries(String name, String values) {
    series.addObject().put("series", name).put("values", values);
  }

  /** Expects the same value for both members at each evaluation time. */
  private void expectValue(String panel, int queryIndex, String labels, double value) {
    for (String time : EVALUATION_TIMES) {
      var samples = expectSamples(panel, queryIndex, time);
      for (String pod : List.of("zk-0", "zk-1")) {
        samples.addObject().put("labels", labels.formatted(pod)).put("value", value);
      }
    }
  }

  /** Expects no result, except for the samples that the caller adds. */
  private ArrayNode expectSamples(String panel, int queryIndex, String time) {
    String expression =
        DashboardQueries.all("orders", "zk", "zk-0").stream()
            .filter(query -> query.name().equals(panel))
            .findFirst()
            .orElseThrow()
            .expressions()
            .get(queryIndex);
    return expressionTests
        .addObject()
        .put("expr", expression)
        .put("eval_time", time)
        .putArray("exp_samples");
  }
}
