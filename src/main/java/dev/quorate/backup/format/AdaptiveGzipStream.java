package dev.quorate.backup.format;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a standard gzip file quickly. Data that is already compressed or encrypted takes gzip the
 * longest and hardly shrinks, so this stream stores such data as it is. It keeps compressing a
 * sample, to notice when the data changes.
 */
final class AdaptiveGzipStream extends GZIPOutputStream {
  private static final int SAMPLE_BYTES = 256 * 1024;
  private static final int STORED_BYTES = 15 * SAMPLE_BYTES;

  /**
   * Compression continues if a sample shrinks to this share of its size. Znodes with random values
   * shrink to about 0.75, because only their paths and metadata are compressible.
   */
  private static final double WORST_USEFUL_RATIO = 0.7;

  private boolean isCompressing = true;
  private long sectionStartIn;
  private long sectionStartOut;

  AdaptiveGzipStream(OutputStream out, int bufferSize) throws IOException {
    super(out, bufferSize);
    def.setLevel(Deflater.BEST_SPEED);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    super.write(bytes, offset, length);
    long read = def.getBytesRead() - sectionStartIn;
    if (read >= (isCompressing ? SAMPLE_BYTES : STORED_BYTES)) {
      flushDeflater();
      long written = def.getBytesWritten() - sectionStartOut;
      isCompressing = !isCompressing || written < read * WORST_USEFUL_RATIO;
      def.setLevel(isCompressing ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
      sectionStartIn = def.getBytesRead();
      sectionStartOut = def.getBytesWritten();
    }
  }

  /** Writes what the deflater holds back, so that its byte counts belong to the same data. */
  private void flushDeflater() throws IOException {
    int length;
    do {
      length = def.deflate(buf, 0, buf.length, Deflater.SYNC_FLUSH);
      out.write(buf, 0, length);
    } while (length == buf.length);
  }
}
