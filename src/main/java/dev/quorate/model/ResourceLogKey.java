package dev.quorate.model;

import java.util.Locale;

/**
 * Derives the short name that identifies a kind of resource in log lines, such as {@code cluster},
 * {@code user} or {@code znode}.
 */
public final class ResourceLogKey {
  private static final String PREFIX = "Zookeeper";

  private ResourceLogKey() {}

  /**
   * Returns the short name of a kind. Every kind that the operator reconciles has the prefix. A log
   * line that names a resource but no kind is attributed to the main one, the cluster.
   *
   * @param kind for example {@code ZookeeperUser}
   */
  public static String of(String kind) {
    return kind.startsWith(PREFIX)
        ? kind.substring(PREFIX.length()).toLowerCase(Locale.ROOT)
        : "cluster";
  }
}
