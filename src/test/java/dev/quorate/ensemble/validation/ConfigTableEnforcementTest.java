package dev.quorate.ensemble.validation;

import static dev.quorate.ensemble.validation.ValidationFixture.validEnsemble;
import static dev.quorate.ensemble.validation.ValidationFixture.violations;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.ensemble.validation.rule.ConfigValueRules;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the operator enforces every entry of config-keys.yaml. The CRD declares only a few
 * keys, so the operator can receive any JSON value for the others.
 */
class ConfigTableEnforcementTest {
  private final ConfigKeys keys = ValidationTables.fromClasspath().configKeys();

  @Test
  void everyForbiddenKeyIsRejectedWithTheReasonOfItsGroup() {
    for (var group : keys.refused()) {
      Stream.of(
              group.keys().stream(),
              group.often().stream(),
              group.prefixes().stream().map(prefix -> prefix + "x"))
          .flatMap(names -> names)
          .forEach(key ->
              assertRejected(
                  key, List.of("text", "1", "true"), group.reason() + "; " + group.remedy()));
    }
  }

  @Test
  void everyIntegerKeyRejectsOtherTypesAndValuesOutOfBounds() {
    keys.integers()
        .forEach((key, bounds) -> {
          long below = bounds.min() - 1;
          long above = bounds.max() + 1;
          assertRejected(
              key,
              List.of(
                  "" + below,
                  "'" + below + "'",
                  "" + above,
                  "'" + above + "'",
                  "'0x%x'".formatted(above),
                  "1.5",
                  "1.0e+300",
                  "true",
                  "many",
                  "''"),
              "use an integer from %d to %d".formatted(bounds.min(), bounds.max()));
        });
  }

  @Test
  void everyOtherKeyRejectsValuesOfAnotherType() {
    keys.booleans().forEach(key -> assertRejected(key, List.of("1", "'yes'"), "is not a boolean"));
    keys.fractions()
        .forEach(key -> assertRejected(key, List.of("half", "'0,5'", "true"), "is not a number"));
    keys.texts()
        .forEach(key ->
            assertRejected(
                key, List.of("''", "' x'", "\"a\\nb\"", "x".repeat(1025)), "printable ASCII"));
    keys.choices()
        .forEach((key, values) ->
            assertRejected(key, List.of("other", "1"), ConfigValueRules.choiceRemedy(values)));
    keys.wordLists()
        .forEach((key, words) ->
            assertRejected(key, List.of("wchp", "1"), ConfigKeys.wordListViolation(words)));
  }

  @Test
  void everyForbiddenValueIsRejectedWithAndWithoutQuotes() {
    for (var forbidden : keys.refusedValues()) {
      for (String value : forbidden.values()) {
        assertRejected(
            forbidden.key(),
            List.of("'" + value + "'", value.equals("no") ? "false" : value),
            forbidden.reason() + "; " + forbidden.remedy());
      }
    }
  }

  @Test
  void everyConditionalMinimumIsEnforced() {
    for (var minimum : keys.usedWith()) {
      String enabled = keys.booleans().contains(minimum.with()) ? "true" : "10";
      assertRejected(
          minimum.key(),
          List.of("%d, %s: %s".formatted(minimum.min() - 1, minimum.with(), enabled)),
          "at least %d, or remove %s".formatted(minimum.min(), minimum.with()));
    }
  }

  @Test
  void timingRulesThatOnlyTheOperatorHasAreEnforced() {
    assertRejected(
        "connectToLearnerMasterLimit", List.of("2000000", "'2000000'"), "number of ticks");
    assertRejected(
        "flushDelay", List.of("30000", "10000, maxWriteQueuePollTime: 10000"), "syncLimit");
  }

  @Test
  void listsAndObjectsAreReportedForEveryKey() {
    Stream.concat(keys.knownKeys().stream(), Stream.of("admin.serverPort", "unknown"))
        .forEach(key -> assertRejected(key, List.of("[1]", "[]", "{a: 1}", "{}"), " is not "));
  }

  /** The API server prunes a null only if the CRD declares the key. */
  @Test
  void nullMeansUnsetForEveryKey() {
    var unset = validEnsemble("config: {}" + ValidationFixture.STORAGE);

    Stream.concat(keys.knownKeys().stream(), Stream.of("admin.serverPort"))
        .forEach(key -> assertThat(validEnsemble(spec(key, "null"))).isEqualTo(unset));
  }

  private void assertRejected(String key, List<String> values, String message) {
    for (String value : values) {
      if (isAlwaysRedundant(key, value.replace("'", ""))) {
        continue;
      }
      assertThat(violations(spec(key, value)))
          .as("%s: %s", key, value)
          .filteredOn(violation -> isAbout(violation, key))
          .anySatisfy(violation -> assertThat(violation.message()).contains(message));
    }
  }

  /** {@link RedundantSettingsTest} covers these values. */
  private boolean isAlwaysRedundant(String key, String value) {
    return (key.startsWith("zookeeper.")
            && keys.defaultsOf(key.replace("zookeeper.", "")).contains(value))
        || keys.equivalents().stream()
            .anyMatch(group -> group.when() == null && group.matches(key, value));
  }

  /** Messages truncate long field paths. */
  private static boolean isAbout(Violation violation, String key) {
    String path = "spec.config." + key;
    return violation.field().endsWith("…")
        ? path.startsWith(violation.field().replace("…", ""))
        : path.equals(violation.field());
  }

  private static String spec(String key, String value) {
    return "config: {%s: %s}".formatted(key, value) + ValidationFixture.STORAGE;
  }
}
