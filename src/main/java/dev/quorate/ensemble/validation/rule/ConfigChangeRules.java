package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.StorageType;
import dev.quorate.ensemble.validation.context.AppliedConfig.Settings;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.RecordLimit;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rejects changes of {@code spec.config} after which a member cannot read its own files or work
 * with the members that have not restarted yet. A value that a pod or a pod template already has is
 * never rejected, so an ensemble can keep its settings and can undo an unfinished change.
 */
public final class ConfigChangeRules {
  private static final String DIGEST = "digest.enabled";
  private static final String LAST_ZXID = "serializeLastProcessedZxid.enabled";
  private static final String CLOSE_SESSION = "closeSessionTxn.enabled";
  private static final String LOCAL_SESSIONS = "localSessionsEnabled";
  private static final String TTL = "extendedTypesEnabled";
  private static final String OLD_TTL = "emulate353TTLNodes";
  private static final String TICK = "tickTime";
  private static final long DEFAULT_TICK = 2000;
  private static final long DEFAULT_SYNC_LIMIT = 5;

  private ConfigChangeRules() {}

  /**
   * The first section after the tree in a snapshot. Sections have no tags, so a server that expects
   * one kind fails on the other. It tolerates a missing section, and ignores one at the end.
   */
  private enum Trailer {
    DIGEST,
    LAST_ZXID,
    NONE
  }

  private static Trailer trailer(Settings settings) {
    if (settings.isEnabled(DIGEST, true)) {
      return Trailer.DIGEST;
    }
    boolean supportsLastZxid = settings.version().compareTo(new ZooKeeperVersion(3, 9, 0)) >= 0;
    return supportsLastZxid && settings.isEnabled(LAST_ZXID, true)
        ? Trailer.LAST_ZXID
        : Trailer.NONE;
  }

  /**
   * A member that writes no trailer may still have an older snapshot with either kind of trailer.
   */
  public static void checkSnapshotsStayReadable(ValidationInput input, ValidationReport report) {
    var desired = desiredSettings(input).map(ConfigChangeRules::trailer).orElse(Trailer.NONE);
    var applied = replacedValues(input, ConfigChangeRules::trailer);
    if (applied.isEmpty() || !hasPersistentStorage(input)) {
      return;
    }
    String field = ConfigKeyRules.fieldPath(DIGEST);
    if (desired == Trailer.LAST_ZXID) {
      report.reject(
          field,
          "with false, ZooKeeper 3.9 and later cannot read snapshots that were written with digests unless %s is false too"
              .formatted(LAST_ZXID),
          "add %s: false, or undo the change".formatted(LAST_ZXID));
    } else if (desired == Trailer.DIGEST && applied.contains(Trailer.LAST_ZXID)) {
      report.reject(
          field,
          "the members wrote their snapshots with false, and cannot read them with true, which is the default",
          "keep %s: false, or restore a backup into a new ensemble".formatted(DIGEST));
    } else if (desired == Trailer.DIGEST) {
      report.warn(
          field,
          "a member does not start with true if its newest snapshot was written with false while %s was true; in that case, undo the change"
              .formatted(LAST_ZXID));
    }
  }

  /**
   * If {@code closeSessionTxn.enabled} changes, a server misreads the transaction's digest as its
   * list of paths.
   */
  public static void checkTransactionsStayReadable(ValidationInput input, ValidationReport report) {
    replacedValues(input, settings -> settings.isEnabled(CLOSE_SESSION, true)).stream()
        .findFirst()
        .ifPresent(applied ->
            report.reject(
                ConfigKeyRules.fieldPath(CLOSE_SESSION),
                "the ensemble has written its transactions with %s, and members with %s misread them"
                    .formatted(applied, !applied),
                applied
                    ? "remove the key; members read large close-session transactions up to jute.maxbuffer.extrasize, 64 MiB by default"
                    : "keep %s: false, or restore a backup into a new ensemble"
                        .formatted(CLOSE_SESSION)));
  }

