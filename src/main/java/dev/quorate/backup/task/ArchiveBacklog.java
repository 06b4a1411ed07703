package dev.quorate.backup.task;

import java.util.List;
import java.util.stream.Stream;

/** Whether a log pod may have transactions that are not stored. It reports this in its log. */
public enum ArchiveBacklog {
  /** The pod has no leader, and has stored everything that it received. */
  EMPTY,
  /** The pod follows a leader, or its last upload has failed. */
  POSSIBLE;

  public String toLogLine() {
    return "upload backlog: " + name();
  }

  /** Returns the last report in a pod's log. Without one, a backlog is possible. */
  public static ArchiveBacklog fromLog(List<String> lines) {
    return lines.reversed().stream()
        .flatMap(line -> Stream.of(values()).filter(backlog -> line.contains(backlog.toLogLine())))
        .findFirst()
        .orElse(POSSIBLE);
  }
}
