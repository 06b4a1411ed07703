package dev.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

/** Makes TLS handshakes with OpenSSL, which unlike Java needs the whole chain up to a root CA. */
public final class OpenSslClient {
  private OpenSslClient() {}

  /** Asserts that a client that trusts the CAs accepts the server at the address as the host. */
  public static void assertAccepts(String address, String host, String trustedCas)
      throws IOException, InterruptedException {
    var file = Files.writeString(Files.createTempFile("trusted", ".pem"), trustedCas);
    try {
      var process =
          new ProcessBuilder(
                  "timeout",
                  "30",
                  "openssl",
                  "s_client",
                  "-brief",
                  "-connect",
                  address,
                  "-CAfile",
                  file.toString(),
                  "-verify_hostname",
                  host,
                  "-verify_return_error")
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      process.waitFor();
      assertThat(output).contains("Verification: OK");
    } finally {
      Files.delete(file);
    }
  }
}
