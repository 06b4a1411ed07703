package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.ServerLine;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Restores the correct addresses of one managed member in the dynamic configuration. It uses an
 * incremental reconfiguration, because rewriting the whole configuration would also remove
 * unmanaged servers.
 *
 * <p>A leader steps down when its address changes, so a voter's quorum or election address is
 * corrected only while the ensemble can tolerate its loss. Correcting a client address does not
 * affect the quorum.
 */
public final class AddressRepair {
  private AddressRepair() {}

  /** Repairs the first wrong address that can be corrected safely now. */
  static Optional<RuleResult> repairNext(PlanInput input) {
    return repairFirst(
        input,
        server -> affectsOnlyClients(input, server) || input.quorum().tolerableFailures() > 0);
  }

  /** Repairs the first wrong address that affects only clients. */
  static Optional<RuleResult> repairNextClientAddress(PlanInput input) {
    return repairFirst(input, server -> affectsOnlyClients(input, server));
  }

  /**
   * Repairs the address of an unsynced member, because the address may be the cause. A short host
   * name is not the cause, and the servers that still use it may not accept a reconfiguration.
   */
  public static Optional<RuleResult> repairMember(PlanInput input, MemberId unsynced) {
    return repairFirst(
        input, server -> server.id().equals(unsynced) && !input.names().hasShortHostName(server));
  }

  private static Optional<RuleResult> repairFirst(PlanInput input, Predicate<ServerLine> filter) {
    return input.membershipDrift().misaddressed().stream()
        .filter(filter)
        .findFirst()
        .map(server -> repair(input, server));
  }

  private static ServerLine desiredServerLine(PlanInput input, ServerLine committed) {
    return MembershipDrift.desiredServerLine(input.names(), committed, input.committedConfig());
  }

  private static boolean affectsOnlyClients(PlanInput input, ServerLine committed) {
    return MembershipDrift.affectsOnlyClients(committed, desiredServerLine(input, committed));
  }

  private static RuleResult repair(PlanInput input, ServerLine committed) {
    var desired = desiredServerLine(input, committed);
    String message =
        "%s has the wrong entry %s in the dynamic configuration; correcting it to %s"
            .formatted(input.podName(committed.id()), committed.render(), desired.render());
    var others = ContactPoints.excluding(input, committed.id());
    return new RuleResult.Act(
        input.stage(Reason.MEMBERSHIP_DRIFT, message),
        new Action.Reconfigure(
            committed.id(),
            MembershipChange.join(desired),
            input.committedConfig(),
            others.isEmpty() ? ContactPoints.of(input) : others,
            message));
  }
}
