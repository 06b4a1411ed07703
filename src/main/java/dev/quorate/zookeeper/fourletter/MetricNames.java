package dev.quorate.zookeeper.fourletter;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Maps a metric to its names in all supported ZooKeeper versions. Other code uses only the name
 * from ZooKeeper 3.8 and 3.9, and gets the alternatives here, because members use different names
 * during an upgrade.
 */
public final class MetricNames {
  /**
   * Since ZooKeeper 3.10, counters have this suffix on the Prometheus endpoint. In {@code mntr},
   * none has it.
   */
  public static final String COUNTER_SUFFIX = "_total";

  /** The other renamed metrics, with their names since ZooKeeper 3.10. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "jvm_classes_loaded", "jvm_classes_currently_loaded",
          "jvm_info", "jvm_runtime_info",
          "jvm_memory_bytes_committed", "jvm_memory_committed_bytes",
          "jvm_memory_bytes_init", "jvm_memory_init_bytes",
          "jvm_memory_bytes_max", "jvm_memory_max_bytes",
          "jvm_memory_bytes_used", "jvm_memory_used_bytes",
          "jvm_memory_pool_bytes_committed", "jvm_memory_pool_committed_bytes",
          "jvm_memory_pool_bytes_init", "jvm_memory_pool_init_bytes",
          "jvm_memory_pool_bytes_max", "jvm_memory_pool_max_bytes",
          "jvm_memory_pool_bytes_used", "jvm_memory_pool_used_bytes");

  private MetricNames() {}

  /**
   * Returns the names of any metric other than a counter on the Prometheus endpoint, oldest first.
   */
  public static List<String> ofGauge(String name) {
    return Stream.concat(Stream.of(name), Stream.ofNullable(RENAMED.get(name))).toList();
  }

  /**
   * Returns the keys of a metric in {@code mntr}, without the {@code zk_} prefix.
   *
   * @param key a metric name, optionally followed by labels
   */
  public static Set<String> inMntr(String key) {
    int end = key.indexOf('{');
    String name = end < 0 ? key : key.substring(0, end);
    String labels = key.substring(name.length());
    Set<String> keys = new LinkedHashSet<>();
    ofGauge(name).forEach(alias -> keys.add(alias + labels));
    if (name.endsWith(COUNTER_SUFFIX)) {
      keys.add(name.substring(0, name.length() - COUNTER_SUFFIX.length()) + labels);
    }
    return keys;
  }
}
