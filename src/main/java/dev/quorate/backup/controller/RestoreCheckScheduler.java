package dev.quorate.backup.controller;

import dev.quorate.api.RestoreCheckSpec;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreStatus;
import dev.quorate.backup.controller.JobPodPlan.Goal;
import dev.quorate.backup.controller.pod.RestoreCheckPod;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.EmptyRecord;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.runtime.metrics.BackupMeters;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs the recurring pod of a ZookeeperRestore with {@code mode: Check}, and evaluates the age of
 * the data that it restored.
 */
record RestoreCheckScheduler(
    BackupPodLauncher pods,
    EnsembleLookup ensembles,
    BooleanSupplier assignsUids,
    BackupMeters meters) {
  private static final int DEFAULT_INTERVAL_MINUTES = 60;
  private static final int DEFAULT_MEMORY_MEBIBYTES = 1024;
  private static final int AGE_TOLERANCE_MINUTES = 5;

  /** Allows for a new node and an image pull. */
  private static final int START_TIMEOUT_MINUTES = 5;

  /** A new pod gets the current image of the operator, and may get a different node. */
  private static final int REPLACE_WAITING_POD_MINUTES = 15;

  private static final int MIN_RUN_TIMEOUT_MINUTES = 30;

  /**
   * The state of a check.
   *
   * @param dataTime the time of the newest data that any check has restored
   */
  record State(ConditionValue condition, Optional<Instant> dataTime) {}

  /**
   * Starts a pod if one is due, and records the metrics.
   *
   * @param violation why the spec is invalid; such a check also counts as failed
   */
  State reconcile(ZookeeperRestore restore, OwnedPods owned, Optional<ConditionValue> violation) {
    var check =
        Objects.requireNonNullElse(
            restore.getSpec().check(), EmptyRecord.of(RestoreCheckSpec.class));
    int interval = Objects.requireNonNullElse(check.intervalMinutes(), DEFAULT_INTERVAL_MINUTES);

    var present = owned.all().stream().filter(pod -> !pod.isMarkedForDeletion()).toList();
    var lastFinished = present.reversed().stream().filter(OwnedPods::hasFinished).findFirst();
    var result = lastFinished.map(RestoreCheckScheduler::readResult);
    long maxAge = maxAgeMinutes(check, interval, result);
    var dataTime =
        result
            .map(RestoreCheckResult::dataTime)
            .or(() ->
                Optional.ofNullable(restore.getStatus())
                    .map(ZookeeperRestoreStatus::dataTime)
                    .flatMap(Timestamps::parse));
    // The newest finished pod stays, because it has the result and the time of the last check.
    var goal =
        new Goal(
            1,
            pod ->
                !hasTimedOut(pod, interval, maxAge, owned.now())
                    && (violation.isPresent() || !isWaitingAndOutdated(pod, restore, check, owned)),
            pod -> lastFinished.equals(Optional.of(pod)));
    boolean isDue =
        pods.apply(owned, goal).needsNewPod()
            && present.stream().allMatch(pod -> isOlderThan(interval, pod, owned.now()));
    var stuck =
        owned.unfinished().stream()
            .filter(present::contains)
            .findFirst()
            .flatMap(pod -> checkProgress(pod, interval, owned.now()));
    var failure =
        violation
            .or(() -> isDue ? createPod(restore, check, owned) : Optional.empty())
            .or(() -> stuck);
    if (failure.isPresent()) {
      // An earlier result must not make the check pass again.
      pods.deleteAll(owned.filter(goal.isResultNeeded()));
    }
    var since = dataTime.orElseGet(() -> OwnedPods.creationTime(restore));
    // Only a result shows how old the data may be by default.
    boolean isTooOld =
        (result.isPresent() || check.maxAgeMinutes() != null)
            && since.plus(Duration.ofMinutes(maxAge)).isBefore(owned.now());
    var condition =
        failure
            .or(() -> result.map(last -> evaluate(last, isTooOld, maxAge)))
            .or(() -> findPreviousFailure(restore))
            .orElseGet(() ->
                ConditionValue.ofFalse(
                    Reason.RESTORE_RUNNING,
                    owned.unfinished().stream()
                        .findFirst()
                        .map(pod -> pods.describeProgress(pod, owned.now()))
                        .orElse("the first check is starting")));
    boolean isFailing =
        isTooOld || (!condition.isTrue() && condition.reason() != Reason.RESTORE_RUNNING);
    meters.recordCheck(
        restore.getMetadata().getNamespace(),
        OwnedPods.name(restore),
        new BackupMeters.CheckValues(
            EnsembleLookup.nameOf(restore.getSpec().clusterRef()), dataTime, isFailing));
    return new State(condition, dataTime);
  }

  /** Without a log archive, the data gets older until the next backup. */
  private static long maxAgeMinutes(
      RestoreCheckSpec check, int interval, Optional<RestoreCheckResult> result) {
    return check.maxAgeMinutes() != null
        ? check.maxAgeMinutes()
        : 2L * interval
            + AGE_TOLERANCE_MINUTES
            + result.map(RestoreCheckResult::backupIntervalMinutes).orElse(0L);
  }

  /** A pod may predate the ensemble or a correction of its placement, and then find no node. */
  private boolean isWaitingAndOutdated(
      Pod pod, ZookeeperRestore restore, RestoreCheckSpec check, OwnedPods owned) {
    return !JobPodStatus.isRunning(pod)
        && pods.image().get().isKnown()
        && !OwnedPods.hasSameRevision(pod, buildPod(restore, check, owned));
  }

  private static boolean isOlderThan(long minutes, Pod pod, Instant now) {
    return OwnedPods.creationTime(pod).plus(Duration.ofMinutes(minutes)).isBefore(now);
  }

  /** A slow pod keeps running as long as its result could still be recent enough. */
  private static boolean hasTimedOut(Pod pod, int interval, long maxAge, Instant now) {
    long limit =
        JobPodStatus.isRunning(pod)
            ? Math.max(maxAge, runTimeoutMinutes(interval))
            : REPLACE_WAITING_POD_MINUTES;
    return isOlderThan(limit, pod, now);
  }

  private static int runTimeoutMinutes(int interval) {
    return Math.max(interval, MIN_RUN_TIMEOUT_MINUTES);
  }

  /** Returns a failure if the pod does not start or does not finish in time. */
  private Optional<ConditionValue> checkProgress(Pod pod, int interval, Instant now) {
    boolean isRunning = JobPodStatus.isRunning(pod);
    int timeout = isRunning ? runTimeoutMinutes(interval) : START_TIMEOUT_MINUTES;
    if (!isOlderThan(timeout, pod, now)) {
      return Optional.empty();
    }
    var message =
        isRunning
            ? "pod %s has not finished within %d minutes; for the cause, run %s"
                .formatted(OwnedPods.name(pod), timeout, OwnedPods.logsCommand(pod))
            : "the check has not started within %d minutes: %s"
                .formatted(timeout, pods.describeProgress(pod, now));
    return Optional.of(ConditionValue.ofFalse(Reason.DATA_NOT_RESTORABLE, message));
  }

  /** Only the result of a pod ends a failure, not the start of a new pod. */
  private static Optional<ConditionValue> findPreviousFailure(ZookeeperRestore restore) {
    return BackupConditions.findReady(restore)
        .filter(Conditions::isFalse)
        .filter(ready -> !Reason.RESTORE_RUNNING.text().equals(ready.reason()))
        .map(ready ->
            ConditionValue.ofFalse(
                Reason.DATA_NOT_RESTORABLE,
                Reason.DATA_NOT_RESTORABLE.text().equals(ready.reason())
                    ? ready.message()
                    : "a new check is running; the previous one could not start: "
                        + ready.message()));
  }

  private static ConditionValue evaluate(RestoreCheckResult result, boolean isTooOld, long maxAge) {
    if (result.dataTime() == null) {
      return ConditionValue.ofFalse(Reason.DATA_NOT_RESTORABLE, result.message());
    }
    if (result.hasDamagedFiles() && !isTooOld) {
      return ConditionValue.ofFalse(
          Reason.DATA_NOT_RESTORABLE,
          "the newest data can be restored, but the storage has damaged files; replace them with copies, or delete them together with their manifests: "
              + result.message());
    }
    return isTooOld
        ? ConditionValue.ofFalse(
            Reason.DATA_NOT_RESTORABLE,
            "the newest restorable data is from %s, more than %d minutes ago; check the backup schedule of the source and the replication of the bucket; if backups are less frequent, recreate this resource with a higher spec.check.maxAgeMinutes"
                .formatted(result.dataTime(), maxAge))
        : ConditionValue.ofTrue(Reason.DATA_RESTORABLE, result.message());
  }

  private static RestoreCheckResult readResult(Pod pod) {
    return JobPodStatus.result(pod, RestoreCheckResult.class)
        .map(result ->
            new RestoreCheckResult(
                result.dataTime(),
                String.valueOf(result.message()),
                result.hasDamagedFiles(),
                result.backupIntervalMinutes()))
        .orElseGet(() -> new RestoreCheckResult(null, describeCrash(pod)));
  }

  private static String describeCrash(Pod pod) {
    var termination = JobPodStatus.termination(pod).orElseThrow();
    var status = pod.getStatus();
    return status.getReason() != null && status.getReason().equals(termination.getReason())
        ? "pod %s failed: %s, %s"
            .formatted(OwnedPods.name(pod), status.getReason(), status.getMessage())
        : "pod %s exited with code %d (%s); read its log, and raise spec.check.memoryMebibytes if it ran out of memory"
            .formatted(OwnedPods.name(pod), termination.getExitCode(), termination.getReason());
  }

  /** Returns why the pod cannot be created. */
  private Optional<ConditionValue> createPod(
      ZookeeperRestore restore, RestoreCheckSpec check, OwnedPods owned) {
    return BackupPodLauncher.findImageBlocker(pods.image())
        .or(() -> pods.launch(buildPod(restore, check, owned), owned.now()));
  }

  private Pod buildPod(ZookeeperRestore restore, RestoreCheckSpec check, OwnedPods owned) {
    var source = EnsembleLookup.clusterId(restore, restore.getSpec().clusterRef());
    var parameters =
        new RestoreCheckPod.Parameters(
            BackupStorageRules.toBackupStorage(
                restore.getSpec().storage(), EnsembleLookup.format(source)),
            check.backup() == null ? null : check.backup().strip(),
            Objects.requireNonNullElse(check.memoryMebibytes(), DEFAULT_MEMORY_MEBIBYTES),
            check.serviceAccountName(),
            assignsUids.getAsBoolean());
    var name = owned.nextFreeName(OwnedPods.name(restore) + "-check");
    var metadata = BackupPodLauncher.metadata(restore, name, source.getName());
    var image = pods.image().get();
    return ensembles
        .findCached(restore, restore.getSpec().clusterRef())
        .map(cached -> RestoreCheckPod.of(metadata, cached.ensemble(), parameters, image))
        .orElseGet(() -> RestoreCheckPod.of(metadata, parameters, image));
  }
}
