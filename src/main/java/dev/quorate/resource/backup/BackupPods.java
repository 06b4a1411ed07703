package dev.quorate.resource.backup;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.desired.pod.BackupPod;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.model.job.BackupTask;
import dev.quorate.observe.JobPod;
import dev.quorate.observe.ObjectEvents;
import dev.quorate.resource.Finding;
import dev.quorate.resource.ImageSource;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Owned;
import dev.quorate.validation.rule.BackupStorageRules;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Makes and reads the pods that take backups.
 *
 * @param image that they run; empty while nobody knows it
 * @param keep which older backups of a schedule stay, by the backup that is one of it
 */
record BackupPods(
    ObjectWriter writer,
    ImageSource image,
    Function<ZookeeperBackup, Optional<BackupTask.Keep>> keep) {

  private static final Finding WITHOUT_IMAGE =
      Finding.bad(
          Reason.BACKUP_FAILED,
          "the operator cannot determine its own image, because it runs outside of a pod or its container is not named quorate; set QUORATE_BACKUP_IMAGE for the operator");

  private static final String ENDING = "-backup";

  /** A backup may itself be what fills the disk of one node after the other. */
  private static final int MOST_EVICTIONS = 5;

  private static final long LEAST_ROOM = 64L << 20;

  private static final Duration USUAL_START = Duration.ofSeconds(30);

  private static final Duration BETWEEN = Duration.ofMinutes(1);

  /** Why no other pod follows those that have been ended from outside, or not yet. */
  static Optional<Finding> pause(OwnPods own) {
    var evicted =
        own.all().stream()
            .filter(pod -> PodResult.wasInterrupted(pod) && !OwnPods.isDeleted(pod))
            .toList();
    if (evicted.size() >= MOST_EVICTIONS) {
      var last = evicted.getLast().getStatus();
      return Optional.of(
          Finding.bad(
              Reason.BACKUP_FAILED,
              "nodes have ended %d pods that were to take it, the last one with %s: %s"
                  .formatted(evicted.size(), last.getReason(), last.getMessage())));
    }
    return own.all().stream()
        .reduce((_, newest) -> newest)
        .filter(newest -> OwnPods.created(newest).plus(BETWEEN).isAfter(own.now()))
        .map(newest ->
            Finding.bad(
                Reason.BACKUP_RUNNING,
                "pod %s was ended from outside, and another one follows"
                    .formatted(OwnPods.name(newest))));
  }

  /** Why there is no image. A failed request is repeated, so it must not fail a backup. */
  static Optional<Finding> withoutImage(ImageSource image) {
    if (image.get().isKnown()) {
      return Optional.empty();
    }
    return image
        .readFailure()
        .map(why ->
            Finding.bad(
                Reason.WAITING_FOR_CLUSTER,
                "the operator cannot read its own pod to determine the backup image, and keeps trying: %s; if this persists, set QUORATE_BACKUP_IMAGE for the operator"
                    .formatted(why)))
        .or(() -> Optional.of(WITHOUT_IMAGE));
  }

  Finding create(ZookeeperBackup backup, KnownEnsemble known, OwnPods own) {
    var withoutImage = withoutImage(image);
    if (withoutImage.isPresent()) {
      return withoutImage.get();
    }
    var ensemble = known.ensemble();
    var names = ensemble.names();
    var order =
        new BackupPod.Order(
            backup.getMetadata().getName(),
            BackupStorageRules.storage(backup.getSpec().storage(), names.qualified()),
            schedule(backup).map(ResourceID::getName),
            keep.apply(backup),
            own.now());
    var name = own.freeName(backup.getMetadata().getName() + ENDING);
    var pod =
        BackupPod.of(
            metadata(backup, name, names.cluster()),
            ensemble,
            known.topology(),
            order,
            image.get());
    try {
      writer.create(
          new SharedClaim(writer.client()).place(reserving(pod, known.dataSize(), own), own.now()));
      return Finding.bad(Reason.BACKUP_RUNNING, "pod %s is made".formatted(name));
    } catch (KubernetesClientException e) {
      return refused(pod, e);
    }
  }

  /**
   * Asks for room where a disk was too full before: a pod that fits goes on to fit. Each time it is
   * twice as much.
   */
  private static Pod reserving(Pod pod, OptionalLong dataSize, OwnPods own) {
    long evictions = own.all().stream().filter(BackupPods::lackedRoom).count();
    return evictions == 0
        ? pod
        : BackupPod.reserving(pod, (dataSize.orElse(0) + LEAST_ROOM) << evictions);
  }

  private static boolean lackedRoom(Pod pod) {
    return pod.getStatus() != null
        && "Evicted".equals(pod.getStatus().getReason())
        && String.valueOf(pod.getStatus().getMessage()).contains("ephemeral-storage");
  }

  /** What Kubernetes says instead of making a pod, or of taking one away. */
  static Finding refused(Pod pod, KubernetesClientException why) {
    return Finding.bad(
        Reason.POD_REFUSED,
        "Kubernetes refuses pod %s: %s".formatted(pod.getMetadata().getName(), why.getMessage()));
  }

  /** The schedule that a backup is one of. */
  static Optional<ResourceID> schedule(ZookeeperBackup backup) {
    return Optional.ofNullable(backup.getMetadata().getLabels())
        .map(labels -> labels.get(Labels.SCHEDULE))
        .map(name -> new ResourceID(name, backup.getMetadata().getNamespace()));
  }

  /** Of a pod that belongs to a backup or a schedule. */
  static ObjectMeta metadata(HasMetadata owner, String name, String cluster) {
    return Owned.metadata(owner, name)
        .withLabels(
            Map.of(Labels.BACKUP_OF, cluster, Labels.NAME, "zookeeper", Labels.COMPONENT, "backup"))
        .build();
  }

  void delete(Pod pod) {
    writer.delete(pod);
  }

  /** Its containers end, and their logs stay. */
  void end(Pod pod) {
    writer.limit(pod, Duration.ofSeconds(1));
  }

  /** What it does, or what it waits for. */
  String progress(Pod pod, Instant now) {
    var name = OwnPods.name(pod);
    if (OwnPods.isDeleted(pod)) {
      return "pod %s is deleted, and another one follows".formatted(name);
    }
    return JobPod.awaited(pod)
        .map(reason -> "pod %s waits: %s".formatted(name, complaint(pod, now).orElse(reason)))
        .orElseGet(() -> "pod %s copies the data".formatted(name));
  }

  /** That a volume is in use on another node, only events say. */
  private Optional<String> complaint(Pod pod, Instant now) {
    return OwnPods.created(pod).plus(USUAL_START).isAfter(now)
        ? Optional.empty()
        : ObjectEvents.newest(
                writer.client(),
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getUid(),
                _ -> true)
            .ifKnown()
            .flatMap(complaint -> complaint)
            .map(complaint -> complaint.reason() + ", " + complaint.message());
  }
}
