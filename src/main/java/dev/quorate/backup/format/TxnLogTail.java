package dev.quorate.backup.format;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.Adler32;

/**
 * What follows the last complete record of a log file. A server stops reading there in every case,
 * and so loses the transactions behind a damaged record without an error.
 */
enum TxnLogTail {
  /** Nothing, or the zeros with which a server preallocates the file. */
  CLEAN,

  /** The start of a record and then zeros, as a crash leaves it. */
  PARTIAL_RECORD,

  /** The file ends within a record, after a crash or an interrupted copy. */
  CUT_OFF,

  /** The file has no complete header, after a crash or an interrupted copy. */
  EMPTY,

  /** More data, which cannot be read as a record. */
  DAMAGED;

  private static final int BUFFER_SIZE = 1 << 16;

  /** Classifies the content from the offset at which a {@link TxnLogReader} stopped. */
  static TxnLogTail of(Path file, long offset) throws IOException {
    if (offset == 0) {
      return EMPTY;
    }
    try (var in = new BufferedInputStream(Files.newInputStream(file))) {
      in.skipNBytes(offset);
      byte[] prefix = in.readNBytes(TxnLogReader.RECORD_PREFIX_BYTES);
      if (isZero(prefix)) {
        return hasOnlyZeros(in) ? CLEAN : DAMAGED;
      }
      return prefix.length < TxnLogReader.RECORD_PREFIX_BYTES
          ? CUT_OFF
          : ofRecord(ByteBuffer.wrap(prefix), in);
    }
  }

  private static TxnLogTail ofRecord(ByteBuffer prefix, InputStream in) throws IOException {
    long checksum = prefix.getLong();
    int length = prefix.getInt();
    byte[] content = in.readNBytes(length);
    if (checksum >>> Integer.SIZE != 0 || startsWithRecord(content, checksum)) {
      return DAMAGED;
    }
    int endMarker = in.read();
    if (endMarker == -1) {
      return CUT_OFF;
    }
    return endMarker == 0 && hasOnlyZeros(in) ? PARTIAL_RECORD : DAMAGED;
  }

  /** Detects a length field that is too large, and so hides the following records. */
  private static boolean startsWithRecord(byte[] content, long checksum) {
    var actual = new Adler32();
    for (byte value : content) {
      if (value == TxnLogReader.END_OF_RECORD && actual.getValue() == checksum) {
        return true;
      }
      actual.update(value);
    }
    return false;
  }

  private static boolean hasOnlyZeros(InputStream in) throws IOException {
    byte[] block;
    do {
      block = in.readNBytes(BUFFER_SIZE);
    } while (block.length > 0 && isZero(block));
    return block.length == 0;
  }

  private static boolean isZero(byte[] bytes) {
    return Arrays.equals(bytes, new byte[bytes.length]);
  }
}
