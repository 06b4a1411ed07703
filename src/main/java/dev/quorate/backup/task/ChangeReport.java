package dev.quorate.backup.task;

import java.util.List;

/**
 * The changes of a subtree since a given time. The report contains sizes, but no data. Times are in
 * UTC, with milliseconds.
 *
 * @param omitted the number of later groups that are not listed
 * @param massDeletion the group that deleted the most znodes that existed before it; null if
 *     nothing was deleted
 * @param restorePoint the last time before that deletion
 */
public record ChangeReport(
    String path,
    String since,
    List<Group> changes,
    int omitted,
    Group massDeletion,
    String restorePoint) {

  /** Precedes the JSON of the report in the log of the pod. */
  public static final String LOG_PREFIX = "change report: ";

  /**
   * Changes of one kind that one session made in quick succession.
   *
   * @param session the session ID in hexadecimal
   * @param operation create, setData, setAcl or delete
   * @param bytes the size of the data that was written or deleted
   * @param path the deepest path that contains all changed znodes
   */
  public record Group(
      String from,
      String to,
      String session,
      String operation,
      int count,
      long bytes,
      String path) {}
}
