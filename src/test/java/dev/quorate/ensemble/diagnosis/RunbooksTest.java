package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.model.Reason;
import dev.quorate.testing.GeneratedBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates and checks the runbooks to which problems and alerts link. */
class RunbooksTest {
  private static final Path FOLDER = Path.of("docs/runbooks");
  private static final String INDEX = "README.md";
  private static final Path FIXED_ALERTS = Path.of("helm/quorate/files/alerts.yaml");
  private static final Pattern NUMBERED_STEPS = Pattern.compile("(?ms)^1\\. .*^2\\. ");

  /** The runbooks of alerts that have no diagnostic rule. */
  private static final Set<String> HAND_WRITTEN =
      Set.of(
          "QuorateDown.md",
          "QuorateStranded.md",
          "ZookeeperBackupOverdue.md",
          "ZookeeperBlocked.md",
          "ZookeeperCertificateExpiring.md",
          "ZookeeperLogNotStored.md",
          "ZookeeperRestoreCheckFailing.md");

  /**
   * A page's path must not change, because the status, events and alerts of released versions refer
   * to it.
   */
  @Test
  void everyRuleHasAnUpToDateRunbook() throws Exception {
    Map<String, String> expected = new TreeMap<>();
    for (DiagnosticRule rule : DiagnosticRules.all()) {
      expected.put(
          FOLDER.relativize(Path.of(rule.runbookPath())).toString(),
          RuleDocumentation.runbook(rule));
    }
    if (Boolean.getBoolean("quorate.refresh")) {
      write(expected);
    }
    assertThat(generatedPages())
        .as(
            "docs/runbooks is stale; run: ./mvnw -q test -Dtest=%s -Dquorate.refresh=true -Dcheckstyle.skip",
            getClass().getSimpleName())
        .isEqualTo(expected);
  }

  @Test
  void everyFixedAlertHasARunbook() throws Exception {
    String alerts = Files.readString(FIXED_ALERTS);
    assertThat(HAND_WRITTEN).allMatch(page -> alerts.contains("runbook_url: " + page + "\n"));
    assertThat(alerts.lines().filter(line -> line.contains("runbook_url:")))
        .hasSize(HAND_WRITTEN.size());
    for (String page : HAND_WRITTEN) {
      assertThat(Files.readString(FOLDER.resolve(page)))
          .startsWith("# " + page.replace(".md", "\n"))
          .containsSubsequence(
              "## Meaning",
              "## Impact",
              "## When the alert fires",
              "## Steps",
              "## Related problems");
      assertThat(section(page, "Steps")).as(page).containsPattern(NUMBERED_STEPS);
    }
  }

  @Test
  void everyRuleHasNumberedSteps() {
    assertThat(DiagnosticRules.all())
        .extracting(RuleDocumentation::stepsFile)
        .allSatisfy(file -> assertThat(file).content().containsPattern(NUMBERED_STEPS));
  }

  @Test
  void indexListsEveryAlert() throws Exception {
    Map<String, String> rows = new TreeMap<>();
    for (JsonNode alert : new YAMLMapper().readTree(FIXED_ALERTS.toFile())) {
      String name = alert.path("alert").asText();
      String page = alert.at("/annotations/runbook_url").asText();
      String firstLine = section(page, "Meaning").lines().findFirst().orElseThrow();
      rows.put(name, indexRow(name, page, alert.at("/labels/severity").asText(), firstLine));
    }
    for (DiagnosticRule rule : DiagnosticRules.all()) {
      RuleDocumentation.alertName(rule).ifPresent(name -> rows.put(name, indexRow(name, rule)));
    }
    String table =
        "| Alert | Severity | Meaning |\n|---|---|---|\n" + String.join("", rows.values());
    new GeneratedBlock(FOLDER.resolve(INDEX), "alerts")
        .assertUpToDate("\n" + table + "\n", getClass());
  }

  private static String indexRow(String alert, DiagnosticRule rule) {
    String meaning = MessageMarkdown.of(RuleDocumentation.symptomSentence(rule)) + ".";
    return indexRow(alert, rule.name() + ".md", RuleDocumentation.severity(rule), meaning);
  }

  private static String indexRow(String alert, String page, String severity, String meaning) {
    return "| [%s](%s) | %s | %s |\n".formatted(alert, page, severity, meaning);
  }

  /** Returns the text below a heading of a runbook, up to the next heading. */
  private static String section(String page, String title) throws IOException {
    var section =
        Pattern.compile("(?s)\n## " + title + "\n\n(.*?)\n## ")
            .matcher(Files.readString(FOLDER.resolve(page)));
    assertThat(section.find()).as("%s has the section %s", page, title).isTrue();
    return section.group(1);
  }

  @Test
  void everyStepsFileBelongsToARule() throws Exception {
    try (var files = Files.list(RuleDocumentation.STEPS_DIRECTORY)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .isSubsetOf(DiagnosticRules.all().stream().map(rule -> rule.name() + ".md").toList());
    }
  }

  @Test
  void reasonsExcludedFromTheBlockedAlertExist() throws Exception {
    String alerts = Files.readString(FIXED_ALERTS);
    var excludedReasons = Pattern.compile("reason!~\"([^\"]+)\"").matcher(alerts);
    assertThat(excludedReasons.find()).isTrue();
    assertThat(Arrays.stream(Reason.values()).map(Reason::text))
        .contains(excludedReasons.group(1).split("\\|"));
  }

  private static void write(Map<String, String> pages) throws IOException {
    Files.createDirectories(FOLDER);
    for (String stale : generatedPages().keySet()) {
      Files.delete(FOLDER.resolve(stale));
    }
    for (var page : pages.entrySet()) {
      Files.writeString(FOLDER.resolve(page.getKey()), page.getValue());
    }
  }

  private static Map<String, String> generatedPages() throws IOException {
    Map<String, String> pages = new TreeMap<>();
    try (var files = Files.list(FOLDER)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (!HAND_WRITTEN.contains(name) && !name.equals(INDEX)) {
          pages.put(name, Files.readString(file));
        }
      }
    }
    return pages;
  }
}
