package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SessionsAtRiskCounterTest {
  private final AtomicLong time = new AtomicLong();

  private Probed<Integer> count(Probed<String> log) {
    return new SessionsAtRiskCounter((_, _) -> log, time::get).count("default", "zk-0");
  }

  /** A client that has just left this member may not be in another member's count yet. */
  @Test
  void highestRecentCountIsUsed() {
    assertThat(
            count(
                Probed.known(
                    """
                    quorate: sessions without mutual TLS: 12
                    INFO something else
                    quorate: sessions without mutual TLS: 0
                    INFO quorate: sessions without mutual TLS: 70
                    """)))
        .isEqualTo(Probed.known(12));
  }

  /** Unknown is unsafe: clients must not be locked out just because the log has no count. */
  @Test
  void countIsUnknownWithoutAMatchingLine() {
    assertThat(count(Probed.known("INFO quiet\n"))).isInstanceOf(Probed.Unknown.class);
    assertThat(count(Probed.unknown("the operator has no RBAC permission to read pod logs")))
        .isEqualTo(Probed.unknown("the operator has no RBAC permission to read pod logs"));
  }

  @Test
  void countOfAnEarlierReleaseOmitsTheTlsPortAndIsUnknown() {
    assertThat(count(Probed.known("quorate: clients with a session in plaintext: 0\n")))
        .isInstanceOf(Probed.Unknown.class)
        .asString()
        .contains("kubectl zk restart");
  }

  /** Clients may take days to disconnect, while a reconciliation runs every second. */
  @Test
  void countIsCachedPerPodUntilTheTtlExpires() {
    var reads = new AtomicInteger();
    var counter =
        new SessionsAtRiskCounter(
            (_, pod) ->
                Probed.known(
                    "quorate: sessions without mutual TLS: %d\n"
                        .formatted(pod.equals("zk-0") ? reads.incrementAndGet() : 0)),
            time::get);

    assertThat(counter.count("default", "zk-0")).isEqualTo(Probed.known(1));
    time.addAndGet(SessionsAtRiskCounter.CACHE_TTL.toNanos() - 1);
    assertThat(counter.count("default", "zk-0")).isEqualTo(Probed.known(1));
    assertThat(counter.count("default", "zk-1")).isEqualTo(Probed.known(0));
    time.addAndGet(1);
    assertThat(counter.count("default", "zk-0")).isEqualTo(Probed.known(2));
  }

  /** A member that runs Java 8 never logs a count. */
  @Test
  void waitForTheFirstCountEndsAfterThreeMinutes() {
    var counter = new SessionsAtRiskCounter((_, _) -> Probed.known("INFO quiet\n"), time::get);
    for (int minute = 0; minute < 3; minute++) {
      assertThat(counter.count("default", "zk-0")).isEqualTo(TlsFacts.NOT_COUNTED_YET);
      time.addAndGet(Duration.ofMinutes(1).toNanos());
    }
    assertThat(counter.count("default", "zk-0")).asString().contains("Java 11");

    time.addAndGet(Duration.ofHours(1).toNanos());
    assertThat(counter.count("default", "zk-0"))
        .as("the first count for a later change")
        .isEqualTo(TlsFacts.NOT_COUNTED_YET);
  }
}
