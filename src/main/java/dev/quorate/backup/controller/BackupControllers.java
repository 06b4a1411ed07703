package dev.quorate.backup.controller;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.KeepSpec;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleSpec;
import dev.quorate.api.ZookeeperBackupSpec;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreSpec;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.loop.ControlLoop;
import dev.quorate.runtime.loop.LoopHealth;
import dev.quorate.runtime.metrics.BackupMeters;
import dev.quorate.runtime.notify.Notification;
import dev.quorate.runtime.resource.BackupImageProvider;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.runtime.resource.SpecTypeErrors;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates and runs the controllers for ZookeeperBackup, ZookeeperBackupSchedule and
 * ZookeeperRestore resources. They run independently of the controller for ensembles.
 */
public final class BackupControllers implements AutoCloseable {
  private static final int DEFAULT_KEEP_LAST = 7;
  private static final int DEFAULT_KEEP_DAYS = 30;

  private final ControllerGroup loops;

  /** A separate group, so that backups continue while the ZookeeperRestore CRD is not installed. */
  private final ControllerGroup restoreLoop;

  private final EnsembleCache ensembles;
  private final LogUploadRequester uploads;
  private final InstantSource clock;
  private final ControlLoop<ZookeeperBackup> backups;
  private final ControlLoop<ZookeeperBackupSchedule> schedules;
  private final ControlLoop<ZookeeperRestore> restores;

  /**
   * The external dependencies of the controllers.
   *
   * @param installation the name that identifies this installation of the operator to other
   *     installations
   * @param image provides the image of backup pods
   * @param storageTokenHosts the hosts besides the vendors' that may get the token of a workload
   *     identity
   * @param assignsUids whether the Kubernetes cluster assigns the user IDs of pods, as OpenShift
   *     does
   * @param logUploadSender asks the log archive pods of an ensemble to upload at once
   * @param logReader returns the recent lines in the log of a job pod
   * @param eventSink receives events in addition to Kubernetes
   */
  public record Dependencies(
      ControllerGroup.SharedContext loopContext,
      String installation,
      BackupImageProvider image,
      Set<String> storageTokenHosts,
      BooleanSupplier assignsUids,
      Consumer<CachedEnsemble> logUploadSender,
      Function<Pod, List<String>> logReader,
      BackupMeters meters,
      Consumer<Notification> eventSink,
      InstantSource clock) {

    private <S> StatusReporter statusReporter(
        Supplier<Stream<? extends CustomResource<S, ?>>> resources,
        Function<S, ClusterReferenceSpec> clusterRef) {
      return StatusReporter.of(loopContext.client(), clock, eventSink, resources, clusterRef);
    }
  }

  public BackupControllers(Dependencies dependencies, EnsembleCache ensembles) {
    this.loops = new ControllerGroup(dependencies.loopContext());
    this.ensembles = ensembles;
    var client = dependencies.loopContext().client();
    clock = dependencies.clock();
    uploads = new LogUploadRequester(ensembles, dependencies.logUploadSender());
    var writer = new ObjectWriter(client);
    var pods = new BackupPodLauncher(writer, dependencies.image(), this::findRetention);
    var validator = new BackupSpecValidator(dependencies.storageTokenHosts());
    var source =
        new BackupEnsembleLookup(
            new EnsembleLookup(ensembles, client, dependencies.installation()));
    backups =
        loops.add(
            ZookeeperBackup.class,
            new BackupReconciler(
                validator,
                source,
                pods,
                dependencies.logReader(),
                new BackupResourcePruner(writer, this::cachedBackups),
                dependencies.statusReporter(this::cachedBackups, ZookeeperBackupSpec::clusterRef),
                clock),
            (_, _) -> {});
    schedules =
        loops.add(
            ZookeeperBackupSchedule.class,
            new BackupScheduleReconciler(
                validator,
                new LogArchivePods(pods, source, dependencies.logReader()),
                new StorageChecker(pods, source, this::cachedBackups),
                uploads,
                dependencies.logReader(),
                this::cachedBackups,
                dependencies.meters(),
                dependencies.statusReporter(
                    this::cachedSchedules, ZookeeperBackupScheduleSpec::clusterRef),
                clock),
            dependencies.meters()::remove);
    restoreLoop = new ControllerGroup(dependencies.loopContext());
    restores =
        restoreLoop.add(
            ZookeeperRestore.class,
            new RestoreReconciler(
                validator,
                source.ensembles(),
                pods,
                new RestoreCheckScheduler(
                    pods, source.ensembles(), dependencies.assignsUids(), dependencies.meters()),
                new RestoreRuns(writer, new BackupEnsembleLookup(source.ensembles())),
                this::cachedBackups,
                dependencies.statusReporter(this::cachedRestores, ZookeeperRestoreSpec::clusterRef),
                clock),
            dependencies.meters()::removeCheck);
  }

