package dev.quorate.ensemble.reconcile;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which changes of a pod reset the time since which clients can know its address. */
class FirstReadyTimesTest {
  private static final Instant LATER = NOW.plusSeconds(20);

  private final FirstReadyTimes times = new FirstReadyTimes(new PerClusterState());

  private Optional<Instant> observe(String ip, Optional<Instant> readySince) {
    var state =
        ObservedStates.healthy(1)
            .change(
                1,
                member -> {
                  member.ip = Optional.of(ip);
                  member.readySince = readySince;
                });
    return Optional.ofNullable(
        times.update(new ResourceID("zk", "team"), state.build()).get(new MemberId(1)));
  }

  @Test
  void timeSurvivesAPeriodOfUnreadiness() {
    assertThat(observe("10.0.0.1", Optional.empty())).isEmpty();
    assertThat(observe("10.0.0.1", Optional.of(NOW))).contains(NOW);
    assertThat(observe("10.0.0.1", Optional.empty())).contains(NOW);
    assertThat(observe("10.0.0.1", Optional.of(LATER))).contains(NOW);
  }

  /** The same pod gets a new address when its node reboots. */
  @Test
  void newAddressStartsAgain() {
    observe("10.0.0.1", Optional.of(NOW));

    assertThat(observe("10.0.0.2", Optional.empty())).isEmpty();
    assertThat(observe("10.0.0.2", Optional.of(LATER))).contains(LATER);
  }
}
