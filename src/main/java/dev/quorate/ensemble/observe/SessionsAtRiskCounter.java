package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Reads from a member's log how many sessions the next change of TLS would close. A member that is
 * about to close its TLS port counts the sessions with TLS, and any other those without mutual TLS.
 * The start script logs the number periodically while the operator needs it.
 */
public final class SessionsAtRiskCounter {
  /**
   * A member does not log the number more often than this, but reconciliations can run every
   * second.
   */
  static final Duration CACHE_TTL = Duration.ofSeconds(10);

  /** A member that can count its sessions logs the first number within two minutes. */
  private static final Duration FIRST_COUNT_TIMEOUT = Duration.ofMinutes(3);

  private static final Probed<Integer> NEVER_COUNTED =
      Probed.unknown("the member logs no count; check that its image has Java 11 or newer");

  private static final Pattern COUNT_LINE =
      Pattern.compile("(?m)^quorate: sessions (?:with|without mutual) TLS: ([0-9]{1,9})$");

  /** A member that logs this line does not know which of its TLS sessions have a certificate. */
  private static final String INCOMPLETE_COUNT = "quorate: clients with a session in plaintext: ";

  private final MemberLogs logs;
  private final LongSupplier nanoTime;
  private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

  /**
   * The last result for a pod.
   *
   * @param waitingSince since when the operator has waited for a count
   */
  private record CacheEntry(long readAt, long waitingSince, Probed<Integer> sessions) {}

  public SessionsAtRiskCounter(MemberLogs logs, LongSupplier nanoTime) {
    this.logs = logs;
    this.nanoTime = nanoTime;
  }

  /** Returns the highest recent number, so that a client that changes members is not missed. */
  public Probed<Integer> count(String namespace, String pod) {
    long now = nanoTime.getAsLong();
    cache.values().removeIf(entry -> now - entry.readAt() >= FIRST_COUNT_TIMEOUT.toNanos());
    String name = namespace + "/" + pod;
    var cached = cache.get(name);
    if (cached != null && now - cached.readAt() < CACHE_TTL.toNanos()) {
      return cached.sessions();
    }
    var sessions = logs.recent(namespace, pod).flatMap(SessionsAtRiskCounter::parseLog);
    boolean isStillWaiting = cached != null && sessions.equals(TlsFacts.NOT_COUNTED_YET);
    long waitingSince = isStillWaiting ? cached.waitingSince() : now;
    if (now - waitingSince >= FIRST_COUNT_TIMEOUT.toNanos()) {
      sessions = NEVER_COUNTED;
    }
    cache.put(name, new CacheEntry(now, waitingSince, sessions));
    return sessions;
  }

  private static Probed<Integer> parseLog(String log) {
    var highest =
        COUNT_LINE.matcher(log).results().mapToInt(m -> Integer.parseInt(m.group(1))).max();
    if (highest.isPresent()) {
      return Probed.known(highest.getAsInt());
    }
    return log.contains(INCOMPLETE_COUNT)
        ? Probed.unknown(
            "the member was started by an earlier operator release, and does not report client certificates; set spec.tls.clients to Accepted, and run kubectl zk restart first")
        : TlsFacts.NOT_COUNTED_YET;
  }
}
