package dev.quorate.backup.job;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupListing;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import dev.quorate.model.job.RestoreParameters;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Selects the backup to restore from a path in the backup storage (decision 42). Several ensembles
 * may write to the same path, so an ambiguous request is rejected instead of being resolved to the
 * newest backup.
 */
public final class BackupSelector {
  /** A container's termination message holds only 4096 bytes. */
  private static final int MAX_LISTED_ENSEMBLES = 8;

  private static final Comparator<StoredBackup> BY_ZXID =
      Comparator.comparing(StoredBackup::zxid, Long::compareUnsigned);

  /** The backups of an ensemble without writes have the same zxid. */
  private static final Comparator<StoredBackup> NEWEST_FIRST =
      BY_ZXID.thenComparing(StoredBackup::takenAt).reversed();

  private final BackupRepository backupRepository;
  private final BackupListing listing;
  private final RestoreParameters request;
  private final StorageDamage damage;
  private final InstantSource clock;

  /** The requested backup name; null for the newest data. */
  private final String name;

  private final String path;
  private final Map<String, List<Segment>> segmentsByArchive = new HashMap<>();

  /** Lists the storage. */
  BackupSelector(
      BackupRepository backupRepository,
      RestoreParameters request,
      StorageDamage damage,
      InstantSource clock)
      throws IOException {
    this.backupRepository = backupRepository;
    this.request = request;
    this.damage = damage;
    this.clock = clock;
    this.name = request.backup();
    this.path = request.place().path();
    boolean needsOneBackup = name != null && request.until() == null;
    this.listing = damage.scan(backupRepository, needsOneBackup ? name + "." : "");
  }

  /** Returns whether the request is for a time, or for the newest data while an archive exists. */
  boolean needsArchive() throws IOException {
    return request.until() != null
        || (name == null && !archiveNames(findMatching(Instant.MAX).getFirst()).isEmpty());
  }

  /** Returns whether any archive of the backup's ensemble has later transactions. */
  boolean hasNewerLog(StoredBackup backup) throws IOException {
    for (var archive : archiveNames(backup)) {
      if (backupRepository.log(archive).listSegments().stream()
          .anyMatch(segment -> segment.endsAfter(backup.zxid()))) {
        return true;
      }
    }
    return false;
  }

  private Set<String> archiveNames(StoredBackup backup) throws IOException {
    return TransactionLogArchive.listArchiveNames(backupRepository.storage(), backup.uid());
  }

  /** Returns the matching backups with the highest zxid, which all have the same data. */
  List<StoredBackup> selectNewest() throws IOException {
    var matching = findMatching(Instant.MAX);
    long zxid = matching.stream().max(BY_ZXID).orElseThrow().zxid();
    var newest =
        matching.stream().filter(backup -> backup.zxid() == zxid).sorted(NEWEST_FIRST).toList();
    requireNoUnlistedBackup(newest.getFirst(), zxid);
    warnIfZxidDecreased(matching);
    return newest;
  }

  /** An ensemble with ephemeral storage keeps its uid when it starts again without data. */
  private void warnIfZxidDecreased(List<StoredBackup> backups) {
    var highest = backups.stream().max(BY_ZXID).orElseThrow();
    var latest =
        backups.stream()
            .max(Comparator.comparing(StoredBackup::takenAt).thenComparing(BY_ZXID))
            .orElseThrow();
    if (latest.zxid() != highest.zxid()) {
      damage.addSuspicion(
          ("backup %s was taken later than %s but has a lower zxid, as after an empty start. A"
                  + " restore prefers the higher zxid; for the later data, name that backup in"
                  + " spec.restoreFrom.backup without until")
              .formatted(latest.file(), highest.file()));
    }
  }

