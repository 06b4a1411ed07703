package dev.quorate.api.crd;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.validation.subject.ConfigKeys;
import dev.quorate.validation.subject.ConfigKeys.Bounds;
import dev.quorate.validation.subject.ConfigKeys.RefusedKeys;
import dev.quorate.validation.subject.ConfigKeys.RefusedValue;
import dev.quorate.validation.subject.ConfigKeys.UsedWith;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The schema of {@code spec.config}: one field for each key, instead of a map of texts. So people
 * may leave out the quotes, and the API server names every refused key at once. Keys that are not
 * listed pass, and the operator judges them.
 */
final class ConfigSchema {
  private static final String RULES = "x-kubernetes-validations";
  private static final String OPEN = "x-kubernetes-preserve-unknown-fields";
  private static final String NUMBER_OR_TEXT = "x-kubernetes-int-or-string";

  private final ConfigKeys keys;

  ConfigSchema(ConfigKeys keys) {
    this.keys = keys;
  }

  void apply(ObjectNode config) {
    config.remove("additionalProperties");
    config.put(OPEN, true);
    var fields = new TreeMap<String, ObjectNode>();
    keys.integers().forEach((key, bounds) -> fields.put(key, number(key, bounds)));
    keys.booleans().forEach(key -> fields.put(key, trueOrFalse()));
    keys.fractions().forEach(key -> fields.put(key, fraction()));
    keys.texts().forEach(key -> fields.put(key, text(key)));
    keys.wordLists().forEach((key, words) -> fields.put(key, words(key, words)));
    keys.choices().forEach((key, values) -> fields.put(key, oneOf(values)));
    for (RefusedKeys refused : keys.refused()) {
      Stream.concat(refused.keys().stream(), refused.often().stream())
          .forEach(key -> fields.put(key, refused(refused)));
    }
    config.putObject("properties").setAll(fields);
    keys.usedWith().forEach(used -> usedWith(config, used));
    times(config);
  }

  /** Numbers by the schema, and numbers in quotes by a rule. */
  private ObjectNode number(String key, Bounds bounds) {
    ObjectNode schema = schema().put(NUMBER_OR_TEXT, true);
    if (bounds.equals(new Bounds(null, null))) {
      schema.put("pattern", "^(-?[0-9]{1,10}|0[xX][0-9a-fA-F]{1,8})$");
    } else if (keys.withUnit().containsKey(key)) {
      schema.put("maxLength", 11).put("minimum", bounds.min()).put("maximum", bounds.max());
      schema.put("pattern", "^([0-9]{1,9}(ms|[smhd])?|0[xX][0-9a-fA-F]{1,8})$");
    } else {
      schema.put("maxLength", 11).put("minimum", bounds.min()).put("maximum", bounds.max());
      rule(
              schema,
              "type(self) in [int] || self.startsWith('0x') || self.startsWith('0X') || !(%s%s || int(self) > %d)"
                  .formatted(
                      isNotDecimal("self", bounds.min() < 0),
                      bounds.min() == 0 ? "" : " || int(self) < " + bounds.min(),
                      bounds.max()),
              "must be a whole number between %d and %d".formatted(bounds.min(), bounds.max()))
          .put("reason", "FieldValueForbidden");
    }
    for (RefusedValue refused : refusedValues(key)) {
      rule(
              schema,
              "!(self in [%s] || self in ['%s'])"
                  .formatted(
                      String.join(", ", refused.values()), String.join("', '", refused.values())),
              refused.reason() + "; " + refused.remedy())
          .put("reason", "FieldValueForbidden");
    }
    return schema;
  }

  private static ObjectNode trueOrFalse() {
    ObjectNode schema = schema().put(OPEN, true);
    schema.putArray("enum").add(true).add(false).add("true").add("false");
    return schema;
  }

  private static ObjectNode fraction() {
    return schema().put(OPEN, true).put("pattern", "^[+-]?[0-9.]+([eE][+-]?[0-9]+)?[fFdD]?$");
  }

  private ObjectNode text(String key) {
    ObjectNode schema =
        schema().put(OPEN, true).put("maxLength", 1024).put("pattern", "^[!-~]([ -~]*[!-~])?$");
    for (RefusedValue refused : refusedValues(key)) {
      ObjectNode others = schema();
      ArrayNode values = others.putObject("not").putArray("enum");
      refused.values().forEach(values::add);
      if (refused.values().contains("no")) {
        values.add(false);
      }
      Explained.only(
          schema,
          others,
          "any but %s: it %s; %s"
              .formatted(String.join(", ", refused.values()), refused.reason(), refused.remedy()));
    }
    return schema;
  }

