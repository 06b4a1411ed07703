package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.PvcOrigin;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.StorageSettings;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Builds the PVC templates, pod volumes and volume mounts of a member. */
public final class MemberVolumes {
  private MemberVolumes() {}

  /**
   * Returns the templates from which each member gets its PVCs. Kubernetes does not allow changing
   * them later.
   */
  public static List<PersistentVolumeClaim> pvcTemplates(Ensemble ensemble, Role role) {
    var templates = new ArrayList<PersistentVolumeClaim>();
    if (ensemble.storage() instanceof StorageSettings.Persistent(var data, var log, _)) {
      templates.add(pvcTemplate(ensemble, role, MemberMount.DATA, data));
      log.ifPresent(
          volume -> templates.add(pvcTemplate(ensemble, role, MemberMount.DATALOG, volume)));
    }
    return templates;
  }

  private static PersistentVolumeClaim pvcTemplate(
      Ensemble ensemble, Role role, MemberMount memberMount, StorageSettings.Volume volume) {
    var origin = new PvcOrigin(ensemble.owner().uid(), fingerprint(volume));
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(memberMount.volume())
        .withLabels(new TreeMap<>(volume.settings().labels()))
        .addToLabels(Labels.memberLabels(ensemble.names().cluster(), role))
        .withAnnotations(volume.settings().annotationsWithRecord())
        .addToAnnotations(Labels.CREATED_FOR, origin.toAnnotationValue())
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withStorageClassName(volume.storageClassName().orElse(null))
        .withVolumeAttributesClassName(volume.settings().attributesClass().orElse(null))
        .withNewResources()
        .addToRequests("storage", new Quantity(volume.size()))
        .endResources()
        .endSpec()
        .build();
  }

  private static String fingerprint(StorageSettings.Volume volume) {
    return Fingerprint.of(
        List.of(
            volume.size(),
            volume.storageClassName().stream().toList(),
            new TreeMap<>(volume.settings().labels()),
            volume.settings().annotationsWithRecord()));
  }

  public static List<Volume> podVolumes(Ensemble ensemble, String configName) {
    var resourceNames = ensemble.names();
    var volumes = new ArrayList<Volume>();
    if (ensemble.hasEphemeralStorage()) {
      volumes.add(emptyDir(MemberMount.DATA));
    }
    volumes.add(configMap(MemberMount.CONFIG, configName));
    volumes.add(configMap(MemberMount.MEMBERSHIP, resourceNames.membershipConfigMap()));
    volumes.add(superuserDigestVolume(resourceNames.superuserSecret()));
    volumes.add(emptyDir(MemberMount.TMP));
    volumes.add(emptyDir(MemberMount.LOGS));
    return volumes;
  }

  static List<VolumeMount> volumeMounts(Ensemble ensemble) {
    var mounts = new ArrayList<VolumeMount>();
    for (var memberMount : MemberMount.values()) {
      if (memberMount != MemberMount.DATALOG || ensemble.storage().hasLogVolume()) {
        mounts.add(
            memberMount == MemberMount.DATA ? dataMount(ensemble) : memberMount.toVolumeMount());
      }
    }
    return mounts;
  }

  /**
   * Mounts the data at the same path in every container, even if an adopted volume has it in a
   * subdirectory.
   */
  static VolumeMount dataMount(Ensemble ensemble) {
    var mount = MemberMount.DATA.toVolumeMount();
    ensemble.names().origin().adoption().flatMap(Adoption::subPath).ifPresent(mount::setSubPath);
    return mount;
  }

  public static Volume emptyDir(MemberMount memberMount) {
    return new VolumeBuilder()
        .withName(memberMount.volume())
        .withNewEmptyDir()
        .endEmptyDir()
        .build();
  }

  private static Volume configMap(MemberMount memberMount, String name) {
    return new VolumeBuilder()
        .withName(memberMount.volume())
        .withNewConfigMap()
        .withName(name)
        .endConfigMap()
        .build();
  }

  /** Mounts only the digest, because a member does not need the password. */
  private static Volume superuserDigestVolume(String secret) {
    return PodParts.secretVolume(
        MemberMount.SUPERUSER.volume(), secret, List.of(ResourceKeys.DIGEST));
  }
}
