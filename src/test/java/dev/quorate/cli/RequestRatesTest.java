package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.quorate.cli.cluster.MemberLoad;
import dev.quorate.cli.cluster.RequestCount;
import dev.quorate.cli.screen.RequestRates;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests request rates that are computed from two samples taken two seconds apart. */
class RequestRatesTest {
  private static ClientConnection client(String address, long received) {
    return new ClientConnection(address, "0x1", "GETD", received, 0, 0, 0, 30_000);
  }

  private static Map<String, Probed<MemberLoad>> sampleAt(
      int seconds, Probed<List<ClientConnection>> clients) {
    var none = OptionalLong.empty();
    return Map.of(
        "zk-0",
        Probed.known(
            new MemberLoad(
                none,
                none,
                none,
                none,
                none,
                none,
                clients,
                Probed.known(
                    new RequestCount(150.0 * seconds, 0, Duration.ofSeconds(seconds).toNanos())),
                Duration.ofSeconds(seconds).toNanos())));
  }

  private static RequestRates ratesBetween(
      Probed<List<ClientConnection>> before, Probed<List<ClientConnection>> now) {
    return new RequestRates(sampleAt(5, before), sampleAt(7, now));
  }

  @Test
  void rateCountsOnlyRequestsBetweenTheSamples() {
    var longLived = client("10.1.4.17:41234", 9_000_006);
    var requestRates =
        ratesBetween(
            Probed.known(List.of(client("10.1.4.17:41234", 9_000_000))),
            Probed.known(List.of(longLived, client("10.1.4.18:52100", 40))));
    assertThat(requestRates.clientRate("zk-0", longLived)).hasValue(3);
    assertThat(requestRates.memberRate("zk-0"))
        .as("with the clients that connected and left between the samples")
        .hasValueCloseTo(150.0, within(0.001));
  }

  @Test
  void rateIsUnknownWhenASampleIsMissing() {
    var now = client("10.1.4.17:41234", 6);
    var requestRates = ratesBetween(Probed.unknown("no answer"), Probed.known(List.of(now)));
    assertThat(requestRates.clientRate("zk-0", now)).isEqualTo(OptionalDouble.empty());
    assertThat(new RequestRates(Map.of(), requestRates.after()).memberRate("zk-0")).isEmpty();
  }
}
