package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Extends the voters' pod template while an ensemble is restored from a backup. It adds an init
 * container that fills the first member's volume as if it were the only member of an ensemble. The
 * other members then copy the data from that member.
 */
public final class RestoreTemplate {
  private RestoreTemplate() {}

  /**
   * Adds the init container, its volumes, and the labels and annotations that its storage needs.
   * The ServiceAccount stays, because the member keeps it after the restore.
   *
   * @param history the marker of the history that starts with this restore; empty for a new
   *     ensemble
   */
  static PodTemplateSpec applyTo(
      PodTemplateSpec template,
      Ensemble ensemble,
      Topology topology,
      RestoreSource restoreSource,
      Optional<String> history) {
    var firstMember =
        ensemble.names().serverLine(ensemble.voterIds().first(), Role.VOTER, topology.servers());
    return new PodTemplateSpecBuilder(template)
        .withMetadata(metadata(template, ensemble, restoreSource))
        .editSpec()
        .addToInitContainers(restoreContainer(ensemble, firstMember, restoreSource, history))
        .addAllToVolumes(BackupStorageAccess.volumes(restoreSource.storage()))
        .withImagePullSecrets(
            restoreSource.image().mergePullSecrets(template.getSpec().getImagePullSecrets()))
        .endSpec()
        .build();
  }

  /** Also records the restore on the pod, so that a pod with an outdated one can be replaced. */
  static PodTemplateSpec forNewEnsemble(
      PodTemplateSpec template, Ensemble ensemble, Topology topology, RestoreSource restoreSource) {
    var additions =
        applyTo(
            new PodTemplateSpecBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build(),
            ensemble,
            topology,
            restoreSource,
            Optional.empty());
    return applyTo(template, ensemble, topology, restoreSource, Optional.empty())
        .edit()
        .editMetadata()
        .addToAnnotations(Labels.RESTORE_SOURCE, Fingerprint.of(additions))
        .endMetadata()
        .build();
  }

  /** Returns which data to restore, and the limits of the members that must load it. */
  public static RestoreParameters restoreParameters(
      Ensemble ensemble, RestoreSource restoreSource) {
    return new RestoreParameters(
        BackupStorageAccess.location(restoreSource.storage()),
        restoreSource.backup().orElse(null),
        restoreSource.until().orElse(null),
        MemberLimits.supportsTtlZnodes(ensemble.config()),
        MemberLimits.of(ZooCfg.userSettingsWithDefaults(ensemble), ensemble.jvm()));
  }

  private static Container restoreContainer(
      Ensemble ensemble,
      ServerLine firstMember,
      RestoreSource restoreSource,
      Optional<String> history) {
    boolean hasLog = ensemble.storage().hasLogVolume();
    var task =
        new RestoreTask(
            restoreParameters(ensemble, restoreSource),
            firstMember.renderForJoiners(),
            MemberMount.DATA.path(),
            (hasLog ? MemberMount.DATALOG : MemberMount.DATA).path(),
            MemberMount.MEMBERSHIP.path(),
            history.orElse(null));
    return new ContainerBuilder(BackupProgram.container(restoreSource.image(), "restore"))
        .withName(ResourceKeys.RESTORE_CONTAINER)
        .withEnv(BackupStorageAccess.environment(task, restoreSource.storage()))
        .withResources(ensemble.pod().resources())
        .withVolumeMounts(mounts(ensemble, restoreSource, hasLog))
        .build();
  }

  private static List<VolumeMount> mounts(
      Ensemble ensemble, RestoreSource restoreSource, boolean hasLog) {
    var mounts = new ArrayList<>(BackupStorageAccess.mounts(restoreSource.storage()));
    mounts.add(MemberVolumes.dataMount(ensemble));
    mounts.add(MemberMount.TMP.toVolumeMount());
    mounts.add(MemberMount.MEMBERSHIP.toVolumeMount());
    if (hasLog) {
      mounts.add(MemberMount.DATALOG.toVolumeMount());
    }
    return mounts;
  }

  /** As on the trial pod, {@code storage.pod} wins over the common metadata. */
  private static ObjectMeta metadata(
      PodTemplateSpec template, Ensemble ensemble, RestoreSource restoreSource) {
    var identity = restoreSource.storage().identity();
    var common = ensemble.commonMetadata();
    var metadata = BackupProgram.withMetadataOf(identity, template.getMetadata());
    identity
        .labels()
        .forEach(
            (key, value) -> metadata.getLabels().replace(key, common.labels().get(key), value));
    identity
        .annotations()
        .forEach((key, value) ->
            metadata.getAnnotations().replace(key, common.annotations().get(key), value));
    return metadata;
  }
}
