package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the transaction log of the local observer to the log archive. New transactions are
 * uploaded immediately as small segments, which are later merged into one. No file is ever
 * overwritten, because a versioned bucket would keep every version. While there are no
 * transactions, an empty marker segment is uploaded every minute, to record that the archive is
 * complete up to that time.
 */
final class LogSegmentUploader {
  private static final Logger LOG = LoggerFactory.getLogger(LogSegmentUploader.class);
  private static final Duration MARKER_INTERVAL = Duration.ofMinutes(1);
  private static final int RETAINED_SNAPSHOTS = 2;

  private final Path logDir;
  private final Path work;
  private final Limits limits;
  private final ClockSkew clockSkew = new ClockSkew();

  /** The segments that will be merged, and markers that a later segment makes obsolete. */
  private final List<Segment> unmerged = new ArrayList<>();

  private long unmergedBytes;
  private long mergedZxid;
  private long uploadedZxid;
  private Instant completeUntil;

  /**
   * The size limits of segments.
   *
   * @param segments small segments are merged when there are more than this number
   * @param bytes small segments are also merged when they have more than this many bytes in total
   * @param files the maximum number of log files in one segment, even after a long outage of the
   *     storage
   */
  record Limits(int segments, long bytes, int files) {
    static final Limits DEFAULT = new Limits(60, 4 << 20, 16);
  }

  /**
   * Creates the uploader.
   *
   * @param logDir the directory with the observer's log
   * @param startPosition the position up to which the archive already has the data
   */
  LogSegmentUploader(
      Path logDir, Path work, LogArchiveBootstrap.StartPosition startPosition, Limits limits) {
    this.logDir = logDir;
    this.work = work;
    this.limits = limits;
    this.mergedZxid = startPosition.zxid();
    this.uploadedZxid = startPosition.zxid();
    this.completeUntil = startPosition.completeUntil();
  }

  /**
   * Uploads the new transactions. After a failure, the next call resumes at the same position.
   *
   * @param log the archive, with the current key
   * @param committed the zxid of the last transaction to upload; the observer may have written more
   * @param until the time up to which every committed transaction is included
   * @return whether the observer had written all of these transactions to its files
   */
  boolean upload(TransactionLogArchive log, long committed, Instant until) throws IOException {
    var previousCompleteUntil = clockSkew.startUpload();
    for (long end : intermediateEnds(committed)) {
      uploadSegment(log, end, Instant.EPOCH, Optional.empty());
    }
    boolean isComplete = uploadSegment(log, committed, until, previousCompleteUntil);
    if (isComplete) {
      clockSkew.markCompleteUntil(until);
    }
    return isComplete;
  }

  /** Returns whether the archive has the transaction with this zxid. */
  boolean hasUploaded(long zxid) {
    return Long.compareUnsigned(uploadedZxid, zxid) >= 0;
  }

  /** Returns the zxids at which to split a backlog that is too large for one segment. */
  private List<Long> intermediateEnds(long committed) throws IOException {
    var ahead =
        TxnLogFiles.listLogs(logDir).stream()
            .map(file -> TxnLogFiles.zxidOf(file) - 1)
            .filter(end -> end > uploadedZxid && end < committed)
            .toList();
    return IntStream.rangeClosed(1, ahead.size() / limits.files())
        .mapToObj(i -> ahead.get(i * limits.files() - 1))
        .toList();
  }

  /**
   * Uploads one segment.
   *
   * @param previousCompleteUntil the time up to which the previous upload was complete
   * @return whether the observer had written all transactions up to the zxid
   */
  private boolean uploadSegment(
      TransactionLogArchive log, long upTo, Instant until, Optional<Instant> previousCompleteUntil)
      throws IOException {
    var directory = createEmptyDirectory("news");
    long last = TxnLogFiles.copy(logDir, uploadedZxid, upTo, directory);
    boolean hasTransactions = last != uploadedZxid;
    if (hasTransactions && previousCompleteUntil.filter(until::isAfter).isPresent()) {
      var written = TxnLogFiles.scan(directory, uploadedZxid, until).latestTime();
      boolean isAhead = clockSkew.update(previousCompleteUntil.get(), written, until);
      if (isAhead && completeUntil.isAfter(written)) {
        completeUntil = written;
      }
    }
    // A zxid with the counter 0 marks the start of an epoch and belongs to no transaction.
    boolean isComplete = Long.compareUnsigned(last, upTo) >= 0 || (int) upTo == 0;
    // A segment with transactions is kept for a long time, so it only gets a time that was checked
    // for clock skew.
    var time =
        hasTransactions && previousCompleteUntil.isEmpty()
            ? completeUntil
            : clockSkew.toLeaderTime(until);
    addSegment(
        log, last, isComplete && time.isAfter(completeUntil) ? time : completeUntil, directory);
    return isComplete;
  }

