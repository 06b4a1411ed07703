package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.controller.JobPodPlan.Goal;
import dev.quorate.backup.controller.pod.StorageCheckPod;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds evidence that the storage of a schedule works, and runs a check pod while there is none.
 *
 * @param backups supplies all ZookeeperBackup resources
 */
record StorageChecker(
    BackupPodLauncher pods,
    BackupEnsembleLookup ensembles,
    Supplier<Stream<ZookeeperBackup>> backups) {
  private static final String NAME_SUFFIX = "-storage-check";

  /**
   * What is known about a storage.
   *
   * @param checked the fingerprint of the last storage that has worked; null if there is none
   * @param problem why the current storage is not known to work
   */
  record State(String checked, Optional<ConditionValue> problem) {}

  static boolean isCheckPod(Pod pod) {
    return !checkedStorage(pod).isEmpty();
  }

  /** Deletes the check pods, and keeps the evidence. */
  State stop(ZookeeperBackupSchedule schedule, OwnedPods checks, Optional<ConditionValue> problem) {
    pods.deleteAll(checks);
    return new State(ScheduleStorage.recordedFingerprint(schedule), problem);
  }

  /**
   * Starts, replaces or deletes the check pod.
   *
   * @param isBackupDue whether a backup is due or running, which needs the room and the volume of
   *     the check pod, and gives the same evidence
   */
  State reconcile(ScheduleStorage storage, OwnedPods checks, boolean isBackupDue) {
    var schedule = storage.schedule();
    var pvcProblem = storage.findDeletion().or(storage::findMissingPvc);
    if (pvcProblem.isPresent()) {
      return stop(schedule, checks, pvcProblem);
    }
    var works = new State(storage.fingerprint(), Optional.empty());
    if (storage.isKnownToWork(backups.get())) {
      pods.deleteAll(checks);
      return works;
    }
    // The pod is the only record until the status has one.
    if (checks.all().stream().anyMatch(pod -> hasPassed(pod, storage))) {
      pods.apply(checks, Goal.oneAttempt(_ -> false));
      return works;
    }
    if (isBackupDue) {
      return stop(schedule, checks, checking("the backup that is due checks the storage"));
    }
    return switch (ensembles.find(schedule, schedule.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble cached) -> check(storage, cached, checks);
      case EnsembleLookup.Result.Unavailable cause ->
          stop(schedule, checks, Optional.of(cause.condition()));
      case EnsembleLookup.Result.OtherInstallation _ ->
          stop(schedule, checks, checking("a different installation manages the ensemble"));
    };
  }

  private static boolean hasPassed(Pod pod, ScheduleStorage storage) {
    return checkedStorage(pod).equals(storage.fingerprint()) && JobPodStatus.hasSucceeded(pod);
  }

  private State check(ScheduleStorage storage, CachedEnsemble cached, OwnedPods checks) {
    var schedule = storage.schedule();
    // The member that restores a backup may need the volume on a different node.
    var blocker =
        cached.topology().data().restoring()
            ? BackupConditions.waitFor("the storage is checked after the restore of the ensemble")
            : BackupPodLauncher.findImageBlocker(pods.image());
    if (blocker.isPresent()) {
      return stop(schedule, checks, blocker);
    }
    var desired = buildPod(storage, cached, checks);
    var plan = pods.apply(checks, Goal.running(1, pod -> matchesDesired(pod, desired)));
    var problem =
        plan.toKeep().stream()
            .findFirst()
            .flatMap(pod -> describe(pod, checks))
            .or(() -> plan.needsNewPod() ? pods.launch(desired, checks.now()) : Optional.empty())
            .or(() -> checking("a pod checks that it can list, write and read in the storage"));
    return new State(ScheduleStorage.recordedFingerprint(schedule), problem);
  }

  private static boolean matchesDesired(Pod pod, Pod desired) {
    return OwnedPods.hasSameRevision(pod, desired)
        && checkedStorage(pod).equals(checkedStorage(desired));
  }

  private static String checkedStorage(Pod pod) {
    return OwnedObjectMetadata.annotation(pod, Labels.CHECKED_STORAGE);
  }

  /** Returns empty while the first attempt runs. */
  private Optional<ConditionValue> describe(Pod pod, OwnedPods checks) {
    var failure = JobPodStatus.lastFailure(pod);
    if (failure.isPresent()) {
      return unavailable(
          "the storage check has failed, and pod %s keeps retrying: %s"
              .formatted(OwnedPods.name(pod), failure.get()));
    }
    if (JobPodStatus.isRunning(pod)) {
      return Optional.empty();
    }
    var progress = pods.describeProgress(pod, checks.now());
    return checks.isLate(pod)
        ? unavailable("the storage check cannot start: " + progress)
        : checking("the storage check is starting: " + progress);
  }

  private static Optional<ConditionValue> checking(String message) {
    return Optional.of(ConditionValue.ofFalse(Reason.CHECKING_STORAGE, message));
  }

  private static Optional<ConditionValue> unavailable(String message) {
    return Optional.of(ConditionValue.ofFalse(Reason.STORAGE_UNAVAILABLE, message));
  }

  private Pod buildPod(ScheduleStorage storage, CachedEnsemble cached, OwnedPods checks) {
    var schedule = storage.schedule();
    var names = cached.ensemble().names();
    var name = checks.nextFreeName(OwnedPods.name(schedule) + NAME_SUFFIX);
    return StorageCheckPod.of(
        BackupPodLauncher.metadata(schedule, name, names.cluster())
            .edit()
            .addToAnnotations(Labels.CHECKED_STORAGE, storage.fingerprint())
            .build(),
        cached.ensemble(),
        BackupStorageRules.toBackupStorage(schedule.getSpec().storage(), names.qualifiedName()),
        pods.image().get());
  }
}
