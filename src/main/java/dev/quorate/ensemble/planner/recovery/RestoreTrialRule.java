package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.desired.job.RestoreTrialPod;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RestoreTrialFacts;
import dev.quorate.ensemble.state.health.AccessRulesCheck;
import dev.quorate.model.Reason;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NewHistoryRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Verifies a backup before an ensemble is stopped for an in-place restore. In this restore trial, a
 * separate pod reads the whole backup as a member would, and reports its size. Until the trial
 * passes, and while the volumes of a serving ensemble are too small, the restore changes nothing
 * and all other work continues.
 */
public final class RestoreTrialRule {
  private static final Duration NORMAL_STARTUP_TIME = Duration.ofMinutes(1);

  private RestoreTrialRule() {}

  /**
   * The disk space check is skipped without a quorum, because an unavailable ensemble loses nothing
   * by trying.
   */
  static boolean hasPassed(Ensemble ensemble, RestoreSource backup, ObservedState state) {
    return findTrial(ensemble, backup, state)
        .filter(RestoreTrialFacts::passed)
        .filter(trial ->
            !state.quorum().isAvailable() || checkSpace(trial, state).findShortage().isEmpty())
        .filter(trial -> findUnenforcedRecords(ensemble, trial, state).isEmpty())
        .filter(_ -> findMemberBlocker(ensemble, state).isEmpty())
        .isPresent();
  }

  /** The trial does not run the members' image, and they would exit with the restored records. */
  private static Optional<Blocker> findUnenforcedRecords(
      Ensemble ensemble, RestoreTrialFacts trial, ObservedState state) {
    if (!trial.hasAccessRecords()) {
      return Optional.empty();
    }
    return new AccessRulesCheck(ensemble, state)
        .findUnableMembers()
        .map(cause ->
            Blocker.of(
                Reason.BACKUP_UNREADABLE,
                "the backup has access rules, so it cannot be restored; no member was stopped: "
                    + cause));
  }

  /** The outage lasts until every pod has terminated and the first voter runs again. */
  private static Optional<Blocker> findMemberBlocker(Ensemble ensemble, ObservedState state) {
    return state
        .expectedMembers()
        .filter(member -> state.quorum().isAvailable() && mayBeStuck(member, ensemble))
        .findFirst()
        .map(member -> ensemble.names().pod(member.id()))
        .map(pod ->
            Blocker.of(
                Reason.RESTORE_PENDING,
                "the restore waits for %s, which may be unable to stop or start; no member was stopped. See docs/runbooks/MemberMissing.md"
                    .formatted(pod)));
  }

  private static boolean mayBeStuck(ObservedMember member, Ensemble ensemble) {
    boolean isFirst = member.id().equals(ensemble.voterIds().first());
    boolean isRunning =
        member
            .pod()
            .filter(p -> p.container() instanceof PodFacts.ContainerState.Running)
            .isPresent();
    return ((isFirst || isRunning) && member.server().ifKnown().isEmpty())
        || member.isTerminating();
  }

  private static RestoreSpaceCheck checkSpace(RestoreTrialFacts trial, ObservedState state) {
    return new RestoreSpaceCheck(trial.snapshotSize(), state);
  }

  /** Returns a warning about disk space, for the case that members stop for the restore anyway. */
  static Optional<String> findSpaceWarning(
      Ensemble ensemble, RestoreSource backup, ObservedState state) {
    var space =
        findTrial(ensemble, backup, state)
            .map(trial -> checkSpace(trial, state))
            .orElseGet(() -> new RestoreSpaceCheck(OptionalLong.empty(), state));
    return space.isKnown()
        ? space.findShortage()
        : Optional.of("could not check whether the volumes have enough free space for the backup");
  }

  /** Returns empty if there is no trial, or only one for an earlier request. */
  private static Optional<RestoreTrialFacts> findTrial(
      Ensemble ensemble, RestoreSource backup, ObservedState state) {
    return findTrialPod(ensemble, state)
        .flatMap(LiveObject::restoreTrial)
        .filter(trial -> trial.revision().equals(RestoreTrialPod.revision(ensemble, backup)));
  }

  private static Optional<LiveObject> findTrialPod(Ensemble ensemble, ObservedState state) {
    return state.findObject("Pod", ensemble.names().restoreTrialPod());
  }

