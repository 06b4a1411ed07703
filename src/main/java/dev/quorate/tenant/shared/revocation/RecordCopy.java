package dev.quorate.tenant.shared.revocation;

import dev.quorate.tenant.credential.revocation.Revocations;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Formats and parses the copy of the record of revocations that the operator keeps in a znode, from
 * which it repairs the record's Secrets. Each line has a user's name, a space and its entry as
 * JSON. The copy omits the entries that do not fit, so it cannot repair those.
 */
final class RecordCopy {
  /** Stays well below ZooKeeper's limit of 1 MB for a znode. */
  private static final int MAX_BYTES = 384 * 1024;

  private RecordCopy() {}

  static SortedMap<String, String> parse(String text) {
    var texts = new TreeMap<String, String>();
    for (var line : text.lines().toList()) {
      var parts = line.split(" ", 2);
      texts.put(parts[0], parts[parts.length - 1]);
    }
    return texts;
  }

  static String format(Revocations record) {
    var texts =
        RecordLayout.size(record.texts()) <= MAX_BYTES ? record.texts() : entriesThatFit(record);
    return texts.entrySet().stream()
        .map(entry -> entry.getKey() + " " + entry.getValue().replace("\n", "").replace("\r", ""))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Prefers the users of the ensemble's namespace, then existing users, then recent revocations.
   */
  private static SortedMap<String, String> entriesThatFit(Revocations record) {
    var names =
        record.texts().keySet().stream()
            .sorted(
                Comparator.comparing(record::isTenant)
                    .thenComparing(name -> record.of(name).departure().absent())
                    .thenComparingLong(name -> -record.of(name).revokedAt()))
            .toList();
    var selected = new TreeMap<String, String>();
    int used = 0;
    for (var name : names) {
      var entry = Map.entry(name, record.texts().get(name));
      used += RecordLayout.size(entry);
      if (used > MAX_BYTES) {
        break;
      }
      selected.put(name, entry.getValue());
    }
    return selected;
  }
}
