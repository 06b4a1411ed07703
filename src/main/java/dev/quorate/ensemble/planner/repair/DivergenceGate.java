package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.Comparator;
import java.util.Optional;

/**
 * Reports members with different data, and holds back planned changes meanwhile. A restart could
 * make a divergent voter the leader, and a removal could give it the majority.
 */
public final class DivergenceGate {
  private DivergenceGate() {}

  static boolean isDisputed(PlanInput input) {
    return input.recent().dataComparison().verdict() == Verdict.DISPUTED;
  }

  /** Returns empty unless the data is disputed or a member is quarantined. */
  public static Optional<Blocker> findBlocker(PlanInput input) {
    if (isDisputed(input)) {
      return Optional.of(
          Blocker.of(
              Reason.DATA_IN_DOUBT,
              "members have different data, and no majority of the voters agrees, so the operator cannot"
                  + " tell which is right and changes no member; bring back any voter that is down, or"
                  + " follow: kubectl zk explain DataDivergence"));
    }
    return input.topology().data().memberRecords().quarantine().volumeUids().keySet().stream()
        .filter(input.health()::containsKey)
        .min(Comparator.naturalOrder())
        .map(id -> describe(input, id));
  }

  private static Blocker describe(PlanInput input, MemberId id) {
    String pod = input.podName(id);
    String finding =
        "the data of %s differs from that of the majority of the voters; ".formatted(pod);
    if (id.role() == Role.OBSERVER) {
      return Blocker.of(
          Reason.QUARANTINING_MEMBER,
          pod,
          finding + "the operator rebuilds it while all voters are synced");
    }
    if (input.isLeader(id) || input.pod(id).filter(PodFacts::ready).isPresent()) {
      return Blocker.of(
          Reason.QUARANTINING_MEMBER,
          pod,
          finding
              + "it still leads or serves clients, and restarts as soon as all voters are synced; if"
              + " a voter does not sync, follow: kubectl zk explain DataDivergence");
    }
    return Blocker.of(
        Reason.DATA_DIVERGED,
        pod,
        finding
            + "it keeps its vote, but rejects clients. Save any data that only it has, and then replace its"
            + " volumes: "
            + input.replaceCommand(id));
  }

  /** Waits instead of reporting, so that the retention policy deletes no PVC either. */
  public static RuleResult waitForRepair(PlanInput input) {
    return RuleResult.waitIfBlocked(findBlocker(input).stream().toList());
  }

  /**
   * Allows only changes of a divergent member, and the replacement by which a user settles a
   * dispute.
   */
  public static Optional<DisruptionBlocker> findDisruptionBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    var target = disruption.action().onlyMember();
    if (target.isEmpty()) {
      return Optional.empty();
    }
    boolean isAllowed =
        isDisputed(input)
            ? disruption.stage().reason() == Reason.REPLACING_MEMBER
            : input.topology().data().memberRecords().quarantine().isDivergent(target.get());
    return isAllowed
        ? Optional.empty()
        : findBlocker(input).map(blocker -> new DisruptionBlocker(blocker, input.state().now()));
  }
}
