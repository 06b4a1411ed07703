package dev.quorate.scenario.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.DebugLog;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.SecretLeakScanner;
import dev.quorate.scenario.login.SaslScenario;
import dev.quorate.testing.SaslClientConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that {@code kubectl zk log-level zk DEBUG} logs no credentials, and nothing that the
 * operator takes for a problem. {@code KerberosIT} covers Kerberos.
 */
@Tag("versions")
class DebugLogIT extends EnsembleTestBase {
  private static final String ZNODE_DATA = "data-of-a-znode";

  private final List<String> secrets = new ArrayList<>();

  @BeforeEach
  void stopPreviousCluster() {
    if (cluster != null) {
      cluster.close();
    }
    secrets.clear();
  }

  @ParameterizedTest
  @MethodSource("dev.quorate.scenario.cli.LogLevelIT#minorVersions")
  void debugShowsNoCredentialsAndNoProblem(String version, @TempDir Path folder) throws Exception {
    boolean hasSasl = !version.startsWith("3.8.");
    var spec = "tls: {clients: Accepted}" + (hasSasl ? "\n  sasl: {clients: Accepted}" : "");
    startEnsembleWithFastDiagnosis("debug-log-" + version, threeVoters(version, spec));
    secrets.add(ZNODE_DATA);
    var output = CliRunner.using(cluster.local().kubeconfig()).run("log-level", ZK, "DEBUG");
    assertThat(output.exitCode()).as("%s", output).isZero();

    var superuser = "super:" + secret("zk-superuser").get(ResourceKeys.PASSWORD);
    for (var credentials : List.of("alice:password-of-alice", superuser)) {
      write(credentials, ServerLine.CLIENT_PORT, new ZKClientConfig());
      write(credentials, ServerLine.TLS_CLIENT_PORT, tlsConfig(folder));
    }
    sendToAdminServer(superuser);
    if (hasSasl) {
      logInWithDigestMd5();
    }
    cluster.awaitReconciles(3);
    assertThat(user.status(ZK).orElseThrow().problems())
        .noneMatch(problem -> problem.toString().contains(" DEBUG "));
    var before = liveMembers.uids();
    memberFaultInjector.deletePod(liveMembers.awaitLeader());
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(3).isNotEqualTo(before));
    user.awaitReady(ZK);

    var log =
        DebugLog.of(liveMembers.pods().stream().flatMap(p -> liveMembers.log(p).stream()).toList());
    assertThat(log.lines()).anyMatch(line -> line.contains("FastLeaderElection"));
    log.assertShowsNoProblem();
    secrets.forEach(log::assertLacks);
    assertThat(SecretLeakScanner.findLeaks(cluster, ZK, cluster.folder())).isEmpty();
  }

  /** Creates and reads a znode whose ACL has the hash of the password. */
  private void write(String credentials, int port, ZKClientConfig config) throws Exception {
    var digest = DigestAuthenticationProvider.generateDigest(credentials);
    secrets.add(credentials.substring(credentials.indexOf(':') + 1));
    secrets.add(digest.substring(digest.indexOf(':') + 1));
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    var client = new ZooKeeper(address() + ":" + port, 30_000, _ -> {}, config);
    try {
      client.addAuthInfo("digest", credentials.getBytes(UTF_8));
      var acl = ZooDefs.Ids.CREATOR_ALL_ACL;
      var data = ZNODE_DATA.getBytes(UTF_8);
      var path = client.create("/own", data, acl, CreateMode.PERSISTENT_SEQUENTIAL);
      client.setACL(path, client.getACL(path, null), -1);
      assertThat(client.getData(path, false, null)).isEqualTo(data);
    } finally {
      client.close();
    }
  }

  private ZKClientConfig tlsConfig(Path folder) throws Exception {
    var tls = secret("zk-client-tls");
    var keys =
        Files.writeString(folder.resolve("key.pem"), tls.get("tls.key") + tls.get("tls.crt"));
    var trusted = Files.writeString(folder.resolve("ca.pem"), tls.get("ca.crt"));
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
    config.setProperty("zookeeper.ssl.keyStore.location", keys.toString());
    config.setProperty("zookeeper.ssl.trustStore.location", trusted.toString());
    config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    return config;
  }

  /** From 3.9, the command snapshot authenticates its caller. */
  private void sendToAdminServer(String credentials) {
    secrets.add(Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
    var script =
        new MemberScript(
            """
            exec 3<>"/dev/tcp/$QUORATE_ADMIN_ADDRESS/8080"
            printf 'GET /commands/snapshot HTTP/1.0\\r\\nAuthorization: digest %s\\r\\n\\r\\n' "$0" >&3
            head -n 1 <&3
            """);
    assertThat(script.readText(new MemberScript.Target(kubernetes, "default", "zk-0"), credentials))
        .startsWith("HTTP/1.");
  }

  private void logInWithDigestMd5() throws Exception {
    try (var scenario = new SaslScenario(kubernetes, "default", Map::of, () -> {})) {
      scenario.apply("ZookeeperUser", "orders", "type: Sasl");
      scenario.apply(
          "ZookeeperZnode", "orders", "path: /orders, owner: orders, protect: Everything");
      cluster.await(() -> assertThat(scenario.secret("orders")).containsKey("jaas.conf"));
      var secret = scenario.secret("orders");
      secrets.add(secret.get(ResourceKeys.PASSWORD));
      var config = SaslClientConfig.ofJaas(secret.get("jaas.conf"));
      cluster.await(() ->
          assertThat(SaslScenario.read(address(), config, "/orders"))
              .isEqualTo(KeeperException.Code.OK));
    }
  }

  private String address() {
    return liveMembers.addresses().get("zk-0");
  }

  private Map<String, String> secret(String name) {
    return SecretData.decodeAll(kubernetes.secrets().withName(name).get().getData());
  }
}
