package dev.quorate.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;

/** A user with a private znode, which an earlier operator has provisioned. */
record ExistingUser(TestEnvironment env, String namespace, String login) {
  private static final String PRIVATE = "/orders/private";
  private static final String MANIFESTS =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperUser
      metadata: {name: orders}
      spec: {clusterRef: {name: zk}, type: Password}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperZnode
      metadata: {name: orders}
      spec: {clusterRef: {name: zk}, path: /orders, owner: orders}
      """;

  /** Returns empty if the installed release has no users. */
  static Optional<ExistingUser> create(TestEnvironment env, String namespace, Path release)
      throws IOException {
    if (!Files.readString(release).contains("kind: ZookeeperUser")) {
      return Optional.empty();
    }
    env.cluster().kubectlWithInput(MANIFESTS, "apply", "-n", namespace, "-f", "-");
    env.cluster()
        .kubectlIn(
            namespace,
            "wait",
            "--for=condition=Ready",
            "--timeout=180s",
            "zkuser/orders",
            "zkznode/orders");
    var user = new ExistingUser(env, namespace, readLogin(env, namespace));
    env.cluster().await(namespace, user::write);
    return Optional.of(user);
  }

  private static String readLogin(TestEnvironment env, String namespace) {
    var secrets = env.cluster().client().secrets().inNamespace(namespace);
    var texts = SecretData.decodeAll(secrets.withName("orders-zookeeper").get().getData());
    return texts.get("username") + ":" + texts.get("password");
  }

  private void write() throws Exception {
    try (var client = env.newClient("zk-client")) {
      client.blockUntilConnected();
      client.getZookeeperClient().getZooKeeper().addAuthInfo("digest", login.getBytes(UTF_8));
      client.create().orSetData().withACL(ZooDefs.Ids.CREATOR_ALL_ACL).forPath(PRIVATE);
    }
  }

  /** Asserts that the user has its password and its access, and will be revoked if deleted. */
  void assertUnchanged() {
    assertThat(readLogin(env, namespace)).isEqualTo(login);
    env.cluster().await(namespace, this::write);
    assertThat(env.cluster().kubectlIn(namespace, "get", "zkuser/orders", "-o=yaml"))
        .contains("UserReady")
        .contains("- " + Labels.REVOKE);
  }
}
