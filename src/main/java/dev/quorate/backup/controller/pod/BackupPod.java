package dev.quorate.backup.controller.pod;

import dev.quorate.backup.task.BackupTask;
import dev.quorate.ensemble.desired.job.JobPod;
import dev.quorate.ensemble.desired.job.JobProbes;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.pod.AuthTemplate;
import dev.quorate.ensemble.desired.pod.BackupProgram;
import dev.quorate.ensemble.desired.pod.BackupPvcAffinity;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.desired.pod.TlsTemplate;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the pods that take a backup of an ensemble or archive its transaction log. Such a pod
 * resolves the members' names and is scheduled like a member, but has no member labels, so that no
 * selector treats it as one.
 */
public final class BackupPod {
  /** A backup that runs longer than this has a problem that will not resolve itself. */
  private static final long DEADLINE_SECONDS = 6 * 3600;

  /**
   * The time that a deleted log archiver pod has to upload the transactions that it has received.
   */
  private static final long FINAL_UPLOAD_SECONDS = 30;

  private static final String EPHEMERAL_STORAGE = "ephemeral-storage";

  /**
   * Without this annotation, the Cluster Autoscaler does not remove the node of a pod whose
   * controller it does not know.
   */
  private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  private BackupPod() {}

  /**
   * The parameters of a backup pod.
   *
   * @param schedule the schedule that the backup belongs to
   * @param retentionLimits how many older backups to retain, and for how many days; empty to retain
   *     all
   * @param time the operator's time, because the clock of a node may be wrong
   * @param resource the ZookeeperBackup; empty for a log archiver
   */
  public record Parameters(
      String name,
      BackupStorage storage,
      Optional<String> schedule,
      Optional<BackupTask.RetentionLimits> retentionLimits,
      Instant time,
      Optional<BackupTask.Resource> resource) {

    /** Creates the parameters of a pod that belongs to no ZookeeperBackup. */
    public Parameters(
        String name,
        BackupStorage storage,
        Optional<String> schedule,
        Optional<BackupTask.RetentionLimits> retentionLimits,
        Instant time) {
      this(name, storage, schedule, retentionLimits, time, Optional.empty());
    }
  }

  private record Program(JobImage image, String task) {}

  /** Builds a pod that takes one backup and then terminates. */
  public static Pod of(
      ObjectMeta metadata,
      Ensemble ensemble,
      Topology topology,
      Parameters parameters,
      JobImage image) {
    var pod = pod(metadata, ensemble, topology, parameters, new Program(image, "backup"));
    return JobPod.runOnce(pod, DEADLINE_SECONDS);
  }

  /** Adds a request for ephemeral storage, unless the ensemble's resources already specify it. */
  public static Pod withEphemeralStorage(Pod pod, long bytes) {
    var resources = pod.getSpec().getContainers().getFirst().getResources();
    boolean isSpecified =
        Stream.of(resources.getRequests(), resources.getLimits())
            .anyMatch(
                quantities -> quantities != null && quantities.containsKey(EPHEMERAL_STORAGE));
    return isSpecified
        ? pod
        : new PodBuilder(pod)
            .editSpec()
            .editFirstContainer()
            .editResources()
            .addToRequests(EPHEMERAL_STORAGE, new Quantity(Long.toString(bytes)))
            .endResources()
            .endContainer()
            .endSpec()
            .build();
  }

  /**
   * Builds a pod that follows the ensemble and archives its transactions until it is deleted. Its
   * revision covers the settings that it cannot pick up while it runs.
   */
  public static Pod logArchiver(
      ObjectMeta metadata,
      Ensemble ensemble,
      Topology members,
      Parameters parameters,
      JobImage image) {
    var topology = withCertificatesIfAwaited(members);
    var pod =
        pod(metadata, ensemble, topology, parameters, new Program(image, "follow"))
            .editSpec()
            .withRestartPolicy("Always")
            .withTerminationGracePeriodSeconds(FINAL_UPLOAD_SECONDS)
            .endSpec()
            .build();
    var container = JobProbes.forLogArchiver(pod.getSpec().getContainers().getFirst());
    var identity = JobPod.identity(ensemble, parameters.storage());
    // The first part covers what is archived and where.
    var task = TaskJson.write(task(ensemble, topology, parameters).withoutVolatileFields());
    var revision =
        Fingerprint.of(List.of(task, pod.getSpec().getVolumes()))
            + "-"
            + JobPod.revision(container, JobPodSpec.of(ensemble, image), identity);
    return new PodBuilder(pod)
        .editMetadata()
        .addToAnnotations(Labels.REVISION, revision)
        .addToLabels(Labels.LOG_OF, parameters.name())
        .addToAnnotations(SAFE_TO_EVICT, identity.annotations().getOrDefault(SAFE_TO_EVICT, "true"))
        .endMetadata()
        .editSpec()
        .withContainers(container)
        .endSpec()
        .build();
  }

  /** A successor would miss the first writes of a single voter that returns with TLS. */
  private static Topology withCertificatesIfAwaited(Topology topology) {
    return topology.security().has(Security.Flag.AWAITS_RESTART_FOR_TLS)
            && !topology.tls().usesTls()
        ? topology.withTls(TlsStage.ACCEPTING)
        : topology;
  }

