package dev.quorate.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.RequestCount;
import dev.quorate.ensemble.state.Probed;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlotTest {
  @Test
  void memberThatStopsRespondingDoesNotKeepItsLastValue() {
    var plot = new Plot("Latency", " ms", "no requests", RequestHistory.Point::millis);
    var history = new RequestHistory();
    var now = Instant.EPOCH;
    history.add(now, Map.of("zk-0", Probed.known(new RequestCount(0, 0, 0))));
    history.add(now, Map.of("zk-0", Probed.known(new RequestCount(1, 7, 1))));
    assertThat(plot.render(history.points(), now).render()).contains("zk-0 7 ms");

    history.add(now, Map.of("zk-0", Probed.unknown("timed out")));

    assertThat(plot.render(history.points(), now).render()).contains("zk-0 unknown");
  }
}
