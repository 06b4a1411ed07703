package dev.quorate.validation.subject;

import dev.quorate.model.ZooKeeperVersion;
import java.util.List;
import java.util.Map;

/**
 * The settings that an ensemble's data was written with.
 *
 * @param settings those of each pod and of each pod template; they differ during a rolling restart
 * @param pods the number of member pods
 */
public record AppliedConfig(List<Settings> settings, long pods) {
  /** No change can be unsafe, for example because the ensemble has no data yet. */
  public static final AppliedConfig NONE = new AppliedConfig(List.of(), 0);

  public AppliedConfig {
    settings = List.copyOf(settings);
  }

  /**
   * What one server is started with.
   *
   * @param config by the keys of {@code spec.config}
   */
  public record Settings(Map<String, String> config, ZooKeeperVersion version) {
    public Settings {
      config = Map.copyOf(config);
    }

    public boolean isOn(String key, boolean byDefault) {
      return config.containsKey(key) ? Boolean.parseBoolean(config.get(key)) : byDefault;
    }

    public long number(String key, long byDefault) {
      return WholeNumber.of(config.getOrDefault(key, "")).orElse(byDefault);
    }
  }
}
