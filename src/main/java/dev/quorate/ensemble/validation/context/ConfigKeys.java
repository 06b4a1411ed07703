package dev.quorate.ensemble.validation.context;

import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The table of zoo.cfg keys with their types and restrictions, which validation uses for {@code
 * spec.config}. It is read from {@code config-keys.yaml}, so the component names are YAML keys.
 *
 * @param equivalents values that mean the same as an absent key, or as a different value
 * @param defaults the default of a key, followed by its defaults in other situations
 * @param integers keys with an integer value, and its bounds
 * @param withUnit integer keys whose value is a duration, and the first version that accepts a unit
 * @param usedWith minimum values that apply only if a different key enables the feature
 * @param fractions keys with a decimal value
 * @param wordLists keys with a comma-separated list, and the allowed items
 * @param choices keys with a fixed set of allowed values
 * @param knownValues text keys for which ZooKeeper knows only a few values
 * @param needs keys that have no effect without a different setting
 * @param setByTls keys that {@code spec.tls} overrides, and the values that it sets
 * @param since keys that older versions ignore, and the first version of each release series that
 *     reads them
 * @param compatibility how a key affects stored data, rolling restarts and backups
 * @param misnamed names from the ZooKeeper documentation that have no effect, and the names that
 *     work
 */
public record ConfigKeys(
    List<ForbiddenKeys> refused,
    List<Equivalents> equivalents,
    SortedMap<String, List<String>> defaults,
    List<ForbiddenValue> refusedValues,
    SortedMap<String, Bounds> integers,
    SortedMap<String, ZooKeeperVersion> withUnit,
    List<ConditionalMinimum> usedWith,
    SortedSet<String> fractions,
    SortedSet<String> booleans,
    SortedMap<String, List<String>> wordLists,
    SortedMap<String, List<String>> choices,
    SortedSet<String> texts,
    SortedMap<String, KnownValues> knownValues,
    List<Prerequisite> needs,
    SortedMap<String, String> setByTls,
    SortedMap<String, List<ZooKeeperVersion>> since,
    SortedMap<String, String> compatibility,
    SortedMap<String, String> misnamed) {

  /**
   * Values that are removed or replaced before validation.
   *
   * @param when the spec field that the group depends on; null if it always applies
   * @param values a regular expression for the values of each key, which ignores case
   * @param means the replacement; null if the key is removed
   * @param warning null if the user gets exactly what the value asks for
   */
  public record Equivalents(
      FieldCondition when, SortedMap<String, String> values, String means, String warning) {
    public boolean matches(String key, String value) {
      return values.containsKey(key) && value.matches("(?i)" + values.get(key));
    }
  }

  /** Requires that a spec field, such as {@code tls.clients}, matches a regular expression. */
  public record FieldCondition(String field, String matches) {}

  /**
   * The values of a key that ZooKeeper understands.
   *
   * @param otherwise the consequence of any other value
   */
  public record KnownValues(List<String> values, Boolean ignoreCase, String otherwise) {
    public boolean contains(String value) {
      return values.contains(
          Boolean.TRUE.equals(ignoreCase) ? value.toLowerCase(Locale.ROOT) : value);
    }
  }

  /**
   * A setting without which some keys have no effect.
   *
   * @param keys the dependent keys: names, or prefixes that end in {@code *}
   * @param value the value that the setting must have; null if it only has to be enabled
   */
  public record Prerequisite(List<String> keys, String setting, String value) {
    public boolean matches(String key) {
      return !key.equals(setting)
          && keys.stream()
              .anyMatch(k -> k.endsWith("*") ? key.startsWith(k.replace("*", "")) : key.equals(k));
    }

    public boolean isMetBy(String actual) {
      return value == null ? isEnablingValue(actual) : value.equals(actual);
    }
  }

  private static boolean isEnablingValue(String value) {
    return value != null && !Set.of("0", "false").contains(value) && !value.startsWith("-");
  }

  /**
   * A group of keys that users must not set, all for the same reason.
   *
   * @param except keys that have one of the prefixes but are allowed
   * @param often commonly used keys that have one of the prefixes; environment variables are
   *     compared with them
   */
  public record ForbiddenKeys(
      List<String> keys,
      List<String> except,
      List<String> often,
      List<String> prefixes,
      String reason,
      String remedy) {
    public ForbiddenKeys {
      keys = keys == null ? List.of() : List.copyOf(keys);
      except = except == null ? List.of() : List.copyOf(except);
      often = often == null ? List.of() : List.copyOf(often);
      prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    }

    public boolean matches(String key) {
      return !except.contains(key)
          && (keys.contains(key) || prefixes.stream().anyMatch(key::startsWith));
    }
  }

  /** Values that a key must not have. */
  public record ForbiddenValue(String key, List<String> values, String reason, String remedy) {
    /** Also matches a different notation of the same number. */
    public boolean matches(String value) {
      return values.contains(value)
          || ConfigIntegers.parse(value).filter(n -> values.contains(n.toString())).isPresent();
    }
  }

  /**
   * The minimum value of a key that applies when its feature is enabled.
   *
   * @param with the key that enables the feature
   */
  public record ConditionalMinimum(String key, String with, long min) {
    public boolean isEnabledBy(String switchValue) {
      return isEnablingValue(switchValue);
    }
  }

  /** The inclusive range of an integer. A missing bound allows any integer of up to nine digits. */
  public record Bounds(Long min, Long max) {
    private static final long UNBOUNDED = 999_999_999L;

    public Bounds {
      min = min == null ? Long.valueOf(-UNBOUNDED) : min;
      max = max == null ? Long.valueOf(UNBOUNDED) : max;
    }

    public boolean contains(long value) {
      return min <= value && value <= max;
    }
  }

  /** Returns a regular expression for a comma-separated list of these words. */
  public static String wordListPattern(List<String> words) {
    String word = "(" + String.join("|", words) + ")";
    return "%1$s( *, *%1$s)*".formatted(word);
  }

  /** Returns the message for a list with other words, which names the allowed ones. */
  public static String wordListViolation(List<String> words) {
    return "is not a list of the allowed four-letter-word commands: " + String.join(", ", words);
  }

  public Optional<ForbiddenKeys> findForbidden(String key) {
    return refused.stream().filter(r -> r.matches(key)).findFirst();
  }

  /** Returns the defaults of a key, the usual one first. Some keys have no fixed default. */
  public List<String> defaultsOf(String key) {
    return defaults.getOrDefault(key, booleans.contains(key) ? List.of("false") : List.of());
  }

  public boolean isKnown(String key) {
    return knownKeys().contains(key);
  }

  public SortedSet<String> knownKeys() {
    var known = new TreeSet<>(integers.keySet());
    known.addAll(fractions);
    known.addAll(booleans);
    known.addAll(wordLists.keySet());
    known.addAll(choices.keySet());
    known.addAll(texts);
    return known;
  }
}
