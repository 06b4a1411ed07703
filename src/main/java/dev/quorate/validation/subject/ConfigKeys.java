package dev.quorate.validation.subject;

import dev.quorate.model.ZooKeeperVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The keys of zoo.cfg. Source: {@code config-keys.yaml}.
 *
 * @param integers keys with a whole number, and its bounds
 * @param withUnit keys among them whose value is a time, and since when it may have a unit
 * @param usedWith bounds of whole numbers that count only together with another key
 * @param fractions keys with a number that need not be whole
 * @param wordLists keys with a list of words, and the words that may be in it
 * @param choices keys with one of a few values
 * @param knownValues text keys for which ZooKeeper knows only a few values
 * @param needs keys that have no effect without another setting
 * @param setByTls keys that {@code spec.tls} overrides, and its values
 * @param since keys that older releases ignore, and the first release that reads them
 * @param compatibility what a key means for stored data, for a rolling restart and for backups
 * @param misnamed names that the ZooKeeper documentation uses without effect, and the working ones
 */
public record ConfigKeys(
    List<RefusedKeys> refused,
    List<RefusedValue> refusedValues,
    SortedMap<String, Bounds> integers,
    SortedMap<String, ZooKeeperVersion> withUnit,
    List<UsedWith> usedWith,
    SortedSet<String> fractions,
    SortedSet<String> booleans,
    SortedMap<String, List<String>> wordLists,
    SortedMap<String, List<String>> choices,
    SortedSet<String> texts,
    SortedMap<String, KnownValues> knownValues,
    List<Need> needs,
    SortedMap<String, String> setByTls,
    SortedMap<String, ZooKeeperVersion> since,
    SortedMap<String, String> compatibility,
    SortedMap<String, String> misnamed) {

  /**
   * The values of a key that ZooKeeper understands.
   *
   * @param otherwise the consequence of any other value
   */
  public record KnownValues(List<String> values, Boolean ignoreCase, String otherwise) {
    public boolean contain(String value) {
      return values.contains(
          Boolean.TRUE.equals(ignoreCase) ? value.toLowerCase(Locale.ROOT) : value);
    }
  }

  /**
   * A setting without which some keys have no effect.
   *
   * @param keys names, or prefixes that end in {@code *}
   * @param value that the setting must have; null if it only has to be switched on
   */
  public record Need(List<String> keys, String setting, String value) {
    public boolean covers(String key) {
      return !key.equals(setting)
          && keys.stream()
              .anyMatch(k -> k.endsWith("*") ? key.startsWith(k.replace("*", "")) : key.equals(k));
    }

    public boolean isMetBy(String actual) {
      return value == null ? switchesOn(actual) : value.equals(actual);
    }
  }

  private static boolean switchesOn(String value) {
    return value != null && !Set.of("0", "false").contains(value) && !value.startsWith("-");
  }

  /**
   * Keys that a user may not set, with one reason for all of them.
   *
   * @param except keys with one of the prefixes that may be set all the same
   * @param often keys with one of the prefixes that people do write; the definition can refuse only
   *     keys that it names
   */
  public record RefusedKeys(
      List<String> keys,
      List<String> except,
      List<String> often,
      List<String> prefixes,
      String reason,
      String remedy) {
    public RefusedKeys {
      keys = keys == null ? List.of() : List.copyOf(keys);
      except = except == null ? List.of() : List.copyOf(except);
      often = often == null ? List.of() : List.copyOf(often);
      prefixes = prefixes == null ? List.of() : List.copyOf(prefixes);
    }

    public boolean covers(String key) {
      return !except.contains(key)
          && (keys.contains(key) || prefixes.stream().anyMatch(key::startsWith));
    }
  }

  /** Values that a key may not have. */
  public record RefusedValue(String key, List<String> values, String reason, String remedy) {
    /** However the number is written. */
    public boolean covers(String value) {
      return values.contains(value)
          || WholeNumber.of(value).filter(n -> values.contains(n.toString())).isPresent();
    }
  }

  /**
   * The smallest value that a feature works with.
   *
   * @param with the key that switches it on
   */
  public record UsedWith(String key, String with, long min) {
    public boolean isOn(String switched) {
      return switchesOn(switched);
    }
  }

  /**
   * Smallest and largest value, both allowed. Without bounds any whole number of nine digits will
   * do.
   */
  public record Bounds(Long min, Long max) {
    private static final long UNBOUNDED = 999_999_999L;

    public Bounds {
      min = min == null ? Long.valueOf(-UNBOUNDED) : min;
      max = max == null ? Long.valueOf(UNBOUNDED) : max;
    }

    public boolean contain(long value) {
      return min <= value && value <= max;
    }
  }

  /** A regular expression for lists of these words. */
  public static String listOf(List<String> words) {
    String word = "(" + String.join("|", words) + ")";
    return "%1$s( *, *%1$s)*".formatted(word);
  }

  /** Why another list is refused, and what to write. */
  public static String onlyWords(List<String> words) {
    return "is not a list of words that only read: " + String.join(", ", words);
  }

  public Optional<RefusedKeys> refusalOf(String key) {
    return refused.stream().filter(r -> r.covers(key)).findFirst();
  }

  public boolean knows(String key) {
    return known().contains(key);
  }

  public SortedSet<String> known() {
    var known = new TreeSet<>(integers.keySet());
    known.addAll(fractions);
    known.addAll(booleans);
    known.addAll(wordLists.keySet());
    known.addAll(choices.keySet());
    known.addAll(texts);
    return known;
  }
}
