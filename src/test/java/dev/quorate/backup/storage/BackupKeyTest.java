package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.RequiresLinux;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeyTest {
  private static final String HEX = "00112233445566778899aabbccddeeff".repeat(2);

  @TempDir Path folder;
  private Path plain;
  private Path encrypted;

  @BeforeEach
  void encrypt() throws IOException {
    plain = folder.resolve("plain");
    encrypted = folder.resolve("encrypted");
    byte[] data = new byte[1 << 20];
    new Random(1).nextBytes(data);
    Files.write(plain, data);
    BackupKey.parse(HEX + "\n").encrypt(plain, encrypted);
  }

  @Test
  void keyIsAcceptedInHexadecimalAndBase64() throws IOException {
    var base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(HEX));
    var read = folder.resolve("read");
    BackupKey.parse(base64).decrypt(encrypted, read);

    assertThat(read).hasSameBinaryContentAs(plain);
    assertThat(encrypted)
        .satisfies(file -> assertThat(Files.mismatch(file, plain)).isNotNegative());
  }

  /** The data must be recoverable without Quorate. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @RequiresLinux
  void openSslDecryptsTheBackup(boolean usesJdk) throws Exception {
    BackupKey.parse(HEX).encrypt(plain, encrypted, usesJdk);
    var read = folder.resolve("read");
    var openssl =
        new ProcessBuilder(
                "openssl",
                "cms",
                "-decrypt",
                "-inform",
                "DER",
                "-binary",
                "-in",
                encrypted.toString(),
                "-secretkey",
                HEX,
                "-secretkeyid",
                BackupKey.parse(HEX).fingerprint(),
                "-out",
                read.toString())
            .inheritIO()
            .start();

    assertThat(openssl.waitFor()).isZero();
    assertThat(read).hasSameBinaryContentAs(plain);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void eachProviderDecryptsTheFilesOfBoth(boolean encryptsWithJdk, boolean decryptsWithJdk)
      throws IOException {
    var read = folder.resolve("read");
    BackupKey.parse(HEX).encrypt(plain, encrypted, encryptsWithJdk);
    BackupKey.parse(HEX).decrypt(encrypted, read, decryptsWithJdk);

    assertThat(Files.mismatch(read, plain)).isNegative();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void wrongKeyOrFlippedBitIsRejectedAndLeavesNoOutput(boolean usesJdk) throws IOException {
    var read = folder.resolve("read");
    var other = BackupKey.parse(HEX.replace('0', '1'));
    assertThatThrownBy(() -> other.decrypt(encrypted, read, usesJdk))
        .isInstanceOf(IOException.class);

    try (var file = new RandomAccessFile(encrypted.toFile(), "rw")) {
      file.seek(file.length() / 2);
      int original = file.read();
      file.seek(file.length() / 2);
      file.write(original ^ 1);
    }
    assertThatThrownBy(() -> BackupKey.parse(HEX).decrypt(encrypted, read, usesJdk))
        .isInstanceOf(IOException.class);
    assertThat(read).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "secret", "00112233", "correct horse battery staple"})
  void invalidKeyIsReportedWithTheRemedy(String text) {
    assertThatThrownBy(() -> BackupKey.parse(text)).hasMessageContaining("openssl rand -hex 32");
  }
}
