package dev.quorate.cli.cluster;

import dev.quorate.ensemble.state.Probed;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Determines whether the operator's Lease is held, in the same way as the operator replicas do: by
 * observing renewals and measuring the time without one. The timestamps in the Lease never prove a
 * failure alone, because they come from another machine's clock.
 */
public final class OperatorLeaseWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final Supplier<Probed<Optional<Lease>>> source;
  private final PacingClock clock;
  private Optional<LeaseSpec> lastSpec = Optional.empty();
  private boolean renewalSeen;
  private long unchangedSince;

  /**
   * Creates a watch.
   *
   * @param source reads the Lease
   */
  public OperatorLeaseWatch(Supplier<Probed<Optional<Lease>>> source, PacingClock clock) {
    this.source = source;
    this.clock = clock;
  }

  /**
   * Returns the state of the Lease. The first call blocks until the Lease is renewed (two seconds
   * by default) or expires.
   */
  public Probed<Optional<ObservedLease>> observe() {
    return awaitDecision(observeOnce(), Function.identity());
  }

  private Probed<Optional<ObservedLease>> awaitDecision(
      Probed<Optional<ObservedLease>> first, Function<ObservedLease, ObservedLease> judge) {
    try {
      var observed = first.map(lease -> lease.map(judge));
      while (isUndecided(observed) && clock.waitUntil(clock.nanos() + POLL_INTERVAL.toNanos())) {
        observed = observeOnce().map(lease -> lease.map(judge));
      }
      return observed;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Probed.unknown(
          "Cannot check whether the operator is running: the check was interrupted.");
    }
  }

  /**
   * Like {@link #observe}, but returns immediately if the API server has just recorded a renewal,
   * and waits only until a renewal is overdue.
   */
  public synchronized Probed<Optional<ObservedLease>> observeBriefly(Instant now) {
    long start = clock.nanos();
    var observed = observeOnce();
    // The previous call may be long ago, so a renewal since then proves nothing about the present.
    renewalSeen = false;
    boolean isRecent =
        observed
            .ifKnown()
            .flatMap(lease -> lease)
            .filter(l -> l.wasRenewedRecently(now))
            .isPresent();
    return isRecent
        ? observed
        : awaitDecision(
            observed, lease -> lease.expiringWhenOverdue(now.plusNanos(clock.nanos() - start)));
  }

  private boolean isUndecided(Probed<Optional<ObservedLease>> observed) {
    return !renewalSeen
        && observed.ifKnown().flatMap(lease -> lease).filter(ObservedLease::isHeld).isPresent();
  }

  private Probed<Optional<ObservedLease>> observeOnce() {
    return switch (source.get()) {
      case Probed.Unknown<Optional<Lease>>(String reason) -> Probed.unknown(reason);
      case Probed.Known<Optional<Lease>>(Optional<Lease> lease) ->
          Probed.known(lease.map(this::toObservedLease));
    };
  }

  private ObservedLease toObservedLease(Lease lease) {
    var spec = lease.getSpec();
    if (!lastSpec.equals(Optional.of(spec))) {
      renewalSeen = lastSpec.isPresent();
      lastSpec = Optional.of(spec);
      unchangedSince = clock.nanos();
    }
    return new ObservedLease(
        lease.getMetadata().getNamespace(),
        Optional.ofNullable(spec.getHolderIdentity()).filter(h -> !h.isEmpty()),
        Duration.ofNanos(clock.nanos() - unchangedSince),
        Duration.ofSeconds(Optional.ofNullable(spec.getLeaseDurationSeconds()).orElse(0)),
        WriteTimes.lastWrite(lease.getMetadata()));
  }
}
