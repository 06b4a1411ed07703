package dev.quorate.backup.storage.cloud;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.RequestLimits;
import dev.quorate.backup.storage.cloud.CloudClient.Page;
import dev.quorate.backup.storage.cloud.CloudConnection.Timeout;
import dev.quorate.model.CloudVendor;
import dev.quorate.model.Sleeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;

/** Stores backup files under a name prefix in Azure Blob Storage or Google Cloud Storage. */
public final class CloudStorage implements BackupStorageBackend {
  private static final long MAX_AZURE_UPLOAD_BYTES = 5000L << 20;

  private final CloudBucket bucket;
  private final CloudConnection connection;
  private final LongFunction<Duration> timeout;
  private final String prefix;

  /**
   * Creates a storage. Sends no request.
   *
   * @param path the name prefix, without leading or trailing slashes
   * @param sleeper waits between attempts
   */
  public CloudStorage(CloudBucket bucket, String path, Sleeper sleeper) {
    this(bucket, path, sleeper, RequestLimits::uploadTimeout);
  }

  /**
   * Creates a storage.
   *
   * @param timeout how long an attempt that sends so many bytes may take
   */
  public CloudStorage(
      CloudBucket bucket, String path, Sleeper sleeper, LongFunction<Duration> timeout) {
    this.bucket = bucket;
    this.connection = new CloudConnection(bucket, sleeper);
    this.timeout = timeout;
    this.prefix = path + "/";
  }

  @Override
  public void put(String name, Path file) throws IOException {
    long bytes = Files.size(file);
    if (bucket.vendor() == CloudVendor.AZURE && bytes > MAX_AZURE_UPLOAD_BYTES) {
      throw new IOException(
          "cannot write %s in %s: the file is larger than 5,000 MiB, which is the limit for a single upload; use a PVC"
              .formatted(prefix + name, bucket.describe()));
    }
    var checksum = Base64.getEncoder().encodeToString(BackupRepository.digest(file, "MD5"));
    connection.execute(
        "write " + prefix + name,
        Timeout.after(timeout.apply(bytes)),
        client -> {
          upload(client, prefix + name, file, checksum);
          return true;
        });
  }

  /**
   * If only the response to an earlier attempt was lost, the storage may refuse to replace the
   * file.
   */
  private static void upload(CloudClient client, String key, Path file, String checksum)
      throws IOException, InterruptedException {
    try {
      client.upload(key, file, checksum);
    } catch (ErrorResponse e) {
      boolean mayExist =
          e.kind() == ErrorResponse.Kind.IMMUTABLE || e.kind() == ErrorResponse.Kind.NO_PERMISSION;
      if (!mayExist || !isStored(client, key, checksum)) {
        throw e;
      }
    }
  }

  private static boolean isStored(CloudClient client, String key, String checksum)
      throws IOException, InterruptedException {
    try {
      return client.readChecksum(key).filter(checksum::equals).isPresent();
    } catch (ErrorResponse _) {
      return false;
    }
  }

  @Override
  public boolean get(String name, Path target) throws IOException {
    boolean exists =
        connection.execute(
            "read " + prefix + name,
            new Timeout(timeout.apply(0), () -> target.toFile().length()),
            client -> {
              // A cancelled attempt may still write to the old file.
              Files.deleteIfExists(target);
              return client.download(prefix + name, target);
            });
    if (!exists) {
      Files.deleteIfExists(target);
    }
    return exists;
  }

  @Override
  public List<String> list() throws IOException {
    return names((_, _) -> true);
  }

  /** Compares with the Date header of each response. Without that header, no file counts as old. */
  @Override
  public List<String> list(Duration minAge) throws IOException {
    return names((page, changedAt) -> changedAt.isBefore(serverTime(page).minus(minAge)));
  }

  private static Instant serverTime(Page page) {
    return page.date()
        .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from))
        .orElse(Instant.EPOCH);
  }

  /** A console shows a folder as an empty file whose key is the prefix. */
  private List<String> names(BiPredicate<Page, Instant> isSelected) throws IOException {
    var names = new ArrayList<String>();
    var token = "";
    do {
      var page = readPage(token);
      page.files()
          .forEach((key, changedAt) -> {
            if (!key.equals(prefix) && isSelected.test(page, changedAt)) {
              names.add(key.substring(prefix.length()));
            }
          });
      token = page.next();
    } while (!token.isEmpty());
    return names;
  }

  private Page readPage(String token) throws IOException {
    return connection.execute(
        "list " + prefix, Timeout.after(timeout.apply(0)), client -> client.list(prefix, token));
  }

  @Override
  public void delete(String name) throws IOException {
    connection.execute(
        "delete " + prefix + name,
        Timeout.after(timeout.apply(0)),
        client -> {
          client.delete(prefix + name);
          return true;
        });
  }

  @Override
  public void close() {
    connection.close();
  }
}
