package dev.quorate.backup.format;

import static dev.quorate.backup.format.RejectedImportException.damaged;
import static dev.quorate.backup.format.RejectedImportException.describe;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.TxnLogEntry;

/**
 * Loads the latest state of a server from its files, and checks that they are complete. The files
 * come from a member, for a backup, or from a copy that a user has made, for an import.
 */
final class SourceLoader {
  /**
   * The latest state of a server.
   *
   * @param snapshot the snapshot, with the logs applied to its tree and sessions
   * @param lastTime the time of the last transaction; empty if no log contains it
   */
  record Loaded(SourceSnapshot snapshot, Optional<Instant> lastTime, List<String> warnings) {}

  /** Where the files come from. */
  enum Origin {
    /** A member, which may be writing its newest log, and may have a snapshot but no log yet. */
    MEMBER,
    /** A member whose data is known to differ from what the leader has logged. */
    DIVERGENT_MEMBER,
    /** A user's copy of a stopped server's files, in which the newest logs may be missing. */
    COPY,

    /** A copy whose user accepts a snapshot without its log. */
    SNAPSHOT_ONLY;

    boolean isMember() {
      return this == MEMBER || this == DIVERGENT_MEMBER;
    }
  }

  /** The first zxid of an ensemble. A standalone server starts with 1. */
  private static final long FIRST_ENSEMBLE_ZXID = 0x1_0000_0001L;

  private static final String MISMATCH = "does not match the transaction logs";

  private final Origin origin;
  private final Map<Path, String> unusableSnapshots;
  private final SourceSnapshot snapshot;
  private final ReplayedDataTree tree;
  private final List<String> warnings = new ArrayList<>();

  /** The transactions that snapshots depend on, and that the logs have not contained yet. */
  private final Set<Long> awaitedZxids = new HashSet<>();

  private String previousFile;
  private boolean isPreviousFileCutOff;
  private long lastLoggedZxid;
  private Instant lastTime;

  private SourceLoader(List<Path> snapshots, Origin origin, Map<Path, String> unusableSnapshots) {
    this.origin = origin;
    this.unusableSnapshots = unusableSnapshots;
    this.snapshot = loadNewestUsable(snapshots);
    this.tree = snapshot.tree();
    this.previousFile = snapshot.name();
  }

  /**
   * Loads files that are sorted oldest first. After a digest mismatch, tries the previous snapshot
   * too. A log cannot complete every valid snapshot: without {@code closeSessionTxn}, it does not
   * name the znodes that a session deleted.
   */
  static Loaded load(List<Path> snapshots, List<Path> logs, Origin origin) throws IOException {
    var unusableSnapshots = new LinkedHashMap<Path, String>();
    try {
      return new SourceLoader(snapshots, origin, unusableSnapshots).load(logs);
    } catch (RejectedImportException e) {
      if (!unusableSnapshots.containsValue(MISMATCH)) {
        throw e;
      }
      try {
        return new SourceLoader(snapshots, origin, unusableSnapshots).load(logs);
      } catch (RejectedImportException _) {
        throw e;
      }
    }
  }

  private Loaded load(List<Path> logs) throws IOException {
    awaitedZxids.add(snapshot.endZxid());
    unusableSnapshots.keySet().forEach(file -> awaitedZxids.add(TxnLogFiles.zxidOf(file)));
    replay(TxnLogFiles.logsFrom(logs, snapshot.startZxid()));
    requireUnusableSnapshotsCovered();
    boolean hasLog = checkLogCoversSnapshot();
    var mismatch = tree.findMismatch().filter(_ -> origin != Origin.DIVERGENT_MEMBER);
    if (mismatch.isPresent() && (hasLog || origin.isMember())) {
      snapshot.file().ifPresent(file -> unusableSnapshots.put(file, MISMATCH));
      throw damaged("starting from %s, %s".formatted(snapshot.name(), mismatch.get()));
    }
    var missing = tree.findMissingData().filter(_ -> origin != Origin.DIVERGENT_MEMBER);
    if (missing.isPresent()) {
      throw damaged(
          "neither %s nor a transaction log contains %s".formatted(snapshot.name(), missing.get()));
    }
    return new Loaded(snapshot, Optional.ofNullable(hasLog ? lastTime : null), warnings);
  }

  private SourceSnapshot loadNewestUsable(List<Path> snapshots) {
    for (var file : snapshots.reversed()) {
      try {
        if (!unusableSnapshots.containsKey(file)) {
          return SourceSnapshot.load(file);
        }
      } catch (IOException e) {
        unusableSnapshots.put(file, "is incomplete or damaged (%s)".formatted(describe(e)));
      }
    }
    return SourceSnapshot.empty();
  }

  private void replay(List<Path> logs) throws IOException {
    var log = new TxnLogReader(logs, 0, origin.isMember() ? (_, _) -> {} : this::checkTail);
    try (log) {
      for (var entry = log.next(); entry != null; entry = log.next()) {
        accept(entry, log.currentFile());
      }
    } catch (RejectedImportException e) {
      throw e;
    } catch (MissingTransactionsException e) {
      throw damaged(
          "%sa transaction log is missing or truncated between %s and %s: %s"
              .formatted(describeSkipped(), previousFile, log.currentFile(), e.getMessage()));
    } catch (IOException | RuntimeException e) {
      throw damaged("%s cannot be replayed: %s".formatted(log.currentFile(), describe(e)));
    }
  }

