package dev.quorate.desired.pod;

import dev.quorate.desired.config.ZooCfg;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Keys;
import dev.quorate.model.Mount;
import dev.quorate.model.Restore;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.model.Topology;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.WantedData;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the first member of an ensemble has in addition while that begins with a backup: a container
 * that makes its volume that of an only member. Nothing else has to know of it, as a volume with
 * data is never given up.
 */
final class RestoreTemplate {
  private RestoreTemplate() {}

  /**
   * @param history mark of the one that begins so; empty for a new ensemble
   */
  static PodTemplateSpec of(
      PodTemplateSpec template,
      Ensemble ensemble,
      Topology topology,
      Restore restore,
      Optional<String> history) {
    var alone =
        ensemble.names().serverLine(ensemble.voterIds().first(), Role.VOTER, topology.servers());
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .addToInitContainers(restoring(ensemble, alone, restore, history))
        .addAllToVolumes(BackupAccess.volumes(restore.storage()))
        .withImagePullSecrets(
            restore.image().pulledBeside(template.getSpec().getImagePullSecrets()))
        .endSpec()
        .build();
  }

  /** Which data are wanted, and by whom. */
  static WantedData wanted(Ensemble ensemble, Restore restore) {
    return new WantedData(
        BackupAccess.place(restore.storage()),
        restore.backup().orElse(null),
        restore.until().orElse(null),
        MemberLimits.keepsTimedNodes(ensemble.config()),
        MemberLimits.of(ZooCfg.asked(ensemble), ensemble.jvm()));
  }

  private static Container restoring(
      Ensemble ensemble, ServerLine alone, Restore restore, Optional<String> history) {
    boolean hasLog = MemberVolumes.hasLogVolume(ensemble.storage());
    var task =
        new RestoreTask(
            wanted(ensemble, restore),
            alone.renderForNewcomers(),
            Mount.DATA.path(),
            (hasLog ? Mount.DATALOG : Mount.DATA).path(),
            Mount.MEMBERSHIP.path(),
            history.orElse(null));
    return new ContainerBuilder(BackupContainer.of(restore.image(), "restore"))
        .withName(Keys.RESTORE_CONTAINER)
        .withEnv(BackupAccess.environment(task, restore.storage()))
        .withResources(ensemble.pod().resources())
        .withVolumeMounts(mounts(ensemble, restore, hasLog))
        .build();
  }

  private static List<VolumeMount> mounts(Ensemble ensemble, Restore restore, boolean hasLog) {
    var mounts = new ArrayList<>(BackupAccess.mounts(restore.storage()));
    mounts.add(MemberVolumes.data(ensemble));
    mounts.add(Mount.TMP.inContainer());
    mounts.add(Mount.MEMBERSHIP.inContainer());
    if (hasLog) {
      mounts.add(Mount.DATALOG.inContainer());
    }
    return mounts;
  }
}