  /**
   * Returns the backups that lead to the data of the named ensemble's newest backup, those with the
   * furthest known end first. The newest may name a wrong archive, if its pod predates a restore.
   */
  List<StoredBackup> selectNewestOfEnsemble() throws IOException {
    var candidates = candidates(Instant.MAX);
    warnIfZxidDecreased(candidates);
    var byEnd = new TreeMap<Long, List<StoredBackup>>(Comparator.reverseOrder());
    for (var backup : candidates) {
      long end = lastReachableZxid(backup);
      if (Long.compareUnsigned(end, candidates.getFirst().zxid()) >= 0) {
        byEnd.computeIfAbsent(end, _ -> new ArrayList<>()).add(backup);
      }
    }
    return byEnd.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Fails if a backup without a readable manifest may have the requested data.
   *
   * @param zxid the last transaction that was loaded from the used backup and the archive
   */
  void requireNoUnlistedBackup(StoredBackup used, long zxid) throws IOException {
    new UnlistedBackupCheck(backupRepository, request, used, zxid, clock)
        .requireNoneNeeded(listing);
  }

  /** With a target time, the name only identifies the ensemble, which the file names also do. */
  private List<StoredBackup> findReadable() throws IOException {
    var found = name == null ? listing.backups() : listing.named(name);
    var archived =
        listing.archived().stream()
            .filter(backup -> name == null || backup.mayBeNamed(name))
            .toList();
    if (!found.isEmpty() || archived.isEmpty()) {
      return found;
    }
    var sameEnsemble =
        listing.backups().stream()
            .filter(backup -> archived.stream().anyMatch(named -> named.belongsTo(backup.uid())))
            .toList();
    if (request.until() == null || sameEnsemble.isEmpty()) {
      throw new IOException(UnlistedBackupCheck.adviseRehydration(archived.getLast()));
    }
    return sameEnsemble;
  }

  private List<StoredBackup> findMatching(Instant until) throws IOException {
    var found = findReadable();
    if (found.isEmpty()) {
      throw new IOException(
          "found no backup %sunder the storage path %s; check spec.restoreFrom"
              .formatted(name == null ? "" : name + " ", path));
    }
    if (found.stream().allMatch(backup -> backup.uid().equals(found.getFirst().uid()))) {
      return found;
    }
    throw new IOException(
        name == null
            ? ("the storage path %s has backups of several ensembles, so the newest backup may be"
                    + " from a restore test or from before a failback; set spec.restoreFrom.backup to a backup"
                    + " of the ensemble that served your clients last%s: %s. To avoid this choice, move the files"
                    + " of the other ensembles, whose names have their UIDs, to another path")
                .formatted(path, adviseReplay(request), describeOptions(found, until))
            : ("several ensembles have a backup named %s under %s; use the full name %s. To restore"
                    + " the ensemble's own backup in place, first import it by creating a ZookeeperBackup with"
                    + " that full name and spec.importExisting: true. Restore a different ensemble's backup into a new ZookeeperCluster")
                .formatted(name, path, describeOptions(found, until)));
  }

  /** Naming a backup would turn a request for the newest data into one for only that backup. */
  static String adviseReplay(RestoreParameters request) {
    return request.backup() == null && request.until() == null
        ? ", and spec.restoreFrom.until to Latest if it has a transaction log archive"
        : "";
  }

  /**
   * Lists one backup of each ensemble, the oldest ensemble first. An ensemble that was recreated
   * with the same name cannot be distinguished from a restore drill in another Kubernetes cluster:
   * only the uids differ.
   */
  private static String describeOptions(List<StoredBackup> all, Instant until) {
    var ensembles =
        all.stream()
            .sorted(Comparator.comparing(StoredBackup::takenAt))
            .collect(
                Collectors.groupingBy(StoredBackup::uid, LinkedHashMap::new, Collectors.toList()))
            .values();
    var listed =
        ensembles.stream()
            .limit(MAX_LISTED_ENSEMBLES)
            .map(backups -> describeOption(backups, until))
            .collect(Collectors.joining(" or "));
    return ensembles.size() > MAX_LISTED_ENSEMBLES
        ? "%s; %d later ensembles are not listed"
            .formatted(listed, ensembles.size() - MAX_LISTED_ENSEMBLES)
        : listed;
  }

  /** Describes the newest of an ensemble's backups from which the target time can be reached. */
  private static String describeOption(List<StoredBackup> backups, Instant until) {
    var backup =
        backups.reversed().stream()
            .filter(candidate -> !earliestRestoreTime(candidate).isAfter(until))
            .findFirst()
            .orElse(backups.getFirst());
    var manifest = backup.backupManifest();
    return "%s (%s, taken at %s, %d znodes)"
        .formatted(backup.file(), manifest.cluster(), backup.takenAt(), manifest.nodes());
  }

  /**
   * The name only identifies the ensemble. After a gap or a restore, the target time may be
   * reachable only from another of its backups, such as a base backup of the log archive, which has
   * no ZookeeperBackup resource.
   */
  private List<StoredBackup> candidates(Instant until) throws IOException {
    var matching = findMatching(until);
    var backups =
        name == null || matching.getFirst().takenAt().isAfter(until) ? matching : listing.backups();
    return backups.stream()
        .filter(backup -> backup.uid().equals(matching.getFirst().uid()))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  private long lastReachableZxid(StoredBackup backup) throws IOException {
    var archive = backup.logArchiveName();
    if (!segmentsByArchive.containsKey(archive)) {
      segmentsByArchive.put(archive, backupRepository.logOf(backup).listSegments());
    }
    return TransactionLogArchive.lastReachableZxid(segmentsByArchive.get(archive), backup.zxid());
  }

  /**
   * Returns the backups from which the log archive may reach the target time, newest first. The
   * backups in one group lead to the same end of the log, so any intact one of them is enough.
   */
  List<List<StoredBackup>> selectBaseBackups(Instant until) throws IOException {
    var chosen = new LinkedHashMap<String, List<StoredBackup>>();
    var candidates = candidates(until);
    for (var backup : candidates) {
      if (!earliestRestoreTime(backup).isAfter(until)) {
        var end = backup.logArchiveName() + " " + lastReachableZxid(backup);
        chosen.computeIfAbsent(end, _ -> new ArrayList<>()).add(backup);
      }
    }
    if (chosen.isEmpty()) {
      var first = candidates.getLast();
      throw new IOException(
          ("backup %s was taken at %s, so the earliest possible target time is %s, not %s; set a"
                  + " later spec.restoreFrom.until, or use an older backup")
              .formatted(first.name(), first.takenAt(), earliestRestoreTime(first), until));
    }
    warnIfZxidDecreased(chosen.values().stream().flatMap(List::stream).toList());
    return List.copyOf(chosen.values());
  }

  /**
   * Allows for clock skew: for an earlier target time, the backup might contain later transactions.
   */
  public static Instant earliestRestoreTime(StoredBackup backup) {
    return backup.takenAt().plus(PointInTimeReplayer.MAX_CLOCK_SKEW);
  }

  /** Says how to request the newest data before a gap, at which the replay has stopped. */
  String adviseRestoreBeforeGap(StoredBackup used, OfflineDatabase replayed) throws IOException {
    var segments = backupRepository.logOf(used).listSegments();
    var complete = PointInTimeReplayer.completeUntil(segments, replayed.zxid());
    // Only a later transaction proves that the archive covers a time after that.
    var beforeLast = replayed.lastReplayedTime().orElse(Instant.EPOCH).minusMillis(1);
    var until = beforeLast.isAfter(complete) ? beforeLast : complete;
    for (var base : candidates(Instant.MAX)) {
      if (until.isAfter(used.takenAt())
          && !earliestRestoreTime(base).isAfter(until)
          && Long.compareUnsigned(lastReachableZxid(base), replayed.zxid()) >= 0) {
        return "To restore without the later writes, set spec.restoreFrom.until to " + until;
      }
    }
    return ("To restore without the later writes, name the last backup in spec.restoreFrom"
            + " (backup: %s), without until")
        .formatted(used.file());
  }

  /**
   * Explains why the target time cannot be reached, and which times can.
   *
   * @param end the time up to which the log archive is complete
   */
  String describeUnreachableTime(Instant until, Instant end) throws IOException {
    var nextRestorable =
        candidates(until).stream()
            .map(BackupSelector::earliestRestoreTime)
            .filter(time -> time.isAfter(until))
            .min(Comparator.naturalOrder());
    var before =
        end.equals(Instant.EPOCH)
            ? "no transactions are archived before that time"
            : "the archive ends at " + end;
    var after = nextRestorable.map(time -> ", and the next restorable period starts at " + time);
    return ("the transaction log archive is incomplete for the target time %s: %s. Set"
            + " spec.restoreFrom.until to an archived time, or remove that field to restore %s")
        .formatted(
            until, before + after.orElse(""), name == null ? "the newest data" : "only the backup");
  }
}
