package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DamagedFileException;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Reads the backups and the archived segments of an ensemble, to find damage before a restore needs
 * them. The time is limited and the order is random, so that repeated checks cover a large storage.
 */
record StorageVerifier(BackupRepository repository, StorageDamage damage, InstantSource clock) {
  private static final Duration MAX_DURATION = Duration.ofMinutes(2);

  private interface FileCheck {
    void run() throws IOException;
  }

  /** Adds its findings to the damage, and says how much of the storage it has covered. */
  String verify(String uid) throws IOException {
    var backups =
        damage.scan(repository, "").backups().stream()
            .filter(backup -> backup.uid().equals(uid))
            .toList();
    var checks = new ArrayList<FileCheck>();
    backups.forEach(backup -> checks.add(() -> verifyBackup(backup)));
    for (var name : TransactionLogArchive.listArchiveNames(repository.storage(), uid)) {
      var log = repository.log(name);
      var segments = ArchiveScanner.list(log);
      findGaps(log, segments, backups);
      segments.stream()
          .filter(segment -> !segment.isEmpty())
          .forEach(segment -> checks.add(() -> verifySegment(log, segment)));
    }
    Collections.shuffle(checks);
    var deadline = clock.instant().plus(MAX_DURATION);
    int verified = 0;
    for (int i = 0; i < checks.size() && clock.instant().isBefore(deadline); i++) {
      if (tryToRun(checks.get(i))) {
        verified++;
      }
    }
    return "it verified %d of %d backups and log segments".formatted(verified, checks.size());
  }

  /** An old file may be in a cold storage tier, or need a key that is not available here. */
  private boolean tryToRun(FileCheck check) {
    try {
      check.run();
      return true;
    } catch (IOException e) {
      damage.add(e);
      return false;
    }
  }

  /** Retention may have deleted the backup since it was listed. */
  private void verifyBackup(StoredBackup backup) throws IOException {
    try {
      repository.verify(backup);
    } catch (DamagedFileException e) {
      if (repository.find(backup.file(), backup.uid()).isPresent()) {
        damage.add(e);
      }
    }
  }

  /** The segment may have been merged or have expired since it was listed. */
  private void verifySegment(TransactionLogArchive log, Segment segment) throws IOException {
    var directory = Files.createTempDirectory(repository.work(), "log");
    try {
      log.download(segment, directory);
    } catch (DamagedFileException e) {
      if (log.listSegments().contains(segment)) {
        damage.add(e);
      }
    } finally {
      Directories.deleteRecursively(directory);
    }
  }

  /** A gap that ends at a base backup means that the log pod has missed transactions. */
  private void findGaps(TransactionLogArchive log, List<Segment> segments, List<StoredBackup> all) {
    var backups = all.stream().filter(b -> b.logArchiveName().equals(log.archiveName())).toList();
    var baseZxids =
        backups.stream().filter(StoredBackup::isLogBase).map(StoredBackup::zxid).toList();
    for (var backup : backups) {
      long end = TransactionLogArchive.lastReachableZxid(segments, backup.zxid());
      TransactionLogArchive.findSegmentAfterGap(segments, end)
          // Backups that a user has created outlive the segments that follow them.
          .filter(next -> backup.backupManifest().schedule() != null || end != backup.zxid())
          .filter(next -> !baseZxids.contains(next.afterZxid()))
          .ifPresent(next -> damage.addSuspicion(log.describeGapBefore(next)));
    }
  }
}
