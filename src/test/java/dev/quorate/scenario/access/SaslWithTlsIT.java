package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.login.SaslScenario;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SaslClientConfig;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ClientInfo;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests DIGEST-MD5 together with TLS on a new ensemble, with the oldest and the newest ZooKeeper
 * release that the tests have for it.
 */
class SaslWithTlsIT {
  @ParameterizedTest
  @CsvSource({"3.9.5, Accepted", "3.10.0, Required"})
  void userLogsInOverTlsWithOnlyItsSecret(String version, String tlsClients, @TempDir Path mount)
      throws Exception {
    try (var cluster =
            RunningCluster.withOperator("sasl-tls-" + tlsClients.toLowerCase(Locale.ROOT));
        var scenario = new SaslScenario(cluster.local().client(), "default", Map::of, () -> {})) {
      cluster
          .user()
          .apply(
              Manifests.ensemble(
                      "zk",
                      1,
                      "tls: {clients: %s}\n  sasl: {clients: Required}".formatted(tlsClients))
                  .replace(Manifests.VERSION, version));
      scenario.apply("ZookeeperUser", "orders", "type: Sasl");
      scenario.apply(
          "ZookeeperZnode", "orders", "path: /orders, owner: orders, protect: Everything");
      cluster.await(
          () -> assertThat(scenario.secret("orders")).containsKeys("client.properties", "ca.pem"));
      var secret = new TreeMap<>(scenario.secret("orders"));
      for (var entry : secret.entrySet()) {
        Files.writeString(mount.resolve(entry.getKey()), entry.getValue());
      }
      // The certificate has host names, but no pod IP addresses.
      secret.put(
          "client.properties",
          secret
                  .getOrDefault("tls.client.properties", secret.get("client.properties"))
                  .replace("/zookeeper-tls", mount.toString())
              + "zookeeper.ssl.hostnameVerification=false\n");
      var member = cluster.liveMembers("zk").addresses().get("zk-0");

      assertThat(SaslScenario.read(member, SaslClientConfig.of(secret), "/orders"))
          .isEqualTo(KeeperException.Code.OK);
      var withoutLogin = SaslClientConfig.of(secret);
      withoutLogin.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
      assertThat(SaslScenario.read(member, withoutLogin, "/orders"))
          .isNotEqualTo(KeeperException.Code.OK);
      var plaintext =
          SaslScenario.read(member, SaslClientConfig.ofJaas(secret.get("jaas.conf")), "/orders");
      assertThat(plaintext == KeeperException.Code.OK)
          .as("a login in plaintext is admitted")
          .isEqualTo(tlsClients.equals("Accepted"));
    }
  }

  /** The client has a login and uses the TLS port, but has no certificate. */
  @Test
  @Tag("sasl")
  void requiringTlsWaitsForAClientWithoutACertificate(@TempDir Path mount) throws Exception {
    try (var cluster = RunningCluster.withOperator("sasl-tls-changes");
        var scenario = new SaslScenario(cluster.local().client(), "default", Map::of, () -> {})) {
      var client = connect(cluster, createEnsembleAndUser(cluster, scenario, mount, ""));
      try {
        var members = cluster.liveMembers("zk");
        var pods = members.uids();

        cluster.user().apply(withSasl("tls: {clients: Required}"));

        cluster.await(
            "the operator waits or restarts the member",
            () -> blockers(cluster).contains("1 on zk-0") || !pods.equals(members.uids()));
        assertThat(members.uids()).as("the member has not restarted").isEqualTo(pods);
        assertThat(blockers(cluster)).contains("ClientsInPlaintext", "client certificate");
      } finally {
        client.close();
      }

      // The operator's own sessions have a certificate, and do not hold the change.
      cluster.await(() -> assertThat(cluster.user().message("zk", "Encrypted")).contains("(mTLS)"));
    }
  }

  @Test
  @Tag("tls")
  void disablingTlsWaitsForAClientThatUsesIt(@TempDir Path mount) throws Exception {
    try (var cluster = RunningCluster.withOperator("sasl-tls-removal");
        var scenario = new SaslScenario(cluster.local().client(), "default", Map::of, () -> {})) {
      var config = createEnsembleAndUser(cluster, scenario, mount, "");
      removeTlsAndAwaitLastStage(cluster);
      var client = connect(cluster, config);
      try {
        cluster.await(() -> assertThat(blockers(cluster)).contains("1 on zk-0"));
        assertThat(client.exists("/zookeeper", false)).isNotNull();
      } finally {
        client.close();
      }

      cluster.await(() ->
          assertThat(cluster.user().message("zk", "Encrypted")).endsWith("clients use plaintext"));
    }
  }

