package dev.quorate.backup.format;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Checks that an observer has missed nothing before the first transaction of an epoch. A leader can
 * send a log with a gap (ZOOKEEPER-2846), and zxids do not show where an epoch ends. So the first
 * digest of the new epoch must match, and without that proof a gap is assumed.
 *
 * <p>Within an epoch, consecutive zxids are the proof. Digests are ignored there, because a leader
 * miscalculates some. A false alarm can therefore occur only once for each election. Thread-safe.
 */
public final class EpochChangeCheck {
  /** A failed request is logged without a digest, and an idle ensemble may send nothing else. */
  private static final Duration MAX_WAIT_FOR_DIGEST = Duration.ofSeconds(30);

  private static final long NO_LIMIT = Long.MAX_VALUE;

  private final InstantSource clock;
  private long limit = NO_LIMIT;
  private Instant deadline = Instant.MAX;
  private String gap;

  public EpochChangeCheck(InstantSource clock) {
    this.clock = clock;
  }

  /** Must be called before the tree shows the next zxid. */
  synchronized void beforeTransaction(long lastZxid, long nextZxid) {
    if (limit == NO_LIMIT
        && ZxidUtils.getEpochFromZxid(nextZxid) > ZxidUtils.getEpochFromZxid(lastZxid)) {
      limit = lastZxid;
      deadline = clock.instant().plus(MAX_WAIT_FOR_DIGEST);
    }
  }

  /**
   * Decides about a pending change of the epoch.
   *
   * @param digest the leader's digest; null if it has sent none
   * @param fitsData whether the digest matches, and the transaction has skipped no version
   */
  synchronized void afterTransaction(TxnHeader header, TxnDigest digest, boolean fitsData) {
    if (limit == NO_LIMIT || gap != null) {
      return;
    }
    if (fitsData) {
      limit = NO_LIMIT;
      deadline = Instant.MAX;
    } else if (digest != null) {
      gap =
          "transaction 0x%x does not match the data at zxid 0x%x"
              .formatted(header.getZxid(), limit);
    } else if (header.getType() != ZooDefs.OpCode.error) {
      gap = describeMissingProof() + " (digest.enabled is false)";
    }
  }

  private String describeMissingProof() {
    return "no digest shows that the new leader's transactions follow zxid 0x%x".formatted(limit);
  }

  /** Returns the zxid, or an earlier one if transactions may be missing after that one. */
  public synchronized long limitToVerified(long zxid) {
    return Math.min(zxid, limit);
  }

  /** Returns why transactions must be assumed to be missing. A gap is final. */
  public synchronized Optional<String> findGap() {
    if (gap == null && clock.instant().isAfter(deadline)) {
      gap = describeMissingProof();
    }
    return Optional.ofNullable(gap);
  }
}
