package dev.quorate.scenario.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.SaslStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.model.Jaas;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ReportedStatus;
import dev.quorate.testing.SaslClientConfig;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.TestReporter;

/**
 * Takes the running ensemble {@code zk} from no SASL to Accepted, to Required and back, with
 * DIGEST-MD5, while clients write. The steps must run in their order.
 */
@SuppressWarnings("try") // ZooKeeper.close declares InterruptedException
public final class SaslScenario implements AutoCloseable {
  private static final String AWKWARD_PASSWORD = "pä\"ss\\wörd $€; 1";

  private final KubernetesClient client;
  private final String namespace;
  private final Supplier<? extends Map<String, String>> members;
  private final Runnable killOperator;
  private final List<ClientLoad> loads = new ArrayList<>();

  /**
   * @param members supplies the members' current addresses by name
   * @param killOperator kills the operator, and returns when a new one runs
   */
  public SaslScenario(
      KubernetesClient client,
      String namespace,
      Supplier<? extends Map<String, String>> members,
      Runnable killOperator) {
    this.client = client;
    this.namespace = namespace;
    this.members = members;
    this.killOperator = killOperator;
  }

  /**
   * A client that read its Secret during the rolling restart would fail permanently on a member
   * without SASL.
   */
  public void enable(TestReporter reporter) throws Exception {
    loads.add(ClientLoad.start(members));
    var start = Instant.now();
    apply("ZookeeperUser", "orders", "type: Sasl");
    apply("ZookeeperZnode", "orders", "path: /orders, owner: orders, protect: Everything");
    setSasl("{\"clients\": \"Accepted\"}");
    killOperatorWhenAPodIsAt("Accepted");
    await(() -> assertThat(secret("orders")).containsKey("jaas.conf"));
    assertThat(stages()).containsOnly("Accepted");
    awaitReadyAt("Accepted");
    reporter.publishEntry("Off to Accepted", loads.getFirst().formatTimings(start));
    try (var owner = connect(SaslClientConfig.of(secret("orders")))) {
      owner.create(
          "/orders/first", new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
      assertThat(owner.getACL("/orders", null))
          .extracting(acl -> acl.getId().getScheme() + ":" + acl.getId().getId())
          .containsExactly("sasl:orders." + namespace);
    }
    loads.add(
        ClientLoad.start(members, ServerLine.CLIENT_PORT, SaslClientConfig.of(secret("orders"))));
  }

  /** Adds a user with an existing login and password, and removes it again. */
  public void addAndRemoveUser(TestReporter reporter) throws Exception {
    var pods = podUids();
    var start = Instant.now();
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("previous")
                .endMetadata()
                .withData(SecretData.encode(Map.of("password", AWKWARD_PASSWORD + "\n")))
                .build())
        .create();
    apply("ZookeeperUser", "kafka", "type: Sasl, login: kafka, passwordSecretName: previous");
    apply("ZookeeperZnode", "kafka", "path: /kafka, owner: kafka, protect: Everything");
    await(() ->
        assertThat(secret("kafka"))
            .containsEntry("password", AWKWARD_PASSWORD)
            .containsKey("client.properties"));
    reporter.publishEntry(
        "a new user can log in after", Duration.between(start, Instant.now()).toMillis() + " ms");
    var kafka = SaslClientConfig.of(secret("kafka"));
    for (var address : members.get().values()) {
      assertThat(read(address, kafka, "/kafka")).isEqualTo(KeeperException.Code.OK);
      assertThat(read(address, kafka, "/orders/first")).isEqualTo(KeeperException.Code.NOAUTH);
    }
    var wrong =
        SaslClientConfig.ofJaas(
            Jaas.section(
                "Client", Jaas.DIGEST_MODULE, Map.of("username", "kafka", "password", "wrong")));
    assertThat(read(anyMember(), wrong, "/kafka")).isEqualTo(KeeperException.Code.AUTHFAILED);
    client.resources(ZookeeperUser.class).inNamespace(namespace).withName("kafka").delete();
    await(() ->
        assertThat(read(anyMember(), kafka, "/kafka")).isEqualTo(KeeperException.Code.AUTHFAILED));
    assertThat(podUids()).isEqualTo(pods);
  }

