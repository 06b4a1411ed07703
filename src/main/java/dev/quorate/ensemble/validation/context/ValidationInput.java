package dev.quorate.ensemble.validation.context;

import dev.quorate.api.PodSettingsSpec;
import dev.quorate.api.StorageSpec;
import dev.quorate.api.VolumeSpec;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * The input of every validation rule: the metadata and spec of a {@code ZookeeperCluster}, the
 * lookup tables, and facts about the running ensemble.
 *
 * @param spec the spec with defaults applied; optional values without a default stay null
 * @param runningVersion the version that the members currently run; empty if none is running
 * @param lastRunningVersion the newest running version, or the recorded one if no member responds
 * @param requestLimit the largest jute.maxbuffer among the running members
 * @param users the ZookeeperUsers that a change of the TLS settings could lock out
 * @param appliedConfig the settings that the ensemble's data was written with
 */
public record ValidationInput(
    ObjectMeta metadata,
    ZookeeperClusterSpec spec,
    OperatorDefaults defaults,
    ValidationTables validationTables,
    Optional<ZooKeeperVersion> runningVersion,
    Optional<ZooKeeperVersion> lastRunningVersion,
    OptionalLong requestLimit,
    UsersByAuthMethod users,
    AppliedConfig appliedConfig) {

  /** Returns the name of the resource, or an empty string if it has none. */
  public String name() {
    return SpecValues.orDefault(metadata.getName(), "");
  }

  /** Returns the value of one of the resource's annotations, or null if it is not set. */
  public String annotation(String key) {
    return SpecValues.sortedMapOrEmpty(metadata.getAnnotations()).get(key);
  }

  public ConfigKeys configKeys() {
    return validationTables.configKeys();
  }

  public ValidationInput withSpec(ZookeeperClusterSpec other) {
    return new ValidationInput(
        metadata,
        other,
        defaults,
        validationTables,
        runningVersion,
        lastRunningVersion,
        requestLimit,
        users,
        appliedConfig);
  }

  /**
   * Calls the check with the field path and value of {@code spec.pod} and, if it is set, {@code
   * spec.observers.pod}.
   */
  public void forEachPod(BiConsumer<String, PodSettingsSpec> check) {
    check.accept("spec.pod", spec.pod());
    checkIfSet("spec.observers.pod", spec.observers().pod(), check);
  }

  /** Like {@link #forEachPod}, for the storage sections that are set. */
  public void forEachStorage(BiConsumer<String, StorageSpec> check) {
    checkIfSet("spec.storage", spec.storage(), check);
    checkIfSet("spec.observers.storage", spec.observers().storage(), check);
  }

  /** Like {@link #forEachPod}, for the data and log volumes that are set. */
  public void forEachVolume(BiConsumer<String, VolumeSpec> check) {
    forEachStorage((field, storage) -> {
      checkIfSet(field + ".data", storage.data(), check);
      checkIfSet(field + ".log", storage.log(), check);
    });
  }

  private static <T> void checkIfSet(String field, T value, BiConsumer<String, T> check) {
    if (value != null) {
      check.accept(field, value);
    }
  }
}
