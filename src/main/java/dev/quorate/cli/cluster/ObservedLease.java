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

  boolean wasRenewedRecently(Instant now) {
    return lastWritten.filter(time -> time.plus(leaseDuration).isAfter(now)).isPresent();
  }
}
