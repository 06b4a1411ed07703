package dev.quorate.cli.bench;

import dev.quorate.cli.text.HumanFormat;
import dev.quorate.ensemble.diagnosis.sample.CommitLog;
import dev.quorate.model.spec.RecordLimit;
import java.util.Map;
import java.util.Optional;

/**
 * The load that a benchmark run puts on an ensemble. All values are bounded, so that a typing
 * mistake does no harm and a forgotten run ends.
 *
 * @param rate requests per second, of all clients together
 * @param reads the percentage of reads; the other requests are writes
 * @param size the bytes of data in each znode
 * @param nodes the number of znodes that are read and written
 */
public record Workload(int seconds, int clients, int rate, int reads, int size, int nodes) {
  static final int MAX_SECONDS = 600;
  static final int MAX_CLIENTS = 64;
  static final int MAX_RATE = 10_000;
  static final int MAX_SIZE = 64 * 1024;
  static final int MAX_ZNODES = 1_000;

  /** The maximum number of bytes that one run may add to a member's transaction log. */
  public static final long MAX_BYTES_WRITTEN = 512L << 20;

  /** The bytes that each write adds to its data: the transaction header, the path and the stat. */
  private static final int TRANSACTION_OVERHEAD = 200;

  private static final int PERCENT = 100;

  private static final int REQUEST_OVERHEAD = 1024;

  /** Returns the number of measured requests, which excludes the warm-up. */
  public long requestCount() {
    return (long) rate * seconds;
  }

  /** Returns an upper estimate of the bytes that the run adds to each member's transaction log. */
  public long bytesWritten() {
    return requestCount() * (PERCENT - reads) / PERCENT * (size + TRANSACTION_OVERHEAD)
        + (long) nodes * (size + TRANSACTION_OVERHEAD);
  }

  /** Returns an error message if the run would write more than the limit. */
  Optional<String> checkWriteLimit() {
    return bytesWritten() <= MAX_BYTES_WRITTEN
        ? Optional.empty()
        : Optional.of(
            ("--rate %d with --size %d and --reads %d%% would write %s to the transaction log of"
                    + " every member in %d s, but a benchmark may write at most %s. Use --rate %d.")
                .formatted(
                    rate,
                    size,
                    reads,
                    HumanFormat.bytes((double) bytesWritten()),
                    seconds,
                    HumanFormat.bytes((double) MAX_BYTES_WRITTEN),
                    maxRateFor(MAX_BYTES_WRITTEN)));
  }

  /** Returns the highest rate at which the run writes no more than this many bytes. */
  public int maxRateFor(long bytes) {
    long writes =
        (bytes - (long) nodes * (size + TRANSACTION_OVERHEAD)) / (size + TRANSACTION_OVERHEAD);
    return Math.clamp(writes * PERCENT / Math.max(1, PERCENT - reads) / seconds, 1, rate);
  }

  /** Returns an error message if members with this spec.config would reject znodes of this size. */
  public Optional<String> checkFitsMaxBuffer(Map<String, String> config) {
    long limit = RecordLimit.ofMember(config).request();
    return size + REQUEST_OVERHEAD <= limit
        ? Optional.empty()
        : Optional.of(
            ("--size %d is too large: jute.maxbuffer of the ensemble is %d, and each"
                    + " request needs %d bytes in addition to the data. Use --size %d.")
                .formatted(size, limit, REQUEST_OVERHEAD, limit - REQUEST_OVERHEAD));
  }

  /**
   * Returns an error message if the znodes and the recent writes would take more than half of the
   * free heap. Every member keeps both, so all members would run out of memory together.
   */
  public Optional<String> checkFitsHeap(Map<String, String> config, long freeBytes) {
    long requests = (long) rate * (seconds + RequestSchedule.WARM_UP_SECONDS);
    long writes = nodes + requests * (PERCENT - reads) / PERCENT;
    var log =
        new CommitLog(Math.min(writes, CommitLog.capacity(config)), size + TRANSACTION_OVERHEAD);
    long needed = nodes * log.averageBytes() + log.heapBytes();
    return needed <= freeBytes / 2
        ? Optional.empty()
        : Optional.of(
            ("This benchmark needs about %s of each member's heap, but may use only half of the %s"
                    + " that are free. Reduce --size or --znodes, or give the members a larger heap.")
                .formatted(
                    HumanFormat.bytes((double) needed), HumanFormat.bytes((double) freeBytes)));
  }
}
