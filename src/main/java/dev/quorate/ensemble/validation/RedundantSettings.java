package dev.quorate.ensemble.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.JvmSpec;
import dev.quorate.ensemble.validation.context.ConfigIntegers;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.Equivalents;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.ensemble.validation.rule.ConfigKeyRules;
import dev.quorate.ensemble.validation.rule.MemorySizing;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Removes the zoo.cfg keys and JVM options that validation would reject, although they only repeat
 * the operator's value or ZooKeeper's default. People copy such lines from the installation that
 * they had before. The lines never reach a member, so adding or removing one restarts nothing.
 */
record RedundantSettings(ValidationInput input, ValidationReport report) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PREFIX = "zookeeper.";
  private static final Pattern PROPERTY =
      Pattern.compile("-D((?:zookeeper|jute|readonlymode|znode)\\.[^=]+)=(.*)");
  private static final Pattern HEAP =
      Pattern.compile("(?:-Xm[sx]|-XX:(?:Max|Min|Initial)HeapSize=)([0-9]{1,13})([kmgKMG]?)");

  /** The options that zkServer.sh sets, in addition to those of the operator. */
  private static final List<String> SCRIPT_OPTIONS =
      List.of("-Dzookeeper.log.dir=/logs", "-Dzookeeper.jmx.log4j.disable=true");

  /** Returns the input without the redundant settings, and warns where members may differ. */
  ValidationInput remove() {
    return input.withSpec(SpecDefaulter.withSettings(input.spec(), config(), jvmOptions()));
  }

  private Map<String, String> config() {
    var config = new TreeMap<String, String>();
    input.spec().config().forEach((key, value) -> addUnlessRedundant(config, key, value));
    return config;
  }

  private void addUnlessRedundant(Map<String, String> config, String key, String value) {
    if (key.startsWith(PREFIX) && isRedundantProperty(key, value)) {
      report.warn(
          ConfigKeyRules.fieldPath(key),
          "is ignored, because ZooKeeper adds the \"zookeeper.\" prefix itself; remove the key or its prefix");
      return;
    }
    var group = findEquivalents(key, value);
    if (group.isEmpty()) {
      boolean isBoolean =
          input.configKeys().booleans().contains(key) && value.matches("(?i)true|false");
      config.put(key, isBoolean ? value.toLowerCase(Locale.ROOT) : value);
      return;
    }
    group.map(Equivalents::means).ifPresent(replacement -> config.put(key, replacement));
    group
        .map(Equivalents::warning)
        .ifPresent(text -> report.warn(ConfigKeyRules.fieldPath(key), text));
  }

  private List<String> jvmOptions() {
    var options = new ArrayList<String>();
    for (String option : input.spec().jvm().options()) {
      var property = PROPERTY.matcher(option);
      if (property.matches() && isRedundantProperty(property.group(1), property.group(2))) {
        warnIgnored(option, "spec.config");
      } else if (repeatsHeapSize(option)) {
        warnIgnored(option, "spec.jvm.heap");
      } else if (!option.matches(JvmSpec.OPERATOR_OPTIONS) && !SCRIPT_OPTIONS.contains(option)) {
        options.add(option);
      }
    }
    return options;
  }

  private void warnIgnored(String option, String field) {
    report.warn(
        "spec.jvm.options",
        "%s is ignored, because this setting comes from %s or from the operator; remove the option"
            .formatted(MessageValues.quote(option), field));
  }

  /** Returns whether a system property repeats {@code spec.config} or a default. */
  private boolean isRedundantProperty(String property, String value) {
    String key = property.startsWith(PREFIX) ? property.substring(PREFIX.length()) : property;
    var known = new ArrayList<>(input.configKeys().defaultsOf(key));
    Optional.ofNullable(input.spec().config().get(key)).ifPresent(known::add);
    return known.stream()
            .map(ConfigIntegers::toDecimal)
            .anyMatch(ConfigIntegers.toDecimal(value)::equalsIgnoreCase)
        || findEquivalents(key, value).filter(group -> group.means() == null).isPresent();
  }

  private boolean repeatsHeapSize(String option) {
    var heap = HEAP.matcher(option);
    if (!heap.matches()) {
      return false;
    }
    int exponent = List.of("", "k", "m", "g").indexOf(heap.group(2).toLowerCase(Locale.ROOT));
    double mebibytes = Double.parseDouble(heap.group(1)) * Math.pow(1024, exponent - 2);
    return mebibytes == new MemorySizing(input).heapMebibytes();
  }

  private Optional<Equivalents> findEquivalents(String key, String value) {
    return input.configKeys().equivalents().stream()
        .filter(group -> group.matches(key, value) && (group.when() == null || isMet(group.when())))
        .findFirst();
  }

  private boolean isMet(ConfigKeys.FieldCondition condition) {
    JsonNode spec = JSON.valueToTree(input.spec());
    return spec.at("/" + condition.field().replace('.', '/')).asText().matches(condition.matches());
  }
}
