package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.ConfigKeys.Prerequisite;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.RecordLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Warns about keys of {@code spec.config} that are accepted but do not have the intended effect.
 */
public final class ConfigEffectRules {
  private static final String FACTORY = "serverCnxnFactory";

  private ConfigEffectRules() {}

  public static void checkValuesAreKnown(ValidationInput input, ValidationReport report) {
    input
        .validationTables()
        .configKeys()
        .knownValues()
        .forEach((key, known) -> {
          String value = input.spec().config().get(key);
          if (value != null && !known.contains(value)) {
            report.warn(
                ConfigKeyRules.fieldPath(key),
                "ZooKeeper does not know the value %s, so %s; use %s"
                    .formatted(
                        MessageValues.quote(value),
                        known.otherwise(),
                        String.join(" or ", known.values())));
          }
        });
  }

  public static void checkWatchManager(ValidationInput input, ValidationReport report) {
    var key = "watchManagerName";
    if (input.spec().config().getOrDefault(key, "").endsWith(".WatchManagerOptimized")) {
      report.warn(
          ConfigKeyRules.fieldPath(key),
          "this class does not support persistent watches (addWatch), so clients such as Pulsar and CuratorCache fail; remove the key if a client needs them");
    }
  }

  public static void checkNotOverridden(ValidationInput input, ValidationReport report) {
    var config = input.spec().config();
    setByTls(input)
        .forEach((key, value) -> {
          if (config.containsKey(key) && !value.equals(config.get(key))) {
            report.warn(
                ConfigKeyRules.fieldPath(key),
                "has no effect, because %s sets it to %s; remove the key"
                    .formatted(input.spec().tls() == null ? "spec.memberTls" : "spec.tls", value));
          }
        });
    if (config.containsKey("syncEnabled") && config.containsKey("observer.syncEnabled")) {
      report.warn(
          ConfigKeyRules.fieldPath("syncEnabled"),
          "has no effect, because observer.syncEnabled overrides it; remove one of them");
    }
  }

  public static void checkPrerequisites(ValidationInput input, ValidationReport report) {
    var keys = input.validationTables().configKeys();
    var settings = effectiveSettings(input);
    for (String key : input.spec().config().keySet()) {
      keys.needs().stream()
          .filter(prerequisite -> keys.isKnown(key) && prerequisite.matches(key))
          .filter(prerequisite -> !prerequisite.isMetBy(settings.get(prerequisite.setting())))
          .findFirst()
          .ifPresent(prerequisite ->
              report.warn(
                  ConfigKeyRules.fieldPath(key), unmetPrerequisiteMessage(input, prerequisite)));
    }
    if (input.spec().config().containsKey("ensembleAuthName")) {
      report.warn(
          ConfigKeyRules.fieldPath("ensembleAuthName"),
          "has no effect, because members do not load the ensemble authentication provider; remove the key");
    }
  }

  private static String unmetPrerequisiteMessage(ValidationInput input, Prerequisite prerequisite) {
    String forced = setByTls(input).get(prerequisite.setting());
    if (forced != null) {
      return "has no effect, because spec.tls sets %s to %s; remove the key"
          .formatted(prerequisite.setting(), forced);
    }
    return "has no effect unless %s is %s; change that setting, or remove the key"
        .formatted(
            prerequisite.setting(),
            prerequisite.value() == null ? "enabled" : prerequisite.value());
  }

  private static Map<String, String> effectiveSettings(ValidationInput input) {
    var spec = input.spec();
    var settings = new HashMap<String, String>();
    // The other settings that keys depend on are off by default.
    for (var key : List.of("jvm.pause.monitor", FACTORY)) {
      settings.put(key, input.validationTables().configKeys().defaultsOf(key).getFirst());
    }
    input
        .spec()
        .config()
        .forEach((key, value) -> settings.put(key, ConfigIntegers.toDecimal(value)));
    settings.putAll(setByTls(input));
    settings.put("spec.tls", Boolean.toString(spec.tls() != null));
    settings.put("spec.observers", String.valueOf(spec.observers().replicas()));
    return settings;
  }

  private static Map<String, String> setByTls(ValidationInput input) {
    var values = new TreeMap<>(input.validationTables().configKeys().setByTls());
    if (input.spec().tls() == null) {
      // The other keys concern clients.
      values
          .keySet()
          .removeIf(key -> !input.spec().memberTls() || !key.endsWith(".closeSocketAsync"));
    }
    return values;
  }

  public static void checkSupportedByVersion(ValidationInput input, ValidationReport report) {
    var desiredVersion = VersionRules.desiredVersion(input);
    if (desiredVersion.isEmpty()) {
      return;
    }
    var version = desiredVersion.get();
    for (var entry : input.validationTables().configKeys().since().entrySet()) {
      var since =
          entry.getValue().stream()
              .filter(first -> first.releaseSeries().equals(version.releaseSeries()))
              .findFirst()
              .orElse(entry.getValue().getLast());
      if (input.spec().config().containsKey(entry.getKey()) && version.compareTo(since) < 0) {
        report.warn(
            ConfigKeyRules.fieldPath(entry.getKey()),
            "has no effect in ZooKeeper %s; it requires spec.version %s or later"
                .formatted(version, since));
      }
    }
  }

  public static void checkRecordLimitIsNumeric(ValidationInput input, ValidationReport report) {
    var config = input.spec().config();
    String value = config.get(RecordLimit.EXTRA_KEY);
    if (value != null && RecordLimit.parseNumber(config, RecordLimit.EXTRA_KEY).isEmpty()) {
      report.warn(
          ConfigKeyRules.fieldPath(RecordLimit.EXTRA_KEY),
          ("ZooKeeper ignores %s and uses the value of jute.maxbuffer; use a number of"
                  + " bytes up to %d, or remove the key to get the operator's default")
              .formatted(MessageValues.quote(value), Integer.MAX_VALUE));
    }
  }
}
