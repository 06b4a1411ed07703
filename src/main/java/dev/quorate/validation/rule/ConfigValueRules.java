package dev.quorate.validation.rule;

import dev.quorate.model.RecordLimit;
import dev.quorate.validation.subject.Absent;
import dev.quorate.validation.subject.ConfigKeys;
import dev.quorate.validation.subject.ConfigKeys.RefusedValue;
import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Subject;
import dev.quorate.validation.subject.ValidationReport;
import dev.quorate.validation.subject.WholeNumber;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Whether ZooKeeper can read the values of {@code spec.config} and lives well with them. */
public final class ConfigValueRules {
  private static final Pattern FRACTION =
      Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]{1,3})?[fFdD]?");
  private static final Pattern BOOLEAN = Pattern.compile("true|false");
  private static final long SHORTEST_SAFE_SESSION = 4000;
  private static final long LONGEST_TIME = Integer.MAX_VALUE;

  /** What the operator and the probes may have open at a time, with room for others. */
  private static final long CONNECTIONS_OF_ONE = 10;

  private ConfigValueRules() {}

  public static void areReadable(Subject subject, ValidationReport report) {
    var keys = subject.tables().configKeys();
    for (Map.Entry<String, String> entry : subject.spec().config().entrySet()) {
      String value = Absent.or(entry.getValue(), "");
      var bounds = keys.integers().get(entry.getKey());
      if (bounds != null
          && !TimeWithUnit.isMeant(subject, entry.getKey())
          && WholeNumber.of(value).filter(bounds::contain).isEmpty()) {
        report.refuse(
            ConfigKeyRules.field(entry.getKey()),
            Quoted.of(value)
                + " is not a whole number between "
                + bounds.min()
                + " and "
                + bounds.max(),
            "write one");
      }
      if (keys.booleans().contains(entry.getKey()) && !BOOLEAN.matcher(value).matches()) {
        report.refuse(
            ConfigKeyRules.field(entry.getKey()),
            Quoted.of(value) + " is neither true nor false",
            "write true or false");
      }
      if (keys.fractions().contains(entry.getKey()) && !FRACTION.matcher(value).matches()) {
        report.refuse(
            ConfigKeyRules.field(entry.getKey()),
            Quoted.of(value) + " is not a number",
            "write one, for example 0.5");
      }
    }
  }

  public static void areAllowedWords(Subject subject, ValidationReport report) {
    subject
        .tables()
        .configKeys()
        .wordLists()
        .forEach((key, words) -> {
          String value = subject.spec().config().get(key);
          if (value != null && !value.matches(ConfigKeys.listOf(words))) {
            report.refuse(
                ConfigKeyRules.field(key),
                Quoted.of(value) + " " + ConfigKeys.onlyWords(words),
                "write some of these with commas between them; the operator adds its own");
          }
        });
  }

  public static void areOneOfAFew(Subject subject, ValidationReport report) {
    subject
        .tables()
        .configKeys()
        .choices()
        .forEach((key, values) -> {
          String value = subject.spec().config().get(key);
          if (value != null && !values.contains(value)) {
            report.refuse(
                ConfigKeyRules.field(key),
                Quoted.of(value) + " is none of " + String.join(", ", values),
                "write one of them");
          }
        });
  }

  public static void areNotRefused(Subject subject, ValidationReport report) {
    for (RefusedValue refused : subject.tables().configKeys().refusedValues()) {
      String value = subject.spec().config().get(refused.key());
      if (value != null && refused.covers(value)) {
        report.refuse(
            ConfigKeyRules.field(refused.key()),
            Quoted.of(value) + " " + refused.reason(),
            refused.remedy());
      }
    }
  }

  /** Some numbers are only looked at when another key switches their feature on. */
  public static void areUsable(Subject subject, ValidationReport report) {
    var config = subject.spec().config();
    for (var used : subject.tables().configKeys().usedWith()) {
      String value = config.get(used.key());
      if (value != null
          && used.isOn(config.get(used.with()))
          && WholeNumber.of(value).filter(number -> number < used.min()).isPresent()) {
        report.refuse(
            ConfigKeyRules.field(used.key()),
            "%s is less than %d, with which %s does not work"
                .formatted(Quoted.of(value), used.min(), used.with()),
            "write at least %d, or remove %s".formatted(used.min(), used.with()));
      }
    }
  }

  /** ZooKeeper counts milliseconds in 32 bits; more than that is no time at all. */
  public static void limitsAreTimes(Subject subject, ValidationReport report) {
    long tick = given(subject, "tickTime", 2000);
    for (String key : List.of("initLimit", "syncLimit", "connectToLearnerMasterLimit")) {
      long ticks = given(subject, key, 1);
      if (ticks * tick > LONGEST_TIME) {
        report.refuse(
            ConfigKeyRules.field(key),
            "%d ticks of %d ms are more milliseconds than ZooKeeper can count"
                .formatted(ticks, tick),
            "write at most %d; it is a number of ticks, not a time".formatted(LONGEST_TIME / tick));
      }
    }
  }

  /** A write that waits alone is flushed after the shorter of two times. */
  public static void writesAreFlushedInTime(Subject subject, ValidationReport report) {
    long delay = given(subject, "flushDelay", 0);
    long wait = Math.min(delay, given(subject, "maxWriteQueuePollTime", delay / 3));
    long patience = given(subject, "syncLimit", 5) * given(subject, "tickTime", 2000);
    if (wait > 0 && wait >= patience) {
      report.refuse(
          "spec.config.flushDelay",
          "a write would wait %d ms for the disk, and a leader gives up members that do not answer for %d ms (syncLimit)"
              .formatted(wait, patience),
          "write less, for example 10");
    }
  }

  public static void followersGetTimeToSync(Subject subject, ValidationReport report) {
    long init = given(subject, "initLimit", 10);
    long sync = given(subject, "syncLimit", 5);
    if (init < sync) {
      report.refuse(
          "spec.config.initLimit",
          init + " ticks are less than the " + sync + " of syncLimit",
          "write initLimit of at least syncLimit");
    }
  }

  public static void sessionTimeoutsAreOrdered(Subject subject, ValidationReport report) {
    long tick = given(subject, "tickTime", 2000);
    long shortest = given(subject, "minSessionTimeout", 2 * tick);
    long longest = given(subject, "maxSessionTimeout", 20 * tick);
    if (longest < shortest) {
      report.refuse(
          "spec.config.maxSessionTimeout",
          "the longest session, "
              + longest
              + " ms, is shorter than the shortest, "
              + shortest
              + " ms (by default 20 and 2 ticks)",
          "write maxSessionTimeout of at least minSessionTimeout");
    }
    if (shortest < 2 * tick) {
      report.warn(
          "spec.config.minSessionTimeout",
          shortest + " ms are less than two ticks; sessions may expire while nothing is wrong");
    } else if (shortest < SHORTEST_SAFE_SESSION) {
      report.warn(
          "spec.config.minSessionTimeout",
          "sessions of "
              + shortest
              + " ms expire during an election, which takes up to three seconds; write at least"
              + " 4000");
    }
  }

  public static void oldFilesArePurged(Subject subject, ValidationReport report) {
    if (given(subject, "autopurge.purgeInterval", 1) == 0) {
      report.warn(
          "spec.config.autopurge.purgeInterval",
          "0 keeps every snapshot and transaction log, so the volumes fill up");
    }
  }

  public static void bigRequestsAreDeliberate(Subject subject, ValidationReport report) {
    String field = "spec.config.jute.maxbuffer";
    long limit = given(subject, "jute.maxbuffer", RecordLimit.DEFAULT_REQUEST);
    long before = subject.requestLimit().orElse(limit);
    if (limit < before) {
      report.warn(
          field,
          "members run with %d, and %d is less: clients can no longer write larger znodes; write %d again unless you know that they do not need to"
              .formatted(before, limit, before));
    } else if (subject.spec().config().containsKey("jute.maxbuffer")) {
      report.warn(
          field, "clients need the same value (-Djute.maxbuffer), and it should only ever grow");
    }
  }

  /** Each new session takes so many of the tokens; with fewer than that nobody ever gets in. */
  public static void sessionsFitTheThrottle(Subject subject, ValidationReport report) {
    var config = subject.spec().config();
    long tokens = given(subject, "connection_throttle_tokens", 0);
    if (tokens == 0 || !"true".equals(config.get("connection_throttle_weight_enabled"))) {
      return;
    }
    long first = given(subject, "connection_throttle_global_session_weight", 3);
    long again = given(subject, "connection_throttle_renew_session_weight", 2);
    if (Math.max(first, again) > tokens) {
      report.refuse(
          "spec.config.connection_throttle_tokens",
          "a new session takes %d tokens, one that comes back %d, and there are never more than %d"
              .formatted(first, again, tokens),
          "write at least %d".formatted(Math.max(first, again)));
    }
  }

  /** Whoever is turned away at the client port cannot tell a full server from a dead one. */
  public static void everyoneGetsAConnection(Subject subject, ValidationReport report) {
    if (given(subject, "maxCnxns", 0) > 0) {
      report.warn(
          "spec.config.maxCnxns",
          "a member with so many connections turns the operator and the readiness probe away too:"
              + " it gets no new clients, and changes wait for it; write far more than there are"
              + " clients, or limit each client with maxClientCnxns");
    }
    long each = given(subject, "maxClientCnxns", 0);
    if (each > 0 && each < CONNECTIONS_OF_ONE) {
      report.warn(
          "spec.config.maxClientCnxns",
          "the operator looks at members through several connections at a time, and may be turned"
              + " away; write at least 10");
    }
  }

  public static void observersFindTheirMastersAgain(Subject subject, ValidationReport report) {
    if (subject.spec().config().containsKey("observerMasterPort")) {
      report.warn(
          "spec.config.observerMasterPort",
          "with it, observers never look up the addresses of voters again (ZOOKEEPER-5063): when a"
              + " voter's pod has a new address, delete the pods of observers that do not come back");
    }
  }

  /** The value of a key, or ZooKeeper's own where it is absent or unreadable. */
  private static long given(Subject subject, String key, long fallback) {
    return Optional.ofNullable(subject.spec().config().get(key))
        .flatMap(WholeNumber::of)
        .filter(number -> number >= 0)
        .orElse(fallback);
  }
}
