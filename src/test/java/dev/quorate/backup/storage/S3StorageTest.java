package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.quorate.model.job.S3SecretKey;
import dev.quorate.testing.ExternalCa;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/**
 * Tests the requests that are sent to an S3-compatible service, and how its responses are handled.
 */
class S3StorageTest {
  private static final String DENIED =
      "<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>";

  @TempDir Path secret;
  @TempDir Path folder;
  private Path file;
  @AutoClose private StubHttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = StubHttpServer.start();
    file = Files.writeString(folder.resolve("file"), "data");
    writeSecretKey(S3SecretKey.ACCESS_KEY_ID, "backup");
    writeSecretKey(S3SecretKey.SECRET_ACCESS_KEY, "not-a-secret\n");
  }

  private void writeSecretKey(S3SecretKey key, String text) throws IOException {
    Files.writeString(secret.resolve(key.key()), text);
  }

  private S3Bucket bucket(URI endpoint, boolean pathStyle) {
    return new S3Bucket(
        "backups",
        "us-east-1",
        Optional.of(endpoint),
        pathStyle,
        Optional.of(secret),
        Optional.empty(),
        Optional.empty());
  }

  private S3Storage store(StubHttpServer server) {
    return store(server.address());
  }

  private S3Storage store(ServerSocket listener) {
    return store(URI.create("http://127.0.0.1:" + listener.getLocalPort()));
  }

  private S3Storage store(URI endpoint) {
    return new S3Storage(bucket(endpoint, true), "team/zk", BackoffStrategy.retryImmediately());
  }

  /**
   * Buckets with Object Lock require the digest, and old gateways store chunk signatures as part of
   * the file.
   */
  @Test
  void fileIsSentUnchunkedWithContentMd5() throws Exception {
    try (var store = store(server)) {
      store.put("one.json", file);
    }
    var sent = server.requests().getFirst();
    assertThat(sent.body()).isEqualTo("data");
    assertThat(sent.header("Content-Encoding")).isNull();
    assertThat(sent.header("Content-MD5"))
        .isEqualTo(
            Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest("data".getBytes(UTF_8))));
  }

  /** The file is larger than the socket buffers, so the client blocks while it writes. */
  @Test
  void uploadToAServerThatStopsReadingIsRepeated() throws Exception {
    Files.write(file, new byte[8 << 20]);
    List<Socket> attempts = new CopyOnWriteArrayList<>();
    try (var frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        var store =
            new S3Storage(
                bucket(URI.create("http://127.0.0.1:" + frozen.getLocalPort()), true),
                "team/zk",
                BackoffStrategy.retryImmediately(),
                _ -> Duration.ofSeconds(2))) {
      frozen.setReceiveBufferSize(4096);
      Thread.ofVirtual().start(() -> acceptWithoutReadingTheBody(frozen, attempts));

      var upload =
          new FutureTask<Void>(() -> {
            store.put("large", file);
            return null;
          });
      // As in the product. On a virtual thread, an interrupt alone would close the socket.
      Thread.ofPlatform().daemon().start(upload);

      await().untilAsserted(() -> assertThat(attempts).hasSizeGreaterThan(1));
      upload.cancel(true);
    } finally {
      for (var attempt : attempts) {
        attempt.close();
      }
    }
  }

  private static void acceptWithoutReadingTheBody(ServerSocket listener, List<Socket> accepted) {
    try {
      while (!listener.isClosed()) {
        var socket = listener.accept();
        accepted.add(socket);
        socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
      }
    } catch (IOException _) {
      // The test has closed the listener.
    }
  }

  @Test
  void uploadTimeoutGrowsWithTheFile() {
    assertThat(RequestLimits.uploadTimeout(1 << 20)).hasSeconds(34);
    assertThat(RequestLimits.uploadTimeout(75 << 20)).hasMinutes(10);
  }

  /** Google Cloud Storage answers like this, where AWS reports success. */
  @Test
  void deletionOfAMissingObjectSucceeds() throws IOException {
    server.enqueue(404, "<Error><Code>NoSuchKey</Code></Error>");

    try (var store = store(server)) {
      store.delete("one.json");
    }

    assertThat(server.requests()).hasSize(1);
  }

  @Test
  void uploadRequestsSseKmsOnlyWithAKey() throws IOException {
    var keyId = Optional.of("alias/zk");
    var bucket =
        new S3Bucket(
            "backups",
            "us-east-1",
            Optional.of(server.address()),
            true,
            Optional.of(secret),
            keyId,
            Optional.empty());
    try (var withKey = new S3Storage(bucket, "team/zk");
        var withoutKey = store(server)) {
      withKey.put("one.json", file);
      withoutKey.put("one.json", file);
    }

    assertThat(server.requests())
        .extracting(
            request -> request.header("x-amz-server-side-encryption"),
            request -> request.header("x-amz-server-side-encryption-aws-kms-key-id"))
        .containsExactly(tuple("aws:kms", "alias/zk"), tuple(null, null));
  }

  @Test
  void credentialsAreReadFromTheSecretForEachRequest() throws IOException {
    try (var store = store(server)) {
      writeSecretKey(S3SecretKey.SESSION_TOKEN, "");
      store.delete("one.json");
      writeSecretKey(S3SecretKey.SESSION_TOKEN, "for-an-hour");
      store.delete("one.json");
    }
    assertThat(server.requests())
        .extracting(request -> request.header("X-Amz-Security-Token"))
        .containsExactly(null, "for-an-hour");
  }

  /** Proxies respond with pages that are meant for humans. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          413 | <html><head><title>Too Large</title></head><h1>Request Entity Too Large</h1>nginx | HTTP 413, Request Entity Too Large nginx; raise the limit for request sizes of the service or its gateway
          403 | RBAC: access denied | HTTP 403, RBAC: access denied; grant the IAM permission s3:PutObject
          403 | '' | HTTP 403, Forbidden; grant the IAM permission s3:PutObject
          502 | <h1>Bad Gateway</h1> | HTTP 502, Bad Gateway; check the health and the load of the service
          403 | <Error><Code>InvalidAccessKeyId</Code><Message>No such key</Message></Error> | HTTP 403, InvalidAccessKeyId, No such key; correct or renew the credentials in the Secret in s3.secretName
          301 | <Error><Code>PermanentRedirect</Code></Error> | HTTP 301, PermanentRedirect; set s3.region to the region of the bucket
          400 | <Error><Code>KMS.NotFoundException</Code></Error> | HTTP 400, KMS.NotFoundException; check s3.kmsKeyId and the state of the key
          400 | <Error><Code>Novel</Code></Error> | HTTP 400, Novel; look up this error code in the documentation of the service
          507 | Full | HTTP 507, Full; raise the quota or capacity of the bucket, or lower spec.keep
          """)
  void errorMessageHasTheStartOfTheResponseAndARemedy(
      int status, String body, String expectedMessage) {
    for (int attempt = 0; attempt < 8; attempt++) {
      server.enqueue(status, body);
    }
    try (var store = store(server)) {
      assertThatThrownBy(() -> store.put("one.json", file))
          .isInstanceOf(IOException.class)
          .hasMessage(
              "cannot write team/zk/one.json in S3 bucket backups at %s: %s",
              server.address(), expectedMessage);
    }
  }

  @Test
  void quotaErrorBeforeTheUploadMeansAFullStorage() throws IOException {
    Files.write(file, new byte[16 << 20]);
    var error = "<Error><Code>QuotaExceeded</Code></Error>";
    try (var listener = listen();
        var store = store(listener)) {
      Thread.startVirtualThread(() -> answerAfterHeaders(listener, "403 Forbidden", error));
      assertThatThrownBy(() -> store.put("one.snapshot.gz", file))
          .isInstanceOf(StorageFullException.class);
    }
  }

  @Test
  @Tag("slow")
  void unansweredRequestIsRepeatedWithinAMinute() throws Exception {
    try (var listener = listen();
        var store = store(listener)) {
      var deletion =
          new FutureTask<>(() -> {
            store.delete("one.json");
            return true;
          });
      Thread.startVirtualThread(deletion);
      try (var _ = listener.accept()) {
        answerAfterHeaders(listener, "200 OK", "");
      }
      assertThat(deletion.get()).isTrue();
    }
  }

  private static ServerSocket listen() throws IOException {
    var listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    listener.setSoTimeout(60_000);
    return listener;
  }

  /** The JDK's HTTP server cannot do this, because it always sends 100 Continue. */
  private static void answerAfterHeaders(ServerSocket listener, String status, String body) {
    try (listener;
        var socket = listener.accept()) {
      var request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      assertThat(request.lines().anyMatch(String::isEmpty)).isTrue();
      var headers = "HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\n\r\n";
      socket.getOutputStream().write((headers + body).getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void errorMessageNamesTheMissingPermission() {
    try (var store = store(server)) {
      assertDenied(() -> store.put("one.json", file), "s3:PutObject");
      assertDenied(() -> store.get("one.json", folder.resolve("read")), "s3:GetObject");
      assertDenied(() -> store.get("one.json", folder.resolve("read")), "s3:ListBucket");
      assertDenied(store::list, "s3:ListBucket");
      assertDenied(() -> store.delete("one.json"), "s3:DeleteObject");
    }
  }

  private void assertDenied(ThrowingCallable request, String permission) {
    server.enqueue(403, DENIED);
    assertThatThrownBy(request).hasMessageContainingAll("HTTP 403, AccessDenied", permission);
  }

  /**
   * Otherwise a 404 from a proxy would make an existing backup look as if it had never been taken.
   */
  @Test
  void onlyNoSuchKeyCountsAsAMissingFile() throws IOException {
    server.enqueue(404, "<Error><Code>NoSuchKey</Code></Error>").enqueue(404, "<h1>Not here</h1>");
    try (var store = store(server)) {
      assertThat(store.get("one.json", folder.resolve("read"))).isFalse();
      assertThatThrownBy(() -> store.get("one.json", folder.resolve("read")))
          .hasMessageContaining("HTTP 404, Not here");
    }
  }

  @Test
  void transientServerErrorsAreRetried() throws IOException {
    server.enqueue(503, "").enqueue(502, "<h1>Bad Gateway</h1>").enqueue(503, "").enqueue(500, "");
    try (var store = store(server)) {
      store.put("one.json", file);
    }
    assertThat(server.requests()).hasSize(5);
    assertThat(server.requests().getLast().body()).isEqualTo("data");
  }

  @Test
  void privateCaIsTrustedOnceItIsInTheSecret() throws Exception {
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    try (var tlsServer = StubHttpServer.start(certificate);
        var store = store(tlsServer)) {
      writeSecretKey(S3SecretKey.CA_CERTIFICATE, "\n");
      assertThatThrownBy(() -> store.put("one.json", file))
          .hasMessageContaining("add the CA certificate as ca.crt");
      writeSecretKey(S3SecretKey.CA_CERTIFICATE, "company");
      assertThatThrownBy(() -> store.put("one.json", file))
          .hasMessageContaining("must start with -----BEGIN CERTIFICATE-----");
      writeSecretKey(S3SecretKey.CA_CERTIFICATE, certificate.get(S3SecretKey.CA_CERTIFICATE.key()));
      store.put("one.json", file);
      assertThat(tlsServer.requests()).hasSize(1);
    }
  }

  @Test
  void bucketUrlIsPathStyleOrVirtualHostedAsConfigured() throws IOException {
    assertThat(address(true)).isEqualTo("https://oss.example.com/backups/one.json");
    assertThat(address(false)).isEqualTo("https://backups.oss.example.com/one.json");
  }

  @Test
  void pathOfTheEndpointAndCapitalsOfTheBucketAreKept() throws IOException {
    var endpoint = URI.create(server.address() + "/storage/v1/s3/");
    var bucket =
        new S3Bucket(
            "Zk_Backups",
            "us-east-1",
            Optional.of(endpoint),
            true,
            Optional.of(secret),
            Optional.empty(),
            Optional.empty());
    try (var store = new S3Storage(bucket, "team/zk")) {
      store.put("one.json", file);
    }

    assertThat(server.requests().getFirst().path())
        .isEqualTo("/storage/v1/s3/Zk_Backups/team/zk/one.json");
  }

  /** A user who may create backups chooses the proxy, but must not learn the login of another. */
  @ParameterizedTest
  @CsvSource({"http://me:hunter2@proxy.test:3128", "http://proxy.test:3128", "''"})
  void loginIsSentOnlyToTheProxyThatItsSecretNames(String urlInSecret) throws IOException {
    var login =
        MountedSecrets.write(
            folder,
            Map.of("PROXY_URL", urlInSecret, "PROXY_USERNAME", "me", "PROXY_PASSWORD", "hunter2"));
    try (var store = storeBehindStub(login)) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll(
              "through the proxy " + server.address(), "PROXY_URL", "set both to the same URL")
          .hasMessageNotContaining("hunter2");
      assertThat(server.requests()).isEmpty();

      Files.writeString(login.resolve("PROXY_URL"), server.address() + "/\n");
      store.delete("one.json");
    }
    assertThat(server.requests().getFirst().header("Proxy-Authorization"))
        .isEqualTo("Basic " + Base64.getEncoder().encodeToString("me:hunter2".getBytes(UTF_8)));
  }

  @ParameterizedTest
  @CsvSource({
    "PROXY_USERNAME, has only one of PROXY_USERNAME and PROXY_PASSWORD",
    "PROXY_CA, PROXY_CA in the Secret in proxy.secretName is not a PEM certificate"
  })
  void invalidSecretOfTheProxyIsExplained(String key, String message) throws IOException {
    var entries = Map.of("PROXY_URL", server.address().toString(), key, "text");
    try (var store = storeBehindStub(MountedSecrets.write(folder, entries))) {
      assertThatThrownBy(store::list).hasMessageContaining(message);
    }
  }

  /** The SDK would ignore such a proxy, and connect directly. */
  @Test
  void proxyWithAnInvalidHostIsNotBypassed() {
    var proxy = new HttpProxy(URI.create("http://127.0.0.256:3128"), Optional.empty());

    assertThatThrownBy(proxy::read).hasMessageContaining("correct proxy.url");
  }

  private S3Storage storeBehindStub(Path proxySecret) {
    var proxy = new HttpProxy(server.address(), Optional.of(proxySecret));
    return new S3Storage(
        new S3Bucket(
            "backups",
            "us-east-1",
            Optional.of(server.address()),
            true,
            Optional.of(secret),
            Optional.empty(),
            Optional.of(proxy)),
        "team/zk",
        BackoffStrategy.retryImmediately());
  }

  private String address(boolean pathStyle) throws IOException {
    var endpoint = URI.create("https://oss.example.com");
    try (var connection =
        new S3Connection(
            bucket(endpoint, pathStyle),
            BackoffStrategy.retryImmediately(),
            RequestLimits.TIMEOUT)) {
      return connection
          .client()
          .utilities()
          .getUrl(request -> request.bucket("backups").key("one.json"))
          .toString();
    }
  }
}
