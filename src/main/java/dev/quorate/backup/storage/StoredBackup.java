package dev.quorate.backup.storage;

import java.time.Instant;

/**
 * A backup in the backup storage, with its manifest.
 *
 * @param file the base name of its files, without an extension
 */
public record StoredBackup(String file, BackupManifest backupManifest) {
  static String file(String name, String uid) {
    return name + "." + uid;
  }

  /** Returns the name of its ZookeeperBackup. File names of earlier releases have no uid suffix. */
  public String name() {
    var suffix = "." + backupManifest.uid();
    return file.endsWith(suffix) ? file.substring(0, file.length() - suffix.length()) : file;
  }

  /** Returns the uid of its ZookeeperCluster. */
  public String uid() {
    return backupManifest.uid();
  }

  public Instant takenAt() {
    return Instant.parse(backupManifest.taken());
  }

  /** Returns the zxid of the last transaction in the backup. */
  public long zxid() {
    return Long.parseUnsignedLong(backupManifest.zxid(), 16);
  }

  /** Returns whether this is the base backup of a transaction log archive. */
  public boolean isLogBase() {
    return Boolean.TRUE.equals(backupManifest.beginsLog());
  }

  /** Returns the name of the log archive that may continue from this backup. */
  public String logArchiveName() {
    return TransactionLogArchive.archiveNameOf(backupManifest.uid(), backupManifest.history());
  }
}
