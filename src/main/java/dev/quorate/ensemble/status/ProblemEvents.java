package dev.quorate.ensemble.status;

import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.model.Reason;
import java.util.ArrayList;
import java.util.Set;

/**
 * Creates Kubernetes events for diagnosed problems that appeared, became more severe, name a
 * further missing client or cleared. Informational problems cause no event. A problem of the
 * replicated data is reported once, not for each member.
 */
record ProblemEvents(StatusView before, StatusView after, EventCollector events) {

  void collect(Set<String> rulesWithNewClients) {
    if (before.isMissing()) {
      return;
    }
    var reported = new ArrayList<>(before.problems());
    reported.removeIf(old -> old.rule() != null && rulesWithNewClients.contains(old.rule()));
    for (var problem : after.problems()) {
      if (ProblemStatuses.isAtLeastWarning(problem)
          && reported.stream().noneMatch(old -> wasAlreadyReported(old, problem))) {
        String message =
            ProblemStatuses.formatMessage(problem.rule() + ": " + problem.message(), problem, "");
        events.add(Reason.PROBLEM_DETECTED, problem.member(), message);
        reported.add(problem);
      }
    }
    var openOrCleared = new ArrayList<>(after.problems());
    for (var old : before.problems()) {
      if (ProblemStatuses.isAtLeastWarning(old)
          && openOrCleared.stream().noneMatch(problem -> isSameFact(old, problem))) {
        events.add(Reason.PROBLEM_CLEARED, old.member(), old.rule() + " is resolved");
        openOrCleared.add(old);
      }
    }
  }

  private static boolean wasAlreadyReported(ProblemStatus previous, ProblemStatus current) {
    return isSameFact(previous, current)
        && ProblemStatuses.severity(previous) >= ProblemStatuses.severity(current);
  }

  private static boolean isSameFact(ProblemStatus one, ProblemStatus other) {
    return DiagnosticRules.isAboutReplicatedData(one.rule())
        ? one.rule().equals(other.rule())
        : ProblemStatuses.isSame(one, other);
  }
}
