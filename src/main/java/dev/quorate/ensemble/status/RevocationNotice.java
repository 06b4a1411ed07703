package dev.quorate.ensemble.status;

import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.ShellLine;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes the revocations that are not in effect for {@code status.problems}. It is no diagnostic
 * rule, because revocations also wait while no member runs that could be examined.
 *
 * @param isKnown whether the record of revocations has been read since the operator started
 * @param count the number of revocations that have waited longer than a normal one takes
 * @param oldest the first few of them
 */
public record RevocationNotice(boolean isKnown, int count, List<PendingRevocation> oldest) {
  public static final RevocationNotice UNKNOWN = new RevocationNotice(false, 0, List.of());

  static final Duration GRACE_PERIOD = Duration.ofSeconds(10);
  private static final int MAX_NAMED_USERS = 3;

  public RevocationNotice {
    oldest = List.copyOf(oldest);
  }

  /** Summarizes the pending revocations of an ensemble. */
  public static RevocationNotice of(List<PendingRevocation> pending, Instant now) {
    var overdue =
        pending.stream()
            .filter(revocation -> !revocation.since().plus(GRACE_PERIOD).isAfter(now))
            .sorted(
                Comparator.comparing(PendingRevocation::since)
                    .thenComparing(PendingRevocation::user))
            .toList();
    return new RevocationNotice(
        true, overdue.size(), overdue.stream().limit(MAX_NAMED_USERS).toList());
  }

  /** Keeps the previous problem while the revocations are unknown. */
  Optional<ProblemStatus> toProblem(
      ResourceNames names, StatusView before, String runbookLocation) {
    if (!isKnown) {
      return before.problems().stream()
          .filter(problem -> PendingRevocation.PROBLEM.equals(problem.rule()))
          .findFirst();
    }
    if (oldest.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ProblemStatus(
            PendingRevocation.PROBLEM,
            Severity.WARNING.text(),
            null,
            Timestamps.format(oldest.getFirst().since()),
            BoundedText.truncate(message()),
            ShellLine.format("kubectl zk status %s -n %s", names.cluster(), names.namespace()),
            "%s/%s.md".formatted(runbookLocation, PendingRevocation.PROBLEM),
            null));
  }

  private String message() {
    var users = oldest.stream().map(PendingRevocation::user).collect(Collectors.joining(", "));
    var more = count > oldest.size() ? " and %d more".formatted(count - oldest.size()) : "";
    var causes =
        oldest.stream().map(PendingRevocation::cause).distinct().collect(Collectors.joining("; "));
    return "The revoked credentials of %s%s may still work: %s".formatted(users, more, causes);
  }
}
