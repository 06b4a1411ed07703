package dev.quorate.model.spec;

import java.util.Map;
import java.util.Optional;

/**
 * The size of the largest record that a server reads from its disk or from the leader. A record can
 * be far larger than any request: the transaction that closes a session lists all of the session's
 * ephemeral znodes (decision 56).
 *
 * @param request the limit on a client request, in bytes
 * @param extra the bytes that a record may have beyond that
 */
public record RecordLimit(long request, long extra) {
  public static final String REQUEST_KEY = "jute.maxbuffer";
  public static final String EXTRA_KEY = "jute.maxbuffer.extrasize";

  /** ZooKeeper's default for {@link #REQUEST_KEY}. */
  public static final long DEFAULT_REQUEST = 0xfffff;

  /** ZooKeeper raises a smaller {@link #EXTRA_KEY} to this. */
  public static final long MIN_EXTRA = 1024;

  private static final long DEFAULT_EXTRA = 64L << 20;

  /** The limit of a server that was started with exactly these settings. */
  public static RecordLimit ofServer(Map<String, String> settings) {
    long request = parseNumber(settings, REQUEST_KEY).orElse(DEFAULT_REQUEST);
    return new RecordLimit(
        request, Math.max(MIN_EXTRA, parseNumber(settings, EXTRA_KEY).orElse(request)));
  }

  /** The limit of a member that starts with this {@code spec.config}. */
  public static RecordLimit ofMember(Map<String, String> config) {
    var limit = ofServer(config);
    return config.containsKey(EXTRA_KEY)
        ? limit
        : new RecordLimit(limit.request, Math.max(DEFAULT_EXTRA, limit.extra));
  }

  public long bytes() {
    return request + extra;
  }

  /** Parses a system property as ZooKeeper does, which ignores a value that is not an integer. */
  public static Optional<Long> parseNumber(Map<String, String> settings, String key) {
    try {
      return Optional.ofNullable(settings.get(key))
          .map(text -> Integer.decode(text.strip()).longValue());
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
