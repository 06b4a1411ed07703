package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.login.SaslScenario;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SaslClientConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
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
}
