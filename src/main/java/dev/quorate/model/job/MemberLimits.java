package dev.quorate.model.job;

import dev.quorate.model.Jvm;
import java.util.Map;

/**
 * The settings that limit which data a member can load.
 *
 * @param maxBuffer {@code jute.maxbuffer}
 * @param extraBuffer {@code jute.maxbuffer.extrasize}, which a server adds when it reads a record
 * @param heapMebibytes the member's heap; 0 when it is unknown
 * @param usesG1 whether the garbage collector is G1, which gives large arrays whole heap regions
 */
public record MemberLimits(int maxBuffer, int extraBuffer, int heapMebibytes, boolean usesG1) {
  /** Limits that reject nothing. */
  public static final MemberLimits UNKNOWN = new MemberLimits(Integer.MAX_VALUE, 0, 0, false);

  private static final int DEFAULT_BUFFER = 0xfffff;
  private static final int LEAST_EXTRA = 1024;

  /**
   * Derives the limits as ZooKeeper does.
   *
   * @param config the members' settings; JVM options cannot contain any of ZooKeeper's
   */
  public static MemberLimits of(Map<String, String> config, Jvm jvm) {
    int maxBuffer = number(config.get("jute.maxbuffer"), DEFAULT_BUFFER);
    return new MemberLimits(
        maxBuffer,
        Math.max(LEAST_EXTRA, number(config.get("jute.maxbuffer.extrasize"), maxBuffer)),
        jvm.heapMebibytes(),
        jvm.options().stream().noneMatch(option -> option.matches("-XX:\\+Use(?!G1)\\w+GC")));
  }

  /** Whether members with that {@code spec.config} keep TTL znodes. */
  public static boolean keepsTimedNodes(Map<String, String> config) {
    return Boolean.parseBoolean(config.getOrDefault("extendedTypesEnabled", "").strip());
  }

  /** Like {@link Integer#getInteger}, which ignores a value that is not a number. */
  private static int number(String text, int otherwise) {
    try {
      return text == null ? otherwise : Integer.decode(text.strip());
    } catch (NumberFormatException _) {
      return otherwise;
    }
  }

  /** The longest data, path or ACL entry in a snapshot that the member loads, in bytes. */
  public long longestField() {
    return (long) maxBuffer + extraBuffer;
  }
}