  private static ObjectNode words(String key, List<String> words) {
    ObjectNode schema = schema().put("type", "string").put("maxLength", 1024);
    rule(
        schema,
        "self.matches('^%s$')".formatted(ConfigKeys.listOf(words)),
        "config.%s: %s; write some of these with commas between them; the operator adds its own"
            .formatted(key, ConfigKeys.onlyWords(words)));
    return schema;
  }

  private static ObjectNode oneOf(List<String> values) {
    ObjectNode schema = schema().put("type", "string");
    values.forEach(schema.putArray("enum")::add);
    return schema;
  }

  /** Refuses texts, numbers and booleans alike. */
  private static ObjectNode refused(RefusedKeys refused) {
    ObjectNode schema = schema().put(OPEN, true);
    Explained.refuse(schema, "none: it " + refused.reason() + "; " + refused.remedy());
    return schema;
  }

  private List<RefusedValue> refusedValues(String key) {
    return keys.refusedValues().stream().filter(refused -> refused.key().equals(key)).toList();
  }

  /**
   * What switches a feature on may be a boolean, which rules do not see; then the operator looks.
   */
  private void usedWith(ObjectNode config, UsedWith used) {
    if (keys.integers().containsKey(used.with())) {
      rule(
          config,
          "%s < 1 || %s >= %d"
              .formatted(number(used.with(), "0"), number(used.key(), "" + used.min()), used.min()),
          "config.%s: less than %d, with which %s does not work; write more, or remove %s"
              .formatted(used.key(), used.min(), used.with(), used.with()));
    }
  }

  private static void times(ObjectNode config) {
    for (String key : List.of("initLimit", "syncLimit", "connectToLearnerMasterLimit")) {
      rule(
          config,
          number(key, "1") + " * " + number("tickTime", "2000") + " <= " + Integer.MAX_VALUE,
          "config.%s: more milliseconds than ZooKeeper can count; it is a number of ticks (tickTime), not a time"
              .formatted(key));
    }
    rule(
        config,
        number("initLimit", "10") + " >= " + number("syncLimit", "5"),
        "config.initLimit: fewer ticks than syncLimit (defaults are 10 and 5); write initLimit of"
            + " at least syncLimit");
    String tick = number("tickTime", "2000");
    rule(
        config,
        "[%s].all(t, %s >= %s)"
            .formatted(
                tick, number("maxSessionTimeout", "20 * t"), number("minSessionTimeout", "2 * t")),
        "config.maxSessionTimeout: shorter than minSessionTimeout (by default 20 and 2 ticks);"
            + " write maxSessionTimeout of at least minSessionTimeout");
    String patience = "%s * %s".formatted(number("syncLimit", "5"), tick);
    rule(
            config,
            "[%s].all(d, [%s].all(p, d < 1 || d < p || %s < p || self.flushDelay in [?oldSelf.?flushDelay]))"
                .formatted(
                    number("flushDelay", "0"), patience, number("maxWriteQueuePollTime", "d / 3")),
            "config.flushDelay: a write would wait for the disk for longer than a leader waits for members"
                + " (syncLimit); write less, for example 10")
        .put("optionalOldSelf", true);
  }

  private static String number(String key, String fallback) {
    String value = "self." + escaped(key);
    return "(has(%1$s) && (type(%1$s) in [int] || !%2$s) ? int(%1$s) : %3$s)"
        .formatted(value, isNotDecimal(value, false), fallback);
  }

  /**
   * Rules cannot read hexadecimal numbers; the operator does. Kubernetes before 1.34 reckons with
   * texts as long as a whole request here, so that only the shortest expressions are cheap enough.
   * That is also why types are looked up in a list of one, instead of compared.
   */
  private static String isNotDecimal(String text, boolean negative) {
    return negative
        ? "!%s.matches(r'^-?\\d+$')".formatted(text)
        : "%s.matches(r'\\D|^$')".formatted(text);
  }

  private static String escaped(String key) {
    return key.replace(".", "__dot__");
  }

  private static ObjectNode rule(ObjectNode schema, String rule, String message) {
    return schema.withArray(RULES).addObject().put("rule", rule).put("message", message);
  }

  private static ObjectNode schema() {
    return JsonNodeFactory.instance.objectNode();
  }
}