  /** Explains why the replay needs older logs than the newest snapshot does. */
  private String describeSkipped() {
    return unusableSnapshots.entrySet().stream()
        .map(unusable -> "%s %s, and ".formatted(unusable.getKey(), unusable.getValue()))
        .collect(Collectors.joining());
  }

  private void accept(TxnLogEntry entry, Path file) throws IOException {
    var header = entry.getHeader();
    long zxid = header.getZxid();
    if (origin != Origin.DIVERGENT_MEMBER && snapshot.contradicts(header)) {
      throw new IOException(
          ReplayedDataTree.describeMismatch(zxid, "the snapshot has a different write"));
    }
    if (zxid > tree.lastProcessedZxid) {
      checkContinuation(entry, file);
      tree.apply(entry);
      previousFile = file.toString();
    }
    isPreviousFileCutOff = false;
    awaitedZxids.remove(zxid);
    if (zxid > lastLoggedZxid) {
      lastLoggedZxid = zxid;
      lastTime = Instant.ofEpochMilli(header.getTime());
    }
  }

  /** The zxids do not show how many transactions the previous epoch had. */
  private void checkContinuation(TxnLogEntry entry, Path file) throws IOException {
    long last = tree.lastProcessedZxid;
    long zxid = entry.getHeader().getZxid();
    if (zxid == last + 1) {
      return;
    }
    if (snapshot.file().isEmpty() && last == 0 && zxid != FIRST_ENSEMBLE_ZXID) {
      throw new RejectedImportException(
          "%sthere is no usable snapshot, and %s starts at transaction 0x%x instead of the first one"
              .formatted(describeSkipped(), file, zxid),
          "Also specify the dataDir of the server, which contains the snapshot.* files.");
    }
    if (isPreviousFileCutOff) {
      throw new MissingTransactionsException(last, zxid);
    }
    if (last != 0 && zxid == TxnLogFiles.zxidOf(file) && entry.getDigest() == null) {
      warnings.add(
          ("%s starts after a leader election, and has no digests that would reveal a missing log"
                  + " before it. Check that you copied every log.* file.")
              .formatted(file));
    }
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

  /** A follower's snapshot can contain transactions that were never in its own log. */
  private void requireUnusableSnapshotsCovered() throws IOException {
    for (var unusable : unusableSnapshots.entrySet()) {
      long zxid = TxnLogFiles.zxidOf(unusable.getKey());
      var problem = unusable.getKey() + " " + unusable.getValue();
      // No log contains the start of an epoch, and the member itself would use the older files.
      boolean isExempt =
          origin.isMember() && (int) zxid == 0 && !unusable.getValue().equals(MISMATCH);
      if (zxid != snapshot.startZxid() && awaitedZxids.contains(zxid) && !isExempt) {
        throw damaged(
            "%s, and no transaction log contains its transaction 0x%x".formatted(problem, zxid));
      }
      warnings.add(
          "%s. The import started from %s instead; the transaction logs cover the difference."
              .formatted(problem, snapshot.name()));
    }
  }

  /** Returns false if the snapshot is used without a log. */
  private boolean checkLogCoversSnapshot() throws IOException {
    boolean isFuzzy = snapshot.endZxid() > snapshot.startZxid();
    if (isFuzzy
        ? !awaitedZxids.contains(snapshot.endZxid())
        : snapshot.isReachedBy(lastLoggedZxid)) {
      return true;
    }
    if (snapshot.file().isEmpty()) {
      throw damaged("there is no complete snapshot, and no transaction in a log");
    }
    if (origin.isMember() ? isFuzzy : lastLoggedZxid > snapshot.startZxid()) {
      throw damaged(
          "%s was written during transaction 0x%x, which no transaction log contains"
              .formatted(snapshot.name(), snapshot.endZxid()));
    }
    if (!origin.isMember()) {
      acceptWithoutLog(isFuzzy);
    }
    return false;
  }

  private void acceptWithoutLog(boolean isFuzzy) throws IOException {
    if (origin == Origin.COPY) {
      throw new RejectedImportException(
          "no transaction log continues %s, so all later writes would be lost"
              .formatted(snapshot.name()),
          "Also specify the directory with the newest log.* files (dataLogDir in zoo.cfg). If"
              + " they no longer exist, add --snapshot-only to accept the loss.");
    }
    if (snapshot.endZxid() == 0) {
      throw damaged(snapshot.name() + " was written before the first transaction and has no data");
    }
    tree.lastProcessedZxid = snapshot.endZxid();
    warnings.add(
        "%s was imported without a transaction log. All later writes are lost. %s"
            .formatted(
                snapshot.name(),
                isFuzzy
                    ? "The data is inconsistent: it has only some of the writes between 0x%x and 0x%x."
                        .formatted(snapshot.startZxid(), snapshot.endZxid())
                    : "If clients were writing during the snapshot, the data may be inconsistent."));
  }
}
