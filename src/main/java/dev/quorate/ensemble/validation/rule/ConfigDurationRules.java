package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates {@code spec.config} durations with a unit, such as {@code 30m}. Newer ZooKeeper
 * versions accept them in addition to a plain number of hours.
 */
public final class ConfigDurationRules {
  public static final Pattern DURATION = Pattern.compile("([0-9]{1,9})(ms|[smhd])");
  private static final Map<String, Long> MILLIS_PER_UNIT =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

  private ConfigDurationRules() {}

  /** Returns whether the key supports a unit and its value has one. */
  static boolean hasUnit(ValidationInput input, String key) {
    String value = input.spec().config().get(key);
    return input.configKeys().withUnit().containsKey(key)
        && value != null
        && DURATION.matcher(value).matches();
  }

  /** An older server does not start if the value has a unit. */
  public static void checkUnitSupported(ValidationInput input, ValidationReport report) {
    var firstVersions = input.configKeys().withUnit();
    firstVersions.forEach((key, since) -> {
      if (hasUnit(input, key) && !isVersionAtLeast(input, since)) {
        report.reject(
            ConfigKeyRules.fieldPath(key),
            "%s has a unit, which requires ZooKeeper %s or later"
                .formatted(MessageValues.quote(input.spec().config().get(key)), since),
            "use a number of hours without a unit, such as 1");
      }
    });
  }

  /**
   * Versions that support units store the duration as 32-bit milliseconds, and a value that
   * overflows means "never".
   */
  public static void checkNoOverflow(ValidationInput input, ValidationReport report) {
    var firstVersions = input.configKeys().withUnit();
    firstVersions.forEach((key, since) -> {
      String value = input.spec().config().get(key);
      if (value != null
          && isVersionAtLeast(input, since)
          && toMillis(value).filter(millis -> millis > Integer.MAX_VALUE).isPresent()) {
        report.reject(
            ConfigKeyRules.fieldPath(key),
            MessageValues.quote(value)
                + " overflows ZooKeeper's 32-bit timer, which would disable the task",
            "use at most %d hours".formatted(Integer.MAX_VALUE / MILLIS_PER_UNIT.get("h")));
      }
    });
  }

  private static Optional<Long> toMillis(String value) {
    var time = DURATION.matcher(value);
    return time.matches()
        ? Optional.of(Long.parseLong(time.group(1)) * MILLIS_PER_UNIT.get(time.group(2)))
        : ConfigIntegers.parse(value).map(hours -> hours * MILLIS_PER_UNIT.get("h"));
  }

  private static boolean isVersionAtLeast(ValidationInput input, ZooKeeperVersion since) {
    return VersionRules.desiredVersion(input)
        .filter(version -> version.compareTo(since) >= 0)
        .isPresent();
  }
}
