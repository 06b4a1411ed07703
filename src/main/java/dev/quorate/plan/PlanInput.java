package dev.quorate.plan;

import dev.quorate.desired.DesiredResources;
import dev.quorate.facts.ComparedData;
import dev.quorate.facts.ObservedState;
import dev.quorate.health.Drift;
import dev.quorate.health.Formation;
import dev.quorate.health.MemberHealth;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MemberId;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.Role;
import dev.quorate.model.Topology;
import java.util.SortedMap;

/** Everything that a rule may look at. */
public record PlanInput(
    Ensemble ensemble,
    ObservedState state,
    Formation formation,
    Topology topology,
    DesiredResources desired,
    SortedMap<MemberId, MemberHealth> health,
    ChangeSlot slot,
    ComparedData compared) {

  /** When the members' data has not been compared. */
  public PlanInput(
      Ensemble ensemble,
      ObservedState state,
      Formation formation,
      Topology topology,
      DesiredResources desired,
      SortedMap<MemberId, MemberHealth> health,
      ChangeSlot slot) {
    this(ensemble, state, formation, topology, desired, health, slot, ComparedData.NOTHING);
  }

  /** The configuration of the majority that serves; asked only when there is one. */
  public QuorumConfig committed() {
    return state.quorum().config().ifKnown().orElseThrow();
  }

  public Drift drift() {
    return Drift.of(committed(), state.quorum(), ensemble.names());
  }

  /** Whether it has all data, and clients may depend on it. */
  public boolean serves(MemberId id) {
    var member = health.get(id);
    return member != null && member.isSynced();
  }

  /** Whether every voter is synced that the operator has listed; others are another question. */
  public boolean oursAreSynced() {
    var foreign = state.quorum().foreign();
    return foreign.containsAll(state.quorum().unsynced())
        && committed().voters().stream()
            .filter(id -> !foreign.contains(id))
            .allMatch(id -> health.get(id).isSynced());
  }

  /** How many members of a role there are and shall be, in words. */
  public String change(Role role) {
    return "%d %ss are committed, %d are wanted"
        .formatted(committed().members(role).size(), role.label(), ensemble.wanted(role).size());
  }

  /** How a member is called in messages: by its pod. */
  public String name(MemberId id) {
    return ensemble.names().pod(id);
  }
}
