package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;

/** Lists, scans and copies ZooKeeper transaction log files ({@code log.<zxid>}). */
public final class TxnLogFiles {
  private static final String LOG_PREFIX = "log.";

  private TxnLogFiles() {}

  /**
   * The result of scanning a log for a target time.
   *
   * @param lastZxid the zxid of the last transaction
   * @param targetZxid the zxid of the last transaction at or before the target time; 0 if there is
   *     none
   * @param latestTime the latest timestamp of any transaction
   */
  public record TimeScan(long lastZxid, long targetZxid, Instant latestTime) {}

  /**
   * Scans the transactions in a directory, up to the first gap.
   *
   * @param after the zxid of the last transaction to skip
   */
  public static TimeScan scan(Path directory, long after, Instant targetTime) throws IOException {
    long last = after;
    long targetZxid = 0;
    long latestTime = 0;
    try (var log = new TxnLogReader(directory, after)) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        var header = entry.getHeader();
        if (Long.compareUnsigned(header.getZxid(), last) <= 0) {
          continue;
        }
        if (!isSuccessor(header.getZxid(), last)) {
          break;
        }
        last = header.getZxid();
        latestTime = Math.max(latestTime, header.getTime());
        if (header.getTime() <= targetTime.toEpochMilli()) {
          targetZxid = last;
        }
      }
    }
    return new TimeScan(last, targetZxid, Instant.ofEpochMilli(latestTime));
  }

  /**
   * Copies a range of transactions into a new log.
   *
   * @param source the directory of a log, which a server may be writing
   * @param after the zxid of the last transaction to skip
   * @param upTo the zxid of the last transaction to copy
   * @param target an empty directory
   * @return the zxid of the last copied transaction, or {@code after} if there is none
   * @throws MissingTransactionsException if the log has a gap
   */
  public static long copy(Path source, long after, long upTo, Path target) throws IOException {
    long last = after;
    var targetLog = new FileTxnLog(target.toFile());
    try (var log = new TxnLogReader(source, after)) {
      for (var entry = log.next();
          entry != null && Long.compareUnsigned(entry.getHeader().getZxid(), upTo) <= 0;
          entry = log.next()) {
        long next = entry.getHeader().getZxid();
        if (!isSuccessor(next, last)) {
          throw new MissingTransactionsException(last, next);
        }
        targetLog.append(new Request(entry.getHeader(), entry.getTxn(), entry.getDigest()));
        last = next;
      }
      targetLog.commit();
    } finally {
      targetLog.close();
    }
    return last;
  }

  /** Returns the log files in a directory, oldest first. */
  public static List<Path> listLogs(Path directory) throws IOException {
    return listByZxid(directory, LOG_PREFIX);
  }

  /** Leaves out the log files, given oldest first, that end before the transaction with a zxid. */
  static List<Path> logsFrom(List<Path> logs, long zxid) {
    long started =
        logs.stream().filter(log -> Long.compareUnsigned(zxidOf(log), zxid) <= 0).count();
    return logs.subList((int) Math.max(0, started - 1), logs.size());
  }

  /** Returns the files whose names consist of the prefix and a zxid, oldest first. */
  public static List<Path> listByZxid(Path directory, String prefix) throws IOException {
    try (var files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .sorted((a, b) -> Long.compareUnsigned(zxidOf(a), zxidOf(b)))
          .toList();
    }
  }

  /**
   * Returns the zxid in a file name: the first transaction of a log, or the last one of a snapshot.
   */
  public static long zxidOf(Path file) {
    var name = file.getFileName().toString();
    var hex = name.substring(name.indexOf('.') + 1);
    // A compressed snapshot has an additional extension.
    int end = hex.indexOf('.');
    return Long.parseUnsignedLong(end < 0 ? hex : hex.substring(0, end), 16);
  }

  /**
   * Returns whether no transaction can lie between two zxids. The counter restarts at 1 in each
   * epoch.
   */
  static boolean isSuccessor(long next, long last) {
    return next == last + 1 || (next >>> Integer.SIZE > last >>> Integer.SIZE && (int) next == 1);
  }
}
