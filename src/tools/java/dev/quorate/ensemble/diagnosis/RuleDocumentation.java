package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.diagnosis.rule.RoundingFormatter;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.rule.ThresholdMeasure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders the Markdown about a diagnostic rule: its runbook, and its cells in the rule tables. */
final class RuleDocumentation {
  /** Has one file for each rule, with the numbered steps of its runbook. */
  static final Path STEPS_DIRECTORY = Path.of("src/tools/resources/runbooks");

  private static final int SAMPLE_INTERVAL_SECONDS = 15;
  private static final int PAGE_WIDTH = 130;

  /** Matches a word, or text in backticks, which is not wrapped. */
  private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)+");

  private RuleDocumentation() {}

  static Path stepsFile(DiagnosticRule rule) {
    return STEPS_DIRECTORY.resolve(rule.name() + ".md");
  }

  /** Returns the name of the rule's Prometheus alert; empty for an informational rule. */
  static Optional<String> alertName(DiagnosticRule rule) {
    return rule.severity() == Severity.INFO
        ? Optional.empty()
        : Optional.of("Zookeeper" + rule.name());
  }

  /**
   * Whether the rule counts past failures or delays. Its problem outlasts the repair by up to ten
   * minutes, and a restart on a busy node can cause it, so it must not page.
   */
  static boolean alertsOnlyAsWarning(DiagnosticRule rule) {
    return Set.of(
            "ContainerRestarted",
            "LeaderFlapping",
            "LongPauses",
            "SlowElection",
            "SlowLogDisk",
            "UnrecoverableError")
        .contains(rule.name());
  }

  /** Returns the symptom as a sentence without a final period. */
  static String symptomSentence(DiagnosticRule rule) {
    return (rule.check().isPerMember() ? "A member " : "The ensemble ") + rule.advice().symptom();
  }

  /** Returns, for example, {@code warning; critical above 100 ms}. */
  static String severity(DiagnosticRule rule) {
    int toEscalate = rule.consecutiveSamples().toEscalate();
    return rule.severity().text().toLowerCase(Locale.ROOT)
        + rule.thresholdMeasure()
            .filter(measure -> measure.critical().isPresent())
            .map(m -> "; critical above " + formatValue(m, m.critical().getAsDouble()))
            .orElse("")
        + (toEscalate == 0 ? "" : "; critical after " + formatDuration(toEscalate));
  }

  /** Returns the measured value with its default threshold; empty if the rule has none. */
  static Optional<String> threshold(DiagnosticRule rule) {
    long minutes = rule.consecutiveSamples().window().toMinutes();
    return rule.thresholdMeasure()
        .map(measure ->
            "%s above %s%s"
                .formatted(
                    measure.description(),
                    formatValue(measure, measure.threshold()),
                    minutes == 0 || measure.description().contains("minutes")
                        ? ""
                        : ", measured over %d minutes".formatted(minutes)));
  }

  /** Returns how long a problem must last until it is reported; empty if there is no delay. */
  static Optional<String> delay(DiagnosticRule rule) {
    int toFire = rule.consecutiveSamples().toFire();
    return toFire == 1 ? Optional.empty() : Optional.of(formatDuration(toFire));
  }

  private static String formatValue(ThresholdMeasure measure, double value) {
    return (RoundingFormatter.format(value) + " " + measure.unit()).strip();
  }

  /** Formats the time from the first sample to the last. */
  private static String formatDuration(int sampleCount) {
    int seconds = (sampleCount - 1) * SAMPLE_INTERVAL_SECONDS;
    return seconds < 60 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
  }

  /** Renders the rule's page in docs/runbooks. */
  static String runbook(DiagnosticRule rule) throws IOException {
    return """
    # %s

    %s
    ## Steps

    Show the evidence and the affected pods:

    ```sh
    kubectl zk doctor <name> -n <namespace>
    ```

    %s

    ## Alert

    %s%s\
    """
        .formatted(
            rule.name(),
            wrap(MessageMarkdown.of(symptomSentence(rule)) + "."),
            Files.readString(stepsFile(rule)).strip(),
            wrap(firingConditions(rule)),
            possibleCauses(rule));
  }

  private static String firingConditions(DiagnosticRule rule) {
    if (rule.name().equals("NoQuorum")) {
      return "`ZookeeperNoQuorum`: critical. Delay: 30 s. See [which outages page](../how-to/monitoring.md#alerts).";
    }
    return alertName(rule)
            .map(alert ->
                "`%s`: %s."
                    .formatted(alert, alertsOnlyAsWarning(rule) ? "warning" : severity(rule)))
            .orElse("This rule is informational and has no alert.")
        + threshold(rule).map(" Threshold: %s."::formatted).orElse("")
        + delay(rule).map(" Delay: %s."::formatted).orElse("");
  }

  /** Renders a paragraph with the rules that can cause this one, or nothing if there are none. */
  private static String possibleCauses(DiagnosticRule rule) {
    String links =
        DiagnosticRules.all().stream()
            .filter(other -> other.consequences().contains(rule.name()))
            .map(other -> "[%1$s](%1$s.md)".formatted(other.name()))
            .collect(Collectors.joining(", "));
    return links.isEmpty() ? "" : "\n" + wrap("Possible causes: " + links + ".");
  }

  /** Breaks text into lines, each of which ends with a line break. */
  private static String wrap(String text) {
    var wrapped = new StringBuilder();
    int lineStart = 0;
    for (String word : WORD.matcher(text).results().map(MatchResult::group).toList()) {
      if (wrapped.length() - lineStart + 1 + word.length() > PAGE_WIDTH) {
        lineStart = wrapped.length() + 1;
        wrapped.append('\n');
      } else if (!wrapped.isEmpty()) {
        wrapped.append(' ');
      }
      wrapped.append(word);
    }
    return wrapped.append('\n').toString();
  }
}
