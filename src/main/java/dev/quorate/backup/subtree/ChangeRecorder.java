package dev.quorate.backup.subtree;

import dev.quorate.backup.task.ChangeReport;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.zookeeper.txn.TxnHeader;

/** Combines the changes of a subtree into the groups of a {@link ChangeReport}. */
final class ChangeRecorder {
  static final String CREATE = "create";
  static final String DELETE = "delete";
  private static final long MAX_PAUSE_MILLIS = 2000;
  private static final int MAX_LISTED_GROUPS = 2000;
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final List<OpenGroup> groups = new ArrayList<>();
  private final Map<Key, OpenGroup> latest = new HashMap<>();

  /** For each existing znode that was created in the period, the number of groups at that time. */
  private final Map<String, Integer> groupsAtCreation = new HashMap<>();

  /** Deleting ephemeral znodes and empty containers is routine, and is not an accident. */
  private record Key(long session, String operation, boolean isRoutine) {}

  private static final class OpenGroup {
    Key key;
    int index;
    long from;
    long to;
    int count;
    long bytes;
    String path;

    /**
     * How many of the deleted znodes existed before the group, so that a restore would bring them
     * back. The consumer of a busy queue deletes many znodes, but few of these.
     */
    int olderZnodes;

    ChangeReport.Group toGroup() {
      var session = "0x" + Long.toHexString(key.session());
      return new ChangeReport.Group(
          format(from), format(to), session, key.operation(), count, bytes, path);
    }
  }

  void record(TxnHeader header, String operation, String path, int bytes, boolean isRoutine) {
    var key = new Key(header.getClientId(), operation, isRoutine);
    var group = latest.get(key);
    if (group == null || header.getTime() - group.to > MAX_PAUSE_MILLIS) {
      group = new OpenGroup();
      group.key = key;
      group.index = groups.size();
      group.from = header.getTime();
      group.path = path;
      groups.add(group);
      latest.put(key, group);
    }
    group.to = header.getTime();
    group.count++;
    group.bytes += bytes;
    group.path = ZnodePaths.commonAncestor(group.path, path);
    if (operation.equals(CREATE)) {
      groupsAtCreation.put(path, groups.size());
    } else if (operation.equals(DELETE)) {
      Integer created = groupsAtCreation.remove(path);
      if (created == null || created <= group.index) {
        group.olderZnodes++;
      }
    }
  }

  ChangeReport toReport(String path, Instant since) {
    var deletion =
        groups.stream()
            .filter(group -> group.key.operation().equals(DELETE) && !group.key.isRoutine())
            .max(Comparator.comparingInt(group -> group.olderZnodes));
    return new ChangeReport(
        path,
        TIME_FORMAT.format(since),
        groups.stream().limit(MAX_LISTED_GROUPS).map(OpenGroup::toGroup).toList(),
        Math.max(0, groups.size() - MAX_LISTED_GROUPS),
        deletion.map(OpenGroup::toGroup).orElse(null),
        deletion.map(group -> format(group.from - 1)).orElse(null));
  }

  private static String format(long millis) {
    return TIME_FORMAT.format(Instant.ofEpochMilli(millis));
  }
}
