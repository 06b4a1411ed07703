package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ObservedLease;
import dev.quorate.cli.cluster.OperatorLeaseWatch;
import dev.quorate.ensemble.state.Probed;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Lease watch with a holder whose clock differs greatly from the local one. */
class OperatorLeaseWatchTest {
  private static final ZonedDateTime HOLDER_CLOCK_START =
      ZonedDateTime.parse("2001-01-01T00:00:00Z");
  private static final Duration RENEW_INTERVAL = Duration.ofSeconds(2);

  private final FakePacingClock clock = new FakePacingClock();
  private Duration holderLifetime = Duration.ofDays(1);
  private String holder = "quorate-0";
  private final OperatorLeaseWatch watch =
      new OperatorLeaseWatch(() -> Probed.known(Optional.of(lease())), clock);

  /** Returns a Lease that is renewed every two seconds until the holder stops. */
  private Lease lease() {
    var elapsed = Math.min(clock.nanos, holderLifetime.toNanos());
    var renewed = HOLDER_CLOCK_START.plusSeconds(elapsed / RENEW_INTERVAL.toNanos() * 2);
    return new LeaseBuilder()
        .withNewMetadata()
        .withNamespace("quorate-system")
        .addNewManagedField()
        .withTime(renewed.toInstant().toString())
        .endManagedField()
        .endMetadata()
        .withNewSpec()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds(15)
        .withRenewTime(renewed)
        .endSpec()
        .build();
  }

  private ObservedLease observe() {
    return watch.observe().ifKnown().orElseThrow().orElseThrow();
  }

  @Test
  void renewedLeaseIsHeldWhateverItsTimestamp() {
    assertThat(observe().isHeld()).isTrue();
    assertThat(clock.nanos).isEqualTo(RENEW_INTERVAL.toNanos());
  }

  @Test
  void leaseWithoutRenewalExpiresAfterItsDuration() {
    holderLifetime = Duration.ZERO;
    assertThat(observe().isHeld()).isFalse();
    assertThat(clock.nanos).isEqualTo(Duration.ofSeconds(15).toNanos());
  }

  @Test
  void laterObservationsDoNotBlockAndDetectExpiry() {
    holderLifetime = RENEW_INTERVAL;
    assertThat(observe().isHeld()).isTrue();
    clock.nanos = Duration.ofSeconds(16).toNanos();
    assertThat(observe().isHeld()).isTrue();
    clock.nanos = Duration.ofSeconds(17).toNanos();
    assertThat(observe().isHeld()).isFalse();
    assertThat(clock.nanos).isEqualTo(Duration.ofSeconds(17).toNanos());
  }

  @Test
  void releasedLeaseIsDetectedWithoutWaiting() {
    holder = "";
    assertThat(observe().isHeld()).isFalse();
    assertThat(clock.nanos).isZero();
  }

  private ObservedLease observeBriefly(int localSeconds) {
    var now = HOLDER_CLOCK_START.toInstant().plusSeconds(localSeconds);
    return watch.observeBriefly(now).ifKnown().orElseThrow().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 2, 0",
    "true, 3600, 2000",
    "true, -3600, 2000",
    "false, 5, 3000",
    "false, 3600, 3000",
    "false, -3600, 7500"
  })
  void briefObservationIsRightWhateverTheLocalClock(
      boolean isAlive, int localSeconds, long waitedMillis) {
    holderLifetime = isAlive ? Duration.ofDays(1) : Duration.ZERO;
    assertThat(observeBriefly(localSeconds).isHeld()).isEqualTo(isAlive);
    assertThat(Duration.ofNanos(clock.nanos)).hasMillis(waitedMillis);
  }

  @Test
  void renewalLongBeforeTheNextObservationProvesNothing() {
    holderLifetime = Duration.ofMinutes(1);
    assertThat(observeBriefly(0).isHeld()).isTrue();
    clock.nanos = Duration.ofHours(1).toNanos();
    assertThat(observeBriefly(3600).isHeld()).isFalse();
  }
}
