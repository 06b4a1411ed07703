package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.context.VersionTable;
import dev.quorate.ensemble.validation.context.VersionTable.ReleaseSeries;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that {@code spec.version} is a supported ZooKeeper version, and that the running members
 * can be upgraded or downgraded to it.
 */
public record VersionRules(ZooKeeperVersion version, VersionTable table, ValidationReport report) {
  private static final String FIELD = "spec.version";
  private static final Pattern VERSION_PATTERN =
      Pattern.compile("[0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{1,3}");

  public static Optional<ZooKeeperVersion> desiredVersion(ValidationInput input) {
    return Optional.of(input.spec().version())
        .filter(text -> VERSION_PATTERN.matcher(text).matches())
        .flatMap(ZooKeeperVersion::parse);
  }

  public static void check(ValidationInput input, ValidationReport report) {
    var table = input.validationTables().versions();
    var desired = desiredVersion(input);
    if (desired.isEmpty()) {
      report.reject(
          FIELD,
          MessageValues.quote(input.spec().version()) + " is not a valid ZooKeeper version",
          "use a full version such as " + table.fallback());
    } else {
      new VersionRules(desired.get(), table, report).checkSupported(input);
    }
  }

  private void checkSupported(ValidationInput input) {
    String blockReason = table.blocked().get(version);
    if (blockReason != null) {
      report.reject(FIELD, version + " " + blockReason, "use " + table.fallback());
    }
    var series = table.findSeries(version);
    if (series.isEmpty()) {
      report.reject(
          FIELD,
          "this operator supports ZooKeeper %s, not %s"
              .formatted(table.seriesNames(), version.releaseSeries()),
          "use " + table.fallback() + ", or an operator release that supports this version");
      return;
    }
    // An upgrade starts from the oldest running version, and a downgrade from the newest.
    var origin =
        input.runningVersion().filter(v -> v.compareTo(version) <= 0).or(input::lastRunningVersion);
    checkMinimumVersion(series.get().minimum(), origin);
    origin.ifPresent(from -> checkUpgradePath(from, series.get()));
    checkTestedAndAdvisories(series.get().newest(), input.spec().config());
  }

  /**
   * A new ensemble must have at least the minimum version. An ensemble that already runs an older
   * version gets only a warning.
   */
  private void checkMinimumVersion(ZooKeeperVersion minimum, Optional<ZooKeeperVersion> running) {
    if (version.compareTo(minimum) >= 0) {
      return;
    }
    String tooOld = version + " is older than " + minimum;
    if (running.equals(Optional.of(version))) {
      report.warn(
          FIELD,
          tooOld + ", the minimum version for new ensembles; upgrade to " + table.fallback());
    } else {
      report.reject(FIELD, tooOld + " and can lose transactions", "use " + table.fallback());
    }
  }

  private void checkUpgradePath(ZooKeeperVersion from, ReleaseSeries series) {
    if (version.releaseSeries().equals(from.releaseSeries())) {
      return;
    }
    if (version.compareTo(from) < 0) {
      checkDowngrade(from, series);
    } else if (series.upgradeAfter() != null
        && !series.upgradeAfter().equals(from.releaseSeries())) {
      report.reject(
          FIELD,
          ("members run %s, and an upgrade to %s skips a minor version, which ZooKeeper"
                  + " does not support")
              .formatted(from, version),
          "upgrade to %s first, and to %s after that rolling restart has finished"
              .formatted(table.recommendedVersion(series.upgradeAfter()), version));
    }
  }

  private void checkDowngrade(ZooKeeperVersion from, ReleaseSeries series) {
    if (series.downgradeFrom().contains(from.releaseSeries())) {
      report.warn(
          FIELD,
          ("this is a downgrade from %s to %s, and ZooKeeper does not guarantee that %s"
                  + " can read data written by newer features; make sure that you have a backup")
              .formatted(from, version, version.releaseSeries()));
    } else {
      report.reject(
          FIELD,
          "members run %s, and a downgrade to %s skips a minor version".formatted(from, version),
          "downgrade one minor version at a time, or keep " + from);
    }
  }

  private void checkTestedAndAdvisories(ZooKeeperVersion newest, Map<String, String> config) {
    if (version.compareTo(newest) > 0) {
      report.warn(
          FIELD,
          ("%s is newer than %s, the newest version that this operator was tested with;"
                  + " test it before you use it in production")
              .formatted(version, newest));
    }
    var advisories = table.openAdvisories(version, config);
    var defects = OpenAdvisory.warningsByVersion(advisories).getOrDefault(version, List.of());
    if (!defects.isEmpty()) {
      report.warn(
          FIELD,
          "%s has known bugs or vulnerabilities: %s. Upgrade to %s when you can"
              .formatted(version, String.join("; ", defects), table.fallback()));
    }
  }
}
