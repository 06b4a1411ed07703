package dev.quorate.runtime.lease;

import dev.quorate.model.Durations;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader election between operator replicas, from the view of one replica. It is a state
 * machine whose steps each send a few requests and return the delay until the next step.
 *
 * <p>A standby replica acquires the Lease if it is free, already its own, or expired ({@link
 * LeaseExpiry}). The holder renews it. A replica counts as the holder from just before it sent a
 * successful request until {@code renewDeadline} later, which is before any other replica can
 * consider the Lease expired. All writes are compare-and-set, so only one of two competing replicas
 * succeeds. Losing the Lease is final: the process must exit, because it may have work in progress.
 */
public final class LeaseElection implements Leadership {
  private static final Logger log = LoggerFactory.getLogger(LeaseElection.class);

  /** Receives the outcome of the election, on the thread that runs the steps. */
  public interface Listener {
    /** Called once, when the Lease has been acquired. */
    void onAcquired();

    /** Called once, when the Lease has been lost without being released. */
    void onLost(String reason);
  }

  private enum State {
    STANDING_BY,
    HOLDING,
    OVER
  }

  private final LeaseSettings settings;
  private final LeaseStore store;
  private final Listener listener;
  private final InstantSource wallClock;
  private final LongSupplier nanoTime;
  private final LeaseExpiry expiry = new LeaseExpiry();
  private State state = State.STANDING_BY;
  private Optional<LeaseRecord> current = Optional.empty();
  private Optional<String> loggedHolder = Optional.empty();
  private Optional<String> loggedError = Optional.empty();
  private volatile boolean held;
  private volatile long heldUntil;

  /**
   * @param nanoTime monotonic clock
   */
  public LeaseElection(
      LeaseSettings settings,
      LeaseStore store,
      Listener listener,
      InstantSource wallClock,
      LongSupplier nanoTime) {
    this.settings = settings;
    this.store = store;
    this.listener = listener;
    this.wallClock = wallClock;
    this.nanoTime = nanoTime;
  }

  @Override
  public boolean isHeld() {
    return held && nanoTime.getAsLong() - heldUntil < 0;
  }

  /** Runs one step and returns the delay until the next one. */
  Duration step() {
    return switch (state) {
      case STANDING_BY -> tryToAcquire();
      case HOLDING -> renew();
      case OVER -> settings.retryPeriod();
    };
  }

  private Duration tryToAcquire() {
    try {
      current = store.read();
      Duration wait =
          current
              .filter(lease -> lease.holder().isPresent() && !lease.isHeldBy(settings.identity()))
              .map(lease ->
                  expiry.remainingValidity(lease, settings.duration(), nanoTime.getAsLong()))
              .orElse(Duration.ZERO);
      if (wait.isPositive()) {
        loggedError = Optional.empty();
        logHolder();
        return Durations.min(wait, settings.retryPeriod());
      }
      acquire();
      loggedError = Optional.empty();
    } catch (LeaseStore.UnavailableException e) {
      logOnce(e);
    }
    return settings.retryPeriod();
  }

  private void acquire() {
    if (write()) {
      state = State.HOLDING;
      log.atInfo()
          .addKeyValue("reason", "LeaseAcquired")
          .log("this replica ({}) acquired the Lease and is active", settings.identity());
      listener.onAcquired();
    }
  }

  private void logHolder() {
    var holder = current.flatMap(LeaseRecord::holder);
    if (!holder.equals(loggedHolder)) {
      loggedHolder = holder;
      log.atInfo()
          .addKeyValue("reason", "StandingBy")
          .log(
              "{} holds the Lease; this replica ({}) is on standby",
              holder.orElse(""),
              settings.identity());
    }
  }

  private Duration renew() {
    try {
      if (!write()) {
        reread();
      }
      loggedError = Optional.empty();
    } catch (LeaseStore.UnavailableException e) {
      logOnce(e);
    }
    if (state == State.HOLDING && !isHeld()) {
      lose("the Lease could not be renewed for " + settings.renewDeadline().toSeconds() + " s");
    }
    return settings.retryPeriod();
  }

  private void logOnce(LeaseStore.UnavailableException error) {
    if (!loggedError.equals(Optional.of(error.getMessage()))) {
      loggedError = Optional.of(error.getMessage());
      log.atWarn().addKeyValue("reason", "LeaseUnavailable").log(error.getMessage());
    }
  }

  /**
   * Handles a write conflict: another replica has acquired the Lease, or a user has edited or
   * deleted it.
   */
  private void reread() {
    current = store.read();
    if (current.isEmpty() || isHeldByThisReplica()) {
      write();
    } else {
      lose("the Lease is held by " + current.flatMap(LeaseRecord::holder).orElse("no replica"));
    }
  }

  private boolean write() {
    long sentAt = nanoTime.getAsLong();
    var now = wallClock.instant();
    var next =
        current
            .map(lease -> lease.acquiredBy(settings, now))
            .orElseGet(() -> LeaseRecord.firstAcquiredBy(settings, now));
    if (!store.write(next)) {
      return false;
    }
    current = Optional.of(next);
    heldUntil = sentAt + settings.renewDeadline().toNanos();
    held = true;
    return true;
  }

  private void lose(String reason) {
    state = State.OVER;
    held = false;
    listener.onLost(reason);
  }

  /**
   * Releases the Lease if it is held, so that another replica can take over immediately. Call this
   * only after all controllers have stopped.
   */
  void release() {
    boolean holding = state == State.HOLDING;
    state = State.OVER;
    held = false;
    if (!holding) {
      return;
    }
    try {
      if (writeReleased() || (isStillHeldByThisReplica() && writeReleased())) {
        log.atInfo().addKeyValue("reason", "LeaseReleased").log("released the Lease");
      }
    } catch (LeaseStore.UnavailableException e) {
      log.atWarn()
          .addKeyValue("reason", "LeaseUnavailable")
          .log(
              "cannot release the Lease, so a standby replica takes over only when it expires: {}",
              e.getMessage());
    }
  }

  private boolean writeReleased() {
    return store.write(current.orElseThrow().released(wallClock.instant()));
  }

  private boolean isStillHeldByThisReplica() {
    current = store.read();
    return isHeldByThisReplica();
  }

  private boolean isHeldByThisReplica() {
    return current.filter(lease -> lease.isHeldBy(settings.identity())).isPresent();
  }

  /**
   * Determines when a Lease that another replica holds has expired. It has expired once this
   * process has seen no change to it for the Lease's duration, measured on this process's monotonic
   * clock. The wall clocks of two nodes can differ by hours, so comparing them could let two
   * replicas act at the same time.
   */
  private static final class LeaseExpiry {
    private Optional<LeaseRecord> lastSeen = Optional.empty();
    private long lastChangeAt;

    /**
     * Records the current Lease.
     *
     * @param now monotonic time in nanoseconds
     * @return the maximum time for which the Lease is still valid; zero if it has expired
     */
    Duration remainingValidity(LeaseRecord lease, Duration defaultDuration, long now) {
      if (!lastSeen.equals(Optional.of(lease))) {
        lastSeen = Optional.of(lease);
        lastChangeAt = now;
      }
      var duration = lease.duration().isPositive() ? lease.duration() : defaultDuration;
      return Durations.max(duration.minusNanos(now - lastChangeAt), Duration.ZERO);
    }
  }
}
