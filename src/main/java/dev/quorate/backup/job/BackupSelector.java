package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Selects the backup to restore from a path in the backup storage (decision 42). Several ensembles
 * may write to the same path, so an ambiguous request is rejected instead of being resolved to the
 * newest backup.
 *
 * @param name the requested backup name; null for the newest backup
 */
public record BackupSelector(String name, String path) {
  /** A container's termination message holds only 4096 bytes. */
  private static final int MAX_LISTED_ENSEMBLES = 8;

  private static final Comparator<StoredBackup> BY_ZXID =
      Comparator.comparing(StoredBackup::zxid, Long::compareUnsigned);

  /** Returns the matching backup with the highest zxid. */
  StoredBackup selectNewest(BackupRepository backupRepository) throws IOException {
    return findMatching(backupRepository, Instant.MAX).stream().max(BY_ZXID).orElseThrow();
  }

  /** Returns the backup with the highest zxid of the ensemble that the name identifies. */
  StoredBackup selectNewestOfEnsemble(BackupRepository backupRepository) throws IOException {
    return candidates(backupRepository, Instant.MAX).stream().max(BY_ZXID).orElseThrow();
  }

  private List<StoredBackup> findMatching(BackupRepository backupRepository, Instant until)
      throws IOException {
    var found = name == null ? backupRepository.list() : backupRepository.find(name);
    if (found.isEmpty()) {
      throw new IOException(
          "found no backup %sunder the storage path %s; check spec.restoreFrom"
              .formatted(name == null ? "" : name + " ", path));
    }
    if (found.stream().allMatch(backup -> isSameEnsemble(backup, found.getFirst()))) {
      return found;
    }
    throw new IOException(
        name == null
            ? ("the storage path %s has backups of several ensembles, so the newest backup may be"
                    + " from a restore test; set spec.restoreFrom.backup, for example to %s")
                .formatted(path, describeOptions(found, until))
            : ("several ensembles have a backup named %s under %s; use the full name %s. To restore"
                    + " the ensemble's own backup in place, first import it by creating a ZookeeperBackup with"
                    + " that full name. Restore a different ensemble's backup into a new ZookeeperCluster")
                .formatted(name, path, describeOptions(found, until)));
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
                Collectors.groupingBy(
                    backup -> backup.backupManifest().uid(),
                    LinkedHashMap::new,
                    Collectors.toList()))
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
    return "%s (%s, taken at %s, %d znodes)"
        .formatted(
            backup.file(),
            backup.backupManifest().cluster(),
            backup.takenAt(),
            backup.backupManifest().nodes());
  }

  private static boolean isSameEnsemble(StoredBackup candidate, StoredBackup other) {
    return candidate.backupManifest().uid().equals(other.backupManifest().uid());
  }

  /**
   * The name only identifies the ensemble. After a gap or a restore, the target time may be
   * reachable only from another of its backups, such as a base backup of the log archive, which has
   * no ZookeeperBackup resource.
   */
  private List<StoredBackup> candidates(BackupRepository backupRepository, Instant until)
      throws IOException {
    var matching = findMatching(backupRepository, until);
    return name == null || matching.getFirst().takenAt().isAfter(until)
        ? matching
        : backupRepository.list().stream()
            .filter(backup -> isSameEnsemble(backup, matching.getFirst()))
            .toList();
  }

  /**
   * Returns the backups from which the log archive may reach the target time, newest first. Of
   * several backups that lead to the same end of the log, only the newest is returned.
   */
  List<StoredBackup> selectBaseBackups(BackupRepository backupRepository, Instant until)
      throws IOException {
    var logs = new HashMap<String, List<Segment>>();
    var ends = new HashSet<String>();
    var chosen = new ArrayList<StoredBackup>();
    var candidates =
        candidates(backupRepository, until).stream().sorted(BY_ZXID.reversed()).toList();
    for (var backup : candidates) {
      if (earliestRestoreTime(backup).isAfter(until)) {
        continue;
      }
      var log = backup.logArchiveName();
      if (!logs.containsKey(log)) {
        logs.put(
            log,
            new TransactionLogArchive(
                    backupRepository.storage(),
                    log,
                    backupRepository.key(),
                    backupRepository.work())
                .listSegments());
      }
      if (ends.add(
          log + " " + TransactionLogArchive.lastReachableZxid(logs.get(log), backup.zxid()))) {
        chosen.add(backup);
      }
    }
    if (chosen.isEmpty()) {
      var first = candidates.getLast();
      throw new IOException(
          ("backup %s was taken at %s, so the earliest possible target time is %s, not %s; set a"
                  + " later spec.restoreFrom.until, or use an older backup")
              .formatted(first.name(), first.takenAt(), earliestRestoreTime(first), until));
    }
    return List.copyOf(chosen);
  }

  /**
   * Allows for clock skew: for an earlier target time, the backup might contain later transactions.
   */
  public static Instant earliestRestoreTime(StoredBackup backup) {
    return backup.takenAt().plus(PointInTimeReplayer.MAX_CLOCK_SKEW);
  }

  /**
   * Explains why the target time cannot be reached, and which times can.
   *
   * @param end the time up to which the log archive is complete
   */
  String describeUnreachableTime(BackupRepository backupRepository, Instant until, Instant end)
      throws IOException {
    var nextRestorable =
        candidates(backupRepository, until).stream()
            .map(BackupSelector::earliestRestoreTime)
            .filter(time -> time.isAfter(until))
            .min(Comparator.naturalOrder());
    var hints =
        new ArrayList<>(
            List.of(
                end.equals(Instant.EPOCH)
                    ? "no transactions are archived before that time"
                    : "the archive ends at " + end));
    nextRestorable
        .map(time -> "the next restorable period starts at " + time)
        .ifPresent(hints::add);
    return ("the transaction log archive is incomplete for the target time %s: %s. Set"
            + " spec.restoreFrom.until to an archived time, or remove that field")
        .formatted(until, String.join(", and ", hints));
  }
}
