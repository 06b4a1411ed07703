package dev.quorate.resource.backup;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupScheduleStatus;
import dev.quorate.api.ZookeeperBackupSpec;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.metrics.BackupMeters;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.resource.Finding;
import dev.quorate.resource.Pace;
import dev.quorate.resource.StatusConditions;
import dev.quorate.resource.Statuses;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes a backup at each time of a schedule, and tells when there has been none for too long. */
@ControllerConfiguration(name = "zookeeperbackupschedule", fieldManager = Labels.MANAGER)
final class ScheduleReconciler implements Reconciler<ZookeeperBackupSchedule> {
  private final ObjectWriter writer;
  private final LogPods logs;
  private final Supplier<Stream<ZookeeperBackup>> backups;
  private final BackupMeters meters;
  private final Statuses statuses;
  private final InstantSource clock;

  /**
   * @param backups all that there are
   */
  ScheduleReconciler(
      ObjectWriter writer,
      LogPods logs,
      Supplier<Stream<ZookeeperBackup>> backups,
      BackupMeters meters,
      Statuses statuses,
      InstantSource clock) {
    this.writer = writer;
    this.logs = logs;
    this.backups = backups;
    this.meters = meters;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public UpdateControl<ZookeeperBackupSchedule> reconcile(
      ZookeeperBackupSchedule schedule, Context<ZookeeperBackupSchedule> context) {
    if (schedule.isMarkedForDeletion() || schedule.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    var now = clock.instant();
    var spec = schedule.getSpec();
    var own = OwnPods.of(schedule, context.getSecondaryResources(Pod.class), now);
    var denial = logs.ensembles().denial(schedule, spec.clusterRef());
    if (denial.isPresent()) {
      logs.deleteAll(own);
      return reject(schedule, denial.get(), Optional.empty(), context);
    }
    var objection =
        StorageObjection.of(spec.unreadable(), spec.storage()).or(() -> Timetable.objection(spec));
    if (objection.isPresent()) {
      return reject(schedule, objection.get(), log(schedule, own, objection), context);
    }
    var withoutLog = logs.keep(schedule, own);
    var state = ScheduleState.of(schedule, backupsOf(schedule));
    var suspension = logs.suspension(schedule);
    if (suspension.isPresent()) {
      meters.remove(schedule.getMetadata().getNamespace(), schedule.getMetadata().getName());
      var suspended = Finding.good(Reason.BACKUPS_SUSPENDED, suspension.get());
      tell(schedule, new Situation(state, Optional.empty()), suspended, context);
      return UpdateControl.<ZookeeperBackupSchedule>noUpdate().rescheduleAfter(Pace.AT_REST);
    }
    var situation = new Situation(state, log(schedule, own, withoutLog));
    measure(schedule, state.since(), state.isOverdue(now), situation.log());
    var refusal =
        logs.obstacle(schedule)
            .or(() -> state.missing(now).flatMap(name -> make(name, schedule)))
            .or(() -> withoutLog);
    tell(schedule, situation, refusal.orElseGet(() -> situation.finding(now)), context);
    boolean isWaiting = refusal.isPresent() || own.present().stream().anyMatch(OwnPods::isDeleted);
    return UpdateControl.<ZookeeperBackupSchedule>noUpdate()
        .rescheduleAfter(isWaiting ? Pace.WHILE_WAITING : situation.pause(now));
  }

  /** An invalid schedule takes no backups, so it counts as overdue unless it is suspended. */
  private UpdateControl<ZookeeperBackupSchedule> reject(
      ZookeeperBackupSchedule schedule,
      Finding why,
      Optional<LogState> log,
      Context<ZookeeperBackupSchedule> context) {
    if (logs.suspension(schedule).isPresent()) {
      meters.remove(schedule.getMetadata().getNamespace(), schedule.getMetadata().getName());
    } else {
      measure(schedule, ScheduleState.since(schedule, backupsOf(schedule)), true, log);
    }
    tell(schedule, new Situation(null, log), why, context);
    return UpdateControl.<ZookeeperBackupSchedule>noUpdate().rescheduleAfter(Pace.AT_REST);
  }

  private Optional<LogState> log(
      ZookeeperBackupSchedule schedule, OwnPods own, Optional<Finding> obstacle) {
    return logs.isWanted(schedule)
        ? Optional.of(LogState.of(schedule, own, obstacle))
        : Optional.empty();
  }

  private void measure(
      ZookeeperBackupSchedule schedule, Instant newest, boolean isOverdue, Optional<LogState> log) {
    meters.record(
        schedule.getMetadata().getNamespace(),
        schedule.getMetadata().getName(),
        new BackupMeters.Numbers(
            newest,
            isOverdue,
            log.map(LogState::isStored),
            log.filter(state -> !state.isStored()).map(LogState::since)));
  }

  /**
   * How things are with a schedule.
   *
   * @param backups null while the specification says nothing that can be read
   * @param log empty when there is none
   */
  private record Situation(ScheduleState backups, Optional<LogState> log) {
    Duration pause(Instant now) {
      return backups.isBusy(now)
          ? Pace.WHILE_WAITING
          : Stream.concat(
                  backups.times().next(now).stream(),
                  log.flatMap(state -> state.nextLook(now)).stream())
              .min(Comparator.naturalOrder())
              .map(time -> Pace.until(time, now))
              .orElse(Pace.AT_REST);
    }

    Finding finding(Instant now) {
      var finding = ScheduleReconciler.finding(backups, now);
      return finding.holds()
          ? log.filter(state -> state.isMissing(now)).map(LogState::finding).orElse(finding)
          : finding;
    }
  }

  /** A backup that the namespace rule rejects never finishes, and would block all later ones. */
  private List<ZookeeperBackup> backupsOf(ZookeeperBackupSchedule schedule) {
    var id = Optional.of(ResourceID.fromResource(schedule));
    return backups
        .get()
        .filter(backup -> BackupPods.schedule(backup).equals(id) && !isDenied(backup))
        .toList();
  }

  private boolean isDenied(ZookeeperBackup backup) {
    return backup.getSpec() != null
        && logs.ensembles().denial(backup, backup.getSpec().clusterRef()).isPresent();
  }

  /**
   * @return why it cannot be made
   */
  private Optional<Finding> make(String name, ZookeeperBackupSchedule schedule) {
    var spec = schedule.getSpec();
    var backup = new ZookeeperBackup();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(schedule.getMetadata().getNamespace())
            .withName(name)
            .withLabels(Map.of(Labels.SCHEDULE, schedule.getMetadata().getName()))
            .build());
    backup.setSpec(new ZookeeperBackupSpec(spec.clusterRef(), spec.storage(), null));
    try {
      writer.create(backup);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(
          Finding.bad(Reason.BACKUP_FAILED, "Kubernetes refuses it: " + e.getMessage()));
    }
  }

  private static Finding finding(ScheduleState state, Instant now) {
    if (state.isOverdue(now)) {
      return Finding.bad(
          Reason.BACKUP_OVERDUE,
          "there has been no good backup since %s%s"
              .formatted(state.since(), state.failure().map(why -> ": " + why).orElse("")));
    }
    if (state.hasFailed()) {
      return Finding.bad(
          Reason.BACKUP_FAILED,
          "the newest attempt has failed, and another one follows: "
              + state.failure().orElse("it has said nothing"));
    }
    return Finding.good(
        Reason.BACKUPS_AS_SCHEDULED,
        state
            .good()
            .map(backup ->
                "the newest is %s: %s"
                    .formatted(OwnPods.name(backup), ScheduleState.message(backup)))
            .orElse("the first one is still to come"));
  }

  private void tell(
      ZookeeperBackupSchedule schedule,
      Situation situation,
      Finding finding,
      Context<ZookeeperBackupSchedule> context) {
    var now = clock.instant();
    var before = schedule.getStatus() == null ? null : schedule.getStatus().conditions();
    long generation = schedule.getMetadata().getGeneration();
    var conditions =
        BackupConditions.ofSchedule(new StatusConditions(before, generation, now), finding);
    var state = Optional.ofNullable(situation.backups());
    var good = state.flatMap(ScheduleState::good);
    var next =
        state
            .filter(_ -> finding.reason() != Reason.BACKUPS_SUSPENDED)
            .flatMap(s -> s.times().next(now));
    statuses.write(
        schedule,
        new ZookeeperBackupSchedule(),
        new ZookeeperBackupScheduleStatus(
            generation,
            good.map(OwnPods::name).orElse(null),
            good.map(ScheduleState::taken).map(Instant::toString).orElse(null),
            next.map(Instant::toString).orElse(null),
            situation.log().map(log -> log.after(conditions, generation)).orElse(conditions)),
        context);
    statuses.tell(schedule, before, finding);
  }

  @Override
  public List<EventSource<?, ZookeeperBackupSchedule>> prepareEventSources(
      EventSourceContext<ZookeeperBackupSchedule> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Pod.class, ZookeeperBackupSchedule.class)
                .withLabelSelector(Labels.BACKUP_OF)
                .build(),
            context));
  }
}
