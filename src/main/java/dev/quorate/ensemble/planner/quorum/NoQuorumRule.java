package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.BrokenPods;
import dev.quorate.ensemble.planner.membership.UnsyncedMembers;
import dev.quorate.ensemble.planner.volume.UrgentExpansion;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.ensemble.state.health.LeaderAbsence;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.ServerLine;

/**
 * Handles an ensemble without a quorum, whose membership cannot be changed. It replaces pods that
 * have terminated or are stuck on a template that has since been corrected. If a running majority
 * finds no leader, it also restarts the running pods with a corrected template, one at a time.
 * Otherwise it expands a volume that is smaller than the spec requires, or waits.
 */
public final class NoQuorumRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    if (input.quorum().isAvailable()) {
      return RuleResult.notApplicable();
    }
    var outdated =
        BrokenPods.findPodToReplace(input).or(() -> LeaderlessRestart.findPodToRestart(input));
    return outdated.isPresent()
        ? new RuleResult.Act(stage(input), outdated.get())
        : UrgentExpansion.expandForUnsyncedMember(input, stage(input))
            .orElseGet(() -> new RuleResult.Wait(stage(input), UnsyncedMembers.blockers(input)));
  }

  private static Stage stage(PlanInput input) {
    var voters = input.topology().voterIds();
    var absence = LeaderAbsence.of(input.state(), voters);
    String quorumDetail =
        absence.reason() == Reason.QUORUM_UNKNOWN
            ? " (%s)".formatted(QuorumSummary.format(input.quorum()))
            : "";
    String remedy = absence.findRemedy(input.names()).map(advice -> "; " + advice).orElse("");
    String keptPods = BrokenPods.describeKeptPods(input).map(text -> "; " + text).orElse("");
    return new Stage(
        absence.reason(),
        absence.describe()
            + quorumDetail
            + describeSilentSourceServers(input)
            + keptPods
            + describeMissingConfirmations(input)
            + "; "
            + UnsyncedMembers.describe(input)
            + remedy);
  }

  /** During a migration, the leader may only seem absent because the spec has a wrong host. */
  private static String describeSilentSourceServers(PlanInput input) {
    var source = input.state().source();
    var silent =
        source.servers().stream()
            .filter(server -> source.probeResult(server.id()).ifKnown().isEmpty())
            .map(ServerLine::host)
            .toList();
    return silent.isEmpty()
        ? ""
        : "; no response from %s; check spec.migrateFrom.servers"
            .formatted(String.join(", ", silent));
  }

  private static String describeMissingConfirmations(PlanInput input) {
    var pods =
        input.state().members().values().stream()
            .filter(EphemeralData::isUnconfirmed)
            .map(member -> input.podName(member.id()))
            .toList();
    return input.topology().data().needsEmptyConfirmation() && !pods.isEmpty()
        ? ("; waiting for %s to confirm that the data volume is empty. A member that does not confirm"
                + " within two minutes may have data; check it, and delete its pod if you do not need that data")
            .formatted(String.join(", ", pods))
        : "";
  }
}
