package dev.quorate.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.load.WritePause;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertVerdictTest {
  @ParameterizedTest
  @CsvSource({
    "60, ZookeeperNoQuorum, 120, 660, 0",
    "60, ZookeeperNoQuorum, 121, 130, 1",
    "60, ZookeeperNoQuorum, 50, 661, 1",
    "60, ZookeeperNoQuorum, -50, -1, 1",
    "60, ZookeeperLongPauses, 50, 70, 1",
    "59, ZookeeperLongPauses, 50, 70, 0"
  })
  void outageMustPageAndResolveInTime(
      int pause, String alert, int from, int until, int violations) {
    var repairedAt = Instant.ofEpochSecond(pause);
    var verdict =
        new AlertVerdict(
            List.of(new WritePause(Instant.EPOCH, repairedAt)),
            List.of(
                new AlertVerdict.Alert(
                    alert, Instant.ofEpochSecond(from), Instant.ofEpochSecond(until))));

    assertThat(verdict.violationsOfFault(repairedAt)).hasSize(violations);
    assertThat(verdict.violationsOfPlannedOperation()).hasSize(1);
  }
}
