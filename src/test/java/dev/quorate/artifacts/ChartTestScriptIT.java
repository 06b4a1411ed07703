package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.HelmTestScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of {@code helm test} against a real ZooKeeper server. */
class ChartTestScriptIT {
  private static final String LOGIN = "team-a.app:secret";

  @TempDir Path folder;

  @Test
  void scriptSucceedsWhenZnodesCanBeWritten() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start()) {
      var server = ensemble.server(1).host() + ":2181";
      var result = new HelmTestScript(folder).run(server, Eventually.REQUEST_TIMEOUT);

      assertThat(result.output()).startsWith("created, read and deleted the ephemeral znode");
      assertThat(result.exitCode()).isZero();
    }
  }

  /** The release has a user that owns a znode, so the pod mounts that user's Secret. */
  @Test
  void scriptAuthenticatesAsEachUser() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start()) {
      var server = ensemble.server(1).host() + ":2181";
      createUserZnode(server);
      var script = new HelmTestScript(folder);
      script.createLoginFolder("user-app", secret(server, "secret"));

      var result = script.run(server, Eventually.REQUEST_TIMEOUT);
      assertThat(result.output().lines()).hasSize(2).last().asString().endsWith("as user app");
      assertThat(result.exitCode()).isZero();

      script.createLoginFolder("user-app", secret(server, "guess"));
      result = script.run(server, Eventually.REQUEST_TIMEOUT);
      assertThat(result.output())
          .contains("Insufficient permission", "failed to create the ephemeral znode");
      assertThat(result.exitCode()).isEqualTo(1);
    }
  }

  @Test
  @Tag("sasl")
  void scriptLogsInWithSaslBelowALockedRoot() throws Exception {
    var jaas = "%s { org.apache.zookeeper.server.auth.DigestLoginModule required %s; };";
    var logins =
        Files.writeString(
            folder.resolve("server.conf"), jaas.formatted("Server", "user_app=secret"));
    var provider = "authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    try (var ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0, provider)
            .start("-Djava.security.auth.login.config=" + logins, "-Dzookeeper.fips-mode=false")) {
      var server = ensemble.server(1).host() + ":2181";
      try (var client = CuratorFrameworkFactory.newClient(server, new RetryOneTime(100))) {
        client.start();
        var owner = new ACL(ZooDefs.Perms.ALL, new Id("sasl", "app"));
        client.create().withACL(List.of(owner)).forPath("/app");
        var locked =
            new ACL(ZooDefs.Perms.CREATE | ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        client.setACL().withACL(List.of(locked)).forPath("/");
      }
      var files = new HashMap<>(secret(server, "secret"));
      files.put("client.properties", "zookeeper.sasl.client=true\nzookeeper.fips-mode=false\n");
      files.put("jaas.conf", jaas.formatted("Client", "username=app password=secret"));
      var script = new HelmTestScript(folder);
      script.createLoginFolder("user-app", files);

      var result = script.run(server, Eventually.REQUEST_TIMEOUT);

      assertThat(result.exitCode()).as(result.output()).isZero();
      assertThat(result.output()).contains("the root znode is locked", "as user app");
    }
  }

  private static void createUserZnode(String server) throws Exception {
    try (var client = CuratorFrameworkFactory.newClient(server, new RetryOneTime(100))) {
      client.start();
      var owner = new Id("digest", DigestAuthenticationProvider.generateDigest(LOGIN));
      client.create().withACL(List.of(new ACL(ZooDefs.Perms.ALL, owner))).forPath("/app");
    }
  }

  private static Map<String, String> secret(String server, String password) {
    return Map.of(
        "client.properties", "zookeeper.client.secure=false\n",
        "endpoint", server,
        "ZOOKEEPER_CHROOT", "/app",
        "username", "team-a.app",
        "password", password);
  }

  @Test
  void scriptFailsWhenAUserHasNoSecretYet() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start()) {
      var script = new HelmTestScript(folder);
      script.createLoginFolder("user-app", Map.of());

      var result = script.run(ensemble.server(1).host() + ":2181", Eventually.REQUEST_TIMEOUT);
      assertThat(result.output()).contains("kubectl describe zkuser app");
      assertThat(result.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void scriptFailsWhenNoServerResponds() throws Exception {
    var result = new HelmTestScript(folder).run("127.0.0.1:1", Duration.ofSeconds(3));

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.output()).contains("failed to create the ephemeral znode");
  }
}
