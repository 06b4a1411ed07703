package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberRecords.Quarantine;
import dev.quorate.model.quorum.Role;
import java.util.TreeSet;

/**
 * Contains a member whose data differs from that of the majority (invariant I16). One restart takes
 * its clients and its leadership away, because a quarantined server rejects all sessions. The
 * member keeps its vote, so a false alarm cannot cost the quorum.
 *
 * @param healing brings back the other voters, without which no voter can restart
 */
public record QuarantineRule(PlanningRule healing) implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    if (DivergenceGate.isDisputed(input)) {
      return RuleResult.notApplicable();
    }
    var quarantine = input.topology().data().memberRecords().quarantine();
    // A new pod reads the record, so the record must be stored first.
    if (!quarantine.equals(input.state().memberRecords().quarantine())) {
      return DivergenceGate.waitForRepair(input);
    }
    var leader = input.state().member(input.quorum().knownLeader().orElseThrow());
    if (quarantine.isDivergent(leader.id())) {
      return mayRestart(input, leader)
          ? endLeadership(input, leader, quarantine)
          : healOrWait(input);
    }
    for (var member : input.state().members().values()) {
      if (servesDivergentData(input, member) && mayRestart(input, member)) {
        return restart(
            input,
            member,
            "its data differs from that of the majority, so it must not serve clients");
      }
      if (isReleased(member, quarantine) && mayRestart(input, member)) {
        return restart(
            input,
            member,
            "its data now equals that of the majority, so it may serve clients again");
      }
    }
    return RuleResult.notApplicable();
  }

  /** A pod that has started in quarantine is never ready. */
  private static boolean servesDivergentData(PlanInput input, ObservedMember member) {
    return input.recent().dataComparison().provesDivergenceOf(member)
        && member.pod().filter(PodFacts::ready).isPresent();
  }

  private static boolean isReleased(ObservedMember member, Quarantine quarantine) {
    return member
        .pod()
        .filter(pod -> pod.uid().equals(quarantine.releasedPodUids().get(member.id())))
        .isPresent();
  }

  private static boolean mayRestart(PlanInput input, ObservedMember member) {
    var quorum = input.quorum();
    boolean toleratesRestart =
        quorum.areAllVotersSynced()
            && input.areManagedVotersSynced()
            && quorum.tolerableFailures() > 0;
    return input.isServing(member.id())
        && (member.id().role() == Role.OBSERVER || toleratesRestart);
  }

  /**
   * With equal zxids, the highest ID wins an election. If that voter is divergent too, the two
   * would succeed each other endlessly, so the leader leaves until a correct voter leads.
   */
  private static RuleResult endLeadership(
      PlanInput input, ObservedMember leader, Quarantine quarantine) {
    var others = new TreeSet<>(input.committedConfig().voters());
    others.remove(leader.id());
    String cause = "its data differs from that of the majority, so it must not lead";
    return quarantine.isDivergent(others.last())
        ? RejoinSteps.removeTemporarily(input, leader, Reason.QUARANTINING_MEMBER, cause)
        : restart(input, leader, cause);
  }

  /**
   * Keeps the later rules from adding, repairing or replacing a member, which copies the leader.
   */
  private RuleResult healOrWait(PlanInput input) {
    var result = healing.evaluate(input);
    return result instanceof RuleResult.NotApplicable
        ? DivergenceGate.waitForRepair(input)
        : result;
  }

  /**
   * Bypasses a PDB that would block indefinitely: it counts a quarantined voter as unavailable, and
   * allows no eviction while a member waits to join.
   */
  private static RuleResult restart(PlanInput input, ObservedMember member, String cause) {
    var pod = member.pod().orElseThrow();
    var quarantine = input.state().memberRecords().quarantine();
    boolean bypassesPdb =
        !pod.ready()
            || input.state().members().keySet().stream()
                    .filter(quarantine::mayRejectSessions)
                    .count()
                > 1
            || input.topology().maxUnavailable() == 0;
    String message = "restarting %s: %s".formatted(pod.name(), cause);
    return RejoinSteps.act(
        input,
        Reason.QUARANTINING_MEMBER,
        message,
        new Action.EvictPod(
            member.id(),
            pod.name(),
            pod.uid(),
            pod.resourceVersion(),
            false,
            bypassesPdb,
            message));
  }
}
