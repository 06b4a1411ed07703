package dev.quorate.scenario.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestReporter;

/**
 * Rotates credentials in the ensemble {@code zk}, which accepts TLS and plaintext, while
 * applications use it. One application owns a large znode tree and has a password. Another one
 * reads the tree with a certificate.
 */
public final class CredentialRotationScenario implements AutoCloseable {
  private static final String OWNER = "orders";
  private static final String READER = "reports";

  private static final int GROUP_SIZE = 100;
  private static final int BATCH_SIZE = 500;

  private final KubernetesClient client;
  private final String namespace;
  private final Function<String, Optional<String>> servers;
  private final List<String> znodes = new ArrayList<>();
  private final List<BusyClient> startedClients = new ArrayList<>();

  /**
   * @param servers returns the members' addresses for a port; empty if the addresses in the Secrets
   *     are reachable
   */
  public CredentialRotationScenario(
      KubernetesClient client, String namespace, Function<String, Optional<String>> servers) {
    this.client = client;
    this.namespace = namespace;
    this.servers = servers;
  }

  /** Returns the resources that must exist in the ensemble's namespace. */
  public static List<String> manifests(String namespace) {
    return Stream.of(
            """
            kind: ZookeeperUser
            metadata: {name: orders, namespace: %s}
            spec: {clusterRef: {name: zk}, type: Password}
            """,
            """
            kind: ZookeeperUser
            metadata: {name: reports, namespace: %s}
            spec: {clusterRef: {name: zk}, type: Certificate}
            """,
            """
            kind: ZookeeperZnode
            metadata: {name: orders, namespace: %s}
            spec:
              clusterRef: {name: zk}
              path: /orders
              owner: orders
              protect: Everything
            """)
        .map(resource ->
            "apiVersion: zookeeper.quorate.dev/v1beta1\n" + resource.formatted(namespace))
        .toList();
  }

  /**
   * Fills the tree as its owner, grants access to the reader, and waits until the reader can read
   * all of it. The grant comes last because it starts an ACL scan immediately. The next periodic
   * scan of a large tree can be many minutes away.
   *
   * @param znodeCount the number of znodes, half of them under one parent; with 50,000, the list of
   *     children exceeds what a client reads with its default buffer limit
   */
  public void fillTree(int znodeCount) throws Exception {
    Eventually.passes(() -> {
      var status =
          client.resources(ZookeeperZnode.class).inNamespace(namespace).withName(OWNER).get();
      assertThat(status.getStatus().configMapName()).isNotNull();
      assertThat(secret(OWNER)).containsKey(ResourceKeys.PASSWORD);
      assertThat(secret(READER)).containsKey(ResourceKeys.CLIENT_PEM);
    });
    znodes.add("/all");
    IntStream.range(0, znodeCount / 2)
        .mapToObj("/all/order-of-a-customer-with-a-long-name-%06d"::formatted)
        .forEach(znodes::add);
    for (int i = 0; znodes.size() < znodeCount; i++) {
      var group = "/group-" + i / GROUP_SIZE;
      znodes.add(i % GROUP_SIZE == 0 ? group : group + "/" + i);
    }
    try (var owner = login(OWNER);
        var reader = login(READER)) {
      for (int from = 0; from < znodes.size(); from += BATCH_SIZE) {
        owner.create(znodes.subList(from, Math.min(from + BATCH_SIZE, znodes.size())));
      }
      mergePatch(
          ZookeeperZnode.class,
          OWNER,
          "{\"spec\":{\"access\":[{\"user\":\"%s\",\"permissions\":[\"Read\"]}]}}"
              .formatted(READER));
      Eventually.holds(
          "the reader is in every ACL",
          () -> reader.canRead(znodes.getLast()) && reader.findUnreadable(znodes).isEmpty());
    }
  }

  private Map<String, String> secret(String user) {
    return SecretData.decodeAll(
        client.secrets().inNamespace(namespace).withName(user + "-zookeeper").get().getData());
  }

  private UserSecretClient login(String user) throws IOException {
    var secret = secret(user);
    return new UserSecretClient(secret, servers.apply(secret.get("port")), "/orders");
  }

