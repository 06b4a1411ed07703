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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the shipped alerts with promtool: when each fires, when it does not, and its annotations.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertsPrometheusIT {
  private static final Path HAND_WRITTEN_TESTS =
      Path.of("src/test/resources/prometheus/operator-test.yaml");

  private static final Path OUTAGE_TESTS = HAND_WRITTEN_TESTS.resolveSibling("outage-test.yaml");

  private static final String ALL = ".";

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
    assertTestsPass(generated, ScrapeSetup.SHIPPED, ALL);
  }

  @Test
  void delayedAlertsFireOnlyAfterTheirDuration() throws Exception {
    assertTestsPass(HAND_WRITTEN_TESTS, ScrapeSetup.SHIPPED, ALL);
  }

  @Test
  void onlyUnplannedOutagesPage() throws Exception {
    assertTestsPass(OUTAGE_TESTS, ScrapeSetup.SHIPPED, ALL);
  }

  /** To stay quick, this leaves out the tests that only repeat an expression. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SHIPPED")
  void alertsWorkWithTheLabelsOfOtherSetups(ScrapeSetup setup) throws Exception {
    assertTestsPass(generated, setup, "LaggingMember");
    assertTestsPass(HAND_WRITTEN_TESTS, setup, ALL);
    assertTestsPass(
        OUTAGE_TESTS,
        setup,
        "failover",
        "unknown quorum",
        "was stopped",
        "elected again",
        "healthy ensembles");
  }

  @Test
  void changingLabelsNeitherPageNorHideAnOutage() throws Exception {
    assertTestsPass(
        OUTAGE_TESTS.resolveSibling("upgrade-test.yaml"),
        ScrapeSetup.MEMBERS_WITHOUT_ENSEMBLE,
        ALL);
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

  /** Runs the tests whose names match one of the patterns. */
  private void assertTestsPass(Path tests, ScrapeSetup setup, String... names) throws Exception {
    assertThat(names)
        .allSatisfy(name -> assertThat(tests).content().containsPattern("- name: .*" + name));
    var rewritten = folder.resolve(setup + "-" + tests.getFileName());
    Files.writeString(rewritten, setup.rewrite(Files.readString(tests)));
    assertSucceeded(
        promtool("test", "rules", "--run", String.join("|", names), rewritten.toString()));
  }

  private static void assertSucceeded(Result result) {
    assertThat(result.exitCode()).as(result.text()).isZero();
  }

  private Result promtool(String... arguments) throws IOException, InterruptedException {
    return programs.promtool(folder, arguments);
  }
}