  /**
   * Moves a user to another ensemble. Its login stays valid until that ensemble exists and has
   * formed.
   *
   * @param createEnsemble creates the ensemble {@code other}, with SASL
   */
  public void moveUser(Runnable createEnsemble) throws Exception {
    var pods = podUids();
    apply("ZookeeperUser", "moving", "type: Sasl");
    await(() -> assertThat(secret("moving")).containsKey("jaas.conf"));
    var login = SaslClientConfig.ofJaas(secret("moving").get("jaas.conf"));
    var user = client.resources(ZookeeperUser.class).inNamespace(namespace).withName("moving");

    user.patch(
        PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"clusterRef\":{\"name\":\"other\"}}}");
    await(() -> assertThat(user.get().getStatus().toString()).contains("ClusterMissing"));
    killOperator.run();
    assertThat(read(anyMember(), login, "/zookeeper")).isEqualTo(KeeperException.Code.OK);

    createEnsemble.run();
    for (var address : members.get().values()) {
      await(() ->
          assertThat(read(address, login, "/zookeeper"))
              .isEqualTo(KeeperException.Code.AUTHFAILED));
    }
    await(() -> assertThat(secret("moving").get("endpoint")).startsWith("other"));
    assertThat(podUids()).isEqualTo(pods);
    user.delete();
  }

