package dev.quorate.operator.log;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;

/**
 * Encodes a log event as one JSON object, in which each key-value pair of the event is a top-level
 * field.
 */
final class JsonLogEncoder extends JsonEncoder {

  JsonLogEncoder() {
    setWithContext(false);
    setWithSequenceNumber(false);
    setWithNanoseconds(false);
    setWithMDC(false);
    setWithKVPList(false);
    setWithMarkers(false);
    setWithMessage(false);
    setWithArguments(false);
    setWithFormattedMessage(false);
  }

  @Override
  protected void appendThrowableProxy(StringBuilder json, String name, IThrowableProxy thrown) {
    if (thrown != null) {
      super.appendThrowableProxy(json, name, thrown);
    }
  }

  @Override
  protected void appendCustomFields(StringBuilder json, ILoggingEvent event) {
    append(json, "message", event.getFormattedMessage());
    LogKeys.of(event).forEach((key, value) -> append(json, key, value));
  }

  private void append(StringBuilder json, String key, String value) {
    appendMemberSeparator(json);
    appenderMember(json, key, value);
  }
}
