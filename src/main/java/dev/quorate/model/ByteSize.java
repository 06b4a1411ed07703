package dev.quorate.model;

import java.util.List;

/** Formats a number of bytes for messages, with a binary unit such as Mi or Gi. */
public final class ByteSize {
  public static final long MEBIBYTE = 1 << 20;

  private static final List<String> UNITS = List.of("", "Ki", "Mi", "Gi", "Ti");
  private static final int UNIT_FACTOR = 1024;

  private ByteSize() {}

  /** Rounds up and uses the smallest unit in which the number is below 10240. */
  public static String format(long bytes) {
    long number = bytes;
    int unit = 0;
    while (number >= 10 * UNIT_FACTOR && unit < UNITS.size() - 1) {
      number = Math.ceilDiv(number, (long) UNIT_FACTOR);
      unit++;
    }
    return number + UNITS.get(unit);
  }
}
