package dev.quorate.desired.pod;

import dev.quorate.desired.config.FollowerConfig;
import dev.quorate.desired.object.Fingerprint;
import dev.quorate.model.BackupStorage;
import dev.quorate.model.Ensemble;
import dev.quorate.model.JobImage;
import dev.quorate.model.Keys;
import dev.quorate.model.Labels;
import dev.quorate.model.Mount;
import dev.quorate.model.ServerLine;
import dev.quorate.model.Topology;
import dev.quorate.model.job.BackupTask;
import dev.quorate.model.job.BackupVariable;
import dev.quorate.model.job.TaskJson;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod that copies the data of an ensemble. It finds the members as they find each other, and is
 * placed like one; it has none of their labels, so nobody takes it for one.
 */
public final class BackupPod {
  /** Then something is wrong that will not mend itself. */
  private static final long LONGEST_SECONDS = 6 * 3600;

  /** The time that a deleted log pod has to upload the transactions that it has received. */
  private static final long FINAL_UPLOAD_SECONDS = 30;

  private static final String SCRATCH = "ephemeral-storage";

  /** Else the Cluster Autoscaler keeps the node of a pod whose controller it does not know. */
  private static final String MOVABLE = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  private BackupPod() {}

  /**
   * A backup to take.
   *
   * @param schedule that it is one of
   * @param keep how many older ones stay, and for how many days; empty for all
   * @param time by the operator's clock, as that of a node may be wrong
   */
  public record Order(
      String name,
      BackupStorage storage,
      Optional<String> schedule,
      Optional<BackupTask.Keep> keep,
      Instant time) {}

  private record Program(JobImage image, String task) {}

  /** Ends when the backup is taken. */
  public static Pod of(
      ObjectMeta metadata, Ensemble ensemble, Topology topology, Order order, JobImage image) {
    return pod(metadata, ensemble, topology, order, new Program(image, "backup"))
        .editSpec()
        .withRestartPolicy("Never")
        .withActiveDeadlineSeconds(LONGEST_SECONDS)
        .endSpec()
        .build();
  }

  /** The same with room on its node's disk, unless the ensemble says how much a pod gets. */
  public static Pod reserving(Pod pod, long bytes) {
    var resources = pod.getSpec().getContainers().getFirst().getResources();
    boolean isSaid =
        Stream.of(resources.getRequests(), resources.getLimits())
            .anyMatch(said -> said != null && said.containsKey(SCRATCH));
    return isSaid
        ? pod
        : new PodBuilder(pod)
            .editSpec()
            .editFirstContainer()
            .editResources()
            .addToRequests(SCRATCH, new Quantity(Long.toString(bytes)))
            .endResources()
            .endContainer()
            .endSpec()
            .build();
  }

  /**
   * Follows the ensemble and stores its transactions, until somebody deletes it. Its revision says
   * what it cannot learn while it runs.
   */
  public static Pod following(
      ObjectMeta metadata, Ensemble ensemble, Topology topology, Order order, JobImage image) {
    var plain = pod(metadata, ensemble, topology, order, new Program(image, "follow"));
    var pod =
        order
            .storage()
            .keySecret()
            .map(secret -> BackupAccess.withKeyAsFile(plain, secret))
            .orElse(plain)
            .editSpec()
            .withRestartPolicy("Always")
            .withTerminationGracePeriodSeconds(FINAL_UPLOAD_SECONDS)
            .editFirstContainer()
            .withReadinessProbe(stored())
            .endContainer()
            .endSpec()
            .build();
    return new PodBuilder(pod)
        .editMetadata()
        .addToAnnotations(Labels.REVISION, revision(task(ensemble, topology, order), pod.getSpec()))
        .addToLabels(Labels.LOG_OF, order.name())
        .addToAnnotations(MOVABLE, "true")
        .endMetadata()
        .build();
  }

  /** A pod that follows, on another node and in another zone than the others of its schedule. */
  public static Pod apart(Pod following) {
    var others = Map.of(Labels.LOG_OF, following.getMetadata().getLabels().get(Labels.LOG_OF));
    return new PodBuilder(following)
        .editSpec()
        .withNewAffinity()
        .withNewPodAntiAffinity()
        .withPreferredDuringSchedulingIgnoredDuringExecution(
            new WeightedPodAffinityTerm(ClaimAffinity.term(others, ClaimAffinity.NODE), 100),
            new WeightedPodAffinityTerm(
                ClaimAffinity.term(others, "topology.kubernetes.io/zone"), 50))
        .endPodAntiAffinity()
        .endAffinity()
        .endSpec()
        .build();
  }

