package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.ArchivedFileException;
import dev.quorate.backup.storage.DamagedFileException;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Replays archived transactions on top of a backup, either up to a target time (point-in-time
 * recovery) or to the end of the archive. If a segment cannot be read, others may have its
 * transactions: a merged one, or that of a second log pod. An instance replays once.
 */
public final class PointInTimeReplayer {
  /**
   * The tolerated clock skew. Each leader stamps transactions with its own clock, so after a leader
   * change a later transaction may have an earlier time. A backup has the time of its pod's clock.
   */
  static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private final TransactionLogArchive log;
  private final StorageDamage damage;
  private final Deque<Segment> remaining;
  private final Map<Segment, IOException> unreadable = new LinkedHashMap<>();
  private List<Segment> listed;

  /**
   * Creates a replayer.
   *
   * @param segments the segments of the archive
   * @param damage receives the segments that are corrupt or in a cold storage tier
   */
  public PointInTimeReplayer(
      TransactionLogArchive log, List<Segment> segments, StorageDamage damage) {
    this.log = log;
    this.damage = damage;
    this.listed = segments;
    this.remaining = new ArrayDeque<>(segments);
  }

  /**
   * Replays the segments that continue the data, while the archive may still be written.
   *
   * @return false if a listed segment was not reached, because the archive has a gap
   * @throws DamagedFileException if only a damaged segment has the next transactions
   * @throws ArchivedFileException if only a segment in a cold storage tier has them
   */
  public boolean replayAvailable(
      OfflineDatabase offlineDatabase, OfflineDatabase.ReplayListener listener) throws IOException {
    while (!remaining.isEmpty()) {
      var segment = remaining.remove();
      var directory =
          segment.continuesFrom(offlineDatabase.zxid())
              ? download(segment)
              : Optional.<Path>empty();
      if (directory.isPresent()) {
        offlineDatabase.replay(directory.get(), TransactionLogArchive.MAX_ZXID, listener);
        Directories.deleteRecursively(directory.get());
      }
    }
    requireUnreadableSegmentsCovered(offlineDatabase.zxid());
    return TransactionLogArchive.findSegmentAfterGap(listed, offlineDatabase.zxid()).isEmpty();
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

  /**
   * Replays up to the last transaction that is not later than the target time.
   *
   * @return empty on success; otherwise the time at which the archive ends, before the target time
   */
  Optional<Instant> replayUntil(OfflineDatabase offlineDatabase, Instant until) throws IOException {
    var scan = new ScanState(offlineDatabase.zxid(), until);
    var pending = new ArrayList<Path>();
    while (!remaining.isEmpty()
        && Long.compareUnsigned(remaining.element().afterZxid(), scan.lastZxid) <= 0
        && !scan.isBeyondClockSkew()) {
      var segment = remaining.remove();
      if (Long.compareUnsigned(segment.lastZxid(), scan.lastZxid) > 0) {
        var directory = download(segment);
        if (directory.isEmpty()) {
          continue;
        }
        scan.add(TxnLogFiles.scan(directory.get(), scan.lastZxid, until));
        pending.add(directory.get());
      }
      scan.segments.add(segment);
      if (!scan.hasPassedTarget()) {
        // Replay immediately. Only the segments near the target time have to be scanned first and
        // replayed later.
        replay(offlineDatabase, pending, scan.lastZxid);
      }
    }
    if (!scan.coversTarget()) {
      requireUnreadableSegmentsCovered(scan.lastZxid);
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

  /**
   * Returns empty if the segment cannot be read. The replay then starts over with a new listing.
   */
  private Optional<Path> download(Segment segment) throws IOException {
    var directory = Files.createTempDirectory(log.work(), "log");
    try {
      log.download(segment, directory);
      return Optional.of(directory);
    } catch (DamagedFileException | ArchivedFileException e) {
      Directories.deleteRecursively(directory);
      unreadable.put(segment, e);
      listed = log.listSegments();
      if (listed.contains(segment)) {
        damage.add(e);
      }
      remaining.clear();
      listed.stream().filter(other -> !unreadable.containsKey(other)).forEach(remaining::add);
      return Optional.empty();
    }
  }

  private void requireUnreadableSegmentsCovered(long zxid) throws IOException {
    for (var segment : unreadable.entrySet()) {
      if (Long.compareUnsigned(segment.getKey().lastZxid(), zxid) > 0) {
        throw segment.getValue();
      }
    }
  }

  /** What the segments that were scanned so far show about the target time. */
  private static final class ScanState {
    private final Instant until;
    private long lastZxid;
    private long targetZxid;
    private Instant latestTime = Instant.EPOCH;
    private final List<Segment> segments = new ArrayList<>();

    ScanState(long lastZxid, Instant until) {
      this.lastZxid = lastZxid;
      this.targetZxid = lastZxid;
      this.until = until;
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
      return hasPassedTarget() || !completeUntil(segments, lastZxid).isBefore(until);
    }

    Instant coveredUntil() {
      var completeUntil = completeUntil(segments, lastZxid);
      return completeUntil.isAfter(latestTime) ? completeUntil : latestTime;
    }
  }
}
