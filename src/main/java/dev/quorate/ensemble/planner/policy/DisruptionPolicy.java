package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a disruption ({@link RuleResult.Disrupt}) may start now, for example based on
 * approvals and maintenance windows. The gates are checked in order for every rule, and the first
 * blocker is reported. Quorum safety is not checked here; the rules have already done that.
 *
 * <p>The policy does not apply to healing (bringing back a member that has failed), which cannot
 * wait. It also does not interrupt an operation on one member, because an intermediate state is
 * worse than either end state. It is checked again before the next member.
 */
public record DisruptionPolicy(List<Named<Gate>> gates) {
  public DisruptionPolicy {
    gates = List.copyOf(gates);
  }

  /** One condition for starting a disruption, as a pure function of the input. */
  @FunctionalInterface
  public interface Gate {
    /** Returns empty if this gate allows the disruption. */
    Optional<DisruptionBlocker> findBlocker(PlanInput input, RuleResult.Disrupt disruption);
  }

  /** Returns empty if all gates allow the disruption. */
  public Optional<RuleResult.Held> findBlocker(PlanInput input, RuleResult.Disrupt disruption) {
    return gates.stream()
        .flatMap(gate ->
            gate
                .value()
                .findBlocker(input, disruption)
                .map(blocker -> RuleResult.Held.of(disruption, gate.name(), blocker))
                .stream())
        .findFirst();
  }
}
