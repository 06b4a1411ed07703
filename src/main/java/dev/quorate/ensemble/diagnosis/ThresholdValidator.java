package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.diagnosis.rule.RoundingFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Validates user-defined thresholds of diagnostic rules. Each key must name a rule that has a
 * threshold, and each value must be in that rule's range.
 */
public final class ThresholdValidator {
  private ThresholdValidator() {}

  /**
   * A violation in one threshold.
   *
   * @param field the path of the field, as the user writes it
   * @param reason what is wrong with it
   * @param remedy what to write instead
   */
  public record InvalidThreshold(String field, String reason, String remedy) {
    public String message() {
      return field + ": " + reason + "; " + remedy;
    }
  }

  /**
   * Returns the violations, sorted by rule name. The list is empty if all thresholds are valid.
   *
   * @param field the path of the map, for example {@code spec.diagnosis.thresholds}
   */
  public static List<InvalidThreshold> validate(String field, Map<String, Double> thresholds) {
    List<InvalidThreshold> violations = new ArrayList<>();
    new TreeMap<>(thresholds)
        .forEach((name, value) ->
            validateOne(field + "." + name, name, value).ifPresent(violations::add));
    return List.copyOf(violations);
  }

  private static Optional<InvalidThreshold> validateOne(String field, String name, Double value) {
    var rule = DiagnosticRules.findByName(name);
    if (rule.isEmpty()) {
      return Optional.of(
          new InvalidThreshold(field, "no diagnostic rule has this name", suggestRuleName(name)));
    }
    var thresholdMeasure = rule.get().thresholdMeasure();
    if (thresholdMeasure.isEmpty()) {
      return Optional.of(
          new InvalidThreshold(
              field,
              "this rule has no threshold",
              "remove the entry; " + listRulesWithThreshold()));
    }
    double maximum = thresholdMeasure.get().maximum();
    if (value != null && Double.isFinite(value) && value >= 0 && value < maximum) {
      return Optional.empty();
    }
    var upperBound =
        Double.isInfinite(maximum) ? "" : " and less than " + RoundingFormatter.format(maximum);
    var example = RoundingFormatter.format(thresholdMeasure.get().threshold());
    return Optional.of(
        new InvalidThreshold(
            field,
            "%s is not a valid threshold".formatted(value),
            "use a number of at least 0%s, for example %s".formatted(upperBound, example)));
  }

  private static String suggestRuleName(String name) {
    return DiagnosticRules.all().stream()
        .filter(rule -> rule.id().equalsIgnoreCase(name) || rule.name().equalsIgnoreCase(name))
        .findFirst()
        .map(rule -> "use " + rule.name())
        .orElse(listRulesWithThreshold());
  }

  private static String listRulesWithThreshold() {
    return "rules with a threshold are "
        + DiagnosticRules.all().stream()
            .filter(rule -> rule.thresholdMeasure().isPresent())
            .map(DiagnosticRule::name)
            .sorted()
            .collect(Collectors.joining(", "));
  }
}
