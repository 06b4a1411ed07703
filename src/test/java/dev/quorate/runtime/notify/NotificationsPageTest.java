package dev.quorate.runtime.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.EventOccurrence;
import dev.quorate.testing.GeneratedBlock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the webhook payload, and checks that the monitoring page shows what is actually sent. */
class NotificationsPageTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Instant NOON = Instant.parse("2026-07-01T12:00:00.250Z");

  private static EventOccurrence eventOccurrence(ClusterEvent clusterEvent) {
    return new EventOccurrence("orders", "zk", "3f9ad0c2b7e45d18", clusterEvent, NOON);
  }

  private static final EventOccurrence MEMBER_EVENT =
      eventOccurrence(
          ClusterEvent.of(
              Reason.MEMBER_UNREACHABLE, "zk-1", "zk-1 does not respond: connection refused"));

  private static JsonNode json(EventOccurrence eventOccurrence) throws IOException {
    return JSON.readTree(CloudEvent.of(Notification.ofCluster(eventOccurrence)).toJson());
  }

  @Test
  void pageShowsTheActualPayload() throws IOException {
    var body = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(json(MEMBER_EVENT));

    new GeneratedBlock(Path.of("docs/reference/webhook.md"), "body")
        .assertUpToDate("```json\n%s\n```".formatted(body), getClass());
  }

  @Test
  void sourceIsTheApiPathOfTheResource() throws IOException {
    assertThat(json(MEMBER_EVENT).path("source").textValue())
        .isEqualTo(
            "/apis/%s/namespaces/orders/%s/zk"
                .formatted(
                    HasMetadata.getApiVersion(ZookeeperCluster.class),
                    HasMetadata.getPlural(ZookeeperCluster.class)));
  }

  @Test
  void clusterEventHasNoMemberField() throws IOException {
    var json = json(eventOccurrence(ClusterEvent.of(Reason.QUORUM_LOST, "1 of 3")));

    assertThat(json.path("subject").textValue()).isEqualTo("zk");
    assertThat(json.at("/data").has("member")).isFalse();
  }

  @Test
  void repeatedEventGetsANewId() throws IOException {
    var repeated =
        new EventOccurrence(
            "orders", "zk", "3f9ad0c2b7e45d18", MEMBER_EVENT.clusterEvent(), NOON.plusSeconds(1));

    assertThat(json(repeated).path("id")).isNotEqualTo(json(MEMBER_EVENT).path("id"));
    assertThat(json(MEMBER_EVENT).path("id")).isEqualTo(json(MEMBER_EVENT).path("id"));
  }

  @Test
  void specialCharactersSurviveSerialization() throws IOException {
    var text = "quotes \" and \\, lines\n, ümläuts, \u0000 and 🐘";

    assertThat(
            json(eventOccurrence(ClusterEvent.of(Reason.API_REFUSED, text)))
                .at("/data/message")
                .textValue())
        .isEqualTo(text);
  }
}
