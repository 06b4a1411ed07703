package dev.quorate.backup.format;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;

/**
 * Buffers a snapshot, and adds whole buffers to its checksum. A snapshot has 14 small fields per
 * znode, and the JDK's streams lock and update the checksum for each of them.
 */
final class BufferedChecksumStream extends CheckedInputStream {
  private final byte[] buffer = new byte[PortableDataTree.BUFFER_SIZE];
  private long bufferStart;
  private int summed;
  private int position;
  private int limit;

  BufferedChecksumStream(InputStream in) {
    super(in, new Adler32());
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? Byte.toUnsignedInt(buffer[position++]) : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, limit - position);
    System.arraycopy(buffer, position, target, offset, count);
    position += count;
    return count;
  }

  /** Returns the checksum of the bytes that were read, without those that are only buffered. */
  @Override
  public Checksum getChecksum() {
    var checksum = super.getChecksum();
    checksum.update(buffer, summed, position - summed);
    summed = position;
    return checksum;
  }

  /** Returns the number of bytes that were read, without those that are only buffered. */
  long position() {
    return bufferStart + position;
  }

  private boolean hasMore() throws IOException {
    if (position == limit) {
      getChecksum();
      bufferStart += limit;
      limit = Math.max(0, in.read(buffer));
      position = 0;
      summed = 0;
    }
    return position < limit;
  }
}
