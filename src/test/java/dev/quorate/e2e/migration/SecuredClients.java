package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.Jaas;
import dev.quorate.scenario.load.SequentialWriter;
import dev.quorate.testing.SecuredSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.TestReporter;

/**
 * Clients of a {@link SecuredSource} that keep its login, CA and TLS port, and verify host names.
 * They write below a znode that only their login may change.
 */
@SuppressWarnings("try") // ZooKeeper.close() declares InterruptedException
final class SecuredClients implements AutoCloseable {
  private static final String SECTION = "SecuredClient";
  private static final String PARENT = "/secured";
  private static final int SESSION_MILLIS = 30_000;

  private final ZKClientConfig config = new ZKClientConfig();
  private final MigrationSourceFixture source;
  private final List<SequentialWriter> writers = new ArrayList<>();
  private final Instant start = Instant.now();

  SecuredClients(MigrationSourceFixture source, SecuredSource credentials, Path folder)
      throws Exception {
    this.source = source;
    Configuration.setConfiguration(new OneLogin());
    var trustStore = Files.write(folder.resolve("trust.jks"), credentials.clientTrustStore());
    Map.of(
            ZKClientConfig.LOGIN_CONTEXT_NAME_KEY,
            SECTION,
            ZKClientConfig.SECURE_CLIENT,
            "true",
            ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
            "org.apache.zookeeper.ClientCnxnSocketNetty",
            "zookeeper.fips-mode",
            "false",
            "zookeeper.ssl.trustStore.location",
            trustStore.toString(),
            "zookeeper.ssl.trustStore.password",
            SecuredSource.STORE_PASSWORD)
        .forEach(config::setProperty);
    var acl =
        new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, new Id("sasl", SecuredSource.LOGIN))));
    try (var client = connect(onTlsPort(source.serviceAddress()))) {
      client.create(PARENT, new byte[0], acl, CreateMode.PERSISTENT);
      // Bitnami's image does this at its first start.
      for (String path : List.of("/", "/zookeeper", "/zookeeper/quota")) {
        client.setACL(path, acl, -1);
      }
    }
    for (var hosts : List.of(List.of(source.serviceAddress()), source.podAddresses())) {
      writers.add(
          new SequentialWriter(
              hosts.stream().map(SecuredClients::onTlsPort).toList(), config, PARENT));
    }
    writers.forEach(SequentialWriter::awaitNextWrite);
  }

  /** Has no section for the other clients of this JVM, which therefore do not log in. */
  private static final class OneLogin extends Configuration {
    @Override
    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
      var options = Map.of("username", SecuredSource.LOGIN, "password", SecuredSource.PASSWORD);
      return name.equals(SECTION)
          ? new AppConfigurationEntry[] {
            new AppConfigurationEntry(Jaas.DIGEST_MODULE, LoginModuleControlFlag.REQUIRED, options)
          }
          : null;
    }
  }

  private static String onTlsPort(String address) {
    return address.replaceFirst(":\\d+$", ":" + SecuredSource.TLS_PORT);
  }

  private ZooKeeper connect(String address) throws Exception {
    return new ZooKeeper(address, SESSION_MILLIS, _ -> {}, config);
  }

  /** Asserts that both sessions are alive, and that every server has every acknowledged write. */
  void assertNothingIsLost(TestReporter reporter) throws Exception {
    List<String> names = new ArrayList<>();
    for (var writer : writers) {
      writer.awaitNextWrite();
      var pause = writer.longestPause(start);
      var paths = writer.stopAndGetPaths();
      reporter.publishEntry(
          "client with SASL and TLS",
          "%d writes, longest pause %d ms".formatted(paths.size(), pause.toMillis()));
      paths.forEach(path -> names.add(path.substring(PARENT.length() + 1)));
    }
    assertThat(names).doesNotHaveDuplicates();
    for (String address :
        Stream.concat(Stream.of(source.serviceAddress()), source.podAddresses().stream())
            .toList()) {
      source.cluster().await(source.namespace(), () -> assertHasAll(address, names));
    }
    try (var anonymous = new ZooKeeper(source.serviceAddress(), SESSION_MILLIS, _ -> {})) {
      assertThatThrownBy(() -> anonymous.getChildren(PARENT, false))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
  }

  /** This JVM may still have the previous address of a pod in its cache. */
  private void assertHasAll(String address, List<String> names) throws Exception {
    try (var client = connect(onTlsPort(address))) {
      var missing = new ArrayList<>(names);
      missing.removeAll(new HashSet<>(client.getChildren(PARENT, false)));
      assertThat(missing).as("writes that %s lacks", address).isEmpty();
    } catch (KeeperException.ConnectionLossException e) {
      throw new AssertionError(address + " does not answer", e);
    }
  }

  @Override
  public void close() {
    writers.forEach(SequentialWriter::close);
    Configuration.setConfiguration(null);
  }
}
