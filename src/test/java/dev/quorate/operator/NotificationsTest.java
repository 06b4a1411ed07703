package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.runtime.notify.FakeWebhookServer;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests notifications with the complete operator, an API server and a webhook receiver. */
class NotificationsTest {
  private final OperatorReplicasFixture operatorReplicasFixture = new OperatorReplicasFixture();
  private final FakeWebhookServer fakeWebhookServer = FakeWebhookServer.start();

  @AfterEach
  void tearDown() {
    operatorReplicasFixture.close();
    fakeWebhookServer.close();
  }

  private OperatorProcess start(String name, Map<String, String> extraEnvironment)
      throws IOException {
    return operatorReplicasFixture.start(name, extraEnvironment, OperatorWiring::assemble);
  }

  private Map<String, String> webhookEnvironment() {
    return Map.of(
        "QUORATE_NOTIFY_TYPES",
        "All",
        "QUORATE_NOTIFY_URL",
        "http://127.0.0.1:" + fakeWebhookServer.port() + "/");
  }

  private List<Event> events() {
    return operatorReplicasFixture.client.v1().events().inNamespace("default").list().getItems();
  }

  private String metrics(OperatorProcess process) throws Exception {
    return operatorReplicasFixture.get(process, "/metrics").body();
  }

  /** The first reconciliation in a cold JVM is slow. */
  private static void awaitUntil(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).until(condition);
  }

  @Test
  void onlyTheLeaderSendsKubernetesEventsToTheWebhook() throws Exception {
    var one = start("one", webhookEnvironment());
    awaitUntil(() -> operatorReplicasFixture.holder().isPresent());
    var two = start("two", webhookEnvironment());
    awaitUntil(() -> !fakeWebhookServer.requests().isEmpty());
    awaitUntil(() -> metrics(one).contains("quorate_notifications_total{result=\"sent\"} 1"));

    var event = events().getFirst();
    var sent = fakeWebhookServer.requests().getFirst().json();
    assertThat(sent.path("type").textValue()).isEqualTo("dev.quorate." + event.getReason());
    assertThat(sent.at("/data/message").textValue()).isEqualTo(event.getMessage());
    assertThat(event.getMetadata().getName())
        .isEqualTo("zk." + sent.path("id").textValue().replaceAll("-\\d+$", ""));
    assertThat(fakeWebhookServer.requests()).hasSize(1);
    assertThat(metrics(one)).contains("quorate_notifications_waiting 0");
    assertThat(metrics(two)).contains("quorate_notifications_total{result=\"sent\"} 0");
  }

  @Test
  void warningsOfAllOtherKindsReachTheWebhook() throws Exception {
    var client = operatorReplicasFixture.client;
    var storage = "storage: {claimName: backups}";
    var specs =
        Map.of(
            "ZookeeperUser",
            "type: Password",
            "ZookeeperZnode",
            "path: /app",
            "ZookeeperBackup",
            storage,
            "ZookeeperBackupSchedule",
            storage + ", schedule: '@daily'",
            "ZookeeperRestore",
            storage + ", path: /, until: '2026-01-01T00:00:00Z'");
    for (var kind : specs.keySet()) {
      client
          .resource(Files.readString(Path.of("crds", plural(kind) + ".zookeeper.quorate.dev.yaml")))
          .create();
      client
          .resource(
              """
              apiVersion: zookeeper.quorate.dev/v1beta1
              kind: %s
              metadata: {name: wrong, namespace: default}
              spec: {clusterRef: {name: absent}, %s}
              """
                  .formatted(kind, specs.get(kind)))
          .create();
    }
    start(
        "one",
        Map.of(
            "QUORATE_BACKUP_IMAGE",
            "quorate:1",
            "QUORATE_NOTIFY_URL",
            webhookEnvironment().get("QUORATE_NOTIFY_URL")));

    for (var kind : specs.keySet()) {
      var source =
          "/apis/zookeeper.quorate.dev/v1beta1/namespaces/default/%s/wrong".formatted(plural(kind));
      var sent =
          Eventually.awaitPresent(
              "an event of " + source,
              () ->
                  fakeWebhookServer.requests().stream()
                      .map(request -> request.json())
                      .filter(json -> json.path("source").asText().equals(source))
                      .findFirst());
      assertThat(sent.path("subject").asText()).isEqualTo("wrong");
      assertThat(sent.at("/data/severity").asText()).isEqualTo("Warning");
      assertThat(sent.at("/data/kind").asText()).isEqualTo(kind);
      assertThat(sent.at("/data/cluster").asText()).isEqualTo("absent");
    }
  }

  private static String plural(String kind) {
    return kind.toLowerCase(Locale.ROOT) + "s";
  }

  @Test
  void nothingIsSentWithoutAWebhookUrl() throws Exception {
    var one = start("one", Map.of("QUORATE_NOTIFY_TYPES", "All"));
    awaitUntil(() -> !events().isEmpty());

    assertThat(metrics(one)).contains("quorate_notifications_total{result=\"sent\"} 0");
  }
}
