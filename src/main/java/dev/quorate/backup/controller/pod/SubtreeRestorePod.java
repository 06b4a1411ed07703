package dev.quorate.backup.controller.pod;

import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.desired.job.JobPod;
import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.desired.pod.JobPodSpec;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the pod of a {@code ZookeeperRestore}. The pod reads the backup storage, and is a client
 * of the ensemble with the operator's identity.
 */
public final class SubtreeRestorePod {
  private static final String SUPERUSER = "superuser";
  private static final String TLS = "operator-tls";
  private static final long DEADLINE_SECONDS = 24 * 3600;

  private SubtreeRestorePod() {}

  /**
   * What the pod restores.
   *
   * @param usesTls whether the pod connects with TLS
   * @param expiry when the pod may not start any more
   */
  public record Parameters(
      SubtreeTask.Request request,
      BackupStorage storage,
      boolean usesTls,
      Optional<Instant> expiry) {}

  /** Builds a pod that runs once. */
  public static Pod of(
      ObjectMeta metadata,
      Ensemble ensemble,
      Topology topology,
      Parameters parameters,
      JobImage image) {
    var storage = parameters.storage();
    var mounts = new ArrayList<>(List.of(mount(SUPERUSER)));
    var volumes = new ArrayList<>(JobPod.volumesWithStorage(storage));
    volumes.add(volume(SUPERUSER, ensemble.names().superuserSecret(), ResourceKeys.PASSWORD));
    boolean hasTls = topology.clientTls().hasPort();
    if (hasTls) {
      mounts.add(mount(TLS));
      volumes.add(
          volume(
              TLS,
              ensemble.names().tlsSecret(),
              ResourceKeys.OPERATOR_PEM,
              ResourceKeys.MEMBERS_CA,
              ResourceKeys.RECENT_SERVER_CERTS));
    }
    var target =
        new SubtreeTask.Target(
            servers(ensemble.names(), topology, parameters.usesTls()),
            mountPath(SUPERUSER),
            hasTls ? mountPath(TLS) : null,
            MemberLimits.of(ZooCfg.userSettingsWithDefaults(ensemble), ensemble.jvm()).maxBuffer(),
            MemberLimits.supportsTtlZnodes(ensemble.config()));
    var task =
        new SubtreeTask(
            ensemble.owner().uid(),
            BackupStorageAccess.location(storage),
            parameters.request(),
            target,
            parameters.expiry().orElse(null));
    var container =
        JobPod.containerWithStorage(image, "subtree", task, storage)
            .withResources(ensemble.pod().resources())
            .addAllToVolumeMounts(mounts)
            .build();
    var spec = JobPodSpec.of(ensemble, topology, image);
    return JobPod.runOnce(
        JobPod.standalonePod(
            container, metadata, spec, volumes, JobPod.identity(ensemble, storage)),
        DEADLINE_SECONDS);
  }

  /**
   * Returns the Services of the voters. The address of a member's pod changes with a restart, and a
   * different pod that inherits it would receive the superuser's password.
   */
  private static List<String> servers(ResourceNames names, Topology topology, boolean usesTls) {
    var voters =
        topology.servers().stream()
            .filter(server -> server.id().role() == Role.VOTER && names.isManaged(server))
            .map(server -> names.endpoint(server.id()))
            .toList();
    return (voters.isEmpty() ? List.of(names.endpoint()) : voters)
        .stream().map(server -> usesTls ? ResourceNames.toTlsEndpoint(server) : server).toList();
  }

  private static String mountPath(String name) {
    return "/quorate/" + name;
  }

  private static VolumeMount mount(String name) {
    return PodParts.readOnlyMount("quorate-" + name, mountPath(name));
  }

  /** The volume is optional, because not every Secret has all of the keys. */
  private static Volume volume(String name, String secret, String... keys) {
    return PodParts.optionalSecretVolume("quorate-" + name, secret, List.of(keys));
  }
}
