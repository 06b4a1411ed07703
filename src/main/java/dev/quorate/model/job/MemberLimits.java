package dev.quorate.model.job;

import dev.quorate.model.spec.JvmSettings;
import dev.quorate.model.spec.RecordLimit;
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

  /**
   * The limits of a member that starts with these settings.
   *
   * @param config the members' settings; JVM options cannot contain any of ZooKeeper's
   */
  public static MemberLimits of(Map<String, String> config, JvmSettings jvmSettings) {
    var records = RecordLimit.ofMember(config);
    return new MemberLimits(
        (int) records.request(),
        (int) records.extra(),
        jvmSettings.heapMebibytes(),
        jvmSettings.options().stream()
            .noneMatch(option -> option.matches("-XX:\\+Use(?!G1)\\w+GC")));
  }

  /** Whether members with that {@code spec.config} keep TTL znodes. */
  public static boolean supportsTtlZnodes(Map<String, String> config) {
    return Boolean.parseBoolean(config.getOrDefault("extendedTypesEnabled", "").strip());
  }

  /** The longest data, path or ACL entry in a snapshot that the member loads, in bytes. */
  public long maxFieldBytes() {
    return (long) maxBuffer + extraBuffer;
  }
}