  /**
   * Both passwords work under the same login. The clients with the old one reconnect in the next
   * step.
   */
  public void rotatePassword(TestReporter reporter) throws Exception {
    var pods = podUids();
    var before = secret("orders");
    var start = Instant.now();
    client
        .resources(ZookeeperUser.class)
        .inNamespace(namespace)
        .withName("orders")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"1\"}}}".formatted(Labels.ROTATE_AT));
    killOperator.run();
    await(() -> assertThat(secret("orders").get("password")).isNotEqualTo(before.get("password")));
    reporter.publishEntry("password rotation", loads.getLast().formatTimings(start));
    for (var address : members.get().values()) {
      assertThat(read(address, SaslClientConfig.of(secret("orders")), "/orders/first"))
          .isEqualTo(KeeperException.Code.OK);
      assertThat(read(address, SaslClientConfig.of(before), "/orders/first"))
          .isEqualTo(KeeperException.Code.OK);
    }
    assertThat(podUids()).isEqualTo(pods);
  }

  /** Requires SASL, which has to wait for the anonymous clients. */
  public void require(TestReporter reporter) throws Exception {
    var pods = podUids();
    setSasl("{\"clients\": \"Required\"}");
    await(() ->
        assertThat(readyMessage())
            .containsPattern("^ClientsWithoutLogin: .* [0-9]+ sessions from [0-9.]+"));
    reporter.publishEntry("while anonymous clients remain", readyMessage());
    assertThat(podUids()).isEqualTo(pods);
    stopLoad(loads.getFirst(), reporter);
    var start = Instant.now();
    killOperatorWhenAPodIsAt("Required");
    awaitReadyAt("Required");
    reporter.publishEntry("Accepted to Required", loads.getFirst().formatTimings(start));
    assertThat(read(anyMember(), new ZKClientConfig(), "/zookeeper"))
        .isNotEqualTo(KeeperException.Code.OK);
    apply("ZookeeperZnode", "later", "path: /later, owner: orders");
    await(() ->
        assertThat(read(anyMember(), SaslClientConfig.of(secret("orders")), "/later"))
            .isEqualTo(KeeperException.Code.OK));
  }

  /**
   * Goes back to Accepted, and then removes SASL, which has to wait for the users and for the
   * clients with a login.
   */
  public void disable(TestReporter reporter) throws Exception {
    var start = Instant.now();
    setSasl("{\"clients\": \"Accepted\"}");
    killOperatorWhenAPodIsAt("Accepted");
    awaitReadyAt("Accepted");
    reporter.publishEntry("Required to Accepted", loads.getFirst().formatTimings(start));
    loads.add(ClientLoad.start(members));
    var pods = podUids();
    try (var lastClient = connect(SaslClientConfig.of(secret("orders")))) {
      assertThat(lastClient.exists("/orders", false)).isNotNull();
      stopLoad(loads.getFirst(), reporter);
      setSasl("null");
      await(() ->
          assertThat(readyMessage()).startsWith("InvalidSpec").contains(namespace + "/orders"));
      client.resources(ZookeeperUser.class).inNamespace(namespace).withName("orders").delete();
      await(() ->
          assertThat(readyMessage()).startsWith("ClientsWithLogin").contains("1 session from"));
      assertThat(podUids()).isEqualTo(pods);
    }
    start = Instant.now();
    killOperatorWhenAPodIsAt("Off");
    awaitReadyAt("Off");
    reporter.publishEntry("Accepted to Off", loads.getFirst().formatTimings(start));
    stopLoad(loads.getFirst(), reporter);
  }

  private void stopLoad(ClientLoad load, TestReporter reporter) throws Exception {
    try (load) {
      loads.remove(load);
      load.assertGuaranteesKept(reporter);
    }
  }

  private void killOperatorWhenAPodIsAt(String stage) {
    await(() -> assertThat(stages()).contains(stage));
    killOperator.run();
  }

  private void awaitReadyAt(String stage) {
    await(() -> {
      assertThat(stages()).hasSize(3).containsOnly(stage);
      var resource = resource().get();
      assertThat(ReportedStatus.of(resource).isReady()).isTrue();
      assertThat(
              Optional.ofNullable(resource.getStatus().sasl()).map(SaslStatus::stage).orElse("Off"))
          .isEqualTo(stage);
    });
  }

  private List<Pod> pods() {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabels(Labels.roleSelector("zk", Role.VOTER))
        .list()
        .getItems();
  }

  /** A pod whose server has exited can remain for a while, but no client reaches it. */
  private List<String> stages() {
    return pods().stream()
        .filter(pod -> !Set.of("Failed", "Succeeded").contains(pod.getStatus().getPhase()))
        .map(pod -> AuthStage.of(pod.getMetadata().getAnnotations()).sasl().text())
        .toList();
  }

  private List<String> podUids() {
    return pods().stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
  }

  private String anyMember() {
    return members.get().values().iterator().next();
  }

  private ZooKeeper connect(ZKClientConfig config) throws IOException {
    return new ZooKeeper(
        HostName.withPort(anyMember(), ServerLine.CLIENT_PORT), 30_000, _ -> {}, config);
  }

  /** Reads a znode in a new session. */
  public static KeeperException.Code read(String address, ZKClientConfig config, String path)
      throws IOException, InterruptedException {
    int port =
        config.getBoolean(ZKClientConfig.SECURE_CLIENT)
            ? ServerLine.TLS_CLIENT_PORT
            : ServerLine.CLIENT_PORT;
    var session = new ZooKeeper(HostName.withPort(address, port), 30_000, _ -> {}, config);
    try {
      session.getData(path, false, null);
      return KeeperException.Code.OK;
    } catch (KeeperException e) {
      return e.code();
    } finally {
      session.close();
    }
  }

  /** Returns the decoded Secret of a user; empty if it does not exist. */
  public Map<String, String> secret(String user) {
    return Optional.ofNullable(
            client.secrets().inNamespace(namespace).withName(user + "-zookeeper").get())
        .map(secret -> SecretData.decodeAll(secret.getData()))
        .orElse(Map.of());
  }

  /** Applies a resource that refers to the ensemble. */
  public void apply(String kind, String name, String spec) {
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: %s
            metadata: {name: %s, namespace: %s}
            spec: {clusterRef: {name: zk}, %s}
            """
                .formatted(kind, name, namespace, spec))
        .serverSideApply();
  }

  private void setSasl(String json) {
    resource()
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"sasl\": %s}}".formatted(json));
  }

  private Resource<ZookeeperCluster> resource() {
    return client.resources(ZookeeperCluster.class).inNamespace(namespace).withName("zk");
  }

  private String readyMessage() {
    return resource().get().getStatus().conditions().stream()
        .filter(condition -> condition.type().equals("Ready"))
        .map(condition -> condition.reason() + ": " + condition.message())
        .findFirst()
        .orElse("");
  }

  private void await(ThrowingRunnable assertions) {
    Eventually.passes(
        assertions,
        () ->
            readyMessage()
                + "\n"
                + client
                    .resources(ZookeeperUser.class)
                    .inNamespace(namespace)
                    .list()
                    .getItems()
                    .stream()
                    .map(ZookeeperUser::getStatus)
                    .toList());
  }

  @Override
  public void close() {
    loads.forEach(ClientLoad::close);
  }
}
