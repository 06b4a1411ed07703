package dev.quorate.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;

/** The transactions that a server has written into its log. */
public final class LogFiles {
  private static final String LOG = "log.";

  private LogFiles() {}

  /**
   * What a log has around a moment.
   *
   * @param last its last transaction
   * @param notLater the last one that is not later than the moment; 0 when there is none
   * @param latest the latest time that one has
   */
  public record Times(long last, long notLater, Instant latest) {}

  /**
   * Looks through the transactions in a folder, up to the first gap.
   *
   * @param after the last one before those that count
   */
  public static Times times(Path folder, long after, Instant moment) throws IOException {
    long last = after;
    long notLater = 0;
    long latest = 0;
    try (var log = new LogReader(folder, after)) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        var header = entry.getHeader();
        if (Long.compareUnsigned(header.getZxid(), last) <= 0) {
          continue;
        }
        if (!follows(header.getZxid(), last)) {
          break;
        }
        last = header.getZxid();
        latest = Math.max(latest, header.getTime());
        if (header.getTime() <= moment.toEpochMilli()) {
          notLater = last;
        }
      }
    }
    return new Times(last, notLater, Instant.ofEpochMilli(latest));
  }

  /**
   * Writes transactions into a log of their own.
   *
   * @param server folder of a log, to which a server may write at the same time
   * @param after the last one before them
   * @param upTo none later than this is taken
   * @param target an empty folder
   * @return the last one; the same as {@code after} when there is none
   * @throws MissingTransactions when one is missing
   */
  public static long copy(Path server, long after, long upTo, Path target) throws IOException {
    long last = after;
    var copy = new FileTxnLog(target.toFile());
    try (var log = new LogReader(server, after)) {
      for (var entry = log.next();
          entry != null && Long.compareUnsigned(entry.getHeader().getZxid(), upTo) <= 0;
          entry = log.next()) {
        long next = entry.getHeader().getZxid();
        if (!follows(next, last)) {
          throw new MissingTransactions(last, next);
        }
        copy.append(new Request(entry.getHeader(), entry.getTxn(), entry.getDigest()));
        last = next;
      }
      copy.commit();
    } finally {
      copy.close();
    }
    return last;
  }

  /** The files of a log, the oldest first. */
  public static List<Path> of(Path folder) throws IOException {
    return numbered(folder, LOG);
  }

  /** Files whose names end with a transaction, the oldest first. */
  public static List<Path> numbered(Path folder, String kind) throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(kind))
          .sorted((a, b) -> Long.compareUnsigned(number(a), number(b)))
          .toList();
    }
  }

  /** The transaction in a file's name: the first one of a log, the last one of a snapshot. */
  public static long number(Path file) {
    var name = file.getFileName().toString();
    var number = name.substring(name.indexOf('.') + 1);
    // Snapshots may be compressed, and their names then say how.
    int end = number.indexOf('.');
    return Long.parseUnsignedLong(end < 0 ? number : number.substring(0, end), 16);
  }

  /** Whether nothing can be between two transactions. Each leader counts its own from one. */
  static boolean follows(long next, long last) {
    return next == last + 1 || (next >>> Integer.SIZE > last >>> Integer.SIZE && (int) next == 1);
  }
}
