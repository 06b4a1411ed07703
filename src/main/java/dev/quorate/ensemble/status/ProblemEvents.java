package dev.quorate.ensemble.status;

import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.model.ClusterEvent;
import dev.quorate.model.Reason;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates Kubernetes events for diagnosed problems that appeared, became more severe, name a
 * further missing client or cleared. Informational problems cause no event.
 */
final class ProblemEvents {
  private ProblemEvents() {}

  static Stream<ClusterEvent> of(StatusView before, StatusView after) {
    if (before.isMissing()) {
      return Stream.empty();
    }
    var detected =
        after.problems().stream()
            .filter(ProblemStatuses::isAtLeastWarning)
            .filter(current ->
                before.problems().stream()
                    .noneMatch(previous -> wasAlreadyReported(previous, current)))
            .map(current ->
                toEvent(
                    Reason.PROBLEM_DETECTED,
                    current,
                    ProblemStatuses.formatMessage(
                        current.rule() + ": " + current.message(), current, "")));
    var cleared =
        before.problems().stream()
            .filter(ProblemStatuses::isAtLeastWarning)
            .filter(previous ->
                after.problems().stream()
                    .noneMatch(current -> ProblemStatuses.isSame(previous, current)))
            .map(previous ->
                toEvent(Reason.PROBLEM_CLEARED, previous, previous.rule() + " is resolved"));
    return Stream.concat(detected, cleared);
  }

  private static boolean wasAlreadyReported(ProblemStatus previous, ProblemStatus current) {
    return ProblemStatuses.isSame(previous, current)
        && ProblemStatuses.severity(previous) >= ProblemStatuses.severity(current)
        && MissingClient.addressesIn(String.valueOf(previous.message()))
            .containsAll(MissingClient.addressesIn(String.valueOf(current.message())));
  }

  private static ClusterEvent toEvent(Reason reason, ProblemStatus problem, String message) {
    return new ClusterEvent(reason, Optional.ofNullable(problem.member()), message);
  }
}
