package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.model.quorum.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines which firing rules are root causes and which are their consequences. Each rule
 * declares its possible consequences. The cause of an outage comes first. Other root causes are
 * sorted by severity and then by area: quorum and configuration, pod, disk, process, network,
 * clients.
 *
 * @param firings all firing rules
 * @param now the newest sample
 */
record RootCauseAnalysis(List<FiringRule> firings, EnsembleSample now) {
  private static final Set<String> ABOUT_VOTERS =
      Set.of(DiagnosticRules.NO_QUORUM, "OneFailureFromOutage");

  /** These rules keep firing for minutes after the member has recovered. */
  private static final Set<String> PAST_EXITS = Set.of("ContainerRestarted", "KilledForMemory");

  private static final Comparator<FiringRule> ORDER =
      Comparator.comparing(FiringRule::severity)
          .thenComparing(firing -> firing.rule().problemArea())
          .thenComparing(firing -> firing.rule().id())
          .thenComparing(firing -> firing.member().map(MemberId::value).orElse(0));

  /** Returns root causes, followed by their consequences. An outage keeps all of its causes. */
  List<FiringRule> selectMostSevere(int limit) {
    var outage = firings.stream().filter(FiringRule::isOutage).flatMap(this::withCauses).toList();
    var outageFirst = Comparator.comparing((FiringRule firing) -> !outage.contains(firing));
    var causesFirst =
        Comparator.comparing((FiringRule firing) -> findCause(firing).isPresent())
            .thenComparing(outageFirst)
            .thenComparing(ORDER);
    return firings.stream()
        .sorted(outageFirst.thenComparing(FiringRule::severity).thenComparing(causesFirst))
        .limit(limit)
        .sorted(causesFirst)
        .toList();
  }

  private Stream<FiringRule> withCauses(FiringRule firing) {
    return Stream.concat(Stream.of(firing), findCause(firing).stream().flatMap(this::withCauses));
  }

  /**
   * Returns the highest-ranked firing rule that explains the given one, or empty if there is none.
   */
  Optional<FiringRule> findCause(FiringRule firing) {
    return firings.stream().filter(cause -> explains(cause, firing)).min(ORDER);
  }

  private boolean explains(FiringRule cause, FiringRule other) {
    return cause.rule().consequences().contains(other.rule().name())
        && canAffect(cause, other)
        && (!ABOUT_VOTERS.contains(other.rule().name()) || canCostAVote(cause));
  }

  /** Neither an observer nor an exit from which the member has recovered endangers the quorum. */
  private boolean canCostAVote(FiringRule cause) {
    if (cause.member().isEmpty()) {
      return true;
    }
    var member = now.members().get(cause.member().get());
    return now.voters().contains(member.id())
        && (!PAST_EXITS.contains(cause.rule().name()) || member.crash().isPresent());
  }

  /** A problem of one follower does not explain a problem of another member. */
  private boolean canAffect(FiringRule cause, FiringRule other) {
    if (other.rule().name().equals("MemberMissing")) {
      // A member that is out of connections runs, so no other problem explains its absence.
      boolean isLimit = cause.rule().name().equals("ConnectionLimit");
      if (isLimit != now.members().get(other.member().orElseThrow()).isOutOfConnections()) {
        return false;
      }
    }
    return cause.member().isEmpty()
        || other.member().isEmpty()
        || cause.member().equals(other.member())
        || cause.member().equals(now.quorum().knownLeader());
  }
}
