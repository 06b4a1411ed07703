package dev.quorate.reconcile;

import dev.quorate.diagnosis.comparison.DataComparison;
import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.model.MemberId;
import dev.quorate.zookeeper.HashReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/**
 * When are the members' digests compared? Rarely while nothing is suspicious, because an answer is
 * tens of kilobytes; otherwise with every sample, so that a problem ends as soon as it is repaired.
 *
 * @param at when the digests were last compared
 * @param pause samples that must pass before another transaction is requested
 */
record DigestWatch(Instant at, DataComparison comparison, int pause) {
  static final Duration APART = Duration.ofMinutes(5);
  static final DigestWatch NOTHING = new DigestWatch(Instant.EPOCH, DataComparison.NOTHING, 0);

  /** Without a majority that agrees, no transaction decides anything. */
  private static final int PAUSE = 20;

  /**
   * After another sample.
   *
   * @param digests queries the members for their digests
   * @param transaction commits a transaction that changes no data
   */
  DigestWatch next(
      EnsembleSample sample, Supplier<Map<MemberId, HashReport>> digests, Runnable transaction) {
    var now = comparison.next(sample);
    int left = now.isUnclear() ? Math.max(0, pause - 1) : 0;
    if (left == 0 && now.needsTransaction()) {
      transaction.run();
      left = PAUSE;
    }
    boolean isDue = now.isUnclear() || !sample.at().isBefore(at.plus(APART));
    return isDue
        ? new DigestWatch(sample.at(), now.with(sample, digests.get()), left)
        : new DigestWatch(at, now, left);
  }
}
