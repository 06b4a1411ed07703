package dev.quorate.ensemble.validation.context;

import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Map;

/**
 * The ZooKeeper settings that an ensemble's data was written with. Validation compares them with
 * the spec to reject incompatible changes.
 *
 * @param settings the settings of each pod and each pod template; they differ during a rolling
 *     restart
 * @param pods the number of member pods
 */
public record AppliedConfig(List<Settings> settings, long pods) {
  /** Used when no change can be unsafe, for example because the ensemble has no data yet. */
  public static final AppliedConfig NONE = new AppliedConfig(List.of(), 0);

  public AppliedConfig {
    settings = List.copyOf(settings);
  }

  /**
   * The settings that one server is started with.
   *
   * @param config the values, with the same keys as in {@code spec.config}
   */
  public record Settings(Map<String, String> config, ZooKeeperVersion version) {
    public Settings {
      config = Map.copyOf(config);
    }

    public boolean isEnabled(String key, boolean defaultValue) {
      return config.containsKey(key) ? Boolean.parseBoolean(config.get(key)) : defaultValue;
    }

    public long number(String key, long defaultValue) {
      return ConfigIntegers.parse(config.getOrDefault(key, "")).orElse(defaultValue);
    }
  }
}
