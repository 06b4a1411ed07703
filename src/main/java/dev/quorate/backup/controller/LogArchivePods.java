package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.controller.JobPodPlan.Goal;
import dev.quorate.backup.controller.pod.BackupPod;
import dev.quorate.backup.task.ArchiveBacklog;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates and replaces the pods that archive the transaction log for a ZookeeperBackupSchedule with
 * {@code continuous: true}. Also determines whether a schedule is suspended or blocked.
 */
record LogArchivePods(
    BackupPodLauncher launcher,
    BackupEnsembleLookup ensembles,
    Function<Pod, List<String>> logReader) {
  private static final String NAME_SUFFIX = "-log";

  ObjectWriter writer() {
    return launcher.writer();
  }

  /** Returns why the schedule cannot take any backup, whether or not one is due. */
  Optional<ConditionValue> findBackupBlocker(ZookeeperBackupSchedule schedule) {
    return BackupPodLauncher.findImageBlocker(launcher.image())
        .or(() ->
            ensembles.find(schedule, schedule.getSpec().clusterRef())
                    instanceof EnsembleLookup.Result.NotFound(ConditionValue condition)
                ? Optional.of(condition)
                : Optional.empty());
  }

  /** Returns why the schedule is deliberately suspended; empty if it is active. */
  Optional<String> findSuspensionReason(ZookeeperBackupSchedule schedule) {
    if (Boolean.TRUE.equals(schedule.getSpec().suspend())) {
      return Optional.of("spec.suspend is true");
    }
    return ensembles.isStopped(schedule, schedule.getSpec().clusterRef())
        ? Optional.of("the ensemble is stopped")
        : Optional.empty();
  }

  boolean isArchivingEnabled(ZookeeperBackupSchedule schedule) {
    return Boolean.TRUE.equals(schedule.getSpec().continuous())
        && findSuspensionReason(schedule).isEmpty();
  }

  /**
   * Creates a missing pod and deletes outdated ones. A new pod continues where the archived log
   * ends.
   *
   * @return why no pod can be created, or which pod may have writes that are not stored
   */
  Optional<ConditionValue> reconcile(ZookeeperBackupSchedule schedule, OwnedPods ownedPods) {
    if (!isArchivingEnabled(schedule)) {
      if (!awaitsLastWrites(schedule)) {
        deleteAll(ownedPods);
      }
      return Optional.empty();
    }
    var dataBlocker = ensembles.findDataBlocker(schedule, schedule.getSpec().clusterRef());
    if (dataBlocker.isPresent()) {
      // A running pod would take a new base backup from this leader.
      if (ensembles.dataVerdict(schedule, schedule.getSpec().clusterRef())
          == Verdict.LEADER_DIVERGED) {
        deleteAll(ownedPods);
      }
      return dataBlocker;
    }
    return switch (ensembles.find(schedule, schedule.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble cached) ->
          reconcile(schedule, cached, ownedPods);
      case EnsembleLookup.Result.NotFound(ConditionValue condition) ->
          Optional.of(
              stopWithoutMembers(schedule, ownedPods)
                  .map(warning -> condition.withMessage(condition.message() + "; " + warning))
                  .orElse(condition));
      case EnsembleLookup.Result.NotReady(ConditionValue condition)
          when ownedPods.all().isEmpty() ->
          Optional.of(condition);
      // The restore of a recreated ensemble waits for these pods.
      case EnsembleLookup.Result.NotReady _ ->
          stopWithoutMembers(schedule, ownedPods)
              .map(warning -> ConditionValue.ofFalse(Reason.LOG_NOT_STORED, warning));
      default -> Optional.empty();
    };
  }

  /**
   * Deletes the pods of a deleted ensemble once no member can acknowledge a write. A running pod
   * may have the only copy of the last writes, so it stays until it reports that it has stored
   * them.
   *
   * @return a warning about a pod that stays for this reason
   */
  private Optional<String> stopWithoutMembers(
      ZookeeperBackupSchedule schedule, OwnedPods ownedPods) {
    if (ownedPods.all().stream().allMatch(Pod::isMarkedForDeletion) || hasMemberPods(schedule)) {
      return Optional.empty();
    }
    var kept = ownedPods.all().stream().filter(this::mayHaveUnstoredWrites).toList();
    deleteAll(ownedPods.filter(pod -> !kept.contains(pod)));
    return kept.stream().findFirst().map(LogArchivePods::describeUnstoredWrites);
  }

  private boolean mayHaveUnstoredWrites(Pod pod) {
    return !pod.isMarkedForDeletion()
        && JobPodStatus.isRunning(pod)
        && ArchiveBacklog.fromLog(logReader.apply(pod)) != ArchiveBacklog.EMPTY;
  }

  private static String describeUnstoredWrites(Pod pod) {
    return ("pod %s may have the only copy of the deleted ensemble's last writes, and runs until it"
            + " has stored them or you delete it; to check for upload errors, run %s")
        .formatted(OwnedPods.name(pod), OwnedPods.logsCommand(pod));
  }

  /**
   * Returns the pods that still upload for a deleted ensemble of the same name. A pod that can
   * reach the new members is not among them, because it would label their data with the earlier
   * ensemble.
   */
  private List<Pod> selectUploadingForDeletedEnsemble(OwnedPods ownedPods, Pod desired) {
    return ownedPods.active().stream()
        .filter(pod -> !BackupPodLauncher.isForSameEnsemble(pod, desired))
        .filter(pod -> !hasCurrentHostAliases(pod, desired))
        .filter(this::mayHaveUnstoredWrites)
        .toList();
  }

  private boolean hasMemberPods(ZookeeperBackupSchedule schedule) {
    var cluster = EnsembleLookup.clusterId(schedule, schedule.getSpec().clusterRef());
    var members =
        writer()
            .client()
            .pods()
            .inNamespace(cluster.getNamespace().orElseThrow())
            .withLabels(Labels.clusterSelector(cluster.getName()))
            .withLabel(Labels.ROLE)
            .list();
    return !members.getItems().isEmpty();
  }

  /** Members that are being stopped acknowledge writes until their servers have exited. */
  private boolean awaitsLastWrites(ZookeeperBackupSchedule schedule) {
    var spec = schedule.getSpec();
    return Boolean.TRUE.equals(spec.continuous())
        && !Boolean.TRUE.equals(spec.suspend())
        && ensembles.isStopping(schedule, spec.clusterRef());
  }

  void deleteAll(OwnedPods ownedPods) {
    launcher.deleteAll(ownedPods);
  }

  private Optional<ConditionValue> reconcile(
      ZookeeperBackupSchedule schedule, CachedEnsemble cached, OwnedPods ownedPods) {
    var imageBlocker = BackupPodLauncher.findImageBlocker(launcher.image());
    if (imageBlocker.isPresent()) {
      return imageBlocker;
    }
    var desired = buildDesiredPod(schedule, cached, ownedPods);
    if (blocksRestore(cached, desired)) {
      deleteAll(ownedPods);
      return Optional.empty();
    }
    int count = LogArchiveStatus.desiredPodCount(schedule);
    var predecessors = selectPredecessors(ownedPods, desired, count);
    var uploading = selectUploadingForDeletedEnsemble(ownedPods, desired);
    var plan =
        launcher.apply(
            ownedPods.filter(pod -> !predecessors.contains(pod) && !uploading.contains(pod)),
            Goal.running(count, pod -> matchesDesired(pod, desired)));
    Optional<ConditionValue> blocker =
        plan.needsNewPod() ? create(desired, predecessors, ownedPods.now()) : Optional.empty();
    return blocker.or(() ->
        uploading.stream()
            .findFirst()
            .map(
                pod -> ConditionValue.ofFalse(Reason.LOG_NOT_STORED, describeUnstoredWrites(pod))));
  }

  /**
   * Returns outdated pods that keep archiving until their successors do. A busy leader retains only
   * a few seconds of the transactions that a server has missed.
   */
  private static List<Pod> selectPredecessors(OwnedPods ownedPods, Pod desired, int count) {
    var archiving = ownedPods.active().stream().filter(LogArchivePods::isArchiving).toList();
    long successors = archiving.stream().filter(pod -> matchesDesired(pod, desired)).count();
    return archiving.stream()
        .filter(pod -> !matchesDesired(pod, desired))
        .filter(
            pod -> BackupPodLauncher.archiveOf(pod).equals(BackupPodLauncher.archiveOf(desired)))
        .filter(pod -> hasCurrentHostAliases(pod, desired))
        .limit(Math.max(0, count - successors))
        .toList();
  }

  private static boolean isArchiving(Pod pod) {
    return !pod.isMarkedForDeletion() && OwnedPods.isReady(pod);
  }

  /**
   * Creates no pod for a ReadWriteOncePod PVC, because the pod would block the volume that backups
   * need.
   */
  private Optional<ConditionValue> create(Pod desired, List<Pod> predecessors, Instant now) {
    return new BackupPvcPlacement(writer().client())
        .findExclusivePvc(desired)
        .map(name ->
            ConditionValue.ofFalse(
                Reason.LOG_NOT_STORED,
                ("PVC %s is ReadWriteOncePod, so the log archive pod cannot share it with backup"
                        + " pods; use a PVC with ReadWriteOnce or ReadWriteMany")
                    .formatted(name)))
        .or(() -> launcher.launch(desired, predecessors, now));
  }

  /**
   * The member that restores a backup needs the backup volume, which may be attachable to only one
   * node at a time.
   */
  private static boolean blocksRestore(CachedEnsemble cached, Pod desired) {
    return cached.topology().data().restoring()
        && desired.getMetadata().getLabels().containsKey(Labels.BACKUP_CLAIM);
  }

  private Pod buildDesiredPod(
      ZookeeperBackupSchedule schedule, CachedEnsemble cached, OwnedPods ownedPods) {
    var resourceNames = cached.ensemble().names();
    var name = schedule.getMetadata().getName();
    var parameters =
        new BackupPod.Parameters(
            name,
            BackupStorageRules.toBackupStorage(
                schedule.getSpec().storage(), resourceNames.qualifiedName()),
            Optional.of(name),
            Optional.empty(),
            ownedPods.now());
    var pod =
        BackupPod.logArchiver(
            BackupPodLauncher.metadata(
                schedule, ownedPods.nextFreeName(name + NAME_SUFFIX), resourceNames.cluster()),
            cached.ensemble(),
            cached.topology(),
            parameters,
            launcher.image().get());
    return LogArchiveStatus.desiredPodCount(schedule) > 1 ? BackupPod.withAntiAffinity(pod) : pod;
  }

  /**
   * Returns whether a pod has the desired revision and the current member addresses. The pod learns
   * membership changes automatically.
   */
  static boolean matchesDesired(Pod actual, Pod desired) {
    return OwnedPods.hasSameRevision(actual, desired) && hasCurrentHostAliases(actual, desired);
  }

  private static boolean hasCurrentHostAliases(Pod actual, Pod desired) {
    var hosts = hostAliases(desired);
    return hostAliases(actual).entrySet().stream()
        .allMatch(
            host -> hosts.getOrDefault(host.getKey(), host.getValue()).equals(host.getValue()));
  }

  private static Map<String, String> hostAliases(Pod pod) {
    Map<String, String> hosts = new HashMap<>();
    pod.getSpec()
        .getHostAliases()
        .forEach(alias -> alias.getHostnames().forEach(name -> hosts.put(name, alias.getIp())));
    return hosts;
  }
}
