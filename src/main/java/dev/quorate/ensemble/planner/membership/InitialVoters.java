package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reduces the voters with which a new ensemble starts, for example after the user has lowered
 * {@code spec.replicas} because not all pods fit. Two lists of voters could each form a quorum. So
 * the list changes only if no quorum can have formed, and only after all pods have stopped. More
 * voters need no correction, because they join after the first quorum.
 */
public record InitialVoters(Ensemble ensemble, ObservedState state, FormationState formationState) {
  public static InitialVoters of(PlanInput input) {
    return new InitialVoters(input.ensemble(), input.state(), input.formationState());
  }

  /**
   * Returns the voters that the spec asks for. A restore starts with a single voter. Other voters
   * could win the election with empty data, which the restored member would then copy.
   */
  SortedSet<MemberId> desired() {
    return ensemble.requests().restore().isPresent()
        ? new TreeSet<>(Set.of(ensemble.voterIds().first()))
        : ensemble.voterIds();
  }

  /** Whether the recorded list has too many voters, and may still change. */
  public boolean areOutdated() {
    if (formationState.isFormed() || ensemble.names().origin().migration().isPresent()) {
      return false;
    }
    var recorded = ServerLine.voterIds(state.recordedServers());
    return recorded.size() > desired().size()
        && !FormationState.of(state).isFormed()
        && !mayHaveFormed(recorded);
  }

  /**
   * Without PVCs, a pod that has no node counts as empty, so the others may start without it. They
   * have no quorum unless they are a majority.
   */
  private boolean mayHaveFormed(List<MemberId> recorded) {
    long started = state.pods().filter(InitialVoters::wasAllowedToStart).count();
    if (ensemble.hasEphemeralStorage()) {
      return started > recorded.size() / 2
          || state.pods().anyMatch(pod -> pod.process().wasReadySinceStart());
    }
    return started > 0 || state.dataPvcs().anyMatch(pvc -> !pvc.records().members().isEmpty());
  }

  private static boolean wasAllowedToStart(PodFacts pod) {
    return pod.bootstrap().allowed().orElse(false);
  }

  /** Whether no voter's pod is left that could have read the outdated list. */
  boolean mayChangeNow() {
    return areOutdated()
        && state.replicas(Role.VOTER) == 0
        && state.members().values().stream()
            .noneMatch(m -> m.id().role() == Role.VOTER && m.pod().isPresent());
  }

  /** Stops the pods. {@link TopologyResolver} then changes the list, and starts them again. */
  public Optional<RuleResult> nextStep(PlanInput input) {
    if (!areOutdated()) {
      return Optional.empty();
    }
    var stage =
        new Stage(
            Reason.FORMING,
            "recreating the pods, because the ensemble now starts with %d instead of %d voters"
                .formatted(desired().size(), ServerLine.voterIds(state.recordedServers()).size()));
    if (state.replicas(Role.VOTER) == 0) {
      return Optional.of(new RuleResult.Wait(stage, List.of()));
    }
    var stopped = StatefulSetScaling.withZeroReplicas(Role.VOTER, input);
    return Optional.of(
        new RuleResult.Act(
            stage, new Action.StopMembers(stopped, stage.reason(), stage.message())));
  }
}