  /** It is ready while every transaction is stored, give or take a minute. */
  private static Probe stored() {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath("/readyz")
        .withPort(new IntOrString(Keys.LOG_PORT))
        .endHttpGet()
        .withPeriodSeconds(10)
        .withTimeoutSeconds(5)
        .withFailureThreshold(6)
        .build();
  }

  /** What it stores and where, and then by which program. */
  private static String revision(BackupTask task, PodSpec spec) {
    var container = spec.getContainers().getFirst();
    return Fingerprint.of(List.of(TaskJson.write(task.lasting()), spec.getVolumes()))
        + "-"
        + Fingerprint.of(List.of(container.getImage(), container.getCommand()));
  }

  /** Whether pods of two revisions write the same log, maybe by different images. */
  public static boolean storeAlike(String revision, String other) {
    return revision.startsWith(other.substring(0, other.indexOf('-') + 1));
  }

  private static PodBuilder pod(
      ObjectMeta metadata, Ensemble ensemble, Topology topology, Order order, Program program) {
    var member =
        new PodTemplateSpecBuilder()
            .withSpec(MemberTemplate.ofJob(ensemble, program.image()))
            .build();
    var volumes = new ArrayList<>(volumes(ensemble, topology));
    volumes.addAll(BackupAccess.volumes(order.storage()));
    var pod =
        BackupContainer.inPod(
            container(ensemble, topology, order, program),
            metadata,
            HostsTemplate.of(member, ensemble.names(), topology.addresses()).getSpec(),
            volumes);
    return restored(ensemble, order.storage())
        .map(name ->
            pod.editSpec()
                .withAffinity(
                    ClaimAffinity.of(order.storage().claim().orElseThrow(), Optional.of(name)))
                .endSpec())
        .orElse(pod);
  }

  /** The member that began with a backup keeps the volume until it restarts. */
  private static Optional<String> restored(Ensemble ensemble, BackupStorage storage) {
    return ensemble
        .restore()
        .flatMap(restore -> restore.storage().claim())
        .filter(claim -> storage.claim().filter(claim::equals).isPresent())
        .map(_ -> ensemble.names().pod(ensemble.voterIds().first()));
  }

  private static Container container(
      Ensemble ensemble, Topology topology, Order order, Program program) {
    var mounts = new ArrayList<>(BackupAccess.mounts(order.storage()));
    mounts.add(Mount.TMP.inContainer());
    if (topology.tls().servesTls()) {
      mounts.add(TlsTemplate.mount());
    }
    return new ContainerBuilder(BackupContainer.of(program.image(), program.task()))
        .withName(Keys.BACKUP_CONTAINER)
        .withEnv(environment(ensemble, topology, order))
        .withResources(ensemble.pod().resources())
        .withVolumeMounts(mounts)
        .build();
  }

  private static List<Volume> volumes(Ensemble ensemble, Topology topology) {
    var scratch = MemberVolumes.scratch(Mount.TMP);
    return topology.tls().servesTls()
        ? List.of(scratch, TlsTemplate.volume(ensemble.names(), false))
        : List.of(scratch);
  }

  private static List<EnvVar> environment(Ensemble ensemble, Topology topology, Order order) {
    var env = BackupAccess.environment(task(ensemble, topology, order), order.storage());
    env.add(
        new EnvVarBuilder()
            .withName(BackupVariable.ADDRESS.text())
            .withNewValueFrom()
            .withNewFieldRef("v1", "status.podIP")
            .endValueFrom()
            .build());
    return env;
  }

  private static BackupTask task(Ensemble ensemble, Topology topology, Order order) {
    return new BackupTask(
        order.name(),
        ensemble.names().qualified(),
        ensemble.owner().uid(),
        topology.history().orElse(null),
        order.schedule().orElse(null),
        topology.servers().stream().map(ServerLine::renderForNewcomers).toList(),
        FollowerConfig.of(ensemble, topology.tls(), TlsTemplate.FOLDER),
        BackupAccess.place(order.storage()),
        order.keep().orElse(null),
        order.time());
  }
}
