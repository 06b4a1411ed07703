package dev.quorate.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import org.junit.jupiter.api.Test;

/** Compares the stream with the one of the JDK. */
class BufferedChecksumStreamTest {
  @Test
  void bytesAndChecksumMatchAtEveryPosition() throws IOException {
    var random = new Random(1);
    var bytes = new byte[5 * PortableDataTree.BUFFER_SIZE];
    random.nextBytes(bytes);
    try (var expected = new CheckedInputStream(new ByteArrayInputStream(bytes), new Adler32());
        var actual = new BufferedChecksumStream(new ByteArrayInputStream(bytes))) {
      while (expected.available() > 0) {
        int length = random.nextInt(PortableDataTree.BUFFER_SIZE / 4);
        assertThat(actual.readNBytes(length)).isEqualTo(expected.readNBytes(length));
        assertThat(actual.read()).isEqualTo(expected.read());
        assertThat(actual.getChecksum().getValue()).isEqualTo(expected.getChecksum().getValue());
      }
      assertThat(actual.read(new byte[1])).isEqualTo(-1);
    }
  }
}