  /** Starts a client with the current credentials, like a newly started pod. */
  private BusyClient startClient(String user, String name) throws IOException {
    var started = new BusyClient(name, login(user), znodes, user.equals(OWNER));
    startedClients.add(started);
    return started;
  }

  private void requestByAnnotation(
      Class<? extends HasMetadata> type, String name, String annotation) {
    mergePatch(
        type,
        name,
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
            .formatted(annotation, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  private void mergePatch(Class<? extends HasMetadata> type, String name, String patch) {
    client
        .resources(type)
        .inNamespace(namespace)
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private static String formatElapsed(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() + " ms";
  }

  /**
   * Rotates the owner's password and checks that clients with either password are never rejected.
   */
  public void rotatePassword(TestReporter reporter) throws Exception {
    var clients = new ArrayList<BusyClient>();
    for (int i = 0; i < 3; i++) {
      clients.add(startClient(OWNER, "former-" + i));
    }
    clients.add(startClient(READER, "reader"));
    try (var previous = login(OWNER)) {
      var before = secret(OWNER).get(ResourceKeys.PASSWORD);
      var start = Instant.now();
      requestByAnnotation(ZookeeperUser.class, OWNER, Labels.ROTATE_AT);
      Eventually.holds(
          "the next password",
          () -> !before.equals(secret(OWNER).get(ResourceKeys.PASSWORD)),
          this::describeOwner);
      reporter.publishEntry(
          znodes.size() + " lists have the next password after", formatElapsed(start));
      try (var next = login(OWNER)) {
        assertThat(next.findUnreadable(znodes)).as("nodes closed to the next password").isEmpty();
        clients.add(startClient(OWNER, "next"));
        start = Instant.now();
        previous.create(List.of("/late"));
        Eventually.holds("what the former login makes is open", () -> next.canRead("/late"));
        reporter.publishEntry(
            "what one login makes is open to the other after", formatElapsed(start));
      }
    }
    for (var client : clients) {
      reporter.publishEntry("client", client.stopAndVerify());
    }
  }

  /**
   * Rotates the CAs that sign certificates. Clients that started before a step keep working, and
   * clients that start after it can connect.
   */
  public void rotateCas(TestReporter reporter) throws Exception {
    var owner = startClient(OWNER, "owner");
    var reader = startClient(READER, "reader");
    for (var nextStep :
        List.of(
            "starts signing certificates",
            "trust in the old CA ends",
            "clients can use TLS or plaintext")) {
      // Certificate times have a resolution of one second, and a request in the same second as the
      // previous step counts as already done.
      var start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      Eventually.holds("the next second", () -> Instant.now().isAfter(start));
      requestByAnnotation(ZookeeperCluster.class, "zk", Labels.RENEW_AUTHORITIES);
      Eventually.passes(
          () ->
              assertThat(encryptedMessage().replaceAll(" (at|as soon as) .*", ""))
                  .endsWith(nextStep),
          () -> String.valueOf(readCluster().getStatus()));
      reporter.publishEntry("CA rotation, until \"%s\"".formatted(nextStep), formatElapsed(start));
      var restarted = startClient(READER, "reader, after \"%s\"".formatted(nextStep));
      reporter.publishEntry("client", reader.stopAndVerify());
      reader = restarted;
    }
    try (var last = login(READER)) {
      assertThat(last.findUnreadable(znodes)).as("nodes closed to the next certificate").isEmpty();
    }
    reporter.publishEntry("client", reader.stopAndVerify());
    reporter.publishEntry("client", owner.stopAndVerify());
  }

  private String describeOwner() {
    var user = client.resources(ZookeeperUser.class).inNamespace(namespace).withName(OWNER).get();
    var znode = client.resources(ZookeeperZnode.class).inNamespace(namespace).withName(OWNER).get();
    return user.getStatus() + "\n" + znode.getStatus();
  }

  private String encryptedMessage() {
    return ReportedStatus.of(readCluster()).message("Encrypted");
  }

  private ZookeeperCluster readCluster() {
    return client.resources(ZookeeperCluster.class).inNamespace(namespace).withName("zk").get();
  }

  /** Ends the clients of a failed step, which would otherwise reconnect during later tests. */
  @Override
  public void close() {
    startedClients.forEach(BusyClient::abort);
  }
}