  /**
   * Makes a log archiver prefer a different node and zone than the other archivers of its schedule.
   */
  public static Pod withAntiAffinity(Pod archiver) {
    var others = Map.of(Labels.LOG_OF, archiver.getMetadata().getLabels().get(Labels.LOG_OF));
    return new PodBuilder(archiver)
        .editSpec()
        .editOrNewAffinity()
        .withPodAffinity(null)
        .withNewPodAntiAffinity()
        .withPreferredDuringSchedulingIgnoredDuringExecution(
            new WeightedPodAffinityTerm(
                BackupPvcAffinity.term(others, BackupPvcAffinity.HOSTNAME_LABEL), 100),
            new WeightedPodAffinityTerm(
                BackupPvcAffinity.term(others, "topology.kubernetes.io/zone"), 50))
        .endPodAntiAffinity()
        .endAffinity()
        .endSpec()
        .build();
  }

  private static PodBuilder pod(
      ObjectMeta metadata,
      Ensemble ensemble,
      Topology topology,
      Parameters parameters,
      Program program) {
    var volumes = new ArrayList<>(volumes(ensemble, topology));
    volumes.addAll(BackupStorageAccess.volumes(parameters.storage()));
    var pod =
        JobPod.standalonePod(
            container(ensemble, topology, parameters, program),
            metadata,
            JobPodSpec.of(ensemble, topology, program.image()),
            volumes,
            JobPod.identity(ensemble, parameters.storage()));
    return findMemberUsingPvc(ensemble, parameters.storage())
        .map(name ->
            BackupPvcAffinity.withPreferredAffinity(
                pod, parameters.storage().pvcName().orElseThrow(), List.of(name)))
        .orElse(pod);
  }

  /** A member that was restored from this PVC keeps it mounted until the member restarts. */
  private static Optional<String> findMemberUsingPvc(Ensemble ensemble, BackupStorage storage) {
    return ensemble
        .requests()
        .restore()
        .flatMap(restoreSource -> restoreSource.storage().pvcName())
        .filter(pvcName -> storage.pvcName().filter(pvcName::equals).isPresent())
        .map(_ -> ensemble.names().pod(ensemble.voterIds().first()));
  }

  private static Container container(
      Ensemble ensemble, Topology topology, Parameters parameters, Program program) {
    var mounts = new ArrayList<>(BackupStorageAccess.mounts(parameters.storage()));
    mounts.add(MemberMount.TMP.toVolumeMount());
    if (topology.tls().usesTls()) {
      mounts.add(TlsTemplate.mount());
    }
    if (AuthTemplate.usesPreviousCredentials(topology)) {
      mounts.add(AuthTemplate.credentialsMount());
    }
    return new ContainerBuilder(BackupProgram.container(program.image(), program.task()))
        .withName(ResourceKeys.BACKUP_CONTAINER)
        .withEnv(environment(ensemble, topology, parameters))
        .withResources(ensemble.pod().resources())
        .withVolumeMounts(mounts)
        .build();
  }

  private static List<Volume> volumes(Ensemble ensemble, Topology topology) {
    var volumes = new ArrayList<>(List.of(MemberVolumes.emptyDir(MemberMount.TMP)));
    if (topology.tls().usesTls()) {
      volumes.add(TlsTemplate.volume(ensemble.names(), false));
    }
    if (AuthTemplate.usesPreviousCredentials(topology)) {
      volumes.add(AuthTemplate.credentialsVolume(ensemble.names()));
    }
    return volumes;
  }

  private static List<EnvVar> environment(
      Ensemble ensemble, Topology topology, Parameters parameters) {
    var env =
        BackupStorageAccess.environment(task(ensemble, topology, parameters), parameters.storage());
    env.add(
        new EnvVarBuilder()
            .withName(BackupEnvVar.ADDRESS.variableName())
            .withNewValueFrom()
            .withNewFieldRef("v1", "status.podIP")
            .endValueFrom()
            .build());
    return env;
  }

  private static BackupTask task(Ensemble ensemble, Topology topology, Parameters parameters) {
    var settings =
        new TreeMap<>(
            BackupObserverConfig.of(ensemble, topology.security(), TlsTemplate.MOUNT_PATH));
    settings.putAll(
        BackupObserverConfig.forPreviousServers(topology.auth(), AuthTemplate.CREDENTIALS_PATH));
    if (topology.security().has(Security.Flag.AWAITS_RESTART_FOR_TLS) && topology.tls().usesTls()) {
      settings.put(BackupTask.FOLLOWS_TO_TLS_SETTING, "true");
    }
    return new BackupTask(
        parameters.name(),
        ensemble.names().qualifiedName(),
        ensemble.owner().uid(),
        topology.data().history().orElse(null),
        parameters.schedule().orElse(null),
        topology.servers().stream().map(ServerLine::renderForJoiners).toList(),
        settings,
        BackupStorageAccess.location(parameters.storage()),
        parameters.retentionLimits().orElse(null),
        parameters.time(),
        parameters.resource().orElse(null));
  }
}