  private void addSegment(
      TransactionLogArchive log, long last, Instant completeTime, Path directory)
      throws IOException {
    if (last != uploadedZxid || !completeTime.isBefore(completeUntil.plus(MARKER_INTERVAL))) {
      unmerged.add(log.upload(uploadedZxid, last, completeTime, directory));
      unmergedBytes += size(directory);
      uploadedZxid = last;
      completeUntil = completeTime;
      deleteObsoleteMarkers(log);
    }
    if (unmerged.size() > limits.segments() || unmergedBytes > limits.bytes()) {
      merge(log);
    }
  }

  /** A single large segment is left as it is. */
  private void merge(TransactionLogArchive log) throws IOException {
    var directory = createEmptyDirectory("joined");
    if (unmerged.size() > 1
        && TxnLogFiles.copy(logDir, mergedZxid, uploadedZxid, directory) == uploadedZxid) {
      var merged = log.upload(mergedZxid, uploadedZxid, completeUntil, directory);
      unmerged.removeIf(segment -> segment.name().equals(merged.name()));
      delete(log, unmerged);
    }
    unmerged.clear();
    unmergedBytes = 0;
    mergedZxid = uploadedZxid;
    removeOldFiles();
  }

  /** Deletes earlier markers, because the newest segment contains their information. */
  private void deleteObsoleteMarkers(TransactionLogArchive log) {
    var obsolete =
        unmerged.subList(0, unmerged.size() - 1).stream().filter(Segment::isEmpty).toList();
    delete(log, obsolete);
    unmerged.removeAll(obsolete);
  }

  /** The credentials may lack the permission to delete. The segments then stay and do no harm. */
  private static void delete(TransactionLogArchive log, List<Segment> segments) {
    try {
      for (var segment : segments) {
        log.storage().delete(segment.name());
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot delete the small log segments that were merged into a larger one: {}",
          e.getMessage());
    }
  }

  /**
   * Deletes old local files. A server reads them only at startup, and this observer always starts
   * with fresh data.
   */
  private void removeOldFiles() throws IOException {
    var logs = TxnLogFiles.listLogs(logDir);
    for (int i = 0; i + 1 < logs.size(); i++) {
      if (Long.compareUnsigned(TxnLogFiles.zxidOf(logs.get(i + 1)), uploadedZxid) <= 0) {
        Files.delete(logs.get(i));
      }
    }
    var snapshots = TxnLogFiles.listByZxid(logDir, "snapshot.");
    for (var old : snapshots.subList(0, Math.max(0, snapshots.size() - RETAINED_SNAPSHOTS))) {
      Files.delete(old);
    }
  }

  private Path createEmptyDirectory(String name) throws IOException {
    var directory = work.resolve(name);
    Directories.deleteRecursively(directory);
    return Files.createDirectory(directory);
  }

  private static long size(Path directory) throws IOException {
    long size = 0;
    for (var file : TxnLogFiles.listLogs(directory)) {
      size += Files.size(file);
    }
    return size;
  }

  /**
   * Estimates how far the clock of a log archive pod is ahead of the leader's clock. Without this
   * correction, the archive would appear to be complete up to a later time than it is. The skew
   * shows when a transaction arrives that is older than a time up to which the archive was
   * considered complete.
   */
  private static final class ClockSkew {
    private Duration skew = Duration.ZERO;
    private Optional<Instant> completeUntil = Optional.empty();

    /**
     * Starts an upload. Returns the time up to which the previous upload was complete, if it
     * succeeded.
     */
    Optional<Instant> startUpload() {
      var previousCompleteUntil = completeUntil;
      completeUntil = Optional.empty();
      return previousCompleteUntil;
    }

    /** Records that an upload has covered every transaction up to a time on the pod's clock. */
    void markCompleteUntil(Instant until) {
      completeUntil = Optional.of(until).filter(Instant.EPOCH::isBefore);
    }

    /**
     * Updates the estimate.
     *
     * @param previousCompleteUntil the time up to which the previous upload was complete, on the
     *     pod's clock
     * @param written the timestamp of the newest transaction since then, on the leader's clock
     * @param until the time up to which this upload is complete, on the pod's clock
     * @return whether the pod's clock is ahead
     */
    boolean update(Instant previousCompleteUntil, Instant written, Instant until) {
      boolean isAhead = written.isBefore(previousCompleteUntil);
      skew = isAhead ? Duration.between(written, until) : Duration.ZERO;
      return isAhead;
    }

    Instant toLeaderTime(Instant time) {
      return time.minus(skew);
    }
  }
}
