package dev.quorate.backup.storage;

import dev.quorate.backup.format.BackgroundTask;
import dev.quorate.backup.format.BackupFile;
import dev.quorate.backup.storage.BackupListing.ManifestState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves, lists, reads and deletes backups in a {@link BackupStorageBackend}. Each backup is a data
 * file and a manifest. The manifest is written last and deleted first, so a backup with a manifest
 * is complete. Both file names contain the ensemble's uid, because other ensembles may write
 * backups with the same names to the same path at the same time.
 *
 * @param key the key for encrypted backups
 * @param work a directory for temporary files
 */
public record BackupRepository(BackupStorageBackend storage, Optional<BackupKey> key, Path work) {
  static final String MANIFEST_SUFFIX = ".json";

  private static final String DATA_SUFFIX = ".snapshot.gz";
  private static final String ENCRYPTED_SUFFIX = ".cms";
  private static final String FETCHED_FILE = "backup";
  private static final Pattern DATA_NAME =
      Pattern.compile(
          "(?<file>.+)%s(%s)?"
              .formatted(Pattern.quote(DATA_SUFFIX), Pattern.quote(ENCRYPTED_SUFFIX)));

  /** Kubernetes terminates a backup pod after half of this time. */
  private static final Duration MAX_JOB_DURATION = Duration.ofHours(12);