  /**
   * The data may contain the largest allowed request, or a transaction that needed the extra size.
   */
  public static void checkRecordsStayReadable(ValidationInput input, ValidationReport report) {
    var desired = RecordLimit.ofMember(input.spec().config());
    var applied =
        appliedSettings(input).map(settings -> RecordLimit.ofServer(settings.config())).toList();
    long needed =
        applied.stream()
            .mapToLong(limit -> Math.max(limit.request() + RecordLimit.MIN_EXTRA, limit.extra()))
            .max()
            .orElse(0);
    boolean isUnchanged =
        applied.stream()
            .anyMatch(
                limit -> limit.request() == desired.request() && limit.extra() <= desired.extra());
    if (desired.bytes() < needed && !isUnchanged) {
      boolean hasExtra = input.spec().config().containsKey(RecordLimit.EXTRA_KEY);
      report.reject(
          ConfigKeyRules.fieldPath(hasExtra ? RecordLimit.EXTRA_KEY : RecordLimit.REQUEST_KEY),
          ("the existing data may contain records of %d bytes, but a member cannot start"
                  + " if a record exceeds %d bytes (jute.maxbuffer plus jute.maxbuffer.extrasize)")
              .formatted(needed, desired.bytes()),
          "set %s to %d, which does not raise the limit on client requests, or undo the change"
              .formatted(RecordLimit.EXTRA_KEY, Math.min(needed, Integer.MAX_VALUE)));
    }
  }

  /**
   * The leader restarts last, so it would reject the local sessions of members that have already
   * restarted.
   */
  public static void checkLocalSessionsChange(ValidationInput input, ValidationReport report) {
    if (restartsOneByOne(input)
        && replacedValues(input, settings -> settings.isEnabled(LOCAL_SESSIONS, false))
            .contains(false)) {
      report.reject(
          ConfigKeyRules.fieldPath(LOCAL_SESSIONS),
          "during the rolling restart, the leader would reject the writes of clients of restarted members as expired sessions",
          "remove the key, or set it together with spec.stopped: true and start the ensemble again once it has stopped");
    }
  }

  public static void checkTickTimeChange(ValidationInput input, ValidationReport report) {
    long timeout =
        desiredSettings(input)
            .map(s -> s.number(TICK, DEFAULT_TICK) * s.number("syncLimit", DEFAULT_SYNC_LIMIT))
            .orElse(Long.MAX_VALUE);
    replacedValues(input, settings -> settings.number(TICK, DEFAULT_TICK)).stream()
        .map(tick -> tick / 2)
        .filter(ping -> timeout <= ping && restartsOneByOne(input))
        .max(Long::compare)
        .ifPresent(ping ->
            report.reject(
                ConfigKeyRules.fieldPath(TICK),
                "a restarted follower would wait %d ms for the leader (tickTime times syncLimit), but the running leader pings only every %d ms"
                    .formatted(timeout, ping),
                "raise syncLimit until the rolling restart has finished, or lower tickTime in smaller steps"));
  }

  public static void checkTtlZnodesKeepExpiring(ValidationInput input, ValidationReport report) {
    if (replacedValues(input, settings -> settings.isEnabled(TTL, false)).contains(true)) {
      report.warn(
          ConfigKeyRules.fieldPath(TTL),
          "when this setting is off, existing TTL znodes never expire and accept no"
              + " children; set it to true again if applications use TTL znodes");
    }
    if (!replacedValues(input, settings -> settings.isEnabled(OLD_TTL, false)).isEmpty()) {
      report.warn(
          ConfigKeyRules.fieldPath(OLD_TTL),
          "changes which existing znodes expire; it should be true only if the data has TTL znodes from ZooKeeper 3.5.3");
    }
  }

  /**
   * Returns the applied values of a property, or an empty list if the desired value is among them.
   */
  private static <T> List<T> replacedValues(ValidationInput input, Function<Settings, T> property) {
    List<T> values = appliedSettings(input).map(property).toList();
    var desired = desiredSettings(input).map(property);
    return desired.isEmpty() || values.contains(desired.get()) ? List.of() : values;
  }

  private static Stream<Settings> appliedSettings(ValidationInput input) {
    return input.appliedConfig().settings().stream();
  }

  private static Optional<Settings> desiredSettings(ValidationInput input) {
    return VersionRules.desiredVersion(input)
        .map(version -> new Settings(input.spec().config(), version));
  }

  private static boolean restartsOneByOne(ValidationInput input) {
    return input.appliedConfig().pods() > 1 && !input.spec().stopped();
  }

  private static boolean hasPersistentStorage(ValidationInput input) {
    return Stream.of(input.spec().storage(), input.spec().observers().storage())
        .filter(Objects::nonNull)
        .anyMatch(storage -> storage.type() == StorageType.PERSISTENT);
  }
}
