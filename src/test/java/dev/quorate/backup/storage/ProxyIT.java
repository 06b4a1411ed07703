package dev.quorate.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.task.BackupTask;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.BackupProgram;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.RestoreTrialProcess;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.Squid;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Tests a real S3 server behind a real Squid that requires a login. */
@Tag("storage")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxyIT {
  private static final String BUCKET = "backups";

  @AutoClose private S3TestServer plainS3;
  @AutoClose private S3TestServer tlsS3;
  @AutoClose private StubHttpServer recordingS3;
  @AutoClose private StubHttpServer tokenService;
  @AutoClose private StubHttpServer forbidden;
  @AutoClose private Squid squid;
  private Path folder;
  private Path s3Secret;
  private Path file;

  @BeforeAll
  void start(@TempDir Path folder, @TempDir Path squidFolder) throws Exception {
    this.folder = folder;
    var certificate = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of("localhost")));
    plainS3 = S3TestServer.start(newFolder(), "127.0.0.1");
    tlsS3 = S3TestServer.start(S3TestServer.Vendor.VERSITY, newFolder(), certificate);
    plainS3.bucketFolder(BUCKET);
    tlsS3.bucketFolder(BUCKET);
    recordingS3 = StubHttpServer.start(certificate);
    tokenService = StubHttpServer.start(certificate);
    forbidden = StubHttpServer.start(certificate);
    squid =
        new Squid(
            squidFolder,
            List.of(
                plainS3.address(), tlsS3.address(), recordingS3.address(), tokenService.address()));
    s3Secret = MountedSecrets.forS3(folder, certificate.get("ca.crt"));
    var content = new byte[5 << 20];
    new Random(1).nextBytes(content);
    file = Files.write(folder.resolve("file"), content);
  }

  private Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "work");
  }

  private S3Storage store(URI endpoint, URI proxy, Path proxySecret) {
    var bucket =
        new S3Bucket(
            BUCKET,
            "us-east-1",
            Optional.of(endpoint),
            true,
            Optional.of(s3Secret),
            Optional.empty(),
            Optional.of(new HttpProxy(proxy, Optional.ofNullable(proxySecret))));
    return new S3Storage(bucket, "files", BackoffStrategy.retryImmediately());
  }

  private Path secretFor(URI proxy) throws IOException {
    return MountedSecrets.write(folder, squid.secret(proxy));
  }

  /** Returns a location whose host only the proxy can resolve. */
  private StorageLocation hidden(URI server, String path, URI proxy, Path secret)
      throws IOException {
    return new StorageLocation.InS3(
        path,
        BUCKET,
        "us-east-1",
        hide(server),
        /* pathStyle= */ true,
        secret == null ? null : secret.toString(),
        /* kmsKeyId= */ null,
        new StorageLocation.Proxy(proxy.toString(), secretFor(proxy).toString()));
  }

  private static String hide(URI server) {
    return "%s://%s:%d".formatted(server.getScheme(), Squid.HIDDEN_HOST, server.getPort());
  }

  Stream<Arguments> routes() {
    return Stream.of(
        Arguments.of(plainS3.address(), squid.url()),
        Arguments.of(tlsS3.address(), squid.url()),
        Arguments.of(plainS3.address(), squid.tlsUrl()),
        Arguments.of(tlsS3.address(), squid.tlsUrl()),
        Arguments.of(tlsS3.address(), squid.inspectingUrl()));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void storageWorksOnlyWithTheRightLogin(URI endpoint, URI proxy) throws IOException {
    var secret = secretFor(proxy);
    var read = folder.resolve("read");
    Files.writeString(secret.resolve("PROXY_PASSWORD"), "outdated");
    try (var store = store(endpoint, proxy, secret)) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll("through the proxy " + proxy, "HTTP 407", "PROXY_PASSWORD")
          .hasMessageNotContaining("outdated");

      Files.writeString(secret.resolve("PROXY_PASSWORD"), Squid.PASSWORD);
      store.put("one", file);
      assertThat(store.get("one", read)).isTrue();
      assertThat(read).hasSameBinaryContentAs(file);
      assertThat(store.list()).containsExactly("one");
      store.delete("one");
      assertThat(store.get("one", read)).isFalse();
    }
  }

  @Test
  void missingLoginIsExplained() {
    try (var store = store(tlsS3.address(), squid.url(), null)) {
      assertThatThrownBy(() -> store.put("one", file))
          .hasMessageContainingAll("HTTP 407", "PROXY_USERNAME", "proxy.secretName");
    }
  }

  @Test
  void denialOfTheProxyIsNotBlamedOnTheBucketPolicy() throws IOException {
    try (var store = store(forbidden.address(), squid.url(), secretFor(squid.url()))) {
      assertThatThrownBy(store::list)
          .hasMessageContainingAll("HTTP 403", "Access Denied", "the proxy's log")
          .hasMessageNotContaining("IAM");
    }
    assertThat(forbidden.requests()).isEmpty();
  }

  @Test
  void missingCaOfTheProxyIsExplained() throws IOException {
    for (var proxy : List.of(squid.tlsUrl(), squid.inspectingUrl())) {
      var secret = secretFor(proxy);
      Files.delete(secret.resolve("PROXY_CA"));
      try (var store = store(tlsS3.address(), proxy, secret)) {
        assertThatThrownBy(store::list).hasMessageContainingAll("unknown CA", "PROXY_CA");
      }
    }
  }

  /** The user who chooses the endpoint must not get the login by asking for it. */
  @Test
  void loginNeverReachesTheEndpoint() throws IOException {
    recordingS3.enqueue(401, "").enqueue(407, "");
    try (var store = store(recordingS3.address(), squid.url(), secretFor(squid.url()))) {
      assertThatThrownBy(() -> store.delete("one")).hasMessageContaining("HTTP 401");
      assertThatThrownBy(() -> store.delete("one")).hasMessageContaining("HTTP 407");
      store.delete("one");
    }
    assertThat(recordingS3.requests())
        .hasSizeGreaterThanOrEqualTo(3)
        .allSatisfy(request -> {
          assertThat(request.header("Proxy-Authorization")).isNull();
          assertThat(request.header("Authorization")).startsWith("AWS4-HMAC-SHA256");
        });
  }

  @Test
  void tokenServiceIsReachedThroughTheProxy() throws IOException {
    tokenService.enqueue(
        403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");
    tokenService.respondByDefault(200, S3IamRoleTest.WEB_IDENTITY_RESPONSE);
    var environment = S3IamRoleTest.webIdentity(hide(tokenService.address()), newFolder());

    assertThat(searchWithRole(environment))
        .content()
        .contains("AWS STS", "HTTP 403, AccessDenied", "check that the role trusts");
    assertThat(searchWithRole(environment)).content().contains("found no backup nightly");
    assertThat(recordingS3.requests().getLast().header("X-Amz-Security-Token"))
        .isEqualTo(S3IamRoleTest.TOKEN);
  }

  /** The proxy would deny the agent's port. */
  @Test
  void podIdentityAgentIsReachedDirectly() throws IOException {
    try (var agent = StubHttpServer.start()) {
      agent.respondByDefault(200, S3IamRoleTest.POD_IDENTITY_RESPONSE);

      assertThat(searchWithRole(S3IamRoleTest.podIdentity(agent.address(), newFolder())))
          .content()
          .contains("found no backup nightly");
      assertThat(squid.requests()).noneMatch(line -> line.contains(agent.address().getAuthority()));
    }
  }

  private Path searchWithRole(Map<String, String> environment) throws IOException {
    var location = hidden(recordingS3.address(), "role", squid.inspectingUrl(), null);
    var request = new RestoreParameters(location, "nightly", null, false);
    return RestoreTrialProcess.run(request, newFolder(), environment).output();
  }

  /** The proxy would deny the ports of the server, which the pods must therefore reach directly. */
  @Test
  void backupAndArchiveAreStoredAndRestoredThroughTheProxy() throws Exception {
    var location = hidden(tlsS3.address(), "ns/zk", squid.inspectingUrl(), s3Secret);
    var stored = new DirectoryStorage(tlsS3.bucketFolder(BUCKET).resolve("ns/zk"));
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start();
        var client =
            CuratorFrameworkFactory.newClient(
                ensemble.server(1).host() + ":2181", new RetryOneTime(100))) {
      var host = ensemble.server(1).host();
      var address = Map.of(BackupEnvVar.ADDRESS.variableName(), host.replaceFirst("\\d+$", "253"));
      client.start();
      client.create().forPath("/backed-up");
      assertSucceeds("backup", task("nightly", host, location), address);

      var logPod =
          new BackupProgram(newFolder()).start("follow", task("log", host, location), address);
      try {
        Eventually.holds(
            "the base backup is stored",
            () -> stored.list().stream().anyMatch(name -> name.matches("log-.*\\.json")));
        client.create().forPath("/archived");
        long zxid = client.checkExists().forPath("/archived").getCzxid();
        var archive = new TransactionLogArchive(stored, "uid", Optional.empty(), folder);
        Eventually.holds(
            "the write is archived",
            () ->
                TransactionLogArchive.lastReachableZxid(archive.listSegments(), zxid - 1) >= zxid);
      } finally {
        ProcessWaiter.killAndAwait(logPod);
      }
      assertThat(squid.requests()).noneMatch(line -> line.contains(host + ":"));
    }

    assertThat(restore(new RestoreParameters(location, "nightly", null, false)))
        .contains("backed-up")
        .doesNotContain("archived");
    assertThat(restore(new RestoreParameters(location, null, RestoreSource.LATEST, false)))
        .contains("backed-up", "archived");
  }

  private static BackupTask task(String name, String host, StorageLocation location) {
    var servers = List.of("server.1=%s:2888:3888:participant;%1$s:2181".formatted(host));
    var settings = Map.of("tickTime", "1000", "initLimit", "20", "syncLimit", "3");
    return new BackupTask(
        name, "ns/zk", "uid", null, null, servers, settings, location, null, Instant.now(), null);
  }

  private void assertSucceeds(String command, Record task, Map<String, String> environment)
      throws IOException {
    var program = new BackupProgram(newFolder());
    int exitCode = ProcessWaiter.awaitExit(program.start(command, task, environment));
    assertThat(exitCode).as(Files.readString(program.output())).isZero();
  }

  /** Returns the top znodes that a member finds on its volume after the restore. */
  private List<String> restore(RestoreParameters wanted) throws Exception {
    var server = "server.1=127.0.9.1:2888:3888:participant;127.0.9.1:2181";
    var volume = newFolder();
    var membership = MountedSecrets.write(folder, Map.of("servers", server + "\n"));
    var data = volume.toString();
    assertSucceeds(
        "restore",
        new RestoreTask(wanted, server, data, data, membership.toString(), null),
        Map.of());
    var tree = new DataTree();
    var files = new FileTxnSnapLog(volume.toFile(), volume.toFile());
    files.restore(tree, new HashMap<>(), (_, _, _) -> {});
    files.close();
    return tree.getChildren("/", null, null);
  }
}
