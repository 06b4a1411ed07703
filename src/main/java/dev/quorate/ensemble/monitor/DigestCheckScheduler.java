package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.comparison.DataComparison;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.HashReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides when the members' data digests are fetched and compared, which finds members whose data
 * differs from that of the majority. Normally this happens every five minutes, because a response
 * has tens of kilobytes. While the result is unclear it happens with every sample (a periodic
 * reading of the members), so that a problem is cleared as soon as it is repaired.
 *
 * @param lastComparedAt when the digests were last compared
 * @param cooldownSamples the samples that must pass before the operator commits another transaction
 *     that changes no data, to give the members a digest to compare
 */
record DigestCheckScheduler(
    Instant lastComparedAt, DataComparison comparison, int cooldownSamples) {
  static final Duration NORMAL_INTERVAL = Duration.ofMinutes(5);
  static final DigestCheckScheduler INITIAL =
      new DigestCheckScheduler(Instant.EPOCH, DataComparison.EMPTY, 0);

  /**
   * Limits the transactions, because they cannot settle the comparison while no majority agrees.
   */
  private static final int COOLDOWN_SAMPLES = 20;

  /**
   * Returns the state after a new sample.
   *
   * @param digests queries the members for their digests
   * @param transaction commits a transaction that changes no data
   */
  DigestCheckScheduler next(
      EnsembleSample sample, Supplier<Map<MemberId, HashReport>> digests, Runnable transaction) {
    var updated = comparison.next(sample);
    // A restarted member needs a new comparison before the operator releases or rebuilds it.
    int remainingCooldown =
        updated.hasOpenMismatch() && updated.hasSameProcessesAs(comparison)
            ? Math.max(0, cooldownSamples - 1)
            : 0;
    if (remainingCooldown == 0 && updated.needsTransaction()) {
      transaction.run();
      remainingCooldown = COOLDOWN_SAMPLES;
    }
    boolean isDue =
        updated.hasOpenMismatch() || !sample.at().isBefore(lastComparedAt.plus(NORMAL_INTERVAL));
    return isDue
        ? new DigestCheckScheduler(
            sample.at(), updated.compareByDigests(sample, digests.get()), remainingCooldown)
        : new DigestCheckScheduler(lastComparedAt, updated, remainingCooldown);
  }
}
