package dev.quorate.backup.controller;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.backup.controller.JobPodPlan.Goal;
import dev.quorate.backup.job.BackupResult;
import dev.quorate.backup.task.BackupStep;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.model.EmptyRecord;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reconciles ZookeeperBackup resources. Starts a pod that takes the backup once, and reports its
 * result in the status.
 */
@ControllerConfiguration(name = "zookeeperbackup", fieldManager = Labels.MANAGER)
record BackupReconciler(
    BackupSpecValidator validator,
    BackupEnsembleLookup ensembles,
    BackupPodLauncher pods,
    Function<Pod, List<String>> logReader,
    BackupResourcePruner expired,
    StatusReporter statusReporter,
    InstantSource clock)
    implements Reconciler<ZookeeperBackup> {
  /** How long a backup waits for an unsynced voter to return. */
  private static final Duration MAX_WAIT_FOR_VOTERS = Duration.ofMinutes(5);

  @Override
  public UpdateControl<ZookeeperBackup> reconcile(
      ZookeeperBackup backup, Context<ZookeeperBackup> context) {
    if (backup.isMarkedForDeletion() || backup.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    var ownedPods = OwnedPods.of(backup, context.getSecondaryResources(Pod.class), clock.instant());
    var state = BackupPhase.of(backup);
    if (state.isFinished()) {
      if (state == BackupPhase.COMPLETED) {
        pods.deleteAll(ownedPods);
      } else {
        // Keep the pod of a failed backup for its logs. The status is rewritten because earlier
        // releases did not mark the failure as final.
        pods.apply(ownedPods, Goal.oneAttempt(_ -> true));
        var cause = BackupConditions.readyMessage(backup);
        report(backup, ConditionValue.ofFalse(Reason.BACKUP_FAILED, cause), context);
      }
      return UpdateControl.noUpdate();
    }
    pods.apply(ownedPods, Goal.oneAttempt(pod -> isSafe(backup, pod)));
    var condition =
        validator
            .validate(backup.getSpec().unreadable(), backup.getSpec().storage())
            .or(() -> findProgress(ownedPods));
    if (condition.isPresent()) {
      return report(backup, condition.get(), context);
    }
    return ownedPods.all().stream()
        .filter(pod -> BackupPodResults.read(pod).isPresent())
        .findFirst()
        .map(pod -> finish(backup, pod, BackupPodResults.read(pod).orElseThrow(), context))
        .orElseGet(() -> start(backup, ownedPods, context));
  }

  /** A pod may predate a divergence or a restore. A new pod takes its place later. */
  private boolean isSafe(ZookeeperBackup backup, Pod pod) {
    var verdict = ensembles.dataVerdict(backup, backup.getSpec().clusterRef());
    var cached = ensembles.ensembles().findCached(backup, backup.getSpec().clusterRef());
    boolean keepsAll =
        verdict == Verdict.MEMBER_DIVERGED
            || cached.filter(source -> ensembles.awaitsRestore(backup, source)).isPresent();
    return !verdict.distrustsLeader()
        && cached.filter(now -> BackupPodLauncher.isOutdated(pod, now)).isEmpty()
        && !(keepsAll && BackupPodLauncher.appliesRetention(pod));
  }

  private ConditionValue createPodUnlessBlocked(
      ZookeeperBackup backup, CachedEnsemble ensemble, OwnedPods ownedPods) {
    var blocker =
        findStartBlocker(backup, ensemble)
            .or(() -> BackupPodLauncher.findRetryBlocker(ownedPods))
            .or(() -> ensembles.findDataBlocker(backup, backup.getSpec().clusterRef()));
    if (blocker.isPresent()) {
      return blocker.get();
    }
    boolean isConsistent =
        ensembles.dataVerdict(backup, backup.getSpec().clusterRef()) == Verdict.CONSISTENT;
    var launcher =
        isConsistent && !ensembles.awaitsRestore(backup, ensemble) ? pods : pods.withoutRetention();
    return launcher.create(backup, ensemble, ownedPods);
  }

  /** Returns the progress of a pod that has not finished. */
  private Optional<ConditionValue> findProgress(OwnedPods ownedPods) {
    return ownedPods.unfinished().stream()
        .map(pod -> ConditionValue.ofFalse(Reason.BACKUP_RUNNING, describeProgress(pod)))
        .findFirst();
  }

  private String describeProgress(Pod pod) {
    List<String> log =
        JobPodStatus.isRunning(pod) && !pod.isMarkedForDeletion()
            ? logReader.apply(pod)
            : List.of();
    return log.reversed().stream()
        .flatMap(line -> BackupStep.findMessage(line).stream())
        .findFirst()
        .map(step -> "pod %s is at %s".formatted(OwnedPods.name(pod), step))
        .orElseGet(() -> pods.describeProgress(pod, clock.instant()));
  }

  private UpdateControl<ZookeeperBackup> finish(
      ZookeeperBackup backup, Pod pod, BackupResult result, Context<ZookeeperBackup> context) {
    expired.prune(backup, Objects.requireNonNullElse(result.removed(), List.of()));
    if (result.failure() != null) {
      return report(
          backup, ConditionValue.ofFalse(Reason.BACKUP_FAILED, result.failure()), context);
    }

    var completed = CompletedBackup.of(backup, pod, result, clock.instant());
    return report(backup, completed.toStatus(), completed.readyCondition(), context);
  }

  private UpdateControl<ZookeeperBackup> start(
      ZookeeperBackup backup, OwnedPods ownedPods, Context<ZookeeperBackup> context) {
    return switch (ensembles.find(backup, backup.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble ensemble) ->
          report(backup, createPodUnlessBlocked(backup, ensemble, ownedPods), context);
      case EnsembleLookup.Result.Unavailable cause -> report(backup, cause.condition(), context);
      case EnsembleLookup.Result.OtherInstallation _ ->
          requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    };
  }

  /**
   * Waits for unsynced voters only briefly, because a member that is down for minutes may stay down
   * for a week.
   */
  private Optional<ConditionValue> findStartBlocker(ZookeeperBackup backup, CachedEnsemble cached) {
    if (cached.syncedMembers().isEmpty()) {
      return BackupConditions.waitFor(
          "the backup starts when the ensemble has a leader and a quorum");
    }
    if (BackupOrigin.awaitsItsTurn(backup, expired.allBackups().get())) {
      return BackupConditions.waitFor(
          "the backups that Velero has restored look for their files one at a time, and an earlier one has not finished");
    }
    var deadline = OwnedPods.creationTime(backup).plus(MAX_WAIT_FOR_VOTERS);
    return cached.areAllVotersSynced() || clock.instant().isAfter(deadline)
        ? Optional.empty()
        : BackupConditions.waitFor(
            ("waiting until all voters are synced, because a backup adds load to the leader; the"
                    + " backup starts at %s at the latest")
                .formatted(deadline));
  }

  private UpdateControl<ZookeeperBackup> report(
      ZookeeperBackup backup, ConditionValue condition, Context<ZookeeperBackup> context) {
    var noDetails = EmptyRecord.of(ZookeeperBackupStatus.class);
    return report(backup, noDetails, condition, context);
  }

  /**
   * Updates the status and publishes an event.
   *
   * @param details the status fields that describe the stored backup
   */
  private UpdateControl<ZookeeperBackup> report(
      ZookeeperBackup backup,
      ZookeeperBackupStatus details,
      ConditionValue condition,
      Context<ZookeeperBackup> context) {
    var previous = backup.getStatus() == null ? null : backup.getStatus().conditions();
    long generation = backup.getMetadata().getGeneration();
    var conditions = new StatusConditions(previous, generation, clock.instant());
    var status =
        new ZookeeperBackupStatus(
            generation,
            details.taken(),
            details.zxid(),
            details.znodes(),
            details.size(),
            details.sha256(),
            BackupConditions.ofBackup(conditions, condition));
    statusReporter.updateStatus(backup, new ZookeeperBackup(), status, context);
    statusReporter.publishEventIfChanged(backup, previous, condition);
    return requeueAfter(ResourceRequeueDelays.forCondition(condition));
  }

  @Override
  public List<EventSource<?, ZookeeperBackup>> prepareEventSources(
      EventSourceContext<ZookeeperBackup> context) {
    return List.of(OwnedPods.eventSource(context));
  }
}
