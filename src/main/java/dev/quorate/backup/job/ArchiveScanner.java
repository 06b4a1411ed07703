package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.storage.BackupListing;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.backup.task.ArchiveCoverage.Range;
import dev.quorate.backup.task.BackupTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the restorable times of an ensemble from the manifests and the segment names in the
 * backup storage. It keeps no state, so every pod gets the same result.
 *
 * @param work a directory for temporary files
 */
record ArchiveScanner(BackupTask task, Path work, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveScanner.class);
  private static final int MAX_RANGES = 10;
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * Logs the coverage now and at intervals, until the returned action runs. It uses a separate
   * thread, because the uploads must not wait for a listing of the storage.
   *
   * @param startZxid the zxid after which this pod archives
   * @param uploadInterval the interval between two uploads of a log pod
   */
  Runnable startReporting(long startZxid, Duration uploadInterval) {
    var stopped = new CountDownLatch(1);
    Thread.ofVirtual()
        .name("archive-scanner")
        .start(() -> reportUntil(stopped, startZxid, uploadInterval));
    return stopped::countDown;
  }

  private void reportUntil(CountDownLatch stopped, long startZxid, Duration uploadInterval) {
    Pause awaitOtherPod =
        () -> {
          boolean _ = stopped.await(2 * uploadInterval.toMillis(), TimeUnit.MILLISECONDS);
        };
    try {
      Duration delay;
      do {
        delay = report(startZxid, awaitOtherPod) ? ArchiveCoverage.REPORT_INTERVAL : RETRY_DELAY;
      } while (!stopped.await(delay.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean report(long startZxid, Pause awaitOtherPod) throws InterruptedException {
    try {
      LOG.info("{}", scanAndConfirm(startZxid, awaitOtherPod).toLogMessage());
      return true;
    } catch (IOException | RuntimeException e) {
      var cause = Objects.requireNonNullElse(e.getMessage(), e.toString());
      LOG.warn("{}", ArchiveCoverage.unknown(clock.instant(), cause).toLogMessage());
      return false;
    }
  }

  /** Waits for a limited time. */
  interface Pause {
    void await() throws IOException, InterruptedException;
  }

  /**
   * Scans again if there is a gap. A pod that has started from a new base backup sees one until the
   * pod that it replaces has uploaded its last transactions.
   */
  ArchiveCoverage scanAndConfirm(long startZxid, Pause awaitOtherPod)
      throws IOException, InterruptedException {
    var coverage = scan(startZxid);
    if (!coverage.hasGap()) {
      return coverage;
    }
    awaitOtherPod.await();
    return scan(startZxid);
  }

  ArchiveCoverage scan(long startZxid) throws IOException {
    try (var storage = BackupStorageFactory.open(task.place())) {
      return scan(storage, startZxid);
    }
  }

  ArchiveCoverage scan(BackupStorageBackend storage, long startZxid) throws IOException {
    var checked = clock.instant();
    var current = TransactionLogArchive.archiveNameOf(task.uid(), task.history());
    var ranges = new ArrayList<Range>();
    boolean hasGap = false;
    var directory = Files.createTempDirectory(work, "scan");
    try {
      var files = Set.copyOf(storage.list());
      var repository = new BackupRepository(storage, Optional.empty(), directory);
      var listing = repository.scan("");
      var histories =
          listing.backups().stream()
              .filter(backup -> files.contains(BackupRepository.dataName(backup)))
              .filter(backup -> task.uid().equals(backup.uid()))
              .collect(Collectors.groupingBy(StoredBackup::logArchiveName));
      for (var history : histories.entrySet()) {
        var segments = list(repository.log(history.getKey()));
        long end = segments.stream().mapToLong(Segment::lastZxid).reduce(startZxid, Math::max);
        for (var backup : history.getValue()) {
          long reached = TransactionLogArchive.lastReachableZxid(segments, backup.zxid());
          boolean isCurrent = history.getKey().equals(current);
          var from = BackupSelector.earliestRestoreTime(backup);
          if (isCurrent && reached >= end) {
            ranges.add(new Range(from, null));
          } else {
            ranges.add(new Range(from, PointInTimeReplayer.completeUntil(segments, reached)));
            hasGap |= isCurrent && isFollowed(backup, segments);
          }
        }
      }
      if (!hasGap) {
        requireReadableBase(listing, ranges);
      }
    } finally {
      Directories.deleteRecursively(directory);
    }
    return new ArchiveCoverage(checked, merge(ranges), hasGap);
  }

  /** If no readable backup leads to the end of the archive, one in a cold tier may do so. */
  private void requireReadableBase(BackupListing listing, List<Range> ranges) throws IOException {
    var archived =
        listing.archived().stream().filter(backup -> backup.belongsTo(task.uid())).toList();
    if (!archived.isEmpty() && ranges.stream().allMatch(range -> range.to() != null)) {
      throw archived.getLast().problem();
    }
  }

  /**
   * Lists twice, because one listing can miss both a merged segment and its parts. Leaves out the
   * files of earlier releases, which do not record where they end.
   */
  static List<Segment> list(TransactionLogArchive log) throws IOException {
    var segments = new HashSet<>(log.listSegments());
    segments.addAll(log.listSegments());
    return segments.stream()
        .filter(segment -> segment.completeUntil() != null)
        .sorted(Comparator.comparing(Segment::afterZxid, Long::compareUnsigned))
        .toList();
  }

  /** A backup from before archiving started, or whose segments have expired, is not followed. */
  private static boolean isFollowed(StoredBackup backup, List<Segment> segments) {
    return segments.stream()
        .anyMatch(
            segment -> segment.afterZxid() <= backup.zxid() && backup.zxid() <= segment.lastZxid());
  }

  private static List<Range> merge(List<Range> ranges) {
    var merged = new ArrayList<Range>();
    for (var range : ranges.stream().sorted(Comparator.comparing(Range::from)).toList()) {
      if (merged.isEmpty() || range.from().isAfter(endOf(merged.getLast()))) {
        if (range.from().isBefore(endOf(range))) {
          merged.add(range);
        }
      } else if (endOf(range).isAfter(endOf(merged.getLast()))) {
        merged.add(new Range(merged.removeLast().from(), range.to()));
      }
    }
    return merged.subList(Math.max(0, merged.size() - MAX_RANGES), merged.size());
  }

  private static Instant endOf(Range range) {
    return Objects.requireNonNullElse(range.to(), Instant.MAX);
  }
}
