package dev.quorate.model.quorum;

import java.time.Duration;
import java.time.Instant;

/**
 * Chooses the leader epoch with which a new history starts: the minutes since 1970, or the highest
 * known epoch plus one. A history is one lineage of an ensemble's data; an empty start, a restore
 * or a recovery starts a new one. Ensembles elect leaders less often than once a minute, so this
 * epoch is higher than any that clients have seen.
 *
 * <p>Members cannot load this class. They apply the same rule in {@code GuardedMain} for an empty
 * start, and in {@code bootstrap.sh} for a recovery.
 */
public final class HistoryEpochs {
  private static final int SECONDS_PER_MINUTE = 60;

  /**
   * Allows for clock skew, and for the time between the last contact with an ensemble and its end.
   */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

  private HistoryEpochs() {}

  /**
   * Returns the first epoch of a new history.
   *
   * @param highestKnown the highest epoch that any member is known to have seen
   */
  public static long nextEpoch(long highestKnown, Instant now) {
    return Math.max(highestKnown + 1, now.getEpochSecond() / SECONDS_PER_MINUTE);
  }

  /**
   * Returns whether a leader's epoch may belong to a history that started after the last contact
   * with the ensemble. This is true for every leader during the first minutes of a new history.
   */
  public static boolean mayBeNewHistory(long epoch, Instant lastContact) {
    return epoch >= lastContact.minus(CLOCK_TOLERANCE).getEpochSecond() / SECONDS_PER_MINUTE;
  }
}
