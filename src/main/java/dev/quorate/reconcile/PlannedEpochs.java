package dev.quorate.reconcile;

import dev.quorate.api.LeaderStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.status.LeaderHistory;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The epochs that began because the operator restarted or removed the leader. The status keeps only
 * ten elections, and a series of rolling restarts causes more within the diagnosis' ten minutes.
 */
final class PlannedEpochs {
  private static final int KEPT = 100;

  private PlannedEpochs() {}

  /** Those in the status, and those known before that have dropped out of its history. */
  static Set<Long> after(Set<Long> before, ZookeeperClusterStatus status) {
    long oldest =
        Optional.ofNullable(status).map(ZookeeperClusterStatus::leaderHistory).stream()
            .flatMap(List::stream)
            .map(LeaderStatus::epoch)
            .filter(Objects::nonNull)
            .min(Comparator.naturalOrder())
            .orElse(Long.MAX_VALUE);
    return Stream.concat(
            before.stream().filter(epoch -> epoch < oldest),
            LeaderHistory.plannedEpochs(status).stream())
        .sorted(Comparator.reverseOrder())
        .limit(KEPT)
        .collect(Collectors.toSet());
  }
}
