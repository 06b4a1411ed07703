package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Map;

/**
 * The desired configuration of an ensemble and the thresholds, with which diagnostic rules compare
 * a sample (a periodic reading of the members).
 *
 * @param config the desired zoo.cfg entries
 * @param thresholds the effective threshold overrides
 * @param defects the known bugs by ZooKeeper release; a release without an entry has none
 * @param rolloutOnHold whether a change waits as the user asked, for example for a maintenance
 *     window
 */
public record DiagnosisContext(
    ResourceNames resourceNames,
    Map<String, String> config,
    Thresholds thresholds,
    Map<ZooKeeperVersion, List<String>> defects,
    boolean rolloutOnHold) {
  public DiagnosisContext {
    config = Map.copyOf(config);
    defects = Map.copyOf(defects);
  }

  public DiagnosisContext withRolloutOnHold(boolean onHold) {
    return new DiagnosisContext(resourceNames, config, thresholds, defects, onHold);
  }
}
