package dev.quorate.cli.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The observed state of the operator's leader election Lease. Only the replica that holds it acts.
 *
 * @param namespace the namespace of the Lease
 * @param holder the holder's identity; empty if the Lease was released
 * @param unchangedFor how long the CLI has seen no renewal
 * @param leaseDuration the time without renewal after which the Lease expires
 * @param lastWritten the time of the last renewal, by the API server's clock
 */
public record ObservedLease(
    String namespace,
    Optional<String> holder,
    Duration unchangedFor,
    Duration leaseDuration,
    Optional<Instant> lastWritten) {

  public boolean isHeld() {
    return holder.isPresent() && unchangedFor.compareTo(leaseDuration) < 0;
  }

  /** Returns whether the last renewal is close to the local time, in either direction. */
  boolean wasRenewedRecently(Instant now) {
    return lastWritten
        .filter(time -> Duration.between(time, now).abs().compareTo(leaseDuration.dividedBy(3)) < 0)
        .isPresent();
  }

  /**
   * Returns a Lease that expires as soon as a renewal is overdue. An operator renews at least twice
   * within the lease duration. The time before the observation counts only after a fifth of that
   * duration without a renewal, because the local clock may be ahead.
   */
  ObservedLease expiringWhenOverdue(Instant now) {
    var silence =
        lastWritten
            .filter(_ -> unchangedFor.compareTo(leaseDuration.dividedBy(5)) >= 0)
            .map(time -> Duration.between(time, now))
            .filter(age -> age.compareTo(unchangedFor) > 0)
            .orElse(unchangedFor);
    return new ObservedLease(namespace, holder, silence, leaseDuration.dividedBy(2), lastWritten);
  }
}
