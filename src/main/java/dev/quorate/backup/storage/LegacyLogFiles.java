package dev.quorate.backup.storage;

import static dev.quorate.backup.storage.TransactionLogArchive.MAX_ZXID;
import static dev.quorate.backup.storage.TransactionLogArchive.parseZxid;

import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the archive format of build 18306843, which uploaded the log files of a server unchanged. A
 * name has the zxid at which its pod started and the first zxid of the file, but neither the last
 * zxid nor the time up to which the archive is complete.
 */
final class LegacyLogFiles {
  private static final Pattern NAME =
      Pattern.compile(
          "(?<owner>.+)\\.(?<state>[0-9a-f]{16})\\.(?<first>[0-9a-f]{16})\\.log\\.gz(\\.cms)?");

  private LegacyLogFiles() {}

  /** Returns the archive that a file belongs to; empty if the file is not in this format. */
  static Optional<String> findArchiveName(String file) {
    var name = NAME.matcher(file);
    return name.matches() ? Optional.of(name.group("owner")) : Optional.empty();
  }

  /**
   * Returns the segments of an archive in the order in which they were written. Each ends just
   * before the next file of the same pod.
   */
  static List<Segment> toSegments(Collection<String> files, String archiveName) {
    var sorted = new TreeMap<String, Matcher>();
    for (var file : files) {
      var name = NAME.matcher(file);
      if (name.matches() && name.group("owner").equals(archiveName)) {
        sorted.put(name.group("state") + name.group("first"), name);
      }
    }
    var names = List.copyOf(sorted.values());
    var segments = new ArrayList<Segment>();
    for (int i = 0; i < names.size(); i++) {
      var start = names.get(i).group("state");
      boolean isLast = i + 1 == names.size() || !names.get(i + 1).group("state").equals(start);
      long end = isLast ? MAX_ZXID : parseZxid(names.get(i + 1).group("first")) - 1;
      segments.add(new Segment(names.get(i).group(), parseZxid(start), end, null));
    }
    return segments;
  }

  /**
   * Returns the last zxid for which a segment is needed. The last file of a pod has no known end,
   * and is not needed beyond the zxid at which the next pod started.
   */
  static long lastNeededZxid(Segment segment, List<Segment> segments) {
    return segment.lastZxid() != MAX_ZXID
        ? segment.lastZxid()
        : segments.stream()
            .map(Segment::afterZxid)
            .filter(after -> Long.compareUnsigned(after, segment.afterZxid()) > 0)
            .findFirst()
            .orElse(MAX_ZXID);
  }
}
