package dev.quorate.backup.controller;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.backup.controller.pod.BackupPod;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.ensemble.desired.pod.BackupPvcAffinity;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.observe.WarningEventReader;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.Reason;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.BackupImageProvider;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.runtime.write.QuotaCheck;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Creates, terminates and deletes all job pods, as their {@link JobPodPlan} says. Also builds and
 * inspects the pod of a ZookeeperBackup.
 *
 * @param image provides the image of the pods
 * @param retention returns the retention policy of the schedule that a backup belongs to
 */
record BackupPodLauncher(
    ObjectWriter writer,
    BackupImageProvider image,
    Function<ZookeeperBackup, Optional<BackupTask.RetentionLimits>> retention) {

  private static final ConditionValue IMAGE_UNKNOWN =
      ConditionValue.ofFalse(
          Reason.BACKUP_FAILED,
          "the operator cannot determine its own image, because it runs outside of a pod or its container is not named quorate; set QUORATE_BACKUP_IMAGE for the operator");

  private static final String NAME_SUFFIX = "-backup";

  /**
   * Limits the retries, because the backup itself may be what fills the disk of one node after
   * another.
   */
  private static final int MAX_EVICTIONS = 5;

  private static final long MIN_STORAGE_BYTES = 64L << 20;

  private static final Duration NORMAL_STARTUP_TIME = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * Returns why an interrupted pod is not replaced: there were too many evictions, or the retry
   * delay has not passed.
   */
  static Optional<ConditionValue> findRetryBlocker(OwnedPods pods) {
    var evicted =
        pods.all().stream()
            .filter(pod -> BackupPodResults.wasInterrupted(pod) && !pod.isMarkedForDeletion())
            .toList();
    if (evicted.size() >= MAX_EVICTIONS) {
      var last = evicted.getLast().getStatus();
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.BACKUP_FAILED,
              "%d backup pods were evicted or rejected by their nodes, the last one with %s: %s"
                  .formatted(evicted.size(), last.getReason(), last.getMessage())));
    }
    return pods.all().stream()
        .reduce((_, newest) -> newest)
        .filter(newest -> OwnedPods.creationTime(newest).plus(RETRY_DELAY).isAfter(pods.now()))
        .map(newest ->
            ConditionValue.ofFalse(
                Reason.BACKUP_RUNNING,
                "pod %s was interrupted; the operator will retry with a new pod"
                    .formatted(OwnedPods.name(newest))));
  }

  /**
   * Returns a condition if the image is unknown. A failed API request is retried, so it must not
   * fail the backup.
   */
  static Optional<ConditionValue> findImageBlocker(BackupImageProvider image) {
    if (image.get().isKnown()) {
      return Optional.empty();
    }
    return image
        .readFailure()
        .map(cause ->
            ConditionValue.ofFalse(
                Reason.WAITING_FOR_CLUSTER,
                "the operator cannot read its own pod to determine the backup image, and keeps trying: %s; if this persists, set QUORATE_BACKUP_IMAGE for the operator"
                    .formatted(cause)))
        .or(() -> Optional.of(IMAGE_UNKNOWN));
  }

  /** Returns a launcher whose pods delete no older backup. */
  BackupPodLauncher withoutRetention() {
    return new BackupPodLauncher(writer, image, _ -> Optional.empty());
  }

  /** Whether the task of the pod has retention limits. */
  static boolean appliesRetention(Pod pod) {
    return tasksOf(pod).anyMatch(task -> task.hasNonNull("keep"));
  }

  /** Whether the pod would label the current data with an earlier ensemble or history. */
  static boolean isOutdated(Pod pod, CachedEnsemble cached) {
    var uid = cached.ensemble().owner().uid();
    var history = cached.topology().data().history().orElse("");
    return tasksOf(pod)
        .anyMatch(task ->
            !task.path("uid").asText().equals(uid)
                || !task.path("history").asText().equals(history));
  }

  /** Whether both pods were created for the same resource, rather than only for the same name. */
  static boolean isForSameEnsemble(Pod one, Pod other) {
    return tasksOf(one)
        .allMatch(
            task -> tasksOf(other).allMatch(same -> same.path("uid").equals(task.path("uid"))));
  }

  /** Identifies which data a pod stores, where, and with which encryption key. */
  static List<Object> archiveOf(Pod pod) {
    return List.of(
        tasksOf(pod).flatMap(task -> Stream.of("uid", "history", "place").map(task::path)).toList(),
        BackupPvcAffinity.findPvcName(pod.getSpec().getVolumes()),
        BackupStorageAccess.findKeySecret(pod.getSpec()));
  }

  private static Stream<JsonNode> tasksOf(Pod pod) {
    return variablesOf(pod, BackupEnvVar.TASK)
        .map(task -> Serialization.unmarshal(task.getValue(), JsonNode.class));
  }

  private static Stream<EnvVar> variablesOf(Pod pod, BackupEnvVar name) {
    return pod.getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> variable.getName().equals(name.variableName()));
  }

  ConditionValue create(ZookeeperBackup backup, CachedEnsemble cached, OwnedPods pods) {
    var imageBlocker = findImageBlocker(image);
    if (imageBlocker.isPresent()) {
      return imageBlocker.get();
    }
    var ensemble = cached.ensemble();
    var resourceNames = ensemble.names();
    var parameters =
        new BackupPod.Parameters(
            backup.getMetadata().getName(),
            BackupStorageRules.toBackupStorage(
                backup.getSpec().storage(), resourceNames.qualifiedName()),
            scheduleOf(backup).map(ResourceID::getName),
            retention.apply(backup),
            pods.now(),
            Optional.of(BackupOrigin.toTaskResource(backup)));
    var name = pods.nextFreeName(backup.getMetadata().getName() + NAME_SUFFIX);
    var metadata = metadata(backup, name, resourceNames.cluster());
    var pod = BackupPod.of(metadata, ensemble, cached.topology(), parameters, image.get());
    return launch(withStorageRequest(pod, cached.dataSize(), pods), pods.now())
        .orElse(ConditionValue.ofFalse(Reason.BACKUP_RUNNING, "created pod " + name));
  }

  /** Creates a pod on a node that can mount its backup PVC, or returns why it was rejected. */
  Optional<ConditionValue> launch(Pod pod, Instant now) {
    return launch(pod, List.of(), now);
  }

  /**
   * Creates the successor of running pods. If it is rejected, they keep running, unless one of them
   * uses the ResourceQuota that the successor needs.
   */
  Optional<ConditionValue> launch(Pod pod, List<Pod> predecessors, Instant now) {
    try {
      writer.createIfAbsent(new BackupPvcPlacement(writer.client()).withPlacement(pod, now));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      var response = ApiRejection.message(e);
      predecessors.stream()
          .filter(predecessor -> usesQuotaNeededBy(predecessor, pod, response))
          .findFirst()
          .ifPresent(writer::delete);
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.POD_REFUSED,
              "the Kubernetes API rejected pod %s: %s".formatted(OwnedPods.name(pod), response)));
    }
  }

  private boolean usesQuotaNeededBy(Pod predecessor, Pod successor, String response) {
    return QuotaCheck.isExceededQuota(response)
        && QuotaCheck.read(writer.client(), predecessor, successor)
            .findShortage(response)
            .isEmpty();
  }

  /**
   * Requests ephemeral storage after an eviction for lack of it, and doubles the request with each
   * such eviction. The first pod requests none, so that a backup that fits continues to fit.
   */
  private static Pod withStorageRequest(Pod pod, OptionalLong dataSize, OwnedPods pods) {
    long evictions = pods.all().stream().filter(BackupPodLauncher::wasEvictedForStorage).count();
    return evictions == 0
        ? pod
        : BackupPod.withEphemeralStorage(
            pod, (dataSize.orElse(0) + MIN_STORAGE_BYTES) << evictions);
  }

  private static boolean wasEvictedForStorage(Pod pod) {
    return pod.getStatus() != null
        && "Evicted".equals(pod.getStatus().getReason())
        && String.valueOf(pod.getStatus().getMessage()).contains("ephemeral-storage");
  }

  /** Returns the schedule that created the backup. */
  static Optional<ResourceID> scheduleOf(ZookeeperBackup backup) {
    return Optional.ofNullable(backup.getMetadata().getLabels())
        .map(labels -> labels.get(Labels.SCHEDULE))
        .map(name -> new ResourceID(name, backup.getMetadata().getNamespace()));
  }

  /** Builds the metadata of a pod that belongs to a backup or a schedule. */
  static ObjectMeta metadata(HasMetadata owner, String name, String cluster) {
    return OwnedObjectMetadata.metadata(owner, name)
        .withLabels(
            Map.of(Labels.BACKUP_OF, cluster, Labels.NAME, "zookeeper", Labels.COMPONENT, "backup"))
        .build();
  }

  /**
   * Terminates and deletes the pods that the goal does not need. The caller launches a missing pod,
   * because only it knows whether the job can start.
   */
  JobPodPlan apply(OwnedPods pods, JobPodPlan.Goal goal) {
    var plan = JobPodPlan.of(pods, goal);
    // Unlike a deletion, an expired deadline keeps the pod's result and log.
    plan.toTerminate().forEach(pod -> writer.setActiveDeadline(pod, Duration.ofSeconds(1)));
    plan.toDelete().forEach(writer::delete);
    return plan;
  }

  void deleteAll(OwnedPods pods) {
    apply(pods, JobPodPlan.Goal.NO_PODS);
  }

  /** Describes what the pod is doing or waiting for. */
  String describeProgress(Pod pod, Instant now) {
    var name = OwnedPods.name(pod);
    if (pod.isMarkedForDeletion()) {
      return "pod %s is being deleted; the operator will retry with a new pod".formatted(name);
    }
    return JobPodStatus.waitingReason(pod)
        .map(reason ->
            "pod %s is waiting: %s".formatted(name, findRecentWarning(pod, now).orElse(reason)))
        .orElseGet(() ->
            JobPodStatus.isRunning(pod)
                ? "pod %s is copying the data".formatted(name)
                : "pod %s is pending; for details, run %s"
                    .formatted(name, OwnedPods.describeCommand(pod)));
  }

  /**
   * Reads the events of a pod that starts slowly. Only events show that a volume is in use on
   * another node.
   */
  private Optional<String> findRecentWarning(Pod pod, Instant now) {
    if (OwnedPods.creationTime(pod).plus(NORMAL_STARTUP_TIME).isAfter(now)) {
      return Optional.empty();
    }
    return WarningEventReader.newestWarning(
            writer.client(),
            pod.getMetadata().getNamespace(),
            pod.getMetadata().getUid(),
            _ -> true)
        .ifKnown()
        .flatMap(warning -> warning)
        .map(warning -> warning.reason() + ", " + warning.message());
  }
}
