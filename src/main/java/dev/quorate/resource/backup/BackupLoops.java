package dev.quorate.resource.backup;

import dev.quorate.api.KeepSpec;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.execute.EventPublisher;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.metrics.BackupMeters;
import dev.quorate.model.job.BackupTask;
import dev.quorate.reconcile.ControlLoop;
import dev.quorate.reconcile.LoopHealth;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.ImageSource;
import dev.quorate.resource.KnownEnsembles;
import dev.quorate.resource.ResourceLoops;
import dev.quorate.resource.Statuses;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The loops over backups and their schedules. */
public final class BackupLoops implements AutoCloseable {
  private static final int LAST = 7;
  private static final int DAYS = 30;

  private final ResourceLoops loops;
  private final KnownEnsembles ensembles;
  private final ControlLoop<ZookeeperBackup> backups;
  private final ControlLoop<ZookeeperBackupSchedule> schedules;

  /**
   * What the loops need from outside.
   *
   * @param installation what other installations of the operator call this one
   * @param image of the pods that take backups; empty while nobody knows it
   */
  public record Surroundings(
      ResourceLoops.Terms terms,
      String installation,
      ImageSource image,
      BackupMeters meters,
      InstantSource clock) {}

  public BackupLoops(Surroundings around, KnownEnsembles ensembles) {
    this.loops = new ResourceLoops(around.terms());
    this.ensembles = ensembles;
    var client = around.terms().client();
    var clock = around.clock();
    var writer = new ObjectWriter(client);
    var source = new BackupSource(new EnsembleLookup(ensembles, client, around.installation()));
    var statuses = new Statuses(new EventPublisher(client, clock, _ -> {}));
    backups =
        loops.add(
            ZookeeperBackup.class,
            new BackupReconciler(
                source,
                new BackupPods(writer, around.image(), this::keep),
                new ExpiredBackups(writer, () -> backups().resources()),
                statuses,
                clock),
            (_, _) -> {});
    schedules =
        loops.add(
            ZookeeperBackupSchedule.class,
            new ScheduleReconciler(
                writer,
                new LogPods(writer, around.image(), source),
                () -> backups().resources(),
                around.meters(),
                statuses,
                clock),
            around.meters()::remove);
  }

  /** Not there yet while the loops are made. */
  private ControlLoop<ZookeeperBackup> backups() {
    return backups;
  }

  private Optional<BackupTask.Keep> keep(ZookeeperBackup backup) {
    return BackupPods.schedule(backup)
        .flatMap(id ->
            schedules
                .resources()
                .filter(schedule -> ResourceID.fromResource(schedule).equals(id))
                .findFirst())
        .map(schedule -> {
          var keep =
              Optional.ofNullable(schedule.getSpec().keep()).orElse(new KeepSpec(null, null));
          return new BackupTask.Keep(
              Optional.ofNullable(keep.last()).orElse(LAST),
              Optional.ofNullable(keep.days()).orElse(DAYS));
        });
  }

  /** Logs are those of one history, and follow an ensemble wherever it goes. */
  private void toAllOf(ResourceID cluster) {
    backups
        .resources()
        .filter(backup -> !BackupState.of(backup).isOver())
        .filter(backup -> backup.getSpec() != null)
        .filter(backup -> EnsembleLookup.isOf(cluster, backup, backup.getSpec().clusterRef()))
        .map(ResourceID::fromResource)
        .forEach(backups::lookAgain);
    schedules
        .resources()
        .filter(schedule -> schedule.getSpec() != null)
        .filter(schedule -> EnsembleLookup.isOf(cluster, schedule, schedule.getSpec().clusterRef()))
        .map(ResourceID::fromResource)
        .forEach(schedules::lookAgain);
  }

  /** Begins as soon as the definitions are there; returns at once. */
  public void begin() {
    loops.begin(() -> ensembles.listen(this::toAllOf));
  }

  /** One for each loop. */
  public List<LoopHealth> health() {
    return loops.health();
  }

  @Override
  public void close() {
    loops.close();
  }
}
