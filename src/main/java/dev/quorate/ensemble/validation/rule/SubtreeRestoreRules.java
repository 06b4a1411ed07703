package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperRestoreSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Timestamps;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Validates the path and the target time of a ZookeeperRestore, for the operator and the CLI. */
public final class SubtreeRestoreRules {
  private SubtreeRestoreRules() {}

  /**
   * Removes surrounding spaces and repeated or trailing slashes, and adds a missing first slash.
   */
  public static String normalizePath(String path) {
    return ("/" + path.strip()).replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
  }

  /**
   * Returns why a path cannot be used.
   *
   * @param isRestored false if only the changes of the path are listed
   */
  public static Optional<Violation> checkPath(String field, String text, boolean isRestored) {
    var path = normalizePath(Objects.requireNonNullElse(text, ""));
    if (path.chars().anyMatch(Character::isISOControl) || path.matches(".*/\\.\\.?(/.*)?")) {
      return Optional.of(
          new Violation(
              field,
              MessageValues.quote(text) + " is not a valid znode path",
              "use an absolute path such as /shop/orders"));
    }
    return isRestored && path.matches("/|/zookeeper(/.*)?")
        ? Optional.of(
            new Violation(
                field,
                path
                    + " cannot be restored as a subtree, because it contains ZooKeeper's own znodes",
                "use the path of one application, or restore the whole ensemble"))
        : Optional.empty();
  }

  /** Returns why a target time cannot be used. */
  public static Optional<Violation> checkTime(String field, String text, Instant now) {
    var given = Objects.requireNonNullElse(text, "");
    var time = Timestamps.parse(given);
    if (time.isEmpty()) {
      return Optional.of(
          new Violation(
              field,
              MessageValues.quote(given) + " is not a timestamp with a time zone",
              "use a value such as 2026-12-20T09:14:00Z or 2026-12-20T10:14:00+01:00"));
    }
    return time.filter(now::isBefore)
        .map(future ->
            new Violation(field, future + " is in the future", "check the time and its time zone"));
  }

  /** Whether the restore changes znodes, unlike a dry run, a report or a check. */
  public static boolean writesZnodes(ZookeeperRestoreSpec spec) {
    return spec.mode() != RestoreMode.REPORT
        && spec.mode() != RestoreMode.CHECK
        && !Boolean.TRUE.equals(spec.dryRun());
  }
}
