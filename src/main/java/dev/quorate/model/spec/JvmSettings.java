package dev.quorate.model.spec;

import java.util.List;

/**
 * The validated JVM settings of a ZooKeeper server.
 *
 * @param heapMebibytes both the initial and the maximum heap size
 * @param options additional JVM options; none of them sets the heap size or a ZooKeeper property
 */
public record JvmSettings(int heapMebibytes, List<String> options) {
  public JvmSettings {
    options = List.copyOf(options);
  }
}
