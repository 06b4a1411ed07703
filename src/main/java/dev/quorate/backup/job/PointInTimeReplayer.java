package dev.quorate.backup.job;

import dev.quorate.backup.Directories;
import dev.quorate.backup.OfflineDatabase;
import dev.quorate.backup.TxnLogFiles;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Replays archived transactions on top of a backup, either up to a target time (point-in-time
 * recovery) or to the end of the archive.
 *
 * @param segments the segments of the archive
 * @param work a directory for temporary files
 */
public record PointInTimeReplayer(TransactionLogArchive log, List<Segment> segments, Path work) {
  /**
   * The tolerated clock skew. Each leader stamps transactions with its own clock, so after a leader
   * change a later transaction may have an earlier time. A backup has the time of its pod's clock.
   */
  static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  /** Replays to the end of the archive. */
  void replay(OfflineDatabase offlineDatabase) throws IOException {
    for (var segment : segments) {
      if (continuesFrom(segment, offlineDatabase.zxid())) {
        var directory = download(segment);
        offlineDatabase.replay(directory, TransactionLogArchive.MAX_ZXID);
        Directories.deleteRecursively(directory);
      }
    }
  }

  /**
   * Replays the segments that continue the data, while the archive may still be written.
   *
   * @return false if a listed segment was not reached, because the archive has a gap or the segment
   *     has been merged into a different one
   */
  public boolean replayAvailable(
      OfflineDatabase offlineDatabase, OfflineDatabase.ReplayListener listener) throws IOException {
    for (var segment : segments) {
      if (continuesFrom(segment, offlineDatabase.zxid())) {
        Path directory;
        try {
          directory = download(segment);
        } catch (IOException e) {
          if (log.listSegments().contains(segment)) {
            throw e;
          }
          return false;
        }
        offlineDatabase.replay(directory, TransactionLogArchive.MAX_ZXID, listener);
        Directories.deleteRecursively(directory);
      }
    }
    return segments.stream()
        .filter(segment -> !segment.isEmpty() || (int) segment.afterZxid() != 0)
        .noneMatch(
            segment -> Long.compareUnsigned(segment.afterZxid(), offlineDatabase.zxid()) > 0);
  }

  /**
   * Returns the time up to which data with this zxid certainly has every transaction; the epoch if
   * no segment proves such a time.
   */
  public static Instant completeUntil(List<Segment> segments, long zxid) {
    return segments.stream()
        .filter(segment -> Long.compareUnsigned(segment.lastZxid(), zxid) <= 0)
        .flatMap(segment -> Stream.ofNullable(segment.completeUntil()))
        .map(time -> time.minus(MAX_CLOCK_SKEW))
        .reduce(Instant.EPOCH, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private static boolean continuesFrom(Segment segment, long zxid) {
    return Long.compareUnsigned(segment.afterZxid(), zxid) <= 0
        && Long.compareUnsigned(segment.lastZxid(), zxid) > 0;
  }

  /**
   * Replays up to the last transaction that is not later than the target time.
   *
   * @return empty on success; otherwise the time at which the archive ends, before the target time
   */
  Optional<Instant> replayUntil(OfflineDatabase offlineDatabase, Instant until) throws IOException {
    var scan = new ScanState(offlineDatabase.zxid(), until);
    var pending = new ArrayList<Path>();
    for (var segment : segments) {
      if (Long.compareUnsigned(segment.afterZxid(), scan.lastZxid) > 0
          || scan.isBeyondClockSkew()) {
        break;
      }
      scan.add(segment);
      if (Long.compareUnsigned(segment.lastZxid(), scan.lastZxid) > 0) {
        var directory = download(segment);
        scan.add(TxnLogFiles.scan(directory, scan.lastZxid, until));
        pending.add(directory);
      }
      if (!scan.hasPassedTarget()) {
        // Replay immediately. Only the segments near the target time have to be scanned first and
        // replayed later.
        replay(offlineDatabase, pending, scan.lastZxid);
      }
    }
    replay(offlineDatabase, pending, scan.targetZxid);
    return scan.coversTarget() ? Optional.empty() : Optional.of(scan.coveredUntil());
  }

  private static void replay(OfflineDatabase offlineDatabase, List<Path> directories, long upTo)
      throws IOException {
    for (var directory : directories) {
      offlineDatabase.replay(directory, upTo);
      Directories.deleteRecursively(directory);
    }
    directories.clear();
  }

  private Path download(Segment segment) throws IOException {
    var directory = Files.createTempDirectory(work, "log");
    log.download(segment, directory);
    return directory;
  }

  /** What the segments that were scanned so far show about the target time. */
  private static final class ScanState {
    private final Instant until;
    private long lastZxid;
    private long targetZxid;
    private Instant latestTime = Instant.EPOCH;
    private Instant completeUntil = Instant.EPOCH;

    ScanState(long lastZxid, Instant until) {
      this.lastZxid = lastZxid;
      this.targetZxid = lastZxid;
      this.until = until;
    }

    void add(Segment segment) {
      if (segment.completeUntil() != null
          && segment.completeUntil().minus(MAX_CLOCK_SKEW).isAfter(completeUntil)) {
        completeUntil = segment.completeUntil().minus(MAX_CLOCK_SKEW);
      }
    }

    void add(TxnLogFiles.TimeScan segmentScan) {
      lastZxid = Math.max(lastZxid, segmentScan.lastZxid());
      targetZxid = Math.max(targetZxid, segmentScan.targetZxid());
      latestTime =
          segmentScan.latestTime().isAfter(latestTime) ? segmentScan.latestTime() : latestTime;
    }

    boolean hasPassedTarget() {
      return latestTime.isAfter(until);
    }

    boolean isBeyondClockSkew() {
      return latestTime.isAfter(until.plus(MAX_CLOCK_SKEW));
    }

    /** A later transaction shows that the leader's own clock had passed the target time. */
    boolean coversTarget() {
      return hasPassedTarget() || !completeUntil.isBefore(until);
    }

    Instant coveredUntil() {
      return completeUntil.isAfter(latestTime) ? completeUntil : latestTime;
    }
  }
}
