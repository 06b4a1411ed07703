package dev.quorate.backup.storage;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.backup.BackgroundTask;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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
  private static final String DATA_SUFFIX = ".snapshot.gz";
  private static final String ENCRYPTED_SUFFIX = ".cms";
  private static final String MANIFEST_SUFFIX = ".json";
  private static final String FETCHED_FILE = "backup";
  private static final Pattern DATA_NAME =
      Pattern.compile(
          "(?<file>.+)"
              + Pattern.quote(DATA_SUFFIX)
              + "("
              + Pattern.quote(ENCRYPTED_SUFFIX)
              + ")?");

  /** Kubernetes terminates a backup pod after half of this time. */
  private static final Duration MAX_JOB_DURATION = Duration.ofHours(12);

  private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** Returns the backup with this name that belongs to the given ensemble. */
  public Optional<StoredBackup> find(String name, String uid) throws IOException {
    var exact = read(StoredBackup.file(name, uid));
    return exact.isPresent()
        ? exact
        : read(name).filter(backup -> uid.equals(backup.backupManifest().uid()));
  }

  /** Returns the backups with this name, of any ensemble. */
  public List<StoredBackup> find(String name) throws IOException {
    var exact = read(name);
    return exact.isPresent()
        ? List.of(exact.get())
        : list(file -> file.startsWith(name + ".")).stream()
            .filter(backup -> backup.name().equals(name))
            .toList();
  }

  /** Returns all backups. */
  public List<StoredBackup> list() throws IOException {
    return list(_ -> true);
  }

  private List<StoredBackup> list(Predicate<String> filter) throws IOException {
    var all = new ArrayList<StoredBackup>();
    for (var file : new TreeSet<>(storage.list())) {
      if (file.endsWith(MANIFEST_SUFFIX) && filter.test(file)) {
        read(file.substring(0, file.length() - MANIFEST_SUFFIX.length())).ifPresent(all::add);
      }
    }
    return List.copyOf(all);
  }

  private Optional<StoredBackup> read(String file) throws IOException {
    var target = work.resolve("manifest");
    if (!storage.get(file + MANIFEST_SUFFIX, target)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new StoredBackup(file, JSON.readValue(target.toFile(), BackupManifest.class)));
    } catch (IOException e) {
      throw new IOException(
          "file %s in the backup storage is corrupt".formatted(file + MANIFEST_SUFFIX), e);
    } finally {
      Files.delete(target);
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
    JSON.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), backup.backupManifest());
    storage.put(backup.file() + MANIFEST_SUFFIX, file);
    Files.delete(file);
    return backup;
  }

  private Path locate(StoredBackup backup, Path scratch) throws IOException {
    return storage
        .locate(dataName(backup), scratch)
        .orElseThrow(() ->
            new IOException(
                "file %s is missing from the backup storage".formatted(dataName(backup))));
  }

  private static IOException corrupt(StoredBackup backup) {
    return new IOException(
        "file %s in the backup storage is corrupt: its size or checksum differs from the manifest"
            .formatted(dataName(backup)));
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
    var decryptionKey = findKey(backup);
    if (decryptionKey.isEmpty()) {
      return readAndVerify(backup, locate(backup, target), reader);
    }
    var scratch = work.resolve("stored");
    var stored = locate(backup, scratch);
    if (!matchesManifest(backup, stored)) {
      throw corrupt(backup);
    }
    decryptionKey.get().decrypt(stored, target);
    Files.deleteIfExists(scratch);
    return reader.read(target);
  }

  /** Returns empty if the backup is not encrypted. */
  private Optional<BackupKey> findKey(StoredBackup backup) throws IOException {
    var fingerprint = backup.backupManifest().key();
    if (fingerprint == null) {
      return Optional.empty();
    }
    if (key.filter(candidate -> candidate.canDecrypt(fingerprint)).isEmpty()) {
      throw new IOException(
          ("backup %s is encrypted with the key %s, but the provided key is %s; set"
                  + " keySecretName to a Secret with the matching key")
              .formatted(
                  backup.name(), fingerprint, key.map(BackupKey::fingerprint).orElse("none")));
    }
    return key;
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

  /** Whether the data file exists and has the checksum of the manifest. */
  public boolean isIntact(StoredBackup backup) throws IOException {
    var scratch = work.resolve("verified");
    try {
      var stored = storage.locate(dataName(backup), scratch);
      return stored.isPresent() && matchesManifest(backup, stored.get());
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  private static boolean matchesManifest(StoredBackup backup, Path stored) throws IOException {
    var manifest = backup.backupManifest();
    return Files.size(stored) == manifest.size() && sha256(stored).equals(manifest.sha256());
  }

  public void delete(StoredBackup backup) throws IOException {
    storage.delete(backup.file() + MANIFEST_SUFFIX);
    storage.delete(dataName(backup));
  }

  /**
   * Deletes the ensemble's data files that have no manifest. They remain if a job is terminated
   * before it writes the manifest, or while it deletes a backup.
   */
  public void deleteUnfinished(String uid) throws IOException {
    var all = Set.copyOf(storage.list());
    for (var name : storage.list(MAX_JOB_DURATION)) {
      var data = DATA_NAME.matcher(name);
      if (data.matches()
          && data.group("file").endsWith("." + uid)
          && !all.contains(data.group("file") + MANIFEST_SUFFIX)) {
        storage.delete(name);
        LOG.info("deleted {}, which an interrupted backup left behind", name);
      }
    }
  }

  private static String dataName(StoredBackup backup) {
    return backup.file()
        + DATA_SUFFIX
        + (backup.backupManifest().key() == null ? "" : ENCRYPTED_SUFFIX);
  }

  /** The SHA-256 of a file, in hexadecimal. */
  public static String sha256(Path file) throws IOException {
    return HexFormat.of().formatHex(digest(file, "SHA-256"));
  }

  /** Computes the digest of a file with an algorithm that every Java runtime supports. */
  static byte[] digest(Path file, String algorithm) throws IOException {
    try (var in =
        new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance(algorithm))) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getMessageDigest().digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
