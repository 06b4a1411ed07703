package dev.quorate.e2e;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A bucket on a real S3 server next to the Kubernetes node, and the Secrets with which a test's
 * pods access it.
 */
public final class TestBucket implements AutoCloseable {
  /** The initial encryption key for backups. */
  public static final String KEY = "0123456789abcdef".repeat(4);

  /** The manifest of the Secret {@code store}. */
  public static final String CREDENTIALS =
      secret(
          "store",
          "AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: %s"
              .formatted(S3TestServer.USER, S3TestServer.PASSWORD));

  private final EnsembleOnCluster zk;
  private final Path folder;
  private final S3TestServer store;
  private final Path files;

  /**
   * @param folder an empty folder
   */
  public TestBucket(TestEnvironment env, Path folder) throws IOException {
    this(env, env.zk(), folder);
  }

  /** Creates the Secrets in the namespace of the given ensemble. */
  public TestBucket(TestEnvironment env, EnsembleOnCluster zk, Path folder) throws IOException {
    this.zk = zk;
    this.folder = folder;
    store =
        S3TestServer.start(
            Files.createDirectory(folder.resolve("store")), env.cluster().nodeAddress());
    files = store.bucketFolder("backups").resolve("prod/zk");
    zk.apply(CREDENTIALS);
    setEncryptionKeys(KEY);
  }

  private static String secret(String name, String data) {
    return """
    apiVersion: v1
    kind: Secret
    metadata: {name: %s}
    stringData: {%s}
    """
        .formatted(name, data);
  }

  /** Writes the encryption keys into the Secret, the current one first. */
  public void setEncryptionKeys(String... keys) {
    zk.apply(secret("backup-key", "key: \"%s\"".formatted(String.join("\\n", keys))));
  }

  /** Returns the backup storage as it is written in a spec. */
  public String storageSpec() {
    return "{path: prod/zk, keySecretName: backup-key, s3: {bucket: backups, secretName: store, endpoint: '%s'}}"
        .formatted(store.address());
  }

  public URI address() {
    return store.address();
  }

  /** Makes uploads fail until {@link #resumeServer}. */
  public void stopServer() {
    store.close();
  }

  public void resumeServer() {
    store.resume();
  }

  /** Copies the files to a different path of the bucket, as a replication would. */
  public void copyTo(String path) throws IOException {
    var target = Files.createDirectories(store.bucketFolder("backups").resolve(path));
    try (var all = Files.list(files)) {
      for (var file : all.filter(Files::isRegularFile).toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  public List<StoredBackup> backups() throws IOException {
    return new BackupRepository(new DirectoryStorage(files), Optional.empty(), folder).list();
  }

  /** Returns the most recently written file of the transaction log archive. */
  public Path lastLogFile() throws IOException {
    try (var all = Files.list(files)) {
      return all.filter(file -> file.toString().endsWith(".log.gz.cms"))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
