package dev.quorate.backup;

import static dev.quorate.backup.RejectedImportException.damaged;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads the latest state of a server from its files, and checks that they are complete. */
final class SourceLoader {
  /**
   * The latest state of a server.
   *
   * @param snapshot the snapshot, with the logs applied to its tree and sessions
   * @param lastTime the time of the last transaction; empty if no log contains it
   */
  record Loaded(SourceSnapshot snapshot, Optional<Instant> lastTime, List<String> warnings) {}

  private final SourceFiles files;
  private final boolean allowsSnapshotOnly;
  private final Map<Path, String> unusableSnapshots = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();

  SourceLoader(SourceFiles files, boolean allowsSnapshotOnly) {
    this.files = files;
    this.allowsSnapshotOnly = allowsSnapshotOnly;
  }

  Loaded load() throws IOException {
    var snapshot = loadNewestUsableSnapshot();
    var awaited = new ArrayList<>(List.of(snapshot.endZxid()));
    unusableSnapshots.keySet().forEach(file -> awaited.add(TxnLogFiles.zxidOf(file)));
    var replay = new SourceLogReplay(snapshot, awaited);
    try {
      replay.run(files.logs());
    } catch (RejectedImportException e) {
      throw unusableSnapshots.isEmpty() ? e : notCovered(e);
    }
    requireUnusableSnapshotsCovered(snapshot, replay);
    boolean hasLog = checkLogCoversSnapshot(snapshot, replay);
    var missing = snapshot.tree().findMissingData();
    if (missing.isPresent()) {
      throw damaged(
          "neither %s nor a transaction log contains %s".formatted(snapshot.name(), missing.get()));
    }
    warnings.addAll(replay.warnings());
    if (!files.ignored().isEmpty()) {
      warnings.add(
          "Ignored files that ZooKeeper does not name this way: %s."
              .formatted(SourceFiles.join(files.ignored())));
    }
    return new Loaded(snapshot, replay.lastTime().filter(_ -> hasLog), warnings);
  }

  private SourceSnapshot loadNewestUsableSnapshot() {
    for (var file : files.snapshots().reversed()) {
      try {
        return SourceSnapshot.load(file);
      } catch (IOException e) {
        unusableSnapshots.put(
            file,
            "%s is incomplete or damaged (%s)"
                .formatted(file, RejectedImportException.describe(e)));
      }
    }
    return SourceSnapshot.empty();
  }

  private IOException notCovered(IOException cause) {
    return new IOException(
        "%s, and the older files cannot replace it: %s"
            .formatted(unusableSnapshots.values().iterator().next(), cause.getMessage()),
        cause);
  }

  /** A follower's snapshot can contain transactions that were never in its own log. */
  private void requireUnusableSnapshotsCovered(SourceSnapshot snapshot, SourceLogReplay replay)
      throws IOException {
    for (var unusable : unusableSnapshots.entrySet()) {
      long zxid = TxnLogFiles.zxidOf(unusable.getKey());
      if (zxid != snapshot.startZxid() && !replay.hasRead(zxid)) {
        throw damaged(
            "%s, and no transaction log contains its transaction 0x%x"
                .formatted(unusable.getValue(), zxid));
      }
      warnings.add(
          "%s. The import started from %s instead; the transaction logs cover the difference."
              .formatted(unusable.getValue(), snapshot.name()));
    }
  }

  /** Returns false if the snapshot is imported without a log. */
  private boolean checkLogCoversSnapshot(SourceSnapshot snapshot, SourceLogReplay replay)
      throws IOException {
    boolean isFuzzy = snapshot.endZxid() > snapshot.startZxid();
    if (isFuzzy
        ? replay.hasRead(snapshot.endZxid())
        : snapshot.isReachedBy(replay.lastLoggedZxid())) {
      return true;
    }
    if (snapshot.file().isEmpty()) {
      throw damaged(
          "there is no snapshot, and no transaction in " + SourceFiles.join(files.logs()));
    }
    if (replay.lastLoggedZxid() > snapshot.startZxid()) {
      throw damaged(
          "%s was written during transaction 0x%x, which no transaction log contains"
              .formatted(snapshot.name(), snapshot.endZxid()));
    }
    acceptWithoutLog(snapshot, isFuzzy);
    return false;
  }

  private void acceptWithoutLog(SourceSnapshot snapshot, boolean isFuzzy) throws IOException {
    if (!allowsSnapshotOnly) {
      throw new RejectedImportException(
          "no transaction log continues %s, so all later writes would be lost"
              .formatted(snapshot.name()),
          "Also specify the directory with the newest log.* files (dataLogDir in zoo.cfg). If"
              + " they no longer exist, add --snapshot-only to accept the loss.");
    }
    if (snapshot.endZxid() == 0) {
      throw damaged(snapshot.name() + " was written before the first transaction and has no data");
    }
    snapshot.tree().lastProcessedZxid = snapshot.endZxid();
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
