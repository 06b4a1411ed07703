package dev.quorate.backup.job;

import dev.quorate.backup.store.Archive;
import dev.quorate.backup.store.StoredBackup;
import dev.quorate.backup.store.TransactionLog;
import dev.quorate.backup.store.TransactionLog.Part;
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
 * Which of the backups below a path is meant. Several ensembles may write there, and nobody begins
 * with the data of another one because that is newer.
 *
 * @param name that somebody has given; null for the newest one
 */
record BackupChoice(String name, String path) {
  /** A container's termination message holds only 4096 bytes. */
  private static final int MOST_LISTED = 8;

  private static final Comparator<StoredBackup> BY_DATA =
      Comparator.comparing(StoredBackup::zxid, Long::compareUnsigned);

  /** The newest that may be meant. */
  StoredBackup newest(Archive archive) throws IOException {
    return meant(archive, Instant.MAX).stream().max(BY_DATA).orElseThrow();
  }

  private List<StoredBackup> meant(Archive archive, Instant until) throws IOException {
    var found = name == null ? archive.all() : archive.find(name);
    if (found.isEmpty()) {
      throw new IOException(
          "there is no backup %sbelow %s".formatted(name == null ? "" : name + " ", path));
    }
    if (found.stream().allMatch(backup -> isOfSame(backup, found.getFirst()))) {
      return found;
    }
    throw new IOException(
        name == null
            ? "%s has backups of several ensembles, so the newest one may be that of a drill; set spec.restoreFrom.backup, for example to %s"
                .formatted(path, choices(found, until))
            : "several ensembles have a backup %s below %s; use the full name %s. To restore a running ensemble, first create a ZookeeperBackup with that full name, which finds the file"
                .formatted(name, path, choices(found, until)));
  }

  /**
   * One backup of each ensemble, the oldest ensemble first. An ensemble that was created again
   * under its name cannot be told from a drill in another Kubernetes cluster: only the uids differ.
   */
  private static String choices(List<StoredBackup> all, Instant until) {
    var ensembles =
        all.stream()
            .sorted(Comparator.comparing(StoredBackup::time))
            .collect(
                Collectors.groupingBy(
                    backup -> backup.manifest().uid(), LinkedHashMap::new, Collectors.toList()))
            .values();
    var listed =
        ensembles.stream()
            .limit(MOST_LISTED)
            .map(backups -> choice(backups, until))
            .collect(Collectors.joining(" or "));
    return ensembles.size() > MOST_LISTED
        ? "%s; %d later ensembles are not listed".formatted(listed, ensembles.size() - MOST_LISTED)
        : listed;
  }

  /** The newest of an ensemble's backups from which the target time can be reached. */
  private static String choice(List<StoredBackup> backups, Instant until) {
    var backup =
        backups.reversed().stream()
            .filter(one -> !from(one).isAfter(until))
            .findFirst()
            .orElse(backups.getFirst());
    return "%s (%s, taken at %s, %d znodes)"
        .formatted(
            backup.file(), backup.manifest().cluster(), backup.time(), backup.manifest().nodes());
  }

  private static boolean isOfSame(StoredBackup one, StoredBackup other) {
    return one.manifest().uid().equals(other.manifest().uid());
  }

  /**
   * A name says whose data are meant. The way to a moment may begin with another of its backups:
   * after a gap or a restore, with one that the log has taken, and that no resource tells of.
   */
  private List<StoredBackup> candidates(Archive archive, Instant until) throws IOException {
    var meant = meant(archive, until);
    return name == null || meant.getFirst().time().isAfter(until)
        ? meant
        : archive.all().stream().filter(backup -> isOfSame(backup, meant.getFirst())).toList();
  }

  /**
   * Backups from which a log may lead to a moment, the newest first. Of those that lead to the same
   * end one is enough.
   */
  List<StoredBackup> before(Archive archive, Instant until) throws IOException {
    var logs = new HashMap<String, List<Part>>();
    var ends = new HashSet<String>();
    var chosen = new ArrayList<StoredBackup>();
    var candidates = candidates(archive, until).stream().sorted(BY_DATA.reversed()).toList();
    for (var backup : candidates) {
      if (from(backup).isAfter(until)) {
        continue;
      }
      var log = backup.log();
      if (!logs.containsKey(log)) {
        logs.put(
            log, new TransactionLog(archive.store(), log, archive.key(), archive.work()).parts());
      }
      if (ends.add(log + " " + TransactionLog.end(logs.get(log), backup.zxid()))) {
        chosen.add(backup);
      }
    }
    if (chosen.isEmpty()) {
      var first = candidates.getLast();
      throw new IOException(
          "%s was taken at %s: moments from %s on can be restored, and not %s"
              .formatted(first.name(), first.time(), from(first), until));
    }
    return List.copyOf(chosen);
  }

  /** Before that it is not certain that it has nothing later in it. */
  private static Instant from(StoredBackup backup) {
    return backup.time().plus(PointInTime.CLOCKS);
  }

  /**
   * Why a moment cannot be reached, and which ones can.
   *
   * @param end how far a log leads on the way there
   */
  String nearest(Archive archive, Instant until, Instant end) throws IOException {
    var after =
        candidates(archive, until).stream()
            .map(BackupChoice::from)
            .filter(time -> time.isAfter(until))
            .min(Comparator.naturalOrder());
    var moments =
        new ArrayList<>(
            List.of(
                end.equals(Instant.EPOCH)
                    ? "no transactions are stored before it"
                    : "the log leads until " + end));
    after.map(time -> "the next one begins at " + time).ifPresent(moments::add);
    return "what was written until %s is not all stored: %s. Restore until one of the times that are stored, or without until"
        .formatted(until, String.join(", and ", moments));
  }
}
