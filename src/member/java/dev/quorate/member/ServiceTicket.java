package dev.quorate.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The unencrypted fields of a Kerberos ticket (RFC 4120, section 5.3). Any client can forge them,
 * so they are only used in log messages.
 */
final class ServiceTicket {
  private static final int SEQUENCE = 0x30;
  private static final int INTEGER = 0x02;
  private static final int OBJECT_ID = 0x06;
  private static final int STRING = 0x1b;
  private static final int GSS_TOKEN = 0x60;
  private static final int TICKET = 0x61;
  private static final int AP_REQUEST = 0x6e;
  private static final int FIELD = 0xa0;
  private static final int MAX_NAME_LENGTH = 200;

  private final String name;
  private final String realm;
  private final long keyVersion;

  private ServiceTicket(ByteBuffer token) {
    var content = find(token, GSS_TOKEN);
    find(content, OBJECT_ID);
    content.getShort(); // the token's type
    var ticket = find(content, AP_REQUEST, SEQUENCE, FIELD + 3, TICKET, SEQUENCE);
    realm = text(find(ticket, FIELD + 1, STRING));
    var parts = find(ticket, FIELD + 2, SEQUENCE, FIELD + 1, SEQUENCE);
    var joined = new StringJoiner("/");
    while (parts.hasRemaining()) {
      joined.add(text(find(parts, STRING)));
    }
    name = joined.toString();
    keyVersion =
        new BigInteger(bytes(find(ticket, FIELD + 3, SEQUENCE, FIELD + 1, INTEGER))).longValue();
  }

  /** Returns the ticket in a client's first GSSAPI token, or empty if the token is malformed. */
  static Optional<ServiceTicket> inToken(byte[] token) {
    try {
      return Optional.of(new ServiceTicket(ByteBuffer.wrap(token)));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Descends along the tags of nested DER values, and returns the content of the last one. */
  private static ByteBuffer find(ByteBuffer values, int... path) {
    var current = values;
    for (int tag : path) {
      current = next(current, tag);
    }
    return current;
  }

  /** Consumes the values up to the first one with the tag, and returns its content. */
  private static ByteBuffer next(ByteBuffer values, int wanted) {
    while (true) {
      int tag = Byte.toUnsignedInt(values.get());
      int length = length(values);
      var content = values.slice().limit(length);
      values.position(values.position() + length);
      if (tag == wanted) {
        return content;
      }
    }
  }

  private static int length(ByteBuffer values) {
    int first = Byte.toUnsignedInt(values.get());
    int length = first < 0x80 ? first : 0;
    for (int i = 0x80; i < first; i++) {
      length = (length << 8) | Byte.toUnsignedInt(values.get());
    }
    return length;
  }

  private static byte[] bytes(ByteBuffer content) {
    var bytes = new byte[content.remaining()];
    content.get(bytes);
    return bytes;
  }

  private static String text(ByteBuffer content) {
    return new String(bytes(content), ISO_8859_1);
  }

  /** Whether the ticket is for this service and host, such as {@code zookeeper/zk-client}. */
  boolean isFor(String serviceName) {
    return name.equals(serviceName);
  }

  /** A client must not be able to write its own lines or phrases into the log. */
  @Override
  public String toString() {
    var principal = name + "@" + realm;
    return principal
            .substring(0, Math.min(principal.length(), MAX_NAME_LENGTH))
            .replaceAll("[^\\w./@-]", "?")
        + ", key version "
        + keyVersion;
  }
}
