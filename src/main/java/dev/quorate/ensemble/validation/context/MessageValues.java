package dev.quorate.ensemble.validation.context;

/**
 * Formats user-supplied values for validation messages. It truncates long values and replaces line
 * breaks and all other characters that are not printable ASCII.
 */
public final class MessageValues {
  private static final int MAX_LENGTH = 60;

  private MessageValues() {}

  public static String quote(Object value) {
    return "\"" + truncate(String.valueOf(value).replaceAll("[^ -~]", "?")) + "\"";
  }

  /** Formats a map key as the last segment of a field path. */
  public static String pathSegment(String key) {
    return truncate(key.replaceAll("[^!-~]", "?"));
  }

  private static String truncate(String text) {
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 1) + "…";
  }
}