  /** Creates the trial pod, or deletes one that is outdated or no longer needed. */
  public static Stream<Action> actions(PlanInput input) {
    var trialPod = findTrialPod(input.ensemble(), input.state());
    if (trialPod.isEmpty()) {
      return findUnverifiedBackup(input)
          .map(backup -> (Action) new Action.Apply(RestoreTrialPod.of(input.ensemble(), backup)))
          .stream();
    }
    var desiredRevision =
        NewHistoryProgress.findRequested(input.ensemble(), input.state())
            .flatMap(NewHistoryRequest::backup)
            .map(backup -> RestoreTrialPod.revision(input.ensemble(), backup));
    return trialPod
        .filter(pod -> !pod.terminating() && pod.managed())
        .filter(pod -> !desiredRevision.equals(pod.restoreTrial().map(RestoreTrialFacts::revision)))
        .map(pod -> (Action) new Action.Prune(pod.kind(), pod.name(), pod.uid()))
        .stream();
  }

  /** Returns the requested backup, as long as members are not yet stopping for it. */
  private static Optional<RestoreSource> findUnverifiedBackup(PlanInput input) {
    return NewHistoryProgress.findRequested(input.ensemble(), input.state())
        .filter(_ -> NewHistoryProgress.findReadyToStart(input.ensemble(), input.state()).isEmpty())
        .flatMap(NewHistoryRequest::backup);
  }

  /**
   * Reports the state of the trial. This rule is among the last, so that it blocks no other work.
   */
  public static RuleResult evaluate(PlanInput input) {
    return findBlocker(input)
        .map(List::of)
        .map(blockers ->
            blockers.getFirst().reason() == Reason.RESTORE_PENDING
                ? RuleResult.waitIfBlocked(blockers)
                : RuleResult.reportIfAny(blockers))
        .orElse(RuleResult.notApplicable());
  }

  /** Returns the reason why members are not yet stopping for the requested backup. */
  public static Optional<Blocker> findBlocker(PlanInput input) {
    return findUnverifiedBackup(input).map(backup -> findBlocker(input, backup));
  }

  private static Blocker findBlocker(PlanInput input, RestoreSource backup) {
    var pod = input.names().restoreTrialPod();
    var trial = findTrial(input.ensemble(), backup, input.state());
    boolean isSlowToStart =
        trial
            .flatMap(RestoreTrialFacts::startingSince)
            .filter(since -> since.plus(NORMAL_STARTUP_TIME).isBefore(input.state().now()))
            .isPresent();
    return trial
        .flatMap(RestoreTrialFacts::problem)
        .map(problem ->
            Blocker.of(
                Reason.BACKUP_UNREADABLE,
                "%s cannot be restored; no member was stopped. Pod %s keeps retrying: %s%s"
                    .formatted(backup.displayName(), pod, problem, memoryAdvice(problem))))
        .or(() ->
            trial
                .filter(RestoreTrialFacts::passed)
                .map(passed -> checkSpace(passed, input.state()))
                .flatMap(space ->
                    space.findShortage().map(shortage -> tooLargeBlocker(backup, space, shortage))))
        .map(blocker ->
            backup
                .backup()
                .filter(_ -> trial.orElseThrow().isScheduled())
                .map(blocker::about)
                .orElse(blocker))
        .or(() ->
            trial.flatMap(facts -> findUnenforcedRecords(input.ensemble(), facts, input.state())))
        .or(() -> findMemberBlocker(input.ensemble(), input.state()))
        .orElseGet(() ->
            Blocker.of(
                Reason.RESTORE_PENDING,
                "pod %s is verifying %s (step 1 of 4); if that succeeds, all members stop for the restore%s"
                    .formatted(pod, backup.displayName(), isSlowToStart ? pvcHint(backup) : "")));
  }

  private static String memoryAdvice(String problem) {
    return problem.contains("OutOfMemoryError") || problem.contains("OOMKilled")
        ? "; the data does not fit into the memory of a member, so raise"
            + " spec.pod.resources.limits.memory and spec.jvm.heap"
        : "";
  }

  private static String pvcHint(RestoreSource backup) {
    return backup
        .storage()
        .pvcName()
        .map(
            "; the pod has not started after a minute, so check whether PVC %s is in use on another node"
                ::formatted)
        .orElse("");
  }

  private static Blocker tooLargeBlocker(
      RestoreSource backup, RestoreSpaceCheck space, String shortage) {
    return Blocker.of(
        Reason.BACKUP_TOO_LARGE,
        ("%s does not fit on the data volumes; no member was stopped: %s. Set"
                + " spec.storage.data.size to %s or more; the restore continues automatically after the"
                + " volume expansion")
            .formatted(backup.displayName(), shortage, space.requiredSize()));
  }
}
