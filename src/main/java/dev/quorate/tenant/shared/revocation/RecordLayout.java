package dev.quorate.tenant.shared.revocation;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Splits a record that may be too large for one Secret, such as the record of revocations, across
 * numbered Secrets. Entries move as little as possible, so that a change rewrites few Secrets.
 */
public final class RecordLayout {
  private RecordLayout() {}

  static int size(Map<String, String> entries) {
    return entries.entrySet().stream().mapToInt(RecordLayout::size).sum();
  }

  /** Includes two bytes for the space and the line end that an entry has in the record's znode. */
  static int size(Map.Entry<String, String> entry) {
    return entry.getKey().length() + entry.getValue().length() + 2;
  }

  /**
   * Returns the entries of each Secret. An entry stays where it is while it fits, and otherwise
   * goes to the first Secret that has space.
   */
  static SortedMap<Integer, Map<String, String>> distribute(
      SortedMap<Integer, Map<String, String>> stored, Map<String, String> entries, int maxBytes) {
    var unplaced = new TreeMap<>(entries);
    var parts = new TreeMap<Integer, Map<String, String>>();
    var sizes = new HashMap<Integer, Integer>();
    stored.forEach((number, previous) -> {
      var kept = new HashMap<String, String>();
      int used = 0;
      for (var key : previous.keySet()) {
        int size = unplaced.containsKey(key) ? size(Map.entry(key, unplaced.get(key))) : 0;
        if (size > 0 && used + size <= maxBytes) {
          kept.put(key, unplaced.remove(key));
          used += size;
        }
      }
      parts.put(number, kept);
      sizes.put(number, used);
    });
    for (var entry : unplaced.entrySet()) {
      int number = 0;
      while (sizes.containsKey(number) && sizes.get(number) + size(entry) > maxBytes) {
        number++;
      }
      parts.computeIfAbsent(number, _ -> new HashMap<>()).put(entry.getKey(), entry.getValue());
      sizes.merge(number, size(entry), Integer::sum);
    }
    return parts;
  }
}
