package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.diagnosis.sample.CommitLog;
import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.ForbiddenValue;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.RecordLimit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that ZooKeeper can parse the values of {@code spec.config}, and rejects or warns about
 * values that would harm the ensemble.
 */
public final class ConfigValueRules {
  // The CRD and the admission policy for spec.config use the same texts and the same pattern.
  public static final String INVALID_INTEGER = "is not an integer in the allowed range";
  public static final String INTEGER_REMEDY = "use an integer from %s to %s";
  public static final String INVALID_BOOLEAN = "is not a boolean";
  public static final String BOOLEAN_REMEDY = "use true or false";
  public static final String INVALID_DECIMAL = "is not a number";
  public static final String DECIMAL_REMEDY = "use a decimal number such as 0.5";
  public static final String INVALID_CHOICE = "is not an allowed value";
  public static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]{1,3})?[fFdD]?");

  private static final Pattern BOOLEAN = Pattern.compile("true|false");
  private static final long MIN_SAFE_SESSION_MILLIS = 4000;
  private static final long MAX_MILLIS = Integer.MAX_VALUE;

  /**
   * The number of connections that the operator and the probes may have open simultaneously, plus a
   * margin.
   */
  private static final long MIN_CONNECTIONS_PER_CLIENT = 10;

  private ConfigValueRules() {}

  public static void checkTypes(ValidationInput input, ValidationReport report) {
    var keys = input.configKeys();
    var config = input.spec().config();
    config.forEach((key, value) -> {
      var bounds = keys.integers().get(key);
      if (bounds != null
          && !ConfigDurationRules.hasUnit(input, key)
          && ConfigIntegers.parse(value).filter(bounds::contains).isEmpty()) {
        String remedy = INTEGER_REMEDY.formatted(bounds.min(), bounds.max());
        report.reject(invalidValue(key, value, INVALID_INTEGER, remedy));
      }
      if (keys.booleans().contains(key) && !BOOLEAN.matcher(value).matches()) {
        report.reject(invalidValue(key, value, INVALID_BOOLEAN, BOOLEAN_REMEDY));
      }
      if (keys.fractions().contains(key) && !DECIMAL.matcher(value).matches()) {
        report.reject(invalidValue(key, value, INVALID_DECIMAL, DECIMAL_REMEDY));
      }
    });
  }

  public static void checkWordLists(ValidationInput input, ValidationReport report) {
    var wordsByKey = input.configKeys().wordLists();
    wordsByKey.forEach((key, words) -> {
      String value = input.spec().config().get(key);
      if (value != null && !value.matches(ConfigKeys.wordListPattern(words))) {
        String remedy = "use a comma-separated list of these commands";
        report.reject(invalidValue(key, value, ConfigKeys.wordListViolation(words), remedy));
      }
    });
  }

  public static void checkChoices(ValidationInput input, ValidationReport report) {
    var choicesByKey = input.configKeys().choices();
    choicesByKey.forEach((key, values) -> {
      String value = input.spec().config().get(key);
      if (value != null && !values.contains(value)) {
        report.reject(invalidValue(key, value, INVALID_CHOICE, choiceRemedy(values)));
      }
    });
  }

  public static String choiceRemedy(List<String> values) {
    return "use " + String.join(" or ", values);
  }

  public static void checkForbiddenValues(ValidationInput input, ValidationReport report) {
    for (ForbiddenValue forbidden : input.configKeys().refusedValues()) {
      String value = input.spec().config().get(forbidden.key());
      if (value != null && forbidden.matches(value)) {
        report.reject(invalidValue(forbidden.key(), value, forbidden.reason(), forbidden.remedy()));
      }
    }
  }

  /** ZooKeeper reads some numbers only if a different key enables their feature. */
  public static void checkConditionalMinimums(ValidationInput input, ValidationReport report) {
    var config = input.spec().config();
    for (var minimum : input.configKeys().usedWith()) {
      String value = config.get(minimum.key());
      if (value != null
          && minimum.isEnabledBy(config.get(minimum.with()))
          && ConfigIntegers.parse(value).filter(number -> number < minimum.min()).isPresent()) {
        report.reject(
            ConfigKeyRules.fieldPath(minimum.key()),
            "%s is below %d, the minimum when %s is set"
                .formatted(MessageValues.quote(value), minimum.min(), minimum.with()),
            "use at least %d, or remove %s".formatted(minimum.min(), minimum.with()));
      }
    }
  }

  /** ZooKeeper computes timeouts as 32-bit milliseconds, so a larger product overflows. */
  public static void checkTickLimitsDoNotOverflow(ValidationInput input, ValidationReport report) {
    long tick = numberOrDefault(input, "tickTime", 2000);
    for (String key : List.of("initLimit", "syncLimit", "connectToLearnerMasterLimit")) {
      long ticks = numberOrDefault(input, key, 1);
      if (ticks * tick > MAX_MILLIS) {
        report.reject(
            ConfigKeyRules.fieldPath(key),
            "%d ticks of %d ms overflow ZooKeeper's 32-bit timeout".formatted(ticks, tick),
            "use at most %d (the value is a number of ticks, not milliseconds)"
                .formatted(MAX_MILLIS / tick));
      }
    }
  }

  /**
   * A single pending write is flushed after the shorter of {@code flushDelay} and {@code
   * maxWriteQueuePollTime}.
   */
  public static void checkFlushDelay(ValidationInput input, ValidationReport report) {
    long delay = numberOrDefault(input, "flushDelay", 0);
    long wait = Math.min(delay, numberOrDefault(input, "maxWriteQueuePollTime", delay / 3));
    long syncTimeout =
        numberOrDefault(input, "syncLimit", 5) * numberOrDefault(input, "tickTime", 2000);
    if (wait > 0 && wait >= syncTimeout) {
      report.reject(
          "spec.config.flushDelay",
          ("a write would wait %d ms before it is flushed to disk, but the leader"
                  + " disconnects members that do not respond within %d ms (syncLimit times"
                  + " tickTime)")
              .formatted(wait, syncTimeout),
          "use a smaller value such as 10");
    }
  }

  public static void checkInitLimit(ValidationInput input, ValidationReport report) {
    long init = numberOrDefault(input, "initLimit", 10);
    long sync = numberOrDefault(input, "syncLimit", 5);
    if (init < sync) {
      report.reject(
          "spec.config.initLimit",
          init + " is less than syncLimit, which is " + sync,
          "raise initLimit or lower syncLimit (the defaults are 10 and 5)");
    }
  }

  public static void checkSessionTimeouts(ValidationInput input, ValidationReport report) {
    long tick = numberOrDefault(input, "tickTime", 2000);
    long shortest = numberOrDefault(input, "minSessionTimeout", 2 * tick);
    long longest = numberOrDefault(input, "maxSessionTimeout", 20 * tick);
    if (longest < shortest) {
      report.reject(
          "spec.config.maxSessionTimeout",
          longest + " ms is less than minSessionTimeout, which is " + shortest + " ms",
          "raise maxSessionTimeout or lower minSessionTimeout (the defaults are 20 and 2"
              + " times tickTime)");
    }
    if (shortest < 2 * tick) {
      report.warn(
          "spec.config.minSessionTimeout",
          shortest
              + " ms is less than two ticks, so sessions of healthy clients may expire; use at"
              + " least 2 times tickTime");
    } else if (shortest < MIN_SAFE_SESSION_MILLIS) {
      report.warn(
          "spec.config.minSessionTimeout",
          "sessions with a timeout of "
              + shortest
              + " ms can expire during a leader election, which takes up to three seconds; use"
              + " at least 4000");
    }
  }

  public static void checkAutopurge(ValidationInput input, ValidationReport report) {
    if (numberOrDefault(input, "autopurge.purgeInterval", 1) == 0) {
      report.warn(
          "spec.config.autopurge.purgeInterval",
          "0 disables the purging of old snapshots and transaction logs, so the volumes"
              + " will fill up; use at least 1, or remove the key");
    }
  }

  public static void checkMaxBuffer(ValidationInput input, ValidationReport report) {
    String field = "spec.config.jute.maxbuffer";
    long limit = numberOrDefault(input, "jute.maxbuffer", RecordLimit.DEFAULT_REQUEST);
    long runningLimit = input.requestLimit().orElse(limit);
    if (limit < runningLimit) {
      report.warn(
          field,
          ("members run with %d, and with the lower limit %d clients cannot write znodes"
                  + " above that size; set it to %d again unless no client needs larger znodes")
              .formatted(runningLimit, limit, runningLimit));
    } else if (input.spec().config().containsKey("jute.maxbuffer")) {
      report.warn(
          field,
          "clients need the same value, so start them with -Djute.maxbuffer; do not lower"
              + " the value later; members keep their last 500 writes in the heap, so check"
              + " the memory with kubectl zk sizing");
    }
  }

  public static void checkCommitLogCount(ValidationInput input, ValidationReport report) {
    if (numberOrDefault(input, "commitLogCount", CommitLog.MIN_CAPACITY) < CommitLog.MIN_CAPACITY) {
      report.warn(
          "spec.config.commitLogCount",
          "has no effect, because ZooKeeper keeps at least 500 transactions in the heap; remove the key");
    }
  }

  /**
   * Each session needs as many tokens as its weight. With fewer tokens in total, no client can ever
   * connect.
   */
  public static void checkConnectionThrottle(ValidationInput input, ValidationReport report) {
    var config = input.spec().config();
    long tokens = numberOrDefault(input, "connection_throttle_tokens", 0);
    if (tokens == 0 || !"true".equals(config.get("connection_throttle_weight_enabled"))) {
      return;
    }
    long newSessionWeight = numberOrDefault(input, "connection_throttle_global_session_weight", 3);
    long renewSessionWeight = numberOrDefault(input, "connection_throttle_renew_session_weight", 2);
    if (Math.max(newSessionWeight, renewSessionWeight) > tokens) {
      report.reject(
          "spec.config.connection_throttle_tokens",
          ("a new session needs %d tokens and a reconnecting session needs %d, but only %d"
                  + " are available")
              .formatted(newSessionWeight, renewSessionWeight, tokens),
          "use at least %d".formatted(Math.max(newSessionWeight, renewSessionWeight)));
    }
  }

  /**
   * A caller that is rejected at the client port cannot distinguish a full server from a failed
   * one.
   */
  public static void checkConnectionLimits(ValidationInput input, ValidationReport report) {
    if (numberOrDefault(input, "maxCnxns", 0) > 0) {
      report.warn(
          "spec.config.maxCnxns",
          "a member that reaches this limit also rejects the operator and the readiness"
              + " probe, so it gets no new clients, and other changes wait until you raise the"
              + " limit; set it far above the number of clients, or limit each client with maxClientCnxns");
    }
    long perClient = numberOrDefault(input, "maxClientCnxns", 0);
    if (perClient > 0 && perClient < MIN_CONNECTIONS_PER_CLIENT) {
      report.warn(
          "spec.config.maxClientCnxns",
          "the operator opens several connections to a member at the same time, and this"
              + " limit may reject them; use at least 10");
    }
  }

  public static void checkObserverMasterPort(ValidationInput input, ValidationReport report) {
    if (input.spec().config().containsKey("observerMasterPort")) {
      report.warn(
          "spec.config.observerMasterPort",
          "with this key, observers never resolve the addresses of voters again"
              + " (ZOOKEEPER-5063); after a voter's pod gets a new IP address, delete the"
              + " observer pods that do not reconnect");
    }
  }

  /** Returns the numeric value of a key, or the fallback if the value is absent or invalid. */
  private static long numberOrDefault(ValidationInput input, String key, long fallback) {
    return Optional.ofNullable(input.spec().config().get(key))
        .flatMap(ConfigIntegers::parse)
        .filter(number -> number >= 0)
        .orElse(fallback);
  }

  private static Violation invalidValue(String key, String value, String reason, String remedy) {
    return new Violation(
        ConfigKeyRules.fieldPath(key), MessageValues.quote(value) + " " + reason, remedy);
  }
}
