package dev.quorate.ensemble.diagnosis.client;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks how many sessions each client usually has, to find clients that do not reconnect after an
 * interruption, such as an election or a member's restart. Clients are identified by address,
 * because a client that loses its session returns with a new one. A client that disconnects without
 * an interruption is assumed to have terminated, and is no longer expected. The record is
 * immutable: {@link #next} returns the state after one more sample (a periodic reading of the
 * members).
 *
 * @param clients the clients by address
 * @param lastInterruption when clients last lost their connections involuntarily
 * @param lastPossibleExpiry when sessions last expired, or could have without being counted, as in
 *     an election
 * @param lastSample the newest sample
 */
public record ClientTracker(
    Map<String, Client> clients,
    Instant lastInterruption,
    Instant lastPossibleExpiry,
    Optional<SessionSample> lastSample) {
  public static final ClientTracker EMPTY =
      new ClientTracker(Map.of(), Instant.EPOCH, Instant.EPOCH, Optional.empty());

  /** Members update their client list every ten seconds and are polled every fifteen. */
  private static final Duration REPORTING_DELAY = Duration.ofSeconds(30);

  /** How long a missing client is reported. After that, its absence is assumed to be intended. */
  private static final Duration MISSING_RETENTION = Duration.ofHours(6);

  /**
   * Each interruption gives absent clients more time, so repeated elections could hide one forever.
   * After this many session timeouts it counts as missing anyway. The number is only a wide margin.
   */
  private static final int MAX_TIMEOUTS = 10;

  /**
   * The sessions on all members at one point in time.
   *
   * @param connected the number of connected sessions by client address
   * @param sessions the number of sessions in the ensemble, including those whose client is
   *     disconnected
   * @param allConnected whether every session has a connected client
   * @param maxSessionTimeout the longest timeout that a session can have
   */
  public record SessionSample(
      Instant at,
      Map<String, Integer> connected,
      long sessions,
      boolean allConnected,
      Duration maxSessionTimeout) {

    /**
     * Whether a member still lists a session that has ended or has moved to another member. The
     * counts by address are then too high.
     */
    boolean hasStaleEntries() {
      return connected.values().stream().mapToLong(Integer::longValue).sum() > sessions;
    }
  }

  /**
   * The state of one client address.
   *
   * @param usualSessions the number of sessions that it had in two consecutive samples
   * @param currentSessions the number of its sessions in the newest sample
   * @param lastCompleteAt the time of the last sample in which it had its usual sessions
   * @param ensembleSessions the number of sessions in the ensemble at that time
   * @param missing whether its sessions have timed out after an interruption
   */
  public record Client(
      int usualSessions,
      int currentSessions,
      Instant lastCompleteAt,
      long ensembleSessions,
      boolean missing) {}

  /** Records that connections were lost. Later samples show which clients were affected. */
  public ClientTracker withInterruption(Instant time) {
    return withFollowerRestart(time).withExpiry(time);
  }

  /** Records that connections were lost, while the leader kept counting expired sessions. */
  public ClientTracker withFollowerRestart(Instant time) {
    var expected = new HashMap<>(clients);
    lastSample
        .filter(SessionSample::allConnected)
        .ifPresent(
            sample -> expected.replaceAll((_, client) -> withoutClosedSessions(client, sample)));
    return new ClientTracker(expected, time, lastPossibleExpiry, lastSample);
  }

  /** Records that sessions have expired, which can explain why a client was already absent. */
  public ClientTracker withExpiry(Instant time) {
    return new ClientTracker(clients, time, time, lastSample);
  }

  /**
   * An absent session was closed if nothing interrupted it, and no session waited for its client.
   */
  private Client withoutClosedSessions(Client client, SessionSample sample) {
    int sessions = client.currentSessions();
    return sessions < client.usualSessions() && !wasInterrupted(client, sample)
        ? new Client(sessions, sessions, sample.at(), sample.sessions(), false)
        : client;
  }

  /** Returns a copy that no longer expects the given addresses. */
  public ClientTracker without(Set<String> addresses) {
    var remaining = new HashMap<>(clients);
    remaining.keySet().removeAll(addresses);
    return new ClientTracker(remaining, lastInterruption, lastPossibleExpiry, lastSample);
  }

  public ClientTracker next(SessionSample sample) {
    boolean countsAreExact = !sample.hasStaleEntries();
    Map<String, Client> next = new HashMap<>();
    Stream.concat(clients.keySet().stream(), sample.connected().keySet().stream())
        .distinct()
        .forEach(address -> next.put(address, next(address, sample, countsAreExact)));
    next.values().removeIf(client -> client.usualSessions() == 0 && client.currentSessions() == 0);
    return new ClientTracker(next, lastInterruption, lastPossibleExpiry, Optional.of(sample));
  }

  private Client next(String address, SessionSample sample, boolean countsAreExact) {
    var before = clients.get(address);
    int sessions = sample.connected().getOrDefault(address, 0);
    if (before == null) {
      return new Client(0, sessions, sample.at(), sample.sessions(), false);
    }
    if (sessions >= before.usualSessions()) {
      int confirmed = countsAreExact ? Math.min(before.currentSessions(), sessions) : 0;
      int usual = Math.max(before.usualSessions(), confirmed);
      return new Client(usual, sessions, sample.at(), sample.sessions(), false);
    }
    boolean missing =
        before.missing() || (wasInterrupted(before, sample) && isOverdue(before, sample));
    return isExpected(before, missing, sample)
        ? new Client(
            before.usualSessions(),
            sessions,
            before.lastCompleteAt(),
            before.ensembleSessions(),
            missing)
        : new Client(sessions, sessions, sample.at(), sample.sessions(), false);
  }

  /** A session that has ended without an expiry was closed by its client, even during a restart. */
  private boolean wasInterrupted(Client client, SessionSample sample) {
    var cause = hasSessionEnded(client, sample) ? lastPossibleExpiry : lastInterruption;
    return !cause.isBefore(client.lastCompleteAt().minus(REPORTING_DELAY));
  }

  private static boolean hasSessionEnded(Client client, SessionSample sample) {
    return sample.allConnected() && sample.sessions() < client.ensembleSessions();
  }

  /**
   * Whether ZooKeeper has expired a session, or would have by now. A new leader restarts the
   * session timeouts.
   */
  private boolean isOverdue(Client client, SessionSample sample) {
    var timeout = sample.maxSessionTimeout();
    return hasSessionEnded(client, sample)
        || sample.at().isAfter(lastInterruption.plus(timeout).plus(REPORTING_DELAY))
        || sample.at().isAfter(client.lastCompleteAt().plus(timeout.multipliedBy(MAX_TIMEOUTS)));
  }

  /**
   * Whether to keep tracking an absent client. Only after the session timeout is it clear whether
   * its session expired or was closed.
   */
  private boolean isExpected(Client client, boolean missing, SessionSample sample) {
    var retention =
        missing || wasInterrupted(client, sample)
            ? MISSING_RETENTION
            : sample.maxSessionTimeout().plus(REPORTING_DELAY);
    return sample.at().isBefore(client.lastCompleteAt().plus(retention));
  }

  /** Returns the missing clients by address. */
  public SortedMap<String, Client> missingClients() {
    var missing = new TreeMap<>(clients);
    missing.values().removeIf(client -> !client.missing());
    return missing;
  }
}
