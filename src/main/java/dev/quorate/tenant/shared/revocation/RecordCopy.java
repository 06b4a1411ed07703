package dev.quorate.tenant.shared.revocation;

import dev.quorate.tenant.credential.revocation.Revocations;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The format of the record's copy in a znode: one line with the name and entry of each user. */
final class RecordCopy {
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
    var texts = RecordLayout.size(record.texts()) <= MAX_BYTES ? record.texts() : select(record);
    return texts.entrySet().stream()
        .map(entry -> entry.getKey() + " " + entry.getValue().replace("\n", "").replace("\r", ""))
        .collect(Collectors.joining("\n"));
  }

  /** Prefers the ensemble's namespace, then the users that still exist, and then new entries. */
  private static SortedMap<String, String> select(Revocations record) {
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
