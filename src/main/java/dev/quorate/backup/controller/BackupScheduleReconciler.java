package dev.quorate.backup.controller;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.api.ZookeeperBackupSpec;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.metrics.BackupMeters;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.runtime.write.ApiRejection;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reconciles ZookeeperBackupSchedule resources. Creates a ZookeeperBackup at the start and at each
 * scheduled time, checks a new storage, runs the pods that archive the transaction log, and reports
 * when backups are overdue.
 *
 * @param backups supplies all ZookeeperBackup resources
 */
@ControllerConfiguration(name = "zookeeperbackupschedule", fieldManager = Labels.MANAGER)
record BackupScheduleReconciler(
    BackupSpecValidator validator,
    LogArchivePods logArchivePods,
    StorageChecker storageChecker,
    LogUploadRequester uploads,
    Function<Pod, List<String>> logReader,
    Supplier<Stream<ZookeeperBackup>> backups,
    BackupMeters meters,
    StatusReporter statusReporter,
    InstantSource clock)
    implements Reconciler<ZookeeperBackupSchedule> {
  /** No event announces a gap in the archive, or the deletion of the PVC. */
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

  @Override
  public UpdateControl<ZookeeperBackupSchedule> reconcile(
      ZookeeperBackupSchedule schedule, Context<ZookeeperBackupSchedule> context) {
    if (schedule.isMarkedForDeletion() || schedule.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    var spec = schedule.getSpec();
    var logPods = logPods(schedule, context);
    var denial = logArchivePods.ensembles().findAccessDenial(schedule, spec.clusterRef());
    if (denial.isPresent()) {
      logArchivePods.deleteAll(logPods);
      return reject(schedule, denial.get(), Optional.empty(), context);
    }
    if (logArchivePods.ensembles().find(schedule, spec.clusterRef())
        instanceof EnsembleLookup.Result.OtherInstallation) {
      return requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    }
    var storageViolation = validator.validate(spec.unreadable(), spec.storage());
    var archiveBlocker = storageViolation.or(() -> logArchivePods.reconcile(schedule, logPods));
    var archiveStatus = findArchiveStatus(schedule, logPods, archiveBlocker);
    var violation = storageViolation.or(() -> CronSpecParser.validate(spec));
    if (violation.isPresent()) {
      return reject(schedule, violation.get(), archiveStatus, context);
    }
    deleteOutdatedAttempts(schedule);
    var storage = ScheduleStorage.read(schedule, logArchivePods.writer().client());
    return logArchivePods
        .findSuspensionReason(schedule)
        .map(reason -> suspend(storage, reason, context))
        .orElseGet(() -> run(storage, archiveStatus, archiveBlocker, context));
  }

  private OwnedPods logPods(
      ZookeeperBackupSchedule schedule, Context<ZookeeperBackupSchedule> context) {
    return OwnedPods.of(schedule, context.getSecondaryResources(Pod.class), clock.instant())
        .filter(pod -> !StorageChecker.isCheckPod(pod));
  }

  private OwnedPods checkPods(
      ZookeeperBackupSchedule schedule, Context<ZookeeperBackupSchedule> context) {
    return OwnedPods.of(schedule, context.getSecondaryResources(Pod.class), clock.instant())
        .filter(StorageChecker::isCheckPod);
  }

  private UpdateControl<ZookeeperBackupSchedule> suspend(
      ScheduleStorage storage, String reason, Context<ZookeeperBackupSchedule> context) {
    var schedule = storage.schedule();
    meters.remove(schedule.getMetadata().getNamespace(), schedule.getMetadata().getName());
    var check = storageChecker.stop(schedule, checkPods(schedule, context), storage.findDeletion());
    var state = ScheduledBackups.of(schedule, backupsOf(schedule));
    var condition = check.problem().orElse(ConditionValue.ofTrue(Reason.BACKUPS_SUSPENDED, reason));
    report(schedule, new ScheduleHealth(state, Optional.empty(), check), condition, context);
    return requeueAfter(
        storage.pvc().isPresent() ? POLL_INTERVAL : ResourceRequeueDelays.STEADY_STATE);
  }

  private UpdateControl<ZookeeperBackupSchedule> run(
      ScheduleStorage storage,
      Optional<LogArchiveStatus> archiveStatus,
      Optional<ConditionValue> archiveBlocker,
      Context<ZookeeperBackupSchedule> context) {
    var now = clock.instant();
    var schedule = storage.schedule();
    var state = ScheduledBackups.of(schedule, backupsOf(schedule));
    var check = storageChecker.reconcile(storage, checkPods(schedule, context), state.isBusy(now));
    var health = new ScheduleHealth(state, archiveStatus, check);
    recordMetrics(schedule, state.isOverdue(now), archiveStatus);
    boolean isFirstPending = ScheduledBackups.isFirstPending(schedule, state.backups());
    // The check notices a corrected storage immediately, but a failed backup only after a delay.
    var nextName =
        isFirstPending && check.problem().isEmpty()
            ? state.immediateBackupName(now)
            : state.nextBackupName(now);
    // For a deleted ensemble, only the archive's blocker warns about writes that are not stored.
    var blocker =
        storage
            .findDeletion()
            .or(() -> archiveBlocker.filter(cause -> cause.reason() == Reason.CLUSTER_MISSING))
            .or(() -> logArchivePods.findBackupBlocker(schedule))
            .or(() -> nextName.flatMap(name -> createBackup(name, schedule)))
            .or(() -> archiveBlocker);
    var condition = blocker.orElseGet(() -> readyCondition(health, now));
    report(schedule, health, condition, context);
    boolean isRestoreWaiting =
        logArchivePods.isArchivingEnabled(schedule) && uploads.requestIfNeeded(schedule, now);
    boolean isWaiting =
        isRestoreWaiting
            || isFirstPending
            || blocker.or(check::problem).isPresent()
            || logPods(schedule, context).active().stream().anyMatch(Pod::isMarkedForDeletion);
    return requeueAfter(
        isWaiting
            ? ResourceRequeueDelays.WHILE_WAITING
            : health.requeueDelay(storage.pvc().isPresent(), now));
  }

  /**
   * A backup cannot be edited, so one that waits for a wrong PVC, Secret or ServiceAccount would
   * block the corrected schedule. This runs once for each edit, because an admission webhook can
   * make every backup differ from its schedule.
   */
  private void deleteOutdatedAttempts(ZookeeperBackupSchedule schedule) {
    var status = schedule.getStatus();
    if (status != null
        && !schedule.getMetadata().getGeneration().equals(status.observedGeneration())) {
      backupsOf(schedule).stream()
          .filter(backup -> !BackupPhase.of(backup).isFinished() && backup.getSpec() != null)
          .filter(
              backup -> !Objects.equals(backup.getSpec().storage(), schedule.getSpec().storage()))
          .forEach(logArchivePods.writer()::delete);
    }
  }

  /** An invalid schedule takes no backups, so it counts as overdue unless it is suspended. */
  private UpdateControl<ZookeeperBackupSchedule> reject(
      ZookeeperBackupSchedule schedule,
      ConditionValue cause,
      Optional<LogArchiveStatus> archiveStatus,
      Context<ZookeeperBackupSchedule> context) {
    if (logArchivePods.findSuspensionReason(schedule).isPresent()) {
      meters.remove(schedule.getMetadata().getNamespace(), schedule.getMetadata().getName());
    } else {
      recordMetrics(schedule, true, archiveStatus);
    }
    var check = storageChecker.stop(schedule, checkPods(schedule, context), Optional.empty());
    report(schedule, new ScheduleHealth(null, archiveStatus, check), cause, context);
    return requeueAfter(ResourceRequeueDelays.STEADY_STATE);
  }

  private Optional<LogArchiveStatus> findArchiveStatus(
      ZookeeperBackupSchedule schedule, OwnedPods ownedPods, Optional<ConditionValue> blocker) {
    return logArchivePods.isArchivingEnabled(schedule)
        ? Optional.of(LogArchiveStatus.of(schedule, ownedPods, blocker))
        : Optional.empty();
  }

  private void recordMetrics(
      ZookeeperBackupSchedule schedule,
      boolean isOverdue,
      Optional<LogArchiveStatus> archiveStatus) {
    meters.record(
        schedule.getMetadata().getNamespace(),
        schedule.getMetadata().getName(),
        new BackupMeters.ScheduleValues(
            EnsembleLookup.nameOf(schedule.getSpec().clusterRef()),
            ScheduledBackups.lastSuccessTime(schedule, backupsOf(schedule)),
            isOverdue,
            archiveStatus.map(LogArchiveStatus::isArchiving),
            archiveStatus.filter(state -> !state.isArchiving()).map(LogArchiveStatus::since)));
  }

  /**
   * The state of a schedule's backups and log archive.
   *
   * @param backups null while the spec is invalid
   * @param archiveStatus empty if the schedule does not archive the transaction log
   */
  private record ScheduleHealth(
      ScheduledBackups backups,
      Optional<LogArchiveStatus> archiveStatus,
      StorageChecker.State storage) {
    Duration requeueDelay(boolean hasPvc, Instant now) {
      return backups.isBusy(now)
          ? ResourceRequeueDelays.WHILE_WAITING
          : Stream.of(
                  backups.cron().nextExecution(now),
                  archiveStatus.flatMap(state -> state.nextCheckTime(now)),
                  Optional.of(now.plus(POLL_INTERVAL))
                      .filter(_ -> hasPvc || archiveStatus.isPresent()))
              .flatMap(Optional::stream)
              .min(Comparator.naturalOrder())
              .map(time -> ResourceRequeueDelays.until(time, now))
              .orElse(ResourceRequeueDelays.STEADY_STATE);
    }
  }

  /**
   * Excludes backups whose namespace has no access to the ensemble. They never finish and would
   * block all later backups.
   */
  private List<ZookeeperBackup> backupsOf(ZookeeperBackupSchedule schedule) {
    var id = Optional.of(ResourceID.fromResource(schedule));
    return backups
        .get()
        .filter(backup -> BackupPodLauncher.scheduleOf(backup).equals(id) && !isDenied(backup))
        .toList();
  }

  private boolean isDenied(ZookeeperBackup backup) {
    var spec = backup.getSpec();
    return spec != null
        && logArchivePods.ensembles().findAccessDenial(backup, spec.clusterRef()).isPresent();
  }

  /**
   * Creates a ZookeeperBackup.
   *
   * @return why the API server rejected it; empty on success
   */
  private Optional<ConditionValue> createBackup(String name, ZookeeperBackupSchedule schedule) {
    var spec = schedule.getSpec();
    var backup = new ZookeeperBackup();
    var metadata =
        new ObjectMetaBuilder()
            .withNamespace(schedule.getMetadata().getNamespace())
            .withName(name)
            .withLabels(Map.of(Labels.SCHEDULE, schedule.getMetadata().getName()))
            .build();
    backup.setMetadata(
        logArchivePods.ensembles().commonMetadata(schedule, spec.clusterRef()).addTo(metadata));
    backup.setSpec(new ZookeeperBackupSpec(spec.clusterRef(), spec.storage(), null, null));
    try {
      logArchivePods.writer().createIfAbsent(backup);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.BACKUP_FAILED,
              "the Kubernetes API rejected the new ZookeeperBackup: " + ApiRejection.message(e)));
    }
  }

  private ConditionValue readyCondition(ScheduleHealth health, Instant now) {
    var state = health.backups();
    var blocked = new BlockedBackups(logArchivePods.writer().client());
    return state
        .findFailure(now)
        .or(() -> state.findUnfinished().flatMap(backup -> blocked.findBlocker(backup, now)))
        .or(health.storage()::problem)
        .or(() ->
            health
                .archiveStatus()
                .filter(archive -> archive.isOverdue(now))
                .map(LogArchiveStatus::notStoredCondition))
        .orElseGet(state::asScheduledCondition);
  }

  private void report(
      ZookeeperBackupSchedule schedule,
      ScheduleHealth health,
      ConditionValue condition,
      Context<ZookeeperBackupSchedule> context) {
    var now = clock.instant();
    var previous = schedule.getStatus() == null ? null : schedule.getStatus().conditions();
    long generation = schedule.getMetadata().getGeneration();
    var builder = new StatusConditions(previous, generation, now);
    var restorable = findRestorableTimes(schedule, health.archiveStatus(), context);
    var conditions = new ArrayList<>(BackupConditions.ofSchedule(builder, condition));
    health.archiveStatus().ifPresent(archive -> conditions.add(archive.toCondition(generation)));
    restorable
        .condition()
        .ifPresent(
            value -> conditions.add(builder.toCondition(RestorableTimes.CONDITION_TYPE, value)));
    var state = Optional.ofNullable(health.backups());
    var latestSuccessful = state.flatMap(ScheduledBackups::latestSuccessful);
    var next =
        state
            .filter(_ -> logArchivePods.findSuspensionReason(schedule).isEmpty())
            .flatMap(s -> s.cron().nextExecution(now));
    var status =
        new ZookeeperBackupScheduleStatus(
            generation,
            latestSuccessful.map(OwnedPods::name).orElse(null),
            latestSuccessful.map(ScheduledBackups::takenAt).map(Instant::toString).orElse(null),
            next.map(Instant::toString).orElse(null),
            conditions,
            restorable.ranges(),
            health.storage().checked(),
            ScheduledBackups.isFirstPending(schedule, backupsOf(schedule)) ? true : null);
    var newGap = restorable.findNewGap(schedule);
    statusReporter.updateStatus(schedule, new ZookeeperBackupSchedule(), status, context);
    statusReporter.publishEventIfChanged(schedule, previous, condition);
    statusReporter.events().publish(schedule, newGap.stream().toList());
  }

  private RestorableTimes findRestorableTimes(
      ZookeeperBackupSchedule schedule,
      Optional<LogArchiveStatus> archiveStatus,
      Context<ZookeeperBackupSchedule> context) {
    var now = clock.instant();
    if (archiveStatus.filter(LogArchiveStatus::isArchiving).isEmpty()) {
      var stopped = archiveStatus.map(LogArchiveStatus::since).orElse(now);
      return RestorableTimes.of(schedule, Optional.empty(), Optional.of(stopped));
    }
    var report =
        logPods(schedule, context).active().stream()
            .filter(OwnedPods::isReady)
            .flatMap(pod -> logReader.apply(pod).stream())
            .flatMap(line -> ArchiveCoverage.parse(line).stream())
            .max(Comparator.comparing(ArchiveCoverage::checked));
    return RestorableTimes.of(schedule, report, Optional.empty());
  }

  @Override
  public List<EventSource<?, ZookeeperBackupSchedule>> prepareEventSources(
      EventSourceContext<ZookeeperBackupSchedule> context) {
    return List.of(OwnedPods.eventSource(context));
  }
}
