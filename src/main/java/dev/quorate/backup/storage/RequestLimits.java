package dev.quorate.backup.storage;

import java.time.Duration;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** The timeouts and the retries of requests to all kinds of object storage. */
public final class RequestLimits {
  /** These attempts take about a minute, which is enough for a storage service to restart. */
  public static final int MAX_ATTEMPTS = 8;

  public static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofSeconds(1), Duration.ofSeconds(20));

  public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Some services respond only after a large file is written to all of their disks. */
  static final Duration LARGE_UPLOAD_TIMEOUT = Duration.ofMinutes(5);

  static final long LARGE_UPLOAD_BYTES = 4 << 20;

  private static final long MIN_UPLOAD_BYTES_PER_SECOND = 256 << 10;

  private RequestLimits() {}

  /**
   * The socket timeout applies only to reads. Without this limit, a server that stops reading would
   * block the upload indefinitely.
   */
  public static Duration uploadTimeout(long bytes) {
    var response = bytes < LARGE_UPLOAD_BYTES ? TIMEOUT : LARGE_UPLOAD_TIMEOUT;
    return response.plusSeconds(Math.ceilDiv(bytes, MIN_UPLOAD_BYTES_PER_SECOND));
  }
}
