package dev.quorate.backup.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Stores backup files under a key prefix in a bucket of AWS S3 or an S3-compatible service. */
public final class S3Storage implements BackupStorageBackend {
  /** The size limit of a single PUT request. Cloudflare R2 accepts 5 MiB less than AWS. */
  private static final long MAX_OBJECT_BYTES = (5L << 30) - (5 << 20);

  private final S3Connection connection;
  private final S3Connection largeUploads;
  private final LongFunction<Duration> uploadTimeout;
  private final S3Bucket location;
  private final String bucket;
  private final String prefix;

  /** An S3 operation, with the verb and the required IAM permission for error messages. */
  private enum Operation {
    WRITE("write", "s3:PutObject"),
    WRITE_LARGE("write", "s3:PutObject"),
    /** Without the list permission, S3 reports a missing object as access denied. */
    READ("read", "s3:GetObject, and s3:ListBucket for objects that do not exist"),
    LIST("list", "s3:ListBucket"),
    DELETE("delete", "s3:DeleteObject");

    private final String verb;
    private final String permission;

    Operation(String verb, String permission) {
      this.verb = verb;
      this.permission = permission;
    }
  }

  /**
   * Creates a storage. Sends no request.
   *
   * @param path the key prefix, without leading or trailing slashes
   */
  public S3Storage(S3Bucket bucket, String path) {
    this(bucket, path, RequestLimits.BACKOFF);
  }

  /**
   * Creates a storage.
   *
   * @param backoff the backoff between attempts
   */
  S3Storage(S3Bucket bucket, String path, BackoffStrategy backoff) {
    this(bucket, path, backoff, RequestLimits::uploadTimeout);
  }

  /**
   * Creates a storage.
   *
   * @param uploadTimeout how long one attempt to upload so many bytes may take
   */
  S3Storage(
      S3Bucket bucket, String path, BackoffStrategy backoff, LongFunction<Duration> uploadTimeout) {
    this.connection = new S3Connection(bucket, backoff, RequestLimits.TIMEOUT);
    this.largeUploads = new S3Connection(bucket, backoff, RequestLimits.LARGE_UPLOAD_TIMEOUT);
    this.uploadTimeout = uploadTimeout;
    this.bucket = bucket.name();
    this.prefix = path + "/";
    this.location = bucket;
  }

  /** Sends Content-MD5, which buckets with Object Lock require. */
  @Override
  public void put(String name, Path file) throws IOException {
    long bytes = Files.size(file);
    if (bytes > MAX_OBJECT_BYTES) {
      throw new IOException(
          describe(Operation.WRITE, name)
              + "the file is larger than 4.995 GiB, which is the limit for a single S3 upload; use a PVC");
    }
    var digest = Base64.getEncoder().encodeToString(BackupRepository.digest(file, "MD5"));
    var request = PutObjectRequest.builder().bucket(bucket).key(prefix + name).contentMD5(digest);
    location
        .kmsKeyId()
        .ifPresent(
            id -> request.serverSideEncryption(ServerSideEncryption.AWS_KMS).ssekmsKeyId(id));
    request.overrideConfiguration(
        settings -> settings.apiCallAttemptTimeout(uploadTimeout.apply(bytes)));
    execute(
        bytes < RequestLimits.LARGE_UPLOAD_BYTES ? Operation.WRITE : Operation.WRITE_LARGE,
        name,
        client -> client.putObject(request.build(), RequestBody.fromFile(file)));
  }

  @Override
  public boolean get(String name, Path target) throws IOException {
    Files.deleteIfExists(target);
    return execute(
        Operation.READ,
        name,
        client -> {
          try {
            client.getObject(
                request -> request.bucket(bucket).key(prefix + name),
                ResponseTransformer.toFile(target));
            return true;
          } catch (NoSuchKeyException _) {
            return false;
          }
        });
  }

  @Override
  public List<String> list() throws IOException {
    return names(page -> page.contents().stream());
  }

  /** Compares with the Date header of each response. Without that header, no file counts as old. */
  @Override
  public List<String> list(Duration minAge) throws IOException {
    return names(page -> {
      var cutoff = serverTime(page).minus(minAge);
      return page.contents().stream().filter(object -> object.lastModified().isBefore(cutoff));
    });
  }

  private static Instant serverTime(ListObjectsV2Response page) {
    return page.sdkHttpResponse()
        .firstMatchingHeader("Date")
        .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from))
        .orElse(Instant.EPOCH);
  }

  private List<String> names(Function<ListObjectsV2Response, Stream<S3Object>> selector)
      throws IOException {
    return execute(
        Operation.LIST,
        "",
        client ->
            client
                .listObjectsV2Paginator(
                    request -> request.bucket(bucket).prefix(prefix).delimiter("/"))
                .stream()
                .flatMap(selector)
                .map(S3Object::key)
                .map(key -> key.substring(prefix.length()))
                .toList());
  }

  /** Google Cloud Storage reports a missing object as an error, for example after a retry. */
  @Override
  public void delete(String name) throws IOException {
    execute(
        Operation.DELETE,
        name,
        client -> {
          try {
            client.deleteObject(request -> request.bucket(bucket).key(prefix + name));
            return true;
          } catch (AwsServiceException e) {
            if (e.awsErrorDetails() != null
                && "NoSuchKey".equals(e.awsErrorDetails().errorCode())) {
              return false;
            }
            throw e;
          }
        });
  }

  private <T> T execute(Operation operation, String name, Function<S3Client, T> call)
      throws IOException {
    var place = describe(operation, name);
    S3Client client;
    try {
      client = (operation == Operation.WRITE_LARGE ? largeUploads : connection).client();
    } catch (IOException e) {
      throw new IOException(place + e.getMessage(), e);
    }
    try {
      return call.apply(client);
    } catch (AwsServiceException e) {
      var error = new S3Error(e, location);
      var message = place + error.explain(operation.permission);
      throw error.isStorageFull()
          ? new StorageFullException(message, e)
          : new IOException(message, e);
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(place + new ConnectionError(e, location.route(host(client))), e);
    }
  }

  /** Returns the start of an error message. */
  private String describe(Operation operation, String name) {
    return "cannot %s %s in S3 bucket %s %s%s: "
        .formatted(
            operation.verb,
            prefix + name,
            bucket,
            location.endpoint().map(url -> "at " + url).orElse("in " + location.region()),
            location.proxy().map(proxy -> " through the proxy " + proxy.url()).orElse(""));
  }

  private String host(S3Client client) {
    return client.utilities().getUrl(request -> request.bucket(bucket).key(prefix)).getHost();
  }

  @Override
  public void close() {
    connection.close();
    largeUploads.close();
  }
}
