package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.testing.GeneratedBlock;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates and checks the reference table of all diagnostic rules. */
class DiagnosisPageTest {
  private static final Path PAGE = Path.of("docs/reference/diagnostic-rules.md");
  private static final String HEADER =
      "| Rule and runbook | Severity | Default threshold | Delay |\n|---|---|---|---|\n";

  @Test
  void pageHasARowForEveryRule() throws Exception {
    String table =
        DiagnosticRules.all().stream()
            .sorted(Comparator.comparing(DiagnosticRule::name))
            .map(DiagnosisPageTest::row)
            .collect(Collectors.joining("\n", HEADER, "\n"));
    new GeneratedBlock(PAGE, "rules").assertUpToDate("\n" + table + "\n", getClass());
  }

  private static String row(DiagnosticRule rule) {
    return "| [%s](../runbooks/%s.md) | %s | %s | %s |"
        .formatted(
            rule.name(),
            rule.name(),
            RuleDocumentation.severity(rule),
            RuleDocumentation.threshold(rule).orElse("none"),
            RuleDocumentation.delay(rule).orElse("none"));
  }
}