  @Test
  @Tag("tls")
  void disablingTlsWaitsForAClientOfATrustedCa(@TempDir Path mount) throws Exception {
    try (var cluster = RunningCluster.withOperator("trusted-ca-removal");
        var scenario = new SaslScenario(cluster.local().client(), "default", Map::of, () -> {})) {
      var secrets = cluster.local().client().secrets().inNamespace("default");
      var issued =
          new ExternalCa("EC")
              .issueSecret(
                  new TreeSet<>(Set.of("orders")),
                  ExternalCa.KeyFormat.PKCS8,
                  Instant.now(),
                  KeyPurposeId.id_kp_clientAuth);
      secrets
          .resource(
              new SecretBuilder()
                  .withNewMetadata()
                  .withName("company")
                  .endMetadata()
                  .withData(SecretData.encode(issued))
                  .build())
          .create();
      var config =
          createEnsembleAndUser(cluster, scenario, mount, "trustedCAs: [{secretName: company}]");
      var keyStore =
          Files.writeString(
              mount.resolve("client.pem"), issued.get("tls.key") + issued.get("tls.crt"));
      config.setProperty("zookeeper.ssl.keyStore.location", keyStore.toString());

      removeTlsAndAwaitLastStage(cluster);
      var client = connect(cluster, config);
      try {
        assertThat(client.whoAmI()).extracting(ClientInfo::getAuthScheme).contains("x509");
        cluster.await(() -> assertThat(blockers(cluster)).contains("1 on zk-0"));
      } finally {
        client.close();
      }
      cluster.await(() ->
          assertThat(cluster.user().message("zk", "Encrypted")).endsWith("clients use plaintext"));
      cluster.await(() -> assertThat(secrets.withName("zk-member-auth").get().getData()).isEmpty());
    }
  }

  private static void removeTlsAndAwaitLastStage(RunningCluster cluster) {
    cluster.user().apply(withSasl(""));
    // The only member is down during each restart, so a session might not last until this stage.
    cluster.await(() ->
        assertThat(cluster.liveMembers("zk").listPods())
            .anyMatch(
                pod -> ClientTls.of(pod.getMetadata().getAnnotations()) == ClientTls.CLOSING));
    cluster.liveMembers("zk").awaitLeader();
    cluster.await(() -> assertThat(blockers(cluster)).contains("disabling TLS would disconnect"));
  }

  /** Creates an ensemble that accepts TLS, and returns the TLS settings of a Sasl user. */
  private static ZKClientConfig createEnsembleAndUser(
      RunningCluster cluster, SaslScenario scenario, Path mount, String tls) throws Exception {
    cluster.user().apply(withSasl("tls: {clients: Accepted, %s}".formatted(tls)));
    scenario.apply("ZookeeperUser", "orders", "type: Sasl");
    scenario.apply("ZookeeperZnode", "orders", "path: /orders, owner: orders");
    cluster.await(() -> assertThat(scenario.secret("orders")).containsKeys("jaas.conf", "ca.pem"));
    var secret = scenario.secret("orders");
    var config = SaslClientConfig.ofJaas(secret.get("jaas.conf"));
    var trusted = Files.writeString(mount.resolve("ca.pem"), secret.get("ca.pem"));
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
    config.setProperty("zookeeper.ssl.trustStore.location", trusted.toString());
    config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    return config;
  }

  private static ZooKeeper connect(RunningCluster cluster, ZKClientConfig config) throws Exception {
    var address = cluster.liveMembers("zk").addresses().get("zk-0");
    var client = new ZooKeeper(address + ":" + ServerLine.TLS_CLIENT_PORT, 30_000, _ -> {}, config);
    assertThat(client.exists("/zookeeper", false)).isNotNull();
    return client;
  }

  private static String withSasl(String tls) {
    return Manifests.ensemble("zk", 1, "sasl: {clients: Accepted}\n  " + tls);
  }

  private static String blockers(RunningCluster cluster) {
    return String.valueOf(cluster.user().status("zk").orElseThrow().blocked());
  }
}
