package dev.quorate.planner.membership;

import dev.quorate.desired.pod.RestoreTrialPod;
import dev.quorate.facts.LiveObject;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.RestoreTrial;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.NewHistory;
import dev.quorate.model.Reason;
import dev.quorate.model.Restore;
import dev.quorate.plan.Action;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.RuleResult;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Can the backup be read that an ensemble shall go back to? A pod reads all of it first, as a
 * member would, and says how much room it takes. Until it has come through, and while the volumes
 * of an ensemble that serves have no room, nothing is changed for the restore, and everything else
 * goes on.
 */
public final class BackupTrial {
  private BackupTrial() {}

  /** Whoever does not serve has nothing to lose by trying. */
  static boolean hasPassed(Ensemble ensemble, Restore backup, ObservedState state) {
    return of(ensemble, backup, state)
        .filter(RestoreTrial::passed)
        .filter(trial -> !state.quorum().isAvailable() || room(trial, state).shortage().isEmpty())
        .isPresent();
  }

  private static RestoreRoom room(RestoreTrial trial, ObservedState state) {
    return new RestoreRoom(trial.size(), state);
  }

  /** What is to be said when members stop for it nevertheless. */
  static Optional<String> doubt(Ensemble ensemble, Restore backup, ObservedState state) {
    var room =
        of(ensemble, backup, state)
            .map(trial -> room(trial, state))
            .orElseGet(() -> new RestoreRoom(OptionalLong.empty(), state));
    return room.isKnown()
        ? room.shortage()
        : Optional.of("nobody knows whether the volumes have room for it");
  }

  /** Empty while there is none, or one of something else that was wanted before. */
  private static Optional<RestoreTrial> of(Ensemble ensemble, Restore backup, ObservedState state) {
    return present(ensemble, state)
        .flatMap(LiveObject::trial)
        .filter(trial -> trial.revision().equals(revision(RestoreTrialPod.of(ensemble, backup))));
  }

  private static Optional<LiveObject> present(Ensemble ensemble, ObservedState state) {
    return state.object("Pod", ensemble.names().restoreTrial());
  }

  private static String revision(Pod pod) {
    return pod.getMetadata().getAnnotations().get(Labels.REVISION);
  }

  /** Makes the pod, or takes one away that nobody needs as it is. */
  public static Stream<Action> actions(PlanInput input) {
    var present = present(input.ensemble(), input.state());
    if (present.isEmpty()) {
      return unread(input)
          .map(backup -> (Action) new Action.Apply(RestoreTrialPod.of(input.ensemble(), backup)))
          .stream();
    }
    var wanted =
        HistoryChange.asked(input.ensemble(), input.state())
            .flatMap(NewHistory::backup)
            .map(backup -> revision(RestoreTrialPod.of(input.ensemble(), backup)));
    return present
        .filter(pod -> !pod.terminating() && pod.managed())
        .filter(pod -> !wanted.equals(pod.trial().map(RestoreTrial::revision)))
        .map(pod -> (Action) new Action.Prune(pod.kind(), pod.name(), pod.uid()))
        .stream();
  }

  /** The backup that is asked for, while members do not stop for it yet. */
  private static Optional<Restore> unread(PlanInput input) {
    return HistoryChange.asked(input.ensemble(), input.state())
        .filter(_ -> HistoryChange.pending(input.ensemble(), input.state()).isEmpty())
        .flatMap(NewHistory::backup);
  }

  /** Last of all: nothing else waits for it. */
  public static RuleResult outcome(PlanInput input) {
    return blocker(input)
        .map(List::of)
        .map(why ->
            why.getFirst().reason() == Reason.RESTORE_PENDING
                ? RuleResult.unless(why)
                : RuleResult.tell(why))
        .orElse(RuleResult.pass());
  }

  /** Why members do not stop yet for the backup that is asked for. */
  public static Optional<Blocker> blocker(PlanInput input) {
    return unread(input).map(backup -> blocker(input, backup));
  }

  private static Blocker blocker(PlanInput input, Restore backup) {
    var pod = input.ensemble().names().restoreTrial();
    var trial = of(input.ensemble(), backup, input.state());
    return trial
        .flatMap(RestoreTrial::problem)
        .map(problem ->
            Blocker.of(
                Reason.BACKUP_UNREADABLE,
                "%s cannot be restored, so every member goes on as it is. Pod %s tries again: %s%s"
                    .formatted(backup.label(), pod, problem, memoryAdvice(problem))))
        .or(() ->
            trial
                .filter(RestoreTrial::passed)
                .map(passed -> room(passed, input.state()))
                .flatMap(room -> room.shortage().map(why -> tooLarge(backup, room, why))))
        .orElseGet(() ->
            Blocker.of(
                Reason.RESTORE_PENDING,
                "pod %s reads %s; when it has come through, the members stop for it%s"
                    .formatted(pod, backup.label(), needs(backup))));
  }

  private static String memoryAdvice(String problem) {
    return problem.contains("OutOfMemoryError") || problem.contains("OOMKilled")
        ? "; the data does not fit into a member's memory, so raise spec.pod.resources.limits.memory and spec.jvm.heap"
        : "";
  }

  private static String needs(Restore backup) {
    return backup
        .storage()
        .claim()
        .map("; it waits while its volume %s is in use on another node"::formatted)
        .orElse("");
  }

  private static Blocker tooLarge(Restore backup, RestoreRoom room, String why) {
    return Blocker.of(
        Reason.BACKUP_TOO_LARGE,
        "%s has no room on the volumes, so every member goes on as it is: %s. It goes on by itself when spec.storage.data.size is %s or more, and the volumes have grown"
            .formatted(backup.label(), why, room.needed()));
  }
}
