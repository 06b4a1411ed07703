package dev.quorate.runtime.write;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.EventOccurrence;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("reads what this JVM logs")
class EventPublisherTest extends ApiServerTestBase {
  private static final ClusterEvent UNREACHABLE =
      ClusterEvent.of(Reason.MEMBER_UNREACHABLE, "zk-0", "zk-0: no answer");

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-07-01T12:00:00.5Z"));
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final List<EventOccurrence> notified = new ArrayList<>();
  private EventPublisher publisher;

  @BeforeEach
  void start() {
    publisher = new EventPublisher(client, now::get, notified::add);
    logged.start();
    logger().addAppender(logged);
  }

  @AfterEach
  void stop() {
    logger().detachAppender(logged);
  }

  private static Logger logger() {
    return (Logger) LoggerFactory.getLogger(EventPublisher.class);
  }

  private static ZookeeperCluster cluster(String uid) {
    var cluster = new ZookeeperCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder().withNamespace("default").withName("zk").withUid(uid).build());
    return cluster;
  }

  private void publish(ClusterEvent... clusterEvents) {
    publisher.publish(cluster("uid-1"), List.of(clusterEvents));
  }

  private List<Event> events() {
    return client.v1().events().list().getItems();
  }

  @Test
  void eventIsCreatedWithAllFieldsInOneRequest() {
    publish(UNREACHABLE);

    assertThat(server.requestLog().countByVerbAndResource()).containsOnlyKeys("create events");

    assertThat(events())
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getInvolvedObject().getKind()).isEqualTo("ZookeeperCluster");
          assertThat(event.getInvolvedObject().getApiVersion())
              .isEqualTo("zookeeper.quorate.dev/v1beta1");
          assertThat(event.getInvolvedObject().getName()).isEqualTo("zk");
          assertThat(event.getInvolvedObject().getUid()).isEqualTo("uid-1");
          assertThat(event.getRelated().getName()).isEqualTo("zk-0");
          assertThat(event.getType()).isEqualTo("Warning");
          assertThat(event.getReason()).isEqualTo("MemberUnreachable");
          assertThat(event.getMessage()).isEqualTo("zk-0: no answer");
          assertThat(event.getSource().getComponent()).isEqualTo("quorate");
          assertThat(event.getCount()).isEqualTo(1);
          assertThat(event.getFirstTimestamp()).isEqualTo("2026-07-01T12:00:00Z");
          assertThat(event.getLastTimestamp()).isEqualTo("2026-07-01T12:00:00Z");
        });
  }

  @Test
  void recurringEventIncreasesTheCount() {
    publish(UNREACHABLE);
    now.set(Instant.parse("2026-07-01T12:05:00Z"));
    publish(UNREACHABLE);
    publish(UNREACHABLE);

    assertThat(events())
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getCount()).isEqualTo(3);
          assertThat(event.getFirstTimestamp()).isEqualTo("2026-07-01T12:00:00Z");
          assertThat(event.getLastTimestamp()).isEqualTo("2026-07-01T12:05:00Z");
        });
  }

  @Test
  void differentEventsAreSeparateObjects() {
    publish(UNREACHABLE);
    publish(ClusterEvent.of(Reason.MEMBER_UNREACHABLE, "zk-1", "zk-0: no answer"));
    publish(ClusterEvent.of(Reason.MEMBER_RECOVERED, "zk-0", "zk-0: no answer"));
    publish(ClusterEvent.of(Reason.MEMBER_UNREACHABLE, "zk-0", "zk-0: another message"));
    publisher.publish(cluster("uid-2"), List.of(UNREACHABLE));

    assertThat(events()).hasSize(5).allMatch(e -> e.getCount() == 1);
  }

  @Test
  void noRequestIsSentWithoutEvents() {
    publish();

    assertThat(server.requestLog().entries()).isEmpty();
  }

  @Test
  void deletedEventIsCreatedAgain() {
    publish(UNREACHABLE);
    client.v1().events().delete();
    publish(UNREACHABLE);

    assertThat(events()).singleElement().matches(e -> e.getCount() == 1);
  }

  @Test
  void publishingNeverThrowsAndLogsConsecutiveFailuresOnce() {
    try (var _ =
        server
            .faultInjector()
            .inject(
                _ -> true, new FaultInjector.Fault.Reject(403, "Forbidden", "no events for you"))) {
      publish(UNREACHABLE, UNREACHABLE);
      publish(UNREACHABLE);
      assertThat(logged.list).hasSize(1);
    }
    publish(UNREACHABLE);
    try (var _ =
        server.faultInjector().inject(_ -> true, new FaultInjector.Fault.DropConnection())) {
      publish(UNREACHABLE);
      publish(UNREACHABLE);
    }

    assertThat(logged.list).hasSize(2);
    assertThat(events()).hasSize(1);
  }

  @Test
  void listenerReceivesEveryOccurrenceEvenIfTheWriteFails() {
    publish(UNREACHABLE);
    now.set(Instant.parse("2026-07-01T12:05:00.25Z"));
    try (var _ =
        server.faultInjector().inject(_ -> true, new FaultInjector.Fault.DropConnection())) {
      publish(UNREACHABLE);
    }

    String identity = events().getFirst().getMetadata().getName().substring("zk.".length());
    assertThat(notified)
        .containsExactly(
            new EventOccurrence(
                "default", "zk", identity, UNREACHABLE, Instant.parse("2026-07-01T12:00:00.5Z")),
            new EventOccurrence(
                "default", "zk", identity, UNREACHABLE, Instant.parse("2026-07-01T12:05:00.25Z")));
  }

  /**
   * The pods are deleted before the resource, and this must not raise an alert about a lost quorum.
   */
  @Test
  void nothingIsLoggedOrNotifiedInATerminatingNamespace() {
    client.resource(namespace("team")).create();
    client.resource(configMapWithFinalizer("team")).create();
    client.namespaces().withName("team").delete();
    var cluster = cluster("uid-1");
    cluster.getMetadata().setNamespace("team");
    publisher.publish(cluster, List.of(UNREACHABLE));

    assertThat(logged.list).isEmpty();
    assertThat(notified).isEmpty();
  }

  private static Namespace namespace(String name) {
    return new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  /** Returns an object whose finalizer keeps its namespace in the Terminating phase. */
  private static ConfigMap configMapWithFinalizer(String namespace) {
    return Yaml.parse(
        ConfigMap.class,
        "{metadata: {namespace: '%s', name: kept, finalizers: [example.com/kept]}}",
        namespace);
  }
}
