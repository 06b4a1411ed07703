package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Map;

/**
 * Rejects numbers outside the range that their field declares with {@link Min} and {@link Max}. The
 * CRD has the same ranges, but the installed CRD may differ from the operator's.
 */
public final class NumberRangeRule {
  private static final Map<String, String> REMEDIES =
      Map.of(
          "spec.replicas",
              "use 1, 3, 5, 7 or 9 voters, and add spec.observers for more read capacity",
          "spec.firstServerId", OriginRules.RUN_ADOPT_CHECK,
          "spec.adopt.tlsClientPort", SaslRules.TLS_PORT_REMEDY);

  private NumberRangeRule() {}

  public static void check(ValidationInput input, ValidationReport report) {
    checkSection("spec", input.spec(), report);
  }

  private static void checkSection(String path, Record section, ValidationReport report) {
    for (var component : section.getClass().getRecordComponents()) {
      String field = path + "." + component.getName();
      switch (read(component, section)) {
        case Record nested -> checkSection(field, nested, report);
        case Integer number -> checkNumber(field, number, component.getAccessor(), report);
        case null, default -> {}
      }
    }
  }

  private static void checkNumber(
      String field, int number, Method accessor, ValidationReport report) {
    var min = accessor.getAnnotation(Min.class);
    var max = accessor.getAnnotation(Max.class);
    long lowest = min == null ? Integer.MIN_VALUE : (long) min.value();
    long highest = max == null ? Integer.MAX_VALUE : (long) max.value();
    if (number < lowest || number > highest) {
      report.reject(
          field,
          "%s is not between %s and %s".formatted(number, lowest, highest),
          REMEDIES.getOrDefault(field, "use a value in this range"));
    }
  }

  private static Object read(RecordComponent component, Record section) {
    try {
      return component.getAccessor().invoke(section);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the records of the API are public", e);
    }
  }
}
