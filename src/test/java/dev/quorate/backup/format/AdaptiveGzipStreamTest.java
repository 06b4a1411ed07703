package dev.quorate.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class AdaptiveGzipStreamTest {
  private static final int MEBIBYTE = 1 << 20;
  private static final int CHUNK = 1000;

  @Test
  void compressionResumesAfterRandomDataAndTheResultIsStandardGzip() throws IOException {
    var random = new byte[MEBIBYTE];
    new Random(1).nextBytes(random);
    var data = Arrays.copyOf(random, 20 * MEBIBYTE);
    var packed = new ByteArrayOutputStream();

    try (var out = new BufferedOutputStream(new AdaptiveGzipStream(packed, CHUNK))) {
      for (int offset = 0; offset < data.length; offset += CHUNK) {
        out.write(data, offset, Math.min(CHUNK, data.length - offset));
      }
    }

    assertThat(packed.size()).isBetween(4 * MEBIBYTE, 5 * MEBIBYTE);
    try (var in = new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
      assertThat(Arrays.mismatch(in.readAllBytes(), data)).isEqualTo(-1);
    }
  }
}
