package dev.quorate.backup.job;

import dev.quorate.backup.Database;
import dev.quorate.backup.MemberFit;
import dev.quorate.backup.store.Archive;
import dev.quorate.backup.store.BackupKey;
import dev.quorate.backup.store.BackupStore;
import dev.quorate.backup.store.StoredBackup;
import dev.quorate.backup.store.TransactionLog;
import dev.quorate.model.job.WantedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the data that somebody wants back as a member will: from the store, with the key, by
 * ZooKeeper's own code, and up to the moment that is named.
 *
 * @param key for an encrypted backup
 */
public record BackupReader(WantedData wanted, Optional<BackupKey> key, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupReader.class);

  /** So long after it, every transaction of a moment is stored, and the log says so. */
  private static final Duration UNTIL_STORED = Duration.ofMinutes(3);

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

  /** Only the end of the pod keeps it from trying again. */
  private static final CountDownLatch DELETED = new CountDownLatch(1);

  /**
   * What was read.
   *
   * @param backup that it began with
   */
  public record Contents(StoredBackup backup, Database database) {
    @Override
    public String toString() {
      return "%s: %d nodes, taken %s, as of 0x%x"
          .formatted(backup.name(), database.nodes(), backup.manifest().taken(), database.zxid());
    }
  }

  /**
   * @param work an empty folder
   * @throws IOException when there is nothing to begin with
   */
  public Contents read(Path work) throws IOException {
    try (var store = Stores.open(wanted.place())) {
      var archive = new Archive(store, key, work);
      var choice = new BackupChoice(wanted.backup(), wanted.place().path());
      var contents =
          wanted.until() == null
              ? read(archive, choice.newest(archive))
              : readUntil(archive, choice);
      MemberFit.check(contents.database(), wanted.limits(), wanted.keepsTimedNodes());
      return contents;
    }
  }

  private Contents read(Archive archive, StoredBackup backup) throws IOException {
    var plain = archive.work().resolve("backup");
    Files.deleteIfExists(plain);
    archive.read(backup, plain);
    var database = Database.ofBackup(plain);
    Files.delete(plain);
    return new Contents(backup, database);
  }

  /** The log does not lead to a moment. */
  private static final class NotStored extends IOException {
    private static final long serialVersionUID = 1L;

    NotStored(String message) {
      super(message);
    }
  }

  /** Waits for what was written a moment ago, and for nothing else: a wrong key stays wrong. */
  private Contents readUntil(Archive archive, BackupChoice choice) throws IOException {
    while (true) {
      var isLast = !clock.instant().isBefore(wanted.until().plus(UNTIL_STORED));
      try {
        return readStored(archive, choice);
      } catch (NotStored e) {
        if (isLast) {
          throw e;
        }
        LOG.info("it is tried again, as that may not be stored yet: {}", e.getMessage());
        pause();
      }
    }
  }

  private static void pause() throws IOException {
    try {
      DELETED.await(BETWEEN_LOOKS.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while it waited for the log", e);
    }
  }

  /** Several backups may lead to the moment; those after a gap are tried on their own. */
  private Contents readStored(Archive archive, BackupChoice choice) throws IOException {
    var until = wanted.until();
    var end = Instant.EPOCH;
    for (var backup : choice.before(archive, until)) {
      var contents = read(archive, backup);
      var log = log(archive.store(), backup, archive.work());
      var reached =
          new PointInTime(log, log.parts(), archive.work()).reach(contents.database(), until);
      if (reached.isEmpty()) {
        return contents;
      }
      end = reached.filter(end::isBefore).orElse(end);
    }
    throw new NotStored(choice.nearest(archive, until, end));
  }

  private TransactionLog log(BackupStore store, StoredBackup backup, Path work) {
    return new TransactionLog(store, backup.log(), key, work);
  }
}
