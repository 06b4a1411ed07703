package dev.quorate.operator.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import java.nio.charset.StandardCharsets;

/**
 * Encodes a log event as a line of text that both people and programs can read: {@code
 * 2026-01-31T12:00:00.123Z INFO PlanExecutor: done namespace=orders cluster=zk action="apply
 * StatefulSet zk"}. Only stack traces span several lines. They are printed for errors and for the
 * operator's own messages, but not for library warnings.
 */
final class TextLogEncoder extends EncoderBase<ILoggingEvent> {
  private static final byte[] NO_BYTES = new byte[0];

  @Override
  public byte[] encode(ILoggingEvent event) {
    var line = new StringBuilder(200);
    line.append(event.getInstant())
        .append(' ')
        .append(event.getLevel())
        .append(' ')
        .append(simpleName(event.getLoggerName()))
        .append(": ")
        .append(escapeLineBreaks(event.getFormattedMessage()));
    LogKeys.of(event)
        .forEach(
            (key, value) -> line.append(' ').append(key).append('=').append(quoteIfNeeded(value)));
    if (LibraryWarningFilter.isLibraryWarning(event)) {
      line.append(" cause=").append(quoteIfNeeded(LibraryWarningFilter.causes(event, ": ")));
    }
    line.append('\n');
    if (event.getThrowableProxy() != null && !LibraryWarningFilter.isLibraryWarning(event)) {
      line.append(ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
    return line.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String simpleName(String logger) {
    return logger.substring(logger.lastIndexOf('.') + 1);
  }

  private static String escapeLineBreaks(String text) {
    return String.valueOf(text).replace("\n", "\\n").replace("\r", "\\r");
  }

  private static String quoteIfNeeded(String value) {
    boolean plain = !value.isEmpty() && value.chars().allMatch(TextLogEncoder::needsNoQuotes);
    return plain ? value : "\"" + escapeLineBreaks(value).replace("\"", "\\\"") + "\"";
  }

  private static boolean needsNoQuotes(int c) {
    return c > ' ' && c != '"' && c != '=';
  }

  @Override
  public byte[] headerBytes() {
    return NO_BYTES;
  }

  @Override
  public byte[] footerBytes() {
    return NO_BYTES;
  }
}
