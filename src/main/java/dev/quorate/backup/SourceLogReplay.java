package dev.quorate.backup;

import static dev.quorate.backup.RejectedImportException.damaged;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.server.TxnLogEntry;

/** Applies a server's transaction logs to its snapshot, and rejects gaps, damage and conflicts. */
final class SourceLogReplay {
  /** The first zxid of an ensemble. A standalone server starts with 1. */
  private static final long FIRST_ENSEMBLE_ZXID = 0x1_0000_0001L;

  private final SourceSnapshot snapshot;
  private final ImportedDataTree tree;
  private final Set<Long> awaitedZxids;
  private final List<String> warnings = new ArrayList<>();
  private String previousFile;
  private boolean isPreviousFileCutOff;
  private long lastLoggedZxid;
  private Instant lastTime;
  private boolean hasDigestMismatch;

  /**
   * Prepares a replay.
   *
   * @param awaitedZxids the transactions that {@link #hasRead} can be asked about
   */
  SourceLogReplay(SourceSnapshot snapshot, Collection<Long> awaitedZxids) {
    this.snapshot = snapshot;
    this.tree = snapshot.tree();
    this.awaitedZxids = new HashSet<>(awaitedZxids);
    this.previousFile = snapshot.name();
  }

  /** Replays the log files, which are sorted oldest first. */
  void run(List<Path> logs) throws IOException {
    var digest = tree.getDigestFromLoadedSnapshot();
    // A snapshot can contain part of the transaction that follows its digest.
    tree.addDigestWatcher(zxid -> hasDigestMismatch |= zxid >= snapshot.endZxid());
    if (digest != null) {
      tree.compareSnapshotDigests(snapshot.startZxid());
    }
    if (hasDigestMismatch) {
      throw damaged(snapshot.name() + " does not match its own digest (digest mismatch)");
    }
    var log =
        new TxnLogReader(TxnLogFiles.logsFrom(logs, snapshot.startZxid()), 0, this::checkTail);
    try (log) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        accept(entry, log.currentFile());
      }
    } catch (RejectedImportException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw damaged(
          "%s cannot be read: %s"
              .formatted(log.currentFile(), RejectedImportException.describe(e)));
    }
  }

  private void accept(TxnLogEntry entry, Path file) throws IOException {
    var header = entry.getHeader();
    long zxid = header.getZxid();
    if (snapshot.contradicts(header)) {
      throw mismatch(file, zxid, "the snapshot has a different write with this zxid");
    }
    if (zxid > tree.lastProcessedZxid) {
      requireNoGap(zxid, file);
      warnAboutUnverifiedEpochEnd(entry, file);
      apply(entry, file);
      previousFile = file.toString();
    }
    isPreviousFileCutOff = false;
    awaitedZxids.remove(zxid);
    if (zxid > lastLoggedZxid) {
      lastLoggedZxid = zxid;
      lastTime = Instant.ofEpochMilli(header.getTime());
    }
  }

  private void requireNoGap(long zxid, Path file) throws IOException {
    long last = tree.lastProcessedZxid;
    if (snapshot.file().isEmpty() && last == 0 && zxid != 1 && zxid != FIRST_ENSEMBLE_ZXID) {
      throw new RejectedImportException(
          "there is no usable snapshot, and %s starts at transaction 0x%x instead of the first one"
              .formatted(file, zxid),
          "Also specify the dataDir of the server, which contains the snapshot.* files.");
    }
    // The zxids do not show how many transactions the previous epoch had.
    if (!TxnLogFiles.isSuccessor(zxid, last) || (isPreviousFileCutOff && zxid != last + 1)) {
      throw damaged(
          "a transaction log is missing or truncated: %s ends at 0x%x, and %s continues at 0x%x"
              .formatted(previousFile, last, file, zxid));
    }
  }

  /** Without a digest, nothing proves that no file is missing between two epochs. */
  private void warnAboutUnverifiedEpochEnd(TxnLogEntry entry, Path file) {
    long last = tree.lastProcessedZxid;
    long zxid = entry.getHeader().getZxid();
    if (last != 0
        && zxid != last + 1
        && zxid == TxnLogFiles.zxidOf(file)
        && entry.getDigest() == null) {
      warnings.add(
          ("%s starts after a leader election, and has no digests that would reveal a missing log"
                  + " before it. Check that you copied every log.* file.")
              .formatted(file));
    }
  }

  private void apply(TxnLogEntry entry, Path file) throws IOException {
    var header = entry.getHeader();
    OfflineDatabase.trackSession(entry, snapshot.sessions());
    tree.processTxn(header, entry.getTxn());
    tree.compareDigest(header, entry.getTxn(), entry.getDigest());
    var conflict = hasDigestMismatch ? Optional.of("digest mismatch") : tree.conflict();
    if (conflict.isPresent()) {
      throw mismatch(file, header.getZxid(), conflict.get());
    }
  }

  private IOException mismatch(Path file, long zxid, String detail) {
    return damaged(
        ("transaction 0x%x in %s does not match the data before it (%s). A log is missing, or the"
                + " files belong to different ensembles")
            .formatted(zxid, file, detail));
  }

  private void checkTail(Path file, long offset) throws IOException {
    switch (TxnLogTail.of(file, offset)) {
      case CLEAN -> {}
      case DAMAGED ->
          throw damaged(
              "%s is damaged at byte %d: more data follows a record that is zeroed or unreadable"
                  .formatted(file, offset));
      case PARTIAL_RECORD ->
          warnings.add(
              ("%s ends with a partly written record, which was skipped. This is normal after a"
                      + " crash; the server had not acknowledged that write.")
                  .formatted(file));
      case CUT_OFF -> warnAboutSize(file, "ends with a partly written record, which was skipped");
      case EMPTY -> warnAboutSize(file, "is empty");
    }
  }

  private void warnAboutSize(Path file, String finding) {
    isPreviousFileCutOff = true;
    warnings.add(
        ("%s %s. A crash can cause this, but so can an interrupted copy, which loses writes."
                + " Compare the size of the file with the original.")
            .formatted(file, finding));
  }

  /** Returns whether the logs contained one of the awaited transactions. */
  boolean hasRead(long zxid) {
    return !awaitedZxids.contains(zxid);
  }

  /** Returns the highest zxid in the logs; 0 if they have no transaction. */
  long lastLoggedZxid() {
    return lastLoggedZxid;
  }

  /** Returns the time of the last transaction in the logs. */
  Optional<Instant> lastTime() {
    return Optional.ofNullable(lastTime);
  }

  List<String> warnings() {
    return warnings;
  }
}
