package dev.quorate.ensemble.desired.config;

import dev.quorate.model.spec.Ensemble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ZooKeeper options that are system properties without the {@code zookeeper.} prefix. They have
 * no effect in zoo.cfg, so the operator passes their values from {@code spec.config} on the command
 * line.
 */
public final class SystemProperties {
  // Determined from the bytecode of ZooKeeper 3.8.6 and 3.9.5.
  static final Set<String> WITHOUT_PREFIX =
      Set.of(
          "follower.nodelay",
          "jute.maxbuffer",
          "leader.nodelay",
          "readonlymode.enabled",
          "znode.container.checkIntervalMs",
          "znode.container.maxNeverUsedIntervalMs",
          "znode.container.maxPerMinute");

  private SystemProperties() {}

  public static boolean isUnprefixedProperty(String key) {
    return WITHOUT_PREFIX.contains(key);
  }

  public static SortedMap<String, String> of(Ensemble ensemble) {
    var properties = new TreeMap<String, String>();
    // Disabled by default before 3.10, so container znodes that never had a child would accumulate.
    properties.put("znode.container.maxNeverUsedIntervalMs", "300000");
    properties.putAll(ensemble.config());
    properties.keySet().retainAll(WITHOUT_PREFIX);
    return properties;
  }
}
