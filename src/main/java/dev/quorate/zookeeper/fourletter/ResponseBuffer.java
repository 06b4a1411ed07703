package dev.quorate.zookeeper.fourletter;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Buffers a four-letter word response as it arrives, and drops the per-namespace read and write
 * metrics. Those grow without limit: {@code mntr} has ten lines for every top-level znode that was
 * ever created, including deleted ones.
 */
final class ResponseBuffer {
  private static final byte[] PER_NAMESPACE_SUFFIX = bytes("_per_namespace");
  private static final byte[][] DROPPED_KINDS = {bytes("read"), bytes("write")};

  private byte[] buffer = new byte[8192];
  private int size;
  private int lineStart;

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Appends received bytes, which may start or end in the middle of a line. */
  void add(byte[] bytes, int count) {
    if (buffer.length < size + count) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + count));
    }
    int from = 0;
    for (int i = 0; i < count; i++) {
      if (bytes[i] == '\n') {
        append(bytes, from, i + 1);
        size = isPerNamespaceMetric(buffer, lineStart, size) ? lineStart : size;
        lineStart = size;
        from = i + 1;
      }
    }
    append(bytes, from, count);
  }

  private void append(byte[] bytes, int from, int to) {
    System.arraycopy(bytes, from, buffer, size, to - from);
    size += to - from;
  }

  private static boolean isPerNamespaceMetric(byte[] text, int from, int to) {
    for (int offset = from; offset < to - PER_NAMESPACE_SUFFIX.length; offset++) {
      // Comparing the second byte first rules out almost every position cheaply.
      if (text[offset] == PER_NAMESPACE_SUFFIX[0]
          && text[offset + 1] == PER_NAMESPACE_SUFFIX[1]
          && matchesAt(PER_NAMESPACE_SUFFIX, text, offset)) {
        for (byte[] kind : DROPPED_KINDS) {
          if (offset - kind.length >= from && matchesAt(kind, text, offset - kind.length)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean matchesAt(byte[] part, byte[] text, int offset) {
    return Arrays.equals(text, offset, offset + part.length, part, 0, part.length);
  }

  /** Returns the number of bytes retained so far. */
  int size() {
    return size;
  }

  /**
   * Returns the retained bytes. An incomplete last line is included, because it shows that the
   * response was truncated.
   */
  byte[] toBytes() {
    return Arrays.copyOf(buffer, size);
  }
}