  /**
   * Defers access to the field, which is not yet assigned while the controllers are being created.
   */
  private Stream<ZookeeperBackup> cachedBackups() {
    return backups.resources();
  }

  private Stream<ZookeeperBackupSchedule> cachedSchedules() {
    return schedules.resources();
  }

  private Stream<ZookeeperRestore> cachedRestores() {
    return restores.resources();
  }

  private Optional<BackupTask.RetentionLimits> findRetention(ZookeeperBackup backup) {
    var id = BackupPodLauncher.scheduleOf(backup);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    return cachedSchedules()
        .filter(schedule -> ResourceID.fromResource(schedule).equals(id.get()))
        .findFirst()
        .map(schedule -> {
          var keep =
              Optional.ofNullable(schedule.getSpec().keep()).orElse(new KeepSpec(null, null));
          return new BackupTask.RetentionLimits(
              Optional.ofNullable(keep.last()).orElse(DEFAULT_KEEP_LAST),
              Optional.ofNullable(keep.days()).orElse(DEFAULT_KEEP_DAYS),
              listContinuousSchedules(backup.getMetadata().getNamespace()));
        });
  }

  /** Includes suspended schedules, and those whose spec cannot be read. */
  private List<String> listContinuousSchedules(String namespace) {
    return cachedSchedules()
        .filter(schedule -> schedule.getMetadata().getNamespace().equals(namespace))
        .filter(schedule -> {
          var spec = schedule.getSpec();
          return spec == null
              || Boolean.TRUE.equals(spec.continuous())
              || SpecTypeErrors.toCondition(spec.unreadable()).isPresent();
        })
        .map(OwnedPods::name)
        .sorted()
        .toList();
  }

  /**
   * Requeues the ensemble's schedules, and all unfinished backups in its namespace, because it may
   * restore from their storage. A log archive belongs to one history, so its pods must follow every
   * change of the ensemble.
   */
  private void requeueResourcesOf(ResourceID cluster) {
    cachedBackups()
        .filter(backup -> !BackupPhase.of(backup).isFinished())
        .map(ResourceID::fromResource)
        .filter(backup -> backup.getNamespace().equals(cluster.getNamespace()))
        .forEach(backups::requestReconcile);
    boolean mayWaitForLog = uploads.hasRecentTarget(cluster, clock.instant());
    cachedSchedules()
        .filter(schedule -> schedule.getSpec() != null)
        .filter(schedule ->
            mayWaitForLog
                || EnsembleLookup.refersTo(cluster, schedule, schedule.getSpec().clusterRef()))
        .map(ResourceID::fromResource)
        .forEach(schedules::requestReconcile);
  }

  /** Starts the controllers as soon as their CRDs are installed. Does not block. */
  public void start() {
    restoreLoop.exportState(); // It counts as down while it waits for the other controllers.
    loops.startWhenCrdsExist(() -> {
      ensembles.addListener(this::requeueResourcesOf);
      restoreLoop.startWhenCrdsExist(() -> {});
    });
  }

  /** Returns the health of each controller. */
  public List<LoopHealth> health() {
    return Stream.concat(loops.health().stream(), restoreLoop.health().stream()).toList();
  }

  @Override
  public void close() {
    loops.close();
    restoreLoop.close();
  }
}
