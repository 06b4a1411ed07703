package dev.quorate.plan;

import dev.quorate.facts.Probed;
import dev.quorate.health.MemberHealth;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import dev.quorate.model.Revisions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What this pass does and why the rest waits.
 *
 * @param stage what the ensemble as a whole is going through; the reason of the Ready condition
 * @param actions in order; at most one of them is disruptive (I1)
 * @param blockers why the next disruptive step waits; empty at rest
 * @param health of every member, in the order of their ids
 * @param revisions that members should run; empty before anything could be rendered
 * @param formedVersion config version (hex) of the formed record, once there is one
 * @param ahead what a person has to approve; known to be nothing when nothing has to be
 * @param requeue when to look again without an event
 * @param onRejection how to continue when the API server rejects a write
 */
public record Plan(
    Stage stage,
    List<Action> actions,
    List<Blocker> blockers,
    SortedMap<MemberId, MemberHealth> health,
    Optional<Revisions> revisions,
    Optional<String> formedVersion,
    Probed<Optional<Ahead>> ahead,
    Duration requeue,
    OnRejection onRejection) {

  public Plan {
    actions = List.copyOf(actions);
    blockers = List.copyOf(blockers);
  }

  /** A plan in which every action depends on all earlier ones. */
  @SuppressWarnings("checkstyle:ParameterNumber")
  public Plan(
      Stage stage,
      List<Action> actions,
      List<Blocker> blockers,
      SortedMap<MemberId, MemberHealth> health,
      Optional<Revisions> revisions,
      Optional<String> formedVersion,
      Probed<Optional<Ahead>> ahead,
      Duration requeue) {
    this(
        stage,
        actions,
        blockers,
        health,
        revisions,
        formedVersion,
        ahead,
        requeue,
        OnRejection.STOP);
  }

  /** Whether nothing is wrong and nothing is awaited. */
  public boolean isAtRest() {
    return stage.reason() == Reason.ENSEMBLE_READY && blockers.isEmpty();
  }

  /** Whether everything but a slot is there for the next step. */
  public boolean waitsForTurn() {
    return blockers.stream().anyMatch(b -> b.reason() == Reason.WAITING_FOR_TURN);
  }

  /** The same with nothing to do. */
  public Plan idle() {
    return new Plan(stage, List.of(), blockers, health, revisions, formedVersion, ahead, requeue);
  }

  /** The same, with what lies ahead. */
  public Plan foreseeing(Probed<Optional<Ahead>> what) {
    return new Plan(
        stage, actions, blockers, health, revisions, formedVersion, what, requeue, onRejection);
  }

  /** The same plan, in which a rejected write holds back only the actions that depend on it. */
  public Plan with(Prerequisites prerequisites) {
    return with(new OnRejection(Optional.of(prerequisites), onRejection.otherGrowth()));
  }

  private Plan with(OnRejection other) {
    return new Plan(
        stage, actions, blockers, health, revisions, formedVersion, ahead, requeue, other);
  }

  /** The same plan, with the volume expansions to try when the planned one is rejected. */
  public Plan orGrowing(List<Action.GrowClaim> alternatives) {
    return with(new OnRejection(onRejection.prerequisites(), alternatives));
  }

  /** The same with one more action, after all others. */
  public Plan and(Action last) {
    var all = Stream.concat(actions.stream(), Stream.of(last)).toList();
    return new Plan(
        stage, all, blockers, health, revisions, formedVersion, ahead, requeue, onRejection);
  }

  /** The same; of an ensemble that is ready, one more thing is said. */
  public Plan noting(String more) {
    var said = stage.isReady() ? new Stage(stage.reason(), stage.message() + "; " + more) : stage;
    return new Plan(
        said, actions, blockers, health, revisions, formedVersion, ahead, requeue, onRejection);
  }

  /** Whether the disruption budget lets nobody go. */
  public boolean refusesEvictions() {
    return actions.stream()
        .anyMatch(action -> action instanceof Action.Apply apply && apply.closesBudget());
  }
}
