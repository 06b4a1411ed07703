package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.model.spec.RecordLimit;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * An estimate of the recent transactions that every server keeps in its heap, so that a leader can
 * send them to a lagging follower. ZooKeeper does not report their size.
 */
public record CommitLog(long transactions, long averageBytes) {
  /** ZooKeeper's default for {@code commitLogCount}, and the lowest value that it uses. */
  public static final long MIN_CAPACITY = 500;

  /** A server keeps up to three copies of a transaction, and the collector rounds their size up. */
  private static final double HEAP_PER_BYTE = 3.5;

  /** More than a usual read request, so that many reads are not mistaken for large writes. */
  private static final int BYTES_PER_READ = 200;

  /** Returns the number of transactions that a server with these zoo.cfg entries keeps. */
  public static long capacity(Map<String, String> config) {
    return Math.max(MIN_CAPACITY, RecordLimit.parseNumber(config, "commitLogCount").orElse(0L));
  }

  /**
   * Estimates the transactions of a period from the bytes that all members received from clients.
   *
   * @param increases returns by how much a counter increased on each member in that period
   * @param largestBytes the size of the largest transaction that the leader has proposed
   */
  public static CommitLog estimate(
      Function<DiagnosticMetric, DoubleStream> increases, double largestBytes) {
    double transactions = increases.apply(DiagnosticMetric.APPLIED_WRITES).max().orElse(0);
    double written =
        increases.apply(DiagnosticMetric.BYTES_RECEIVED).sum()
            - BYTES_PER_READ * increases.apply(DiagnosticMetric.ANSWERED_READS).sum();
    double average = Math.min(largestBytes, written / Math.max(1, transactions));
    return new CommitLog((long) transactions, (long) Math.max(0, average));
  }

  /**
   * Returns what a server keeps after these transactions have happened the given number of times.
   */
  public CommitLog retained(int times, long capacity) {
    return new CommitLog(Math.min(capacity, times * transactions), averageBytes);
  }

  public long heapBytes() {
    return (long) (HEAP_PER_BYTE * (double) (transactions * averageBytes));
  }

  /** Needs less headroom than the data, because the number of transactions cannot grow further. */
  public long recommendedHeapBytes() {
    return 2 * heapBytes();
  }
}
