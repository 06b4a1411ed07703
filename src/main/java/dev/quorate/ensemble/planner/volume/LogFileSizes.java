package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;

/**
 * Keeps the small transaction log files of a small volume until that volume has really grown. If
 * they followed the size in the spec, members would restart for an expansion that Kubernetes then
 * rejects, and would write files that do not fit.
 */
public final class LogFileSizes {
  private LogFileSizes() {}

  /** Returns the ensemble with the settings for the volumes that the voters have now. */
  public static Ensemble forCurrentVolumes(Ensemble ensemble, ObservedState state) {
    return state
        .statefulSet(Role.VOTER)
        .filter(set -> hasSmallVolume(ensemble, set) && writesSmallFiles(ensemble, set))
        .map(_ -> ensemble.withConfigDefaults(ZooCfg.SMALL_VOLUME_DEFAULTS))
        .orElse(ensemble);
  }

  private static boolean hasSmallVolume(Ensemble ensemble, StatefulSetFacts set) {
    var mount = ensemble.storage().hasLogVolume() ? MemberMount.DATALOG : MemberMount.DATA;
    return set.allVolumes().stream()
        .filter(volume -> volume.template().equals(mount.volume()))
        .flatMap(volume -> volume.capacity().stream())
        .anyMatch(ZooCfg::isSmall);
  }

  /** Members that already write large files do not restart to write small ones again. */
  private static boolean writesSmallFiles(Ensemble ensemble, StatefulSetFacts set) {
    var settings =
        set.template().stream()
            .flatMap(
                template -> template.configFiles().getOrDefault(ResourceKeys.ZOO_CFG, "").lines())
            .toList();
    return ZooCfg.SMALL_VOLUME_DEFAULTS.entrySet().stream()
        .filter(setting -> !ensemble.config().containsKey(setting.getKey()))
        .anyMatch(setting -> settings.contains(setting.getKey() + "=" + setting.getValue()));
  }
}
