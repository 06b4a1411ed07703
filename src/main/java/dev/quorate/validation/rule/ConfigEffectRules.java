package dev.quorate.validation.rule;

import dev.quorate.model.RecordLimit;
import dev.quorate.validation.subject.ConfigKeys.Need;
import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Subject;
import dev.quorate.validation.subject.ValidationReport;
import dev.quorate.validation.subject.WholeNumber;
import java.util.HashMap;
import java.util.Map;

/**
 * Warns about keys of {@code spec.config} that are accepted but do not have the intended effect.
 */
public final class ConfigEffectRules {
  private static final String FACTORY = "serverCnxnFactory";

  /** The defaults of the settings that other keys need, where they are not "off". */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "jvm.pause.monitor", "true", FACTORY, "org.apache.zookeeper.server.NIOServerCnxnFactory");

  private ConfigEffectRules() {}

  public static void valuesAreKnown(Subject subject, ValidationReport report) {
    subject
        .tables()
        .configKeys()
        .knownValues()
        .forEach((key, known) -> {
          String value = subject.spec().config().get(key);
          if (value != null && !known.contain(value)) {
            report.warn(
                ConfigKeyRules.field(key),
                "ZooKeeper does not know the value %s, so %s; use %s"
                    .formatted(
                        Quoted.of(value), known.otherwise(), String.join(" or ", known.values())));
          }
        });
  }

  public static void areNotOverridden(Subject subject, ValidationReport report) {
    var config = subject.spec().config();
    setByTls(subject)
        .forEach((key, value) -> {
          if (config.containsKey(key) && !value.equals(config.get(key))) {
            report.warn(
                ConfigKeyRules.field(key),
                "has no effect, because spec.tls sets it to %s; remove the key".formatted(value));
          }
        });
    if (config.containsKey("syncEnabled") && config.containsKey("observer.syncEnabled")) {
      report.warn(
          ConfigKeyRules.field("syncEnabled"),
          "has no effect, because observer.syncEnabled overrides it; remove one of them");
    }
  }

  public static void haveWhatTheyNeed(Subject subject, ValidationReport report) {
    var keys = subject.tables().configKeys();
    var settings = effectiveSettings(subject);
    for (String key : subject.spec().config().keySet()) {
      keys.needs().stream()
          .filter(need -> keys.knows(key) && need.covers(key))
          .filter(need -> !need.isMetBy(settings.get(need.setting())))
          .findFirst()
          .ifPresent(need -> report.warn(ConfigKeyRules.field(key), unmet(subject, need)));
    }
    if (subject.spec().config().containsKey("ensembleAuthName")) {
      report.warn(
          ConfigKeyRules.field("ensembleAuthName"),
          "has no effect, because members do not load the ensemble authentication provider; remove the key");
    }
  }

  private static String unmet(Subject subject, Need need) {
    String forced = setByTls(subject).get(need.setting());
    if (forced != null) {
      return "has no effect, because spec.tls sets %s to %s; remove the key"
          .formatted(need.setting(), forced);
    }
    return "has no effect unless %s is %s; change that setting, or remove the key"
        .formatted(need.setting(), need.value() == null ? "enabled" : need.value());
  }

  private static Map<String, String> effectiveSettings(Subject subject) {
    var spec = subject.spec();
    var settings = new HashMap<>(DEFAULTS);
    ConfigKeyRules.entries(subject)
        .forEach((key, value) -> settings.put(key, WholeNumber.written(value)));
    settings.putAll(setByTls(subject));
    settings.put("spec.tls", Boolean.toString(spec.tls() != null));
    settings.put("spec.observers", String.valueOf(spec.observers().replicas()));
    return settings;
  }

  private static Map<String, String> setByTls(Subject subject) {
    return subject.spec().tls() == null ? Map.of() : subject.tables().configKeys().setByTls();
  }

  public static void areReadByTheVersion(Subject subject, ValidationReport report) {
    var asked = VersionRules.asked(subject);
    subject
        .tables()
        .configKeys()
        .since()
        .forEach((key, since) -> {
          if (subject.spec().config().containsKey(key)
              && asked.filter(version -> version.compareTo(since) < 0).isPresent()) {
            report.warn(
                ConfigKeyRules.field(key),
                "has no effect in ZooKeeper %s; it requires spec.version %s or later"
                    .formatted(asked.orElseThrow(), since));
          }
        });
  }

  public static void recordLimitIsANumber(Subject subject, ValidationReport report) {
    var config = subject.spec().config();
    String value = config.get(RecordLimit.EXTRA_KEY);
    if (value != null && RecordLimit.number(config, RecordLimit.EXTRA_KEY).isEmpty()) {
      report.warn(
          ConfigKeyRules.field(RecordLimit.EXTRA_KEY),
          "ZooKeeper ignores %s and uses the value of jute.maxbuffer; write a number of bytes up to %d, or remove the key to get the operator's default"
              .formatted(Quoted.of(value), Integer.MAX_VALUE));
    }
  }
}
