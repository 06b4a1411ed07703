package dev.quorate.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.artifacts.ChartAlertRules;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.prometheus.PrometheusBinaries.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the shipped alerts with promtool: when each fires, when it does not, and its annotations.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertsPrometheusIT {
  private static final Path HAND_WRITTEN_TESTS =
      Path.of("src/test/resources/prometheus/operator-test.yaml");

  private static final Path OUTAGE_TESTS = HAND_WRITTEN_TESTS.resolveSibling("outage-test.yaml");

  private Path folder;
  private PrometheusBinaries programs;
  private ChartAlertRules rules;
  private Path generated;

  @BeforeAll
  void writeRulesAndTests(@TempDir Path temporary) throws IOException {
    folder = temporary;
    programs = PrometheusBinaries.provide();
    rules = ChartAlertRules.render(folder);
    rules.write(folder.resolve("rules.yaml"));
    generated = folder.resolve("problems-test.yaml");
    PromtoolTestGenerator.of(rules).write(generated);
    Files.copy(OUTAGE_TESTS, folder.resolve(OUTAGE_TESTS.getFileName()));
    Files.copy(HAND_WRITTEN_TESTS, folder.resolve(HAND_WRITTEN_TESTS.getFileName()));
  }

  @Test
  void promtoolAcceptsTheRules() throws Exception {
    assertSucceeded(promtool("check", "rules", "--lint=all", "--lint-fatal", "rules.yaml"));
  }

  @Test
  void problemAlertsFireWhileTheProblemIsReported() throws Exception {
    assertThat(
            PromtoolTestGenerator.of(rules).alerts().stream()
                .map(AlertsPrometheusIT::name)
                .distinct())
        .hasSize(
            (int)
                DiagnosticRules.all().stream()
                    .filter(r -> r.severity() != Severity.INFO && !r.name().equals("NoQuorum"))
                    .count());
    assertSucceeded(promtool("test", "rules", generated.toString()));
  }

  @Test
  void delayedAlertsFireOnlyAfterTheirDuration() throws Exception {
    assertSucceeded(promtool("test", "rules", HAND_WRITTEN_TESTS.getFileName().toString()));
  }

  @Test
  void onlyUnplannedOutagesPage() throws Exception {
    assertSucceeded(promtool("test", "rules", OUTAGE_TESTS.getFileName().toString()));
  }

  @Test
  void everyAlertHasATest() throws IOException {
    Set<String> tested = new TreeSet<>(alertsExpectedToFire(generated));
    tested.addAll(alertsExpectedToFire(OUTAGE_TESTS));
    tested.addAll(alertsExpectedToFire(HAND_WRITTEN_TESTS));
    assertThat(rules.alerts().stream().map(AlertsPrometheusIT::name).distinct())
        .hasSizeGreaterThan(40)
        .containsExactlyInAnyOrderElementsOf(tested);
  }

  @Test
  void promtoolFailsOnAWrongExpectation() throws Exception {
    var other = folder.resolve("wrong-test.yaml");
    Files.writeString(
        other, Files.readString(HAND_WRITTEN_TESTS).replace("eval_time: 9m,", "eval_time: 10m,"));
    var result = promtool("test", "rules", other.toString());
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.text()).contains("alertname: QuorateDown, time: 10m");
  }

  private static String name(JsonNode alert) {
    return alert.path("alert").asText();
  }

  private static Set<String> alertsExpectedToFire(Path file) throws IOException {
    Set<String> names = new TreeSet<>();
    for (JsonNode test : new YAMLMapper().readTree(file.toFile()).path("tests")) {
      for (JsonNode expectation : test.path("alert_rule_test")) {
        if (!expectation.path("exp_alerts").isEmpty()) {
          names.add(expectation.path("alertname").asText());
        }
      }
    }
    return names;
  }

  private static void assertSucceeded(Result result) {
    assertThat(result.exitCode()).as(result.text()).isZero();
  }

  private Result promtool(String... arguments) throws IOException, InterruptedException {
    return programs.promtool(folder, arguments);
  }
}