  private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);

  /** Returns the backup with this name that belongs to the given ensemble. */
  public Optional<StoredBackup> find(String name, String uid) throws IOException {
    var exact = read(StoredBackup.file(name, uid));
    return exact.isPresent() ? exact : read(name).filter(backup -> uid.equals(backup.uid()));
  }

  /**
   * Returns the backups for callers that delete files. Those whose manifests are in a cold storage
   * tier are left out, and are therefore never deleted.
   *
   * @throws DamagedFileException if the manifest of a backup is corrupt
   */
  public List<StoredBackup> list() throws IOException {
    var listing = scan("");
    for (var unlisted : listing.unlisted()) {
      if (unlisted.hasCorruptManifest()) {
        throw unlisted.problem();
      }
    }
    return listing.backups();
  }

  /** Sorts the files whose names start with the prefix into backups and others. */
  public BackupListing scan(String prefix) throws IOException {
    var names = storage.list().stream().filter(name -> name.startsWith(prefix)).sorted().toList();
    var backups = new TreeMap<String, StoredBackup>();
    var unreadable = new TreeMap<String, ManifestState>();
    for (var name : names.stream().filter(name -> name.endsWith(MANIFEST_SUFFIX)).toList()) {
      var file = name.substring(0, name.length() - MANIFEST_SUFFIX.length());
      try {
        read(file).ifPresent(backup -> backups.put(file, backup));
      } catch (DamagedFileException _) {
        unreadable.put(name, ManifestState.CORRUPT);
      } catch (ArchivedFileException _) {
        unreadable.put(name, ManifestState.ARCHIVED);
      }
    }
    var unlisted = new ArrayList<BackupListing.UnlistedBackup>();
    for (var name : names) {
      var data = DATA_NAME.matcher(name);
      if (data.matches() && !backups.containsKey(data.group("file"))) {
        var file = data.group("file");
        var state =
            Objects.requireNonNullElse(
                unreadable.remove(file + MANIFEST_SUFFIX), ManifestState.MISSING);
        unlisted.add(new BackupListing.UnlistedBackup(file, name, state));
      }
    }
    return new BackupListing(
        List.copyOf(backups.values()), unlisted, List.copyOf(unreadable.keySet()));
  }

  private Optional<StoredBackup> read(String file) throws IOException {
    var target = work.resolve("manifest");
    if (!storage.get(file + MANIFEST_SUFFIX, target)) {
      return Optional.empty();
    }
    var manifest = ManifestFile.read(target);
    Files.delete(target);
    if (manifest.isEmpty()) {
      throw DamagedFileException.corrupt(file + MANIFEST_SUFFIX, "it is not a valid manifest");
    }
    return Optional.of(new StoredBackup(file, manifest.get()));
  }

  /** Returns the zxid of a data file; empty if that file is not an intact backup either. */
  public OptionalLong readZxid(BackupListing.UnlistedBackup backup) throws IOException {
    var scratch = work.resolve("unlisted");
    var plain = work.resolve("unlisted.plain");
    var stored = storage.locate(backup.dataName(), scratch);
    try {
      if (stored.isEmpty()) {
        return OptionalLong.empty();
      }
      if (key.isPresent() && backup.dataName().endsWith(ENCRYPTED_SUFFIX)) {
        key.get().decrypt(stored.get(), plain);
        return OptionalLong.of(BackupFile.readZxid(plain));
      }
      return OptionalLong.of(BackupFile.readZxid(stored.get()));
    } catch (IOException e) {
      LOG.warn(
          "ignoring {}, which is not a readable backup: {}", backup.dataName(), e.getMessage());
      return OptionalLong.empty();
    } finally {
      Files.deleteIfExists(scratch);
      Files.deleteIfExists(plain);
    }
  }

  /**
   * Uploads the data of a backup, which is not listed before it is {@linkplain #complete complete}.
   *
   * @param backupManifest must have the size and checksum of the data file
   */
  public StoredBackup upload(String name, Path data, BackupManifest backupManifest)
      throws IOException {
    var backup = new StoredBackup(StoredBackup.file(name, backupManifest.uid()), backupManifest);
    storage.put(dataName(backup), data);
    return backup;
  }

  /**
   * Reads the uploaded data back to compare it with the local file, and then stores the manifest.
   */
  public StoredBackup complete(StoredBackup backup, Path data) throws IOException {
    var scratch = work.resolve("stored");
    if (Files.mismatch(locate(backup, scratch), data) != -1) {
      throw corrupt(backup);
    }
    Files.deleteIfExists(scratch);
    var file = work.resolve("manifest");
    ManifestFile.write(backup.backupManifest(), file);
    storage.put(backup.file() + MANIFEST_SUFFIX, file);
    Files.delete(file);
    return backup;
  }

  private Path locate(StoredBackup backup, Path scratch) throws IOException {
    return storage
        .locate(dataName(backup), scratch)
        .orElseThrow(() -> DamagedFileException.missing(dataName(backup)));
  }

  private static DamagedFileException corrupt(StoredBackup backup) {
    return DamagedFileException.corrupt(
        dataName(backup), "its size or checksum differs from the manifest");
  }

  /** Reads the decrypted data of a backup. The file may be the stored one, and must not change. */
  public interface DataReader<T> {
    T read(Path file) throws IOException;
  }

  /** Like {@link #fetch}, and then deletes the local copy. */
  public <T> T read(StoredBackup backup, DataReader<T> reader) throws IOException {
    try {
      return fetch(backup, reader);
    } finally {
      Files.deleteIfExists(work.resolve(FETCHED_FILE));
    }
  }

  /**
   * Passes the data of a backup to the reader, which may see it before its checksum is verified.
   * The file exists until the next backup is fetched.
   *
   * @throws IOException also if the data is corrupt or needs a different key
   */
  public <T> T fetch(StoredBackup backup, DataReader<T> reader) throws IOException {
    var target = work.resolve(FETCHED_FILE);
    Files.deleteIfExists(target);
    if (backup.backupManifest().key() == null) {
      return readAndVerify(backup, locate(backup, target), reader);
    }
    var decryptionKey = requireKey(backup);
    var scratch = work.resolve("stored");
    readAndVerify(
        backup,
        locate(backup, scratch),
        stored -> {
          decryptionKey.decrypt(stored, target);
          return target;
        });
    Files.deleteIfExists(scratch);
    return reader.read(target);
  }

  private BackupKey requireKey(StoredBackup backup) throws IOException {
    var fingerprint = backup.backupManifest().key();

    if (key.filter(candidate -> candidate.canDecrypt(fingerprint)).isEmpty()) {
      throw new IOException(
          ("backup %s is encrypted with the key %s, but the provided key is %s; set"
                  + " keySecretName to a Secret with the matching key")
              .formatted(
                  backup.name(), fingerprint, key.map(BackupKey::fingerprint).orElse("none")));
    }
    return key.orElseThrow();
  }

  /** Computes the checksum while the reader runs, because both take seconds for a large backup. */
  private static <T> T readAndVerify(StoredBackup backup, Path stored, DataReader<T> reader)
      throws IOException {
    try (var isIntact = BackgroundTask.start(() -> matchesManifest(backup, stored))) {
      try {
        var result = reader.read(stored);
        if (isIntact.await()) {
          return result;
        }
      } catch (IOException e) {
        if (isIntact.await()) {
          throw e;
        }
      }
      throw corrupt(backup);
    }
  }

  /**
   * Compares the data file with the size and the checksum in its manifest.
   *
   * @throws DamagedFileException if they differ, or the file is missing
   */
  public void verify(StoredBackup backup) throws IOException {
    var scratch = work.resolve("verified");
    try {
      if (!matchesManifest(backup, locate(backup, scratch))) {
        throw corrupt(backup);
      }
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  private static boolean matchesManifest(StoredBackup backup, Path stored) throws IOException {
    var manifest = backup.backupManifest();
    return Files.size(stored) == manifest.size() && sha256(stored).equals(manifest.sha256());
  }

  /** Returns the log archive that may continue from a backup. */
  public TransactionLogArchive logOf(StoredBackup backup) {
    return log(backup.logArchiveName());
  }

  /** Returns the log archive with this name. */
  public TransactionLogArchive log(String archiveName) {
    return new TransactionLogArchive(storage, archiveName, key, work);
  }

  /**
   * Returns whether the backup is no longer listed. Its data stays if its manifest is immutable.
   */
  public boolean delete(StoredBackup backup, ImmutableFiles immutable) throws IOException {
    boolean isUnlisted = immutable.deleteUnlessImmutable(storage, backup.file() + MANIFEST_SUFFIX);
    if (isUnlisted) {
      immutable.deleteUnlessImmutable(storage, dataName(backup));
    }
    return isUnlisted;
  }

  /**
   * Deletes the ensemble's data files that have no manifest. They remain if a job is terminated
   * before it writes the manifest, or while it deletes a backup.
   */
  public void deleteUnfinished(String uid) throws IOException {
    var all = Set.copyOf(storage.list());
    var immutable = new ImmutableFiles();
    for (var name : storage.list(MAX_JOB_DURATION)) {
      var data = DATA_NAME.matcher(name);
      if (data.matches()
          && data.group("file").endsWith("." + uid)
          && !all.contains(data.group("file") + MANIFEST_SUFFIX)
          && immutable.deleteUnlessImmutable(storage, name)) {
        LOG.info("deleted {}, which an interrupted backup left behind", name);
      }
    }
  }

  /** Returns the name of the file with the data of a backup. */
  public static String dataName(StoredBackup backup) {
    return backup.file()
        + DATA_SUFFIX
        + (backup.backupManifest().key() == null ? "" : ENCRYPTED_SUFFIX);
  }

  /** The SHA-256 of a file, in hexadecimal. */
  public static String sha256(Path file) throws IOException {
    try (var in =
        new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
