package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.S3TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Tests that a wrong address of a real S3 server gives the place, the cause and the remedy. */
@Tag("storage")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3ErrorsIT {
  private static final List<String> LOCALHOST = List.of("localhost");

  @AutoClose private S3TestServer plain;
  @AutoClose private S3TestServer tls;
  private Path folder;
  private ExternalCa ca;
  private Path secret;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    this.folder = folder;
    ca = new ExternalCa("EC");
    var certificate = ca.issueSecret(new TreeSet<>(LOCALHOST));
    secret = MountedSecrets.forS3(folder, certificate.get("ca.crt"));
    plain = S3TestServer.start(Files.createDirectory(folder.resolve("plain")), "127.0.0.1");
    tls =
        S3TestServer.start(
            S3TestServer.Vendor.MINIO, Files.createDirectory(folder.resolve("tls")), certificate);
  }

  private static void assertFails(String endpoint, Path secret, String... texts) {
    var bucket =
        new S3Bucket(
            "backups",
            "us-east-1",
            Optional.of(URI.create(endpoint)),
            true,
            Optional.of(secret),
            Optional.empty(),
            Optional.empty());
    try (var store = new S3Storage(bucket, "ns/zk", BackoffStrategy.retryImmediately())) {
      assertThatThrownBy(store::list)
          .hasMessageStartingWith("cannot list ns/zk/ in S3 bucket backups at " + endpoint + ": ")
          .hasMessageContainingAll(texts)
          .hasMessageNotContaining("Exception");
    }
  }

  /** Returns the output of a JVM that asks no name server. */
  private String listWithoutDns(String... proxy) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), ""),
                "-cp",
                System.getProperty("java.class.path"),
                StorageProbe.InS3.class.getName(),
                "https://storage.test",
                secret.toString()));
    command.addAll(List.of(proxy));
    var program = new ProcessBuilder(command).redirectErrorStream(true);
    program.environment().clear();
    return new String(program.start().getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void unknownHostIsNamed() throws IOException {
    assertThat(listWithoutDns())
        .contains(
            "at https://storage.test: the host name backups.storage.test cannot be resolved; check s3.endpoint, s3.forcePathStyle",
            "set s3.proxy");
    assertThat(listWithoutDns("http://proxy.test:3128"))
        .contains("the host name proxy.test cannot be resolved; check proxy.url");
  }

  @Test
  void refusedConnection() throws IOException {
    try (var notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      assertFails(
          "http://127.0.0.1:" + notListening.getLocalPort(),
          secret,
          "127.0.0.1 refused the connection",
          "port in s3.endpoint");
    }
  }

  @Test
  void httpsToAPlaintextPort() {
    assertFails("https://" + plain.address().getAuthority(), secret, "without TLS", "use http://");
  }

  @Test
  void httpToATlsPort() {
    assertFails("http://" + tls.address().getAuthority(), secret, "scheme", "s3.endpoint");
  }

  @Test
  void untrustedCertificate() throws Exception {
    var sameName = new ExternalCa("EC").issueSecret(new TreeSet<>(LOCALHOST)).get("ca.crt");
    for (var trusted : List.of("", sameName)) {
      assertFails(
          tls.address().toString(), MountedSecrets.forS3(folder, trusted), "unknown CA", "ca.crt");
    }
  }

  @Test
  void certificateOfAnotherHost() {
    assertFails(
        "https://127.0.0.1:" + tls.address().getPort(),
        secret,
        "not valid for this host",
        "s3.endpoint");
  }

  @Test
  void expiredCertificate() throws Exception {
    var expired =
        ca.issueSecret(
            new TreeSet<>(LOCALHOST),
            ExternalCa.KeyFormat.PKCS8,
            Instant.now().minus(Duration.ofDays(100)),
            KeyPurposeId.id_kp_serverAuth);
    try (var server = StubHttpServer.start(expired)) {
      assertFails(server.address().toString(), secret, "has expired", "renew it");
    }
  }
}
