package dev.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.status.LeaderHistory;
import dev.quorate.testing.Yaml;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PlannedEpochsTest {
  private static final String RESTART = "restart by the operator";

  /** With the last ten elections, as a status keeps them. */
  private static ZookeeperClusterStatus upTo(long newest, String cause) {
    return Yaml.of(
        ZookeeperClusterStatus.class,
        "leaderHistory: [%s]",
        LongStream.iterate(newest, epoch -> epoch > 1, epoch -> epoch - 1)
            .limit(10)
            .mapToObj(e -> "{from: zk-0, to: zk-1, epoch: %d, cause: %s}".formatted(e, cause))
            .collect(Collectors.joining(", ")));
  }

  @Test
  void twentyRestartsOfTheLeaderAreAllPlanned() {
    Set<Long> planned = Set.of();
    for (long epoch = 2; epoch <= 21; epoch++) {
      planned = PlannedEpochs.after(planned, upTo(epoch, RESTART));
    }
    assertThat(LeaderHistory.plannedEpochs(upTo(21, RESTART))).hasSize(10);
    assertThat(planned).hasSize(20).contains(2L, 21L);
  }

  @Test
  void theStatusCorrectsAnElectionThatWasOnlyExpected() {
    assertThat(PlannedEpochs.after(Set.of(3L), upTo(3, "unknown"))).isEmpty();
  }
}
