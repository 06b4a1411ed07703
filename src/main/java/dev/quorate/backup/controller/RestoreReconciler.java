package dev.quorate.backup.controller;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.Condition;
import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSpec;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreStatus;
import dev.quorate.backup.controller.JobPodPlan.Goal;
import dev.quorate.backup.controller.RestoreRuns.Outcome;
import dev.quorate.backup.controller.RestoreRuns.Run;
import dev.quorate.backup.controller.pod.SubtreeRestorePod;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.ensemble.validation.rule.SubtreeRestoreRules;
import dev.quorate.model.Reason;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.ShellLine;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reconciles ZookeeperRestore resources. Takes a backup if znodes will be replaced, runs the
 * restore pod, replaces a pod that ends without a result, and reports the result in the status. A
 * restore that writes znodes runs at most once, and expires if it cannot start (invariant I14).
 */
@ControllerConfiguration(name = "zookeeperrestore", fieldManager = Labels.MANAGER)
record RestoreReconciler(
    BackupSpecValidator validator,
    EnsembleLookup ensembles,
    BackupPodLauncher pods,
    RestoreCheckScheduler check,
    RestoreRuns runs,
    Supplier<Stream<ZookeeperBackup>> backups,
    StatusReporter statusReporter,
    InstantSource clock)
    implements Reconciler<ZookeeperRestore> {
  private static final int MAX_PODS = 5;
  private static final int UID_SUFFIX_LENGTH = 8;
  private static final Duration ACTIVITY_RECORD_INTERVAL = Duration.ofMinutes(5);

  @Override
  public UpdateControl<ZookeeperRestore> reconcile(
      ZookeeperRestore restore, Context<ZookeeperRestore> context) {
    var spec = restore.getSpec();
    if (restore.isMarkedForDeletion() || spec == null) {
      return UpdateControl.noUpdate();
    }
    var owned = OwnedPods.of(restore, context.getSecondaryResources(Pod.class), clock.instant());
    if (spec.mode() == RestoreMode.CHECK) {
      var violation = validator.validate(spec.unreadable(), spec.storage());
      var state = check.reconcile(restore, owned, violation);
      report(restore, state.condition(), Optional.empty(), state.dataTime(), context);
      return requeueAfter(ResourceRequeueDelays.WHILE_WAITING);
    }
    boolean writes = SubtreeRestoreRules.writesZnodes(spec);
    var reported = findReportedOutcome(restore);
    if (reported.isPresent()) {
      pods.apply(owned, Goal.oneAttempt(_ -> true));
      // Earlier releases of the operator kept the outcome only in the status.
      if (writes && runs.find(restore).isEmpty()) {
        runs.save(restore, Run.of(restore).withOutcome(reported.get()));
      }
      return UpdateControl.noUpdate();
    }
    if (!(ensembles.find(restore, spec.clusterRef())
        instanceof EnsembleLookup.Result.OtherInstallation)) {
      advance(restore, writes ? recordRun(restore, owned) : Run.of(restore), owned, context);
    }
    return requeueAfter(ResourceRequeueDelays.WHILE_WAITING);
  }

  /** Records a new restore before it gets a pod, and from time to time that its pod is running. */
  private Run recordRun(ZookeeperRestore restore, OwnedPods owned) {
    var known = runs.find(restore);
    var run = known.orElseGet(() -> Run.of(restore));
    if (isRunning(owned) && run.activeAt().plus(ACTIVITY_RECORD_INTERVAL).isBefore(owned.now())) {
      run = run.withActivity(owned.now());
    }
    if (!known.equals(Optional.of(run))) {
      runs.save(restore, run);
    }
    return run;
  }

  private static boolean isRunning(OwnedPods owned) {
    return owned.unfinished().stream().anyMatch(JobPodStatus::isRunning);
  }

  private void advance(
      ZookeeperRestore restore, Run run, OwnedPods owned, Context<ZookeeperRestore> context) {
    var outcome =
        run.findOutcomeFor(restore)
            .or(() -> readOutcome(restore, owned))
            .or(() -> expire(restore, run, owned));
    if (outcome.isPresent()) {
      finish(restore, run, outcome.get(), owned, context);
      return;
    }
    validate(restore)
        .or(() -> checkPods(owned))
        .or(() -> start(restore, run, owned))
        .ifPresent(condition -> {
          if (condition.reason() == Reason.RESTORE_FAILED) {
            finish(restore, run, Outcome.failure(condition.message()), owned, context);
          } else {
            report(restore, condition, Optional.empty(), Optional.empty(), context);
          }
        });
  }

  /** Records the outcome before the status shows it, so that a recreated resource finds it. */
  private void finish(
      ZookeeperRestore restore,
      Run run,
      Outcome outcome,
      OwnedPods owned,
      Context<ZookeeperRestore> context) {
    if (SubtreeRestoreRules.writesZnodes(restore.getSpec())
        && run.outcome() == null
        && run.isOf(restore)) {
      runs.save(restore, run.withOutcome(outcome));
      requestAclCheck(restore, owned);
    }
    var result = outcome.result();
    var condition =
        result.succeeded()
            ? ConditionValue.ofTrue(Reason.RESTORE_COMPLETED, result.message())
            : failed(result.message());
    report(restore, condition, Optional.of(outcome), Optional.empty(), context);
  }

  /** A pod may have written ACL entries that were revoked since, even if the restore failed. */
  private void requestAclCheck(ZookeeperRestore restore, OwnedPods owned) {
    if (!owned.all().isEmpty()) {
      var spec = restore.getSpec();
      ensembles.reportRestoredSubtree(
          restore, spec.clusterRef(), SubtreeRestoreRules.normalizePath(spec.path()));
    }
  }

  private static Optional<Outcome> findReportedOutcome(ZookeeperRestore restore) {
    var reasons = List.of(Reason.RESTORE_COMPLETED.text(), Reason.RESTORE_FAILED.text());
    var status = restore.getStatus();
    return BackupConditions.findReady(restore)
        .filter(ready -> reasons.contains(ready.reason()))
        .map(ready ->
            new Outcome(
                SubtreeResult.of(
                    ready.reason().equals(reasons.getFirst()), String.valueOf(ready.message())),
                status.pod(),
                status.backup()));
  }

  private static Optional<Outcome> readOutcome(ZookeeperRestore restore, OwnedPods owned) {
    return owned.all().stream()
        .flatMap(pod ->
            readResult(pod)
                .map(result ->
                    new Outcome(result, OwnedPods.name(pod), backupName(restore).orElse(null)))
                .stream())
        .findFirst();
  }

  /** Deletes a pod that is still waiting, because it would start as soon as it can. */
  private Optional<Outcome> expire(ZookeeperRestore restore, Run run, OwnedPods owned) {
    if (!SubtreeRestoreRules.writesZnodes(restore.getSpec())
        || isRunning(owned)
        || owned.now().isBefore(RequestExpiry.after(run.activeAt()))) {
      return Optional.empty();
    }
    pods.apply(owned, Goal.oneAttempt(_ -> false));
    var cause =
        BackupConditions.findReady(restore)
            .map(Condition::message)
            .orElse("no operator was running");
    return Optional.of(new Outcome(SubtreeResult.expired(cause), null, null));
  }

  private static ConditionValue failed(String message) {
    return ConditionValue.ofFalse(Reason.RESTORE_FAILED, message);
  }

  private static ConditionValue running(String message) {
    return ConditionValue.ofFalse(Reason.RESTORE_RUNNING, message);
  }

  private static Optional<SubtreeResult> readResult(Pod pod) {
    return JobPodStatus.result(pod, SubtreeResult.class).filter(result -> result.message() != null);
  }

  /**
   * Compares the target time with the creation time, so that a time in the future never becomes
   * valid by waiting.
   */
  private Optional<ConditionValue> validate(ZookeeperRestore restore) {
    var spec = restore.getSpec();
    return validator
        .validate(spec.unreadable(), spec.storage())
        .or(() ->
            SubtreeRestoreRules.checkPath(
                    "spec.path", spec.path(), spec.mode() != RestoreMode.REPORT)
                .or(() ->
                    SubtreeRestoreRules.checkTime(
                        "spec.until", spec.until(), OwnedPods.creationTime(restore).plusSeconds(1)))
                .map(violation -> ConditionValue.invalidSpec(violation.message())))
        .or(() -> ensembles.findAccessDenial(restore, spec.clusterRef()));
  }

  private Optional<ConditionValue> checkPods(OwnedPods owned) {
    if (!pods.apply(owned, Goal.oneAttempt(_ -> true)).needsNewPod()) {
      return Optional.of(
          running(pods.describeProgress(owned.unfinished().getFirst(), clock.instant())));
    }
    return owned.all().size() < MAX_PODS
        ? Optional.empty()
        : Optional.of(
            failed(
                "%d pods ended without a result, so the subtree may be incomplete; for the cause, run %s"
                    .formatted(
                        owned.all().size(), OwnedPods.describeCommand(owned.all().getLast()))));
  }

  /** Returns empty if a different installation of the operator manages the ensemble. */
  private Optional<ConditionValue> start(ZookeeperRestore restore, Run run, OwnedPods owned) {
    return switch (ensembles.find(restore, restore.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble cached) ->
          findBlocker(restore, cached)
              .or(() -> Optional.of(createPod(restore, run, cached, owned)));
      case EnsembleLookup.Result.Unavailable cause -> Optional.of(cause.condition());
      case EnsembleLookup.Result.OtherInstallation _ -> Optional.empty();
    };
  }

  private Optional<ConditionValue> findBlocker(ZookeeperRestore restore, CachedEnsemble cached) {
    if (cached.syncedMembers().isEmpty() || cached.topology().data().restoring()) {
      return BackupConditions.waitFor(
          "the restore starts when the ensemble has a quorum and no restore of all its data is running");
    }
    return BackupPodLauncher.findImageBlocker(pods.image())
        .or(() -> backupName(restore).flatMap(name -> awaitBackup(restore, name)));
  }

  /**
   * The name contains the UID, so that the backup of an earlier resource with the same name does
   * not count.
   */
  private static Optional<String> backupName(ZookeeperRestore restore) {
    var spec = restore.getSpec();
    return spec.mode() == RestoreMode.REPLACE && !Boolean.TRUE.equals(spec.dryRun())
        ? Optional.of(
            OwnedPods.name(restore)
                + "-"
                + restore.getMetadata().getUid().substring(0, UID_SUFFIX_LENGTH))
        : Optional.empty();
  }

  /** The backup has no owner, because it must outlive the ZookeeperRestore. */
  private Optional<ConditionValue> awaitBackup(ZookeeperRestore restore, String name) {
    var spec = restore.getSpec();
    var namespace = restore.getMetadata().getNamespace();
    var id = new ResourceID(name, namespace);
    var existing =
        backups.get().filter(backup -> ResourceID.fromResource(backup).equals(id)).findFirst();
    if (existing.isEmpty()) {
      var backup = new ZookeeperBackup();
      backup.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
      backup.setSpec(new ZookeeperBackupSpec(spec.clusterRef(), spec.storage(), null, null));
      runs.create(backup, restore);
    }
    return switch (existing.map(BackupPhase::of).orElse(BackupPhase.UNFINISHED)) {
      case COMPLETED -> Optional.empty();
      case UNFINISHED ->
          Optional.of(
              running(
                  "waiting for ZookeeperBackup %s, which saves the current data".formatted(name)));
      case FAILED ->
          Optional.of(
              failed(
                  "no znode was changed, because the backup of the current data failed; for the cause, run "
                      + ShellLine.format("kubectl describe zkbackup %s -n %s", name, namespace)));
    };
  }

  private ConditionValue createPod(
      ZookeeperRestore restore, Run run, CachedEnsemble cached, OwnedPods owned) {
    var spec = restore.getSpec();
    var names = cached.ensemble().names();
    var request =
        new SubtreeTask.Request(
            SubtreeRestoreRules.normalizePath(spec.path()),
            Timestamps.parse(spec.until()).orElseThrow(),
            spec.mode() == RestoreMode.REPLACE,
            Boolean.TRUE.equals(spec.dryRun()),
            spec.mode() == RestoreMode.REPORT);
    var name = owned.nextFreeName(OwnedPods.name(restore) + "-subtree");
    var pod =
        SubtreeRestorePod.of(
            BackupPodLauncher.metadata(restore, name, names.cluster()),
            cached.ensemble(),
            cached.topology(),
            new SubtreeRestorePod.Parameters(
                request,
                BackupStorageRules.toBackupStorage(spec.storage(), names.qualifiedName()),
                cached.acceptsTlsClients(),
                Optional.of(RequestExpiry.after(run.activeAt()))
                    .filter(_ -> SubtreeRestoreRules.writesZnodes(spec))),
            pods.image().get());
    return pods.launch(pod, owned.now()).orElse(running("created pod " + name));
  }

  private void report(
      ZookeeperRestore restore,
      ConditionValue condition,
      Optional<Outcome> outcome,
      Optional<Instant> dataTime,
      Context<ZookeeperRestore> context) {
    var previous = restore.getStatus() == null ? null : restore.getStatus().conditions();
    long generation = restore.getMetadata().getGeneration();
    var result = outcome.map(Outcome::result).filter(SubtreeResult::succeeded);
    var status =
        new ZookeeperRestoreStatus(
            generation,
            outcome.map(Outcome::pod).orElse(null),
            outcome.map(Outcome::backup).orElse(null),
            result.map(SubtreeResult::created).orElse(null),
            result.map(SubtreeResult::deleted).orElse(null),
            result.map(SubtreeResult::conflicts).orElse(null),
            result.map(SubtreeResult::conflictPaths).orElse(null),
            dataTime
                .or(() -> result.map(SubtreeResult::dataTime))
                .map(Instant::toString)
                .orElse(null),
            BackupConditions.ofBackup(
                new StatusConditions(previous, generation, clock.instant()), condition),
            result.map(SubtreeResult::lastZxid).orElse(null));
    statusReporter.updateStatus(restore, new ZookeeperRestore(), status, context);
    statusReporter.publishEventIfChanged(restore, previous, condition);
  }

  @Override
  public List<EventSource<?, ZookeeperRestore>> prepareEventSources(
      EventSourceContext<ZookeeperRestore> context) {
    return List.of(OwnedPods.eventSource(context));
  }
}
