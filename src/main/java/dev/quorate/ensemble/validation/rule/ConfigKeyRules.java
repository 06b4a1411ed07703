package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.Reason;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that the keys of {@code spec.config} are well-formed, known to ZooKeeper, and not reserved
 * for the operator.
 */
public final class ConfigKeyRules {
  static final int MAX_KEYS = 100;
  static final int MAX_VALUE_LENGTH = 1024;
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,126}");
  private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");
  private static final int SUGGESTION_DISTANCE = 3;

  private ConfigKeyRules() {}

  public static String fieldPath(String key) {
    return "spec.config." + MessageValues.pathSegment(key);
  }

  public static void checkKeyCount(ValidationInput input, ValidationReport report) {
    int keys = input.spec().config().size();
    if (keys > MAX_KEYS) {
      report.reject("spec.config", "has " + keys + " keys", "use at most " + MAX_KEYS + " keys");
    }
  }

  public static void checkSyntax(ValidationInput input, ValidationReport report) {
    for (Map.Entry<String, String> entry : input.spec().config().entrySet()) {
      if (!KEY.matcher(entry.getKey()).matches()) {
        report.reject(
            fieldPath(entry.getKey()),
            "is not a valid zoo.cfg key",
            "use at most 127 letters, digits and . _ - and start with a letter or digit");
      }
      String value = entry.getValue();
      if (value.length() > MAX_VALUE_LENGTH || !VALUE.matcher(value).matches()) {
        report.reject(
            fieldPath(entry.getKey()),
            "the value must be 1 to 1024 printable ASCII characters without leading or"
                + " trailing spaces",
            "correct the value or remove the key");
      }
    }
  }

  public static void checkForbiddenKeys(ValidationInput input, ValidationReport report) {
    for (String key : input.spec().config().keySet()) {
      input
          .configKeys()
          .findForbidden(key)
          .ifPresent(
              forbidden -> report.reject(fieldPath(key), forbidden.reason(), forbidden.remedy()));
    }
  }

  /** An unknown key is usually a typo. It causes a warning and is not written to zoo.cfg. */
  public static void checkUnknownKeys(ValidationInput input, ValidationReport report) {
    for (String key : input.spec().config().keySet()) {
      if (isUnknown(key, input.configKeys())) {
        report.warn(
            Reason.UNKNOWN_CONFIG,
            fieldPath(key),
            "is not a known ZooKeeper setting, so it is not written to zoo.cfg"
                + suggestion(key, input.configKeys())
                    .map(known -> "; did you mean " + known + "?")
                    .orElse("; check the spelling, or remove the key"));
      }
    }
  }

  public static boolean isUnknown(String key, ConfigKeys keys) {
    return !keys.isKnown(key) && keys.findForbidden(key).isEmpty() && KEY.matcher(key).matches();
  }

  private static Optional<String> suggestion(String key, ConfigKeys keys) {
    if (keys.misnamed().containsKey(key)) {
      return Optional.of(keys.misnamed().get(key));
    }
    return keys.knownKeys().stream()
        .filter(known -> editDistance(key, known) < SUGGESTION_DISTANCE)
        .min(Comparator.comparingInt(known -> editDistance(key, known)));
  }

  /** Returns the case-insensitive Levenshtein distance. */
  private static int editDistance(String one, String other) {
    String a = one.toLowerCase(Locale.ROOT);
    String b = other.toLowerCase(Locale.ROOT);
    int[] previousRow = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      previousRow[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] row = new int[b.length() + 1];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = previousRow[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, Math.min(previousRow[j], row[j - 1]) + 1);
      }
      previousRow = row;
    }
    return previousRow[b.length()];
  }
}
