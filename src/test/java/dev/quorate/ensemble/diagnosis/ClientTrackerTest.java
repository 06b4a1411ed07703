package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.client.ClientTracker;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which clients count as missing after an interruption, and from when. */
class ClientTrackerTest {
  private static final String A = "10.0.0.1";
  private static final String B = "10.0.0.2";

  private Instant now = Instant.parse("2026-12-01T12:00:00Z");
  private ClientTracker clients = ClientTracker.EMPTY;

  @BeforeEach
  void twoClients() {
    sample(Map.of(A, 2, B, 1), 3);
    sample(Map.of(A, 2, B, 1), 3);
  }

  /** Adds a sample fifteen seconds later, and returns the addresses of the missing clients. */
  private Set<String> sample(Map<String, Integer> connected, long sessions) {
    now = now.plusSeconds(15);
    long all = connected.values().stream().mapToLong(n -> n).sum();
    clients =
        clients.next(
            new ClientTracker.SessionSample(
                now, connected, sessions, all >= sessions, Duration.ofSeconds(40)));
    return clients.missingClients().keySet();
  }

  private void interrupt() {
    clients = clients.withInterruption(now.plusSeconds(15));
  }

  @Test
  void clientIsMissingFromSessionExpiryUntilItReconnects() {
    interrupt();
    assertThat(sample(Map.of(A, 1, B, 1), 3)).isEmpty();
    assertThat(sample(Map.of(A, 1, B, 1), 2)).containsExactly(A);
    assertThat(sample(Map.of(A, 1, B, 1), 2)).containsExactly(A);
    assertThat(sample(Map.of(A, 2, B, 1), 3)).isEmpty();
  }

  @Test
  void longestSessionTimeoutDecidesWhenSessionCountFluctuates() {
    interrupt();
    assertThat(IntStream.range(0, 6).mapToObj(_ -> sample(Map.of(A, 2), 9).size()))
        .containsExactly(0, 0, 0, 0, 0, 1);
  }

  @Test
  void terminatedClientIsNotMissingAfterALaterInterruption() {
    IntStream.range(0, 6).forEach(_ -> assertThat(sample(Map.of(A, 2), 2)).isEmpty());
    interrupt();
    IntStream.range(0, 9).forEach(_ -> assertThat(sample(Map.of(A, 2), 2)).isEmpty());
  }

  @Test
  void clientSeenInOnlyOneSampleIsNotMissing() {
    sample(Map.of(A, 2, B, 1, "10.0.0.3", 1), 4);
    interrupt();
    IntStream.range(0, 9).forEach(_ -> assertThat(sample(Map.of(A, 2, B, 1), 3)).isEmpty());
  }

  /** After an election, one member still lists a session that has moved to another member. */
  @Test
  void sessionThatTwoMembersListIsNotExpectedTwice() {
    interrupt();
    sample(Map.of(A, 3, B, 1), 3);
    sample(Map.of(A, 3, B, 1), 3);
    sample(Map.of(A, 2, B, 1), 3);
    assertThat(sample(Map.of(A, 2), 2)).containsExactly(B);
  }

  @Test
  void missingClientIsForgottenAfterSixHours() {
    interrupt();
    assertThat(sample(Map.of(A, 2), 2)).containsExactly(B);
    now = now.plus(Duration.ofHours(6));
    assertThat(sample(Map.of(A, 2), 2)).isEmpty();
  }

  /** The total stays the same if another client has connected meanwhile. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void sessionClosedShortlyBeforeAnInterruptionIsNotMissing(int others) {
    sample(Map.of(A, 1, B, others), 1L + others);
    interrupt();
    IntStream.range(0, 9)
        .forEach(_ -> assertThat(sample(Map.of(A, 1, B, others), 1L + others)).isEmpty());
  }

  @Test
  void remainingSessionOfTheSameAddressIsStillExpected() {
    sample(Map.of(A, 1, B, 1), 2);
    interrupt();
    assertThat(sample(Map.of(B, 1), 1)).containsExactly(A);
    assertThat(sample(Map.of(A, 1, B, 1), 2)).isEmpty();
  }

  @Test
  void sessionWhoseExpiryIsNoticedLateIsMissing() {
    sample(Map.of(A, 2), 2);
    clients = clients.withExpiry(now.plusSeconds(15));
    interrupt();
    assertThat(sample(Map.of(A, 2), 2)).containsExactly(B);
  }

  /** The leader would have counted an expiry. */
  @Test
  void sessionThatEndsWithoutAnExpiryAroundAFollowersRestartWasClosed() {
    clients = clients.withFollowerRestart(now.plusSeconds(15));
    assertThat(sample(Map.of(A, 1, B, 1), 2)).isEmpty();
    interrupt();
    IntStream.range(0, 9).forEach(_ -> assertThat(sample(Map.of(A, 1, B, 1), 2)).isEmpty());
  }

  @Test
  void sessionThatExpiresAfterAFollowersRestartIsMissing() {
    clients = clients.withFollowerRestart(now.plusSeconds(15));
    assertThat(sample(Map.of(A, 2), 3)).isEmpty();
    clients = clients.withExpiry(now.plusSeconds(15));
    assertThat(sample(Map.of(A, 2), 2)).containsExactly(B);
  }
}
