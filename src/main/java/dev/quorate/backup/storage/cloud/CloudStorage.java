package dev.quorate.backup.storage.cloud;

import dev.quorate.backup.storage.ErrorResponse;
import dev.quorate.backup.storage.ErrorResponse.Kind;
import dev.quorate.backup.storage.ObjectStorage;
import dev.quorate.backup.storage.RequestLimits;
import dev.quorate.backup.storage.cloud.CloudConnection.Timeout;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.CloudVendor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/** Calls Azure Blob Storage or Google Cloud Storage, with a timeout for each kind of request. */
public final class CloudStorage extends ObjectStorage {
  private static final long MAX_AZURE_MEBIBYTES = 5000;
  private static final long MAX_GOOGLE_MEBIBYTES = 5 << 20;

  private final CloudConnection connection;
  private final LongFunction<Duration> timeout;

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
    super(
        bucket,
        path,
        bucket.vendor() == CloudVendor.AZURE ? MAX_AZURE_MEBIBYTES : MAX_GOOGLE_MEBIBYTES);
    this.connection = new CloudConnection(bucket, sleeper);
    this.timeout = timeout;
  }

  /** If only the response to an attempt was lost, the storage may refuse to replace the file. */
  @Override
  protected void upload(String key, Path file, String checksum) throws IOException {
    try {
      connection.execute(
          Timeout.after(timeout.apply(Files.size(file))),
          client -> {
            client.upload(key, file, checksum);
            return true;
          });
    } catch (IOException e) {
      var kind = ErrorResponse.kindOfCause(e);
      boolean mayExist = kind == Kind.IMMUTABLE || kind == Kind.NO_PERMISSION;
      if (!mayExist || !isStored(key, checksum)) {
        throw e;
      }
    }
  }

  private boolean isStored(String key, String checksum) {
    try {
      return send(client -> client.readChecksum(key)).equals(Optional.of(checksum));
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  protected void download(String key, Path target) throws IOException {
    connection.execute(
        new Timeout(timeout.apply(0), () -> target.toFile().length()),
        client -> {
          // A cancelled attempt may still write to the old file.
          Files.deleteIfExists(target);
          client.download(key, target);
          return true;
        });
  }

  @Override
  protected Page readPage(String keyPrefix, String token) throws IOException {
    return send(client -> client.list(keyPrefix, token));
  }

  @Override
  protected void deleteObject(String key) throws IOException {
    send(client -> {
      client.delete(key);
      return true;
    });
  }

  private <T> T send(CloudConnection.Request<T> request) throws IOException {
    return connection.execute(Timeout.after(timeout.apply(0)), request);
  }

  @Override
  public void close() {
    connection.close();
  }
}
