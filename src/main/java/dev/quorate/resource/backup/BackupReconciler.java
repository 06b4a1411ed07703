package dev.quorate.resource.backup;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.backup.job.BackupResult;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.observe.JobPod;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Pace;
import dev.quorate.resource.StatusConditions;
import dev.quorate.resource.Statuses;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Has a pod take each backup, once, and tells what came of it. */
@ControllerConfiguration(name = "zookeeperbackup", fieldManager = Labels.MANAGER)
final class BackupReconciler implements Reconciler<ZookeeperBackup> {
  /** For a member to come back. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final BackupSource ensembles;
  private final BackupPods pods;
  private final ExpiredBackups expired;
  private final Statuses statuses;
  private final InstantSource clock;

  BackupReconciler(
      BackupSource ensembles,
      BackupPods pods,
      ExpiredBackups expired,
      Statuses statuses,
      InstantSource clock) {
    this.ensembles = ensembles;
    this.pods = pods;
    this.expired = expired;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public UpdateControl<ZookeeperBackup> reconcile(
      ZookeeperBackup backup, Context<ZookeeperBackup> context) {
    if (backup.isMarkedForDeletion() || backup.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    var own = OwnPods.of(backup, context.getSecondaryResources(Pod.class), clock.instant());
    var state = BackupState.of(backup);
    if (state.isOver()) {
      if (state == BackupState.COMPLETED) {
        own.all().stream().filter(pod -> !OwnPods.isDeleted(pod)).forEach(pods::delete);
      } else {
        // That of a failed one stays, with its log. Earlier releases did not say that it is over.
        own.all().stream().filter(JobPod::outlivesItsProgram).forEach(pods::end);
        tell(backup, Finding.bad(Reason.BACKUP_FAILED, message(backup)), context);
      }
      return UpdateControl.noUpdate();
    }
    var finding =
        StorageObjection.of(backup.getSpec().unreadable(), backup.getSpec().storage())
            .or(() -> progress(own));
    if (finding.isPresent()) {
      return tell(backup, finding.get(), context);
    }
    return own.all().stream()
        .filter(pod -> PodResult.of(pod).isPresent())
        .findFirst()
        .map(pod -> end(backup, pod, PodResult.of(pod).orElseThrow(), context))
        .orElseGet(() -> begin(backup, own, context));
  }

  private static String message(ZookeeperBackup backup) {
    return BackupConditions.find(backup.getStatus().conditions(), StatusConditions.READY)
        .map(Condition::message)
        .findFirst()
        .orElse("");
  }

  /** What a pod does that has not ended. */
  private Optional<Finding> progress(OwnPods own) {
    own.working().stream().filter(own::isOnSilentNode).forEach(pods::delete);
    return own.working().stream()
        .map(pod -> Finding.bad(Reason.BACKUP_RUNNING, pods.progress(pod, clock.instant())))
        .findFirst();
  }

  private UpdateControl<ZookeeperBackup> end(
      ZookeeperBackup backup, Pod pod, BackupResult result, Context<ZookeeperBackup> context) {
    if (result.failure() != null) {
      expired.removeFor(backup, Objects.requireNonNullElse(result.removed(), List.of()));
      return tell(backup, Finding.bad(Reason.BACKUP_FAILED, result.failure()), context);
    }
    expired.remove(backup, result.removed());
    var taken = TakenBackup.of(backup, pod, result, clock.instant());
    return tell(backup, taken.status(), taken.finding(), context);
  }

  private UpdateControl<ZookeeperBackup> begin(
      ZookeeperBackup backup, OwnPods own, Context<ZookeeperBackup> context) {
    return switch (ensembles.locate(backup, backup.getSpec().clusterRef())) {
      case EnsembleLookup.Answer.Here(KnownEnsemble ensemble) ->
          tell(
              backup,
              obstacle(backup, ensemble)
                  .or(() -> BackupPods.pause(own))
                  .orElseGet(() -> pods.create(backup, ensemble, own)),
              context);
      case EnsembleLookup.Answer.Paused(Finding why) -> tell(backup, why, context);
      case EnsembleLookup.Answer.NotHere(Finding why) -> tell(backup, why, context);
      case EnsembleLookup.Answer.Denied(Finding why) -> tell(backup, why, context);
      case EnsembleLookup.Answer.Gone(Finding why) -> tell(backup, why, context);
      case EnsembleLookup.Answer.Elsewhere _ ->
          UpdateControl.<ZookeeperBackup>noUpdate().rescheduleAfter(Pace.AT_REST);
    };
  }

  /** A member that is away for minutes may be away for a week. */
  private Optional<Finding> obstacle(ZookeeperBackup backup, KnownEnsemble known) {
    if (known.members().isEmpty()) {
      return Optional.of(
          Finding.bad(
              Reason.WAITING_FOR_CLUSTER, "there is no leader that a majority is known to follow"));
    }
    var start = OwnPods.created(backup).plus(PATIENCE);
    return known.isWhole() || clock.instant().isAfter(start)
        ? Optional.empty()
        : Optional.of(
            Finding.bad(
                Reason.WAITING_FOR_CLUSTER,
                "not every voter is synced, and a backup would be one more that copies data; at %s it begins all the same"
                    .formatted(start)));
  }

  private UpdateControl<ZookeeperBackup> tell(
      ZookeeperBackup backup, Finding finding, Context<ZookeeperBackup> context) {
    return tell(
        backup,
        new ZookeeperBackupStatus(null, null, null, null, null, null, null),
        finding,
        context);
  }

  /**
   * @param data what is said of the data
   */
  private UpdateControl<ZookeeperBackup> tell(
      ZookeeperBackup backup,
      ZookeeperBackupStatus data,
      Finding finding,
      Context<ZookeeperBackup> context) {
    var before = backup.getStatus() == null ? null : backup.getStatus().conditions();
    long generation = backup.getMetadata().getGeneration();
    var conditions = new StatusConditions(before, generation, clock.instant());
    var status =
        new ZookeeperBackupStatus(
            generation,
            data.taken(),
            data.zxid(),
            data.znodes(),
            data.size(),
            data.sha256(),
            BackupConditions.ofBackup(conditions, finding));
    statuses.write(backup, new ZookeeperBackup(), status, context);
    statuses.tell(backup, before, finding);
    return UpdateControl.<ZookeeperBackup>noUpdate().rescheduleAfter(Pace.after(finding));
  }

  @Override
  public List<EventSource<?, ZookeeperBackup>> prepareEventSources(
      EventSourceContext<ZookeeperBackup> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Pod.class, ZookeeperBackup.class)
                .withLabelSelector(Labels.BACKUP_OF)
                .build(),
            context));
  }
}
