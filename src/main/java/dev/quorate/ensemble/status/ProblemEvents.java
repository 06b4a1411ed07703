package dev.quorate.ensemble.status;

import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.model.Reason;

/**
 * Creates Kubernetes events for diagnosed problems that appeared, became more severe, name a
 * further missing client or cleared. Informational problems cause no event.
 */
record ProblemEvents(StatusView before, StatusView after, EventCollector events) {

  void collect() {
    if (before.isMissing()) {
      return;
    }
    for (var problem : after.problems()) {
      if (ProblemStatuses.isAtLeastWarning(problem)
          && before.problems().stream().noneMatch(old -> wasAlreadyReported(old, problem))) {
        String message =
            ProblemStatuses.formatMessage(problem.rule() + ": " + problem.message(), problem, "");
        events.add(Reason.PROBLEM_DETECTED, problem.member(), message);
      }
    }
    for (var old : before.problems()) {
      if (ProblemStatuses.isAtLeastWarning(old)
          && after.problems().stream().noneMatch(problem -> ProblemStatuses.isSame(old, problem))) {
        events.add(Reason.PROBLEM_CLEARED, old.member(), old.rule() + " is resolved");
      }
    }
  }

  private static boolean wasAlreadyReported(ProblemStatus previous, ProblemStatus current) {
    return ProblemStatuses.isSame(previous, current)
        && ProblemStatuses.severity(previous) >= ProblemStatuses.severity(current)
        && MissingClient.addressesIn(String.valueOf(previous.message()))
            .containsAll(MissingClient.addressesIn(String.valueOf(current.message())));
  }
}
