package dev.quorate.cli.screen;

import dev.quorate.api.MemberStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.WriteTimes;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.TextPage;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.Optional;

/**
 * A status that must not be shown as current, because the operator is not responding or the members
 * contradict it.
 *
 * @param observed what the CLI sees instead
 * @param writtenAt when the status was last written; null if that is unknown
 */
public record OutdatedStatus(QuorumCheck observed, String writtenAt) {
  /** Marks a headline. */
  public static final String LABEL = "status out of date";

  private static final String INDENT = "  ";

  /** Returns empty if the status can be trusted, or lists no members. */
  static Optional<OutdatedStatus> of(ClusterFacts facts, OperatorHealth operator) {
    if (facts.members().isEmpty() || (operator.problems().isEmpty() && !isContradicted(facts))) {
      return Optional.empty();
    }
    var written = WriteTimes.lastStatusWrite(facts.resource().getMetadata());
    return Optional.of(
        new OutdatedStatus(QuorumCheck.of(facts), written.map(Instant::toString).orElse(null)));
  }

  /**
   * Returns whether the members are worse off than the status reports. This does not depend on the
   * Lease, which expires only some time after a failure, and which many users may not read.
   */
  public static boolean isContradicted(ClusterFacts facts) {
    boolean hasUnreportedFailure =
        facts.members().stream()
            .filter(member -> "Synced".equals(member.state()))
            .map(MemberStatus::name)
            .anyMatch(name ->
                VoterState.lacksReadyPod(facts, name)
                    || VoterState.of(facts, name) == VoterState.NOT_SERVING);
    boolean isReady = facts.condition(ConditionType.READY).filter(Conditions::isTrue).isPresent();
    return (isReady && hasUnreportedFailure) || (facts.hasQuorum() && isQuorumInDoubt(facts));
  }

  /** Missing answers count only if the CLI has shown that it can query members at all. */
  private static boolean isQuorumInDoubt(ClusterFacts facts) {
    var check = QuorumCheck.of(facts);
    int failing = check.findings().size() - check.serving();
    return switch (check.quorum()) {
      case AVAILABLE -> false;
      case LOST -> true;
      case UNCONFIRMED -> check.answering() > 0 && failing * 2 >= check.voters();
    };
  }

  /** Returns the heading for everything that comes from the status. */
  public String lastKnownTitle(Instant now) {
    return writtenAt == null
        ? "Last known status"
        : "Last known status, written %s ago".formatted(HumanFormat.age(writtenAt, now));
  }

  /** Starts a screen with what the CLI sees. */
  void addTo(TextPage page, String prefix, OperatorHealth operator) {
    var summary = observed.summary();
    page.line(prefix + page.style(summary.tone(), summary.text() + ", " + LABEL));
    observed.findings().forEach(finding -> page.paragraph(INDENT, INDENT + INDENT, finding));
    if (observed.quorum() != QuorumCheck.Verdict.AVAILABLE) {
      page.line(INDENT + "more: " + CommandHints.explain(DiagnosticRules.NO_QUORUM));
    }
    if (operator.problems().isEmpty()) {
      page.blankLine()
          .paragraph(
              "The status does not match the members. If this lasts, check the operator's pods and its log.");
    }
  }
}
