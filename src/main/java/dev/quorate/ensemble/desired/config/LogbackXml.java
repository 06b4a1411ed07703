package dev.quorate.ensemble.desired.config;

import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.model.JarResources;
import dev.quorate.model.spec.LoggingSettings;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders the members' logback.xml, which logs to standard output.
 *
 * <p>JSON output uses a pattern instead of an encoder, because the images differ: those of
 * ZooKeeper 3.8 have logback 1.2, which has no JSON encoder, and the encoder of logback 1.3 writes
 * different fields. Backslashes, quotes and line breaks are escaped, so the message and the stack
 * trace stay on one line; other control characters become spaces. Every field is always present:
 * without an exception, {@code exception} is an empty string.
 */
final class LogbackXml {
  /**
   * These loggers write a line for every four-letter word command, and the probes send one every
   * two seconds.
   */
  private static final List<String> FOUR_LETTER_WORD_LOGGERS =
      List.of(
          "org.apache.zookeeper.server.NIOServerCnxn",
          "org.apache.zookeeper.server.NettyServerCnxn");

  private static final String AUDIT_LOGGER = "org.apache.zookeeper.audit";

  /**
   * ZooKeeper logs why it cannot read a snapshot too early for the termination message, which has
   * only the last 2048 bytes of the log. This appender saves the reason to a file, from which
   * server.sh repeats it.
   */
  private static final String SNAPSHOT_ERROR_APPENDER =
      JarResources.text(LogbackXml.class, "snapshot-appender.xml.txt");

  private static final String TIME = "%date{\"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'\",UTC}";

  private static final String TEXT = TIME + " %-5level [%thread] %logger{0} - %msg%n";

  private static final String JSON =
      "{\"time\":\""
          + TIME
          + "\",\"level\":\"%level\",\"logger\":\"%logger\",\"thread\":\""
          + jsonEscaped("%thread")
          + "\",\"message\":\""
          + jsonEscaped("%msg")
          + "\",\"exception\":\""
          + jsonEscaped("%ex")
          // Without %nopex, logback would print the stack trace again after the JSON object.
          + "\"}%nopex%n";

  private LogbackXml() {}

  static String of(LoggingSettings loggingSettings, Map<String, String> config) {
    var levels = levels(loggingSettings);
    if (Boolean.parseBoolean(config.get("audit.enable"))) {
      // Audit records are INFO lines, which a higher level of a parent logger would discard.
      levels.putIfAbsent(AUDIT_LOGGER, LogLevel.INFO);
    }
    return document(loggingSettings, loggers(levels) + SNAPSHOT_ERROR_APPENDER);
  }

  static String document(LoggingSettings loggingSettings, String loggers) {
    return JarResources.text(LogbackXml.class, "logback.xml.txt")
        .formatted(
            escapeXmlText(pattern(loggingSettings.format())), loggers, loggingSettings.level());
  }

  private static String pattern(LogFormat format) {
    return switch (format) {
      case TEXT -> TEXT;
      case JSON -> JSON;
    };
  }

  static String loggers(SortedMap<String, LogLevel> levels) {
    return levels.entrySet().stream()
        .map(e ->
            "  <logger name=\"%s\" level=\"%s\"/>\n"
                .formatted(escapeXmlAttribute(e.getKey()), e.getValue()))
        .collect(Collectors.joining());
  }

  static SortedMap<String, LogLevel> levels(LoggingSettings loggingSettings) {
    var levels = new TreeMap<String, LogLevel>();
    if (loggingSettings.level() == LogLevel.INFO) {
      FOUR_LETTER_WORD_LOGGERS.forEach(logger -> levels.put(logger, LogLevel.WARN));
    }
    levels.putAll(loggingSettings.loggers());
    return levels;
  }

  /**
   * Wraps a logback conversion word in replacements that escape its output for JSON. The backslash
   * must be replaced first.
   */
  private static String jsonEscaped(String word) {
    String backslashes = replacePattern(word, "\\\\", "\\\\\\\\");
    String quotes = replacePattern(backslashes, "\"", "\\\\\"");
    String lines = replacePattern(quotes, "\\r?\\n", "\\\\n");
    return replacePattern(lines, "[\\x00-\\x1f]", " ");
  }

  private static String replacePattern(String word, String regex, String replacement) {
    return "%replace(" + word + "){'" + regex + "','" + replacement + "'}";
  }

  private static String escapeXmlText(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }

  private static String escapeXmlAttribute(String text) {
    return escapeXmlText(text).replace("\"", "&quot;");
  }
}
