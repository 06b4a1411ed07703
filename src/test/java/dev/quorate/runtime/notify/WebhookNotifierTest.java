package dev.quorate.runtime.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.EventOccurrence;
import dev.quorate.runtime.notify.WebhookNotifier.Backoff;
import dev.quorate.runtime.notify.WebhookNotifier.NotificationOutcome;
import dev.quorate.runtime.notify.WebhookSettings.EventFilter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the notifier against a real HTTP server. */
@Isolated("reads what this JVM logs")
@Tag("slow")
class WebhookNotifierTest {
  private static final Instant NOON = Instant.parse("2026-07-01T12:00:00.250Z");
  private static final Backoff IMMEDIATE_RETRY =
      new Backoff(Duration.ofMillis(1), Duration.ofMillis(1), () -> 1);
  private static final Backoff NEVER =
      new Backoff(Duration.ofHours(1), Duration.ofHours(1), () -> 1);

  @TempDir Path folder;

  private final AtomicReference<Instant> now = new AtomicReference<>(NOON);
  private final AtomicBoolean isLeader = new AtomicBoolean(true);
  private final List<NotificationOutcome> outcomes = new CopyOnWriteArrayList<>();
  private final List<WebhookNotifier> started = new ArrayList<>();
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final FakeWebhookServer fakeWebhookServer = FakeWebhookServer.start();

  private EventFilter eventFilter = EventFilter.ALL;
  private int queue = 10;
  private int attempts = 3;
  private Duration timeout = Duration.ofSeconds(10);
  private Backoff backoff = IMMEDIATE_RETRY;
  private Optional<Path> tokenFile = Optional.empty();

  @BeforeEach
  void listen() {
    logged.start();
    logger().addAppender(logged);
  }

  @AfterEach
  void stop() {
    logger().detachAppender(logged);
    fakeWebhookServer.close();
    started.forEach(WebhookNotifier::close);
  }

  private static Logger logger() {
    return (Logger) LoggerFactory.getLogger(WebhookNotifier.class);
  }

  private WebhookNotifier webhookNotifier() {
    return webhookNotifier("http://127.0.0.1:%d/hook?key=k3y".formatted(fakeWebhookServer.port()));
  }

  private WebhookNotifier webhookNotifier(String address) {
    var settings =
        new WebhookSettings(
            new WebhookAddress(URI.create(address)),
            tokenFile,
            eventFilter,
            queue,
            timeout,
            attempts,
            Duration.ofHours(1));
    var webhookNotifier =
        WebhookNotifier.start(
            settings,
            new WebhookNotifier.ProcessHooks(isLeader::get, outcomes::add, now::get),
            backoff);
    started.add(webhookNotifier);
    return webhookNotifier;
  }

  private static Notification eventOccurrence(Reason reason, String message) {
    return Notification.ofCluster(
        new EventOccurrence("orders", "zk", "0a1b", ClusterEvent.of(reason, message), NOON));
  }

  private static Notification quorumLost(Object message) {
    return eventOccurrence(Reason.QUORUM_LOST, message.toString());
  }

  private void awaitOutcomes(NotificationOutcome... expected) {
    await().untilAsserted(() -> assertThat(outcomes).containsExactly(expected));
  }

  @Test
  void eventIsPostedAsACloudEvent() {
    webhookNotifier().accept(quorumLost("1 of 3 voters runs"));

    awaitOutcomes(NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.requests())
        .singleElement()
        .satisfies(request -> {
          assertThat(request.method()).isEqualTo("POST");
          assertThat(request.target()).isEqualTo("/hook?key=k3y");
          assertThat(request.header("Content-Type"))
              .isEqualTo("application/cloudevents+json; charset=utf-8");
          assertThat(request.header("Authorization")).isNull();
          assertThat(request.json().path("type").textValue()).isEqualTo("dev.quorate.QuorumLost");
          assertThat(request.message()).isEqualTo("1 of 3 voters runs");
        });
  }

  @Test
  void orderIsKeptAcrossRetries() {
    fakeWebhookServer.enqueueResponse(204, 500, 503);
    var webhookNotifier = webhookNotifier();
    IntStream.range(0, 4).forEach(i -> webhookNotifier.accept(quorumLost(i)));

    awaitOutcomes(
        NotificationOutcome.SENT,
        NotificationOutcome.SENT,
        NotificationOutcome.SENT,
        NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("0", "1", "1", "1", "2", "3");
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 429, 500, 502, 503, 504})
  void transientStatusIsRetried(int status) {
    fakeWebhookServer.enqueueResponse(status);
    webhookNotifier().accept(quorumLost("x"));

    awaitOutcomes(NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.requests()).hasSize(2);
    assertThat(fakeWebhookServer.requests().stream().map(r -> r.json().path("id").textValue()))
        .containsOnly("0a1b-" + NOON.toEpochMilli());
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 307, 400, 401, 403, 404, 410, 413, 415})
  void permanentStatusIsNotRetried(int status) {
    fakeWebhookServer.enqueueResponse(
        status, "Location", "http://127.0.0.1:%d/".formatted(fakeWebhookServer.port()));
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("refused"));
    webhookNotifier.accept(quorumLost("next"));

    awaitOutcomes(NotificationOutcome.FAILED, NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("refused", "next");
  }

  @Test
  void refusedConnectionIsRetried() {
    int port = fakeWebhookServer.port();
    fakeWebhookServer.close();
    attempts = 100;
    backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(50), () -> 1);
    webhookNotifier("http://127.0.0.1:" + port).accept(quorumLost("x"));
    await().until(() -> !logged.list.isEmpty());

    try (var restartedReceiver = FakeWebhookServer.start(port)) {
      awaitOutcomes(NotificationOutcome.SENT);
      assertThat(restartedReceiver.messages()).containsExactly("x");
    }
  }

  @Test
  void hangingResponseIsRetried() {
    fakeWebhookServer.enqueueHangingResponse();
    timeout = Duration.ofMillis(300);
    webhookNotifier().accept(quorumLost("x"));

    awaitOutcomes(NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("x", "x");
  }

  @Test
  void deliveryFailsAfterTheLastAttempt() {
    fakeWebhookServer.enqueueResponse(500, 500, 500);
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("first"));
    webhookNotifier.accept(quorumLost("second"));

    awaitOutcomes(NotificationOutcome.FAILED, NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("first", "first", "first", "second");
  }

  @Test
  void expiredEventIsNotSent() {
    now.set(NOON.plus(Duration.ofHours(1)).plusMillis(1));
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("old"));

    awaitOutcomes(NotificationOutcome.FAILED);
    assertThat(fakeWebhookServer.requests()).isEmpty();
  }

  @Test
  void retryAfterHeaderOverridesTheBackoff() {
    fakeWebhookServer.enqueueResponse(429, "Retry-After", "0");
    backoff = NEVER;
    webhookNotifier().accept(quorumLost("x"));

    awaitOutcomes(NotificationOutcome.SENT);
  }

  @Test
  void warningFilterSkipsNormalEvents() {
    eventFilter = EventFilter.WARNING;
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(eventOccurrence(Reason.QUORUM_RESTORED, "fine"));
    webhookNotifier.accept(quorumLost("bad"));

    awaitOutcomes(NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("bad");
  }

  @Test
  void oldestEventsAreDroppedIfTheQueueIsFull() {
    fakeWebhookServer.enqueueHangingResponse();
    queue = 2;
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("being sent"));
    await().until(() -> fakeWebhookServer.requests().size() == 1);
    IntStream.range(0, 5).forEach(i -> webhookNotifier.accept(quorumLost(i)));

    assertThat(webhookNotifier.queuedCount()).isEqualTo(2);
    fakeWebhookServer.completeHangingResponses();
    awaitOutcomes(
        NotificationOutcome.DROPPED,
        NotificationOutcome.DROPPED,
        NotificationOutcome.DROPPED,
        NotificationOutcome.SENT,
        NotificationOutcome.SENT,
        NotificationOutcome.SENT);
    assertThat(fakeWebhookServer.messages()).containsExactly("being sent", "3", "4");
    assertThat(webhookNotifier.queuedCount()).isZero();
  }

  @Test
  void publishingNeverBlocks() {
    fakeWebhookServer.enqueueHangingResponse();
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("x"));
    await().until(() -> fakeWebhookServer.requests().size() == 1);

    IntStream.range(0, 1000).forEach(i -> webhookNotifier.accept(quorumLost(i)));

    assertThat(fakeWebhookServer.messages()).as("the first request still hangs").hasSize(1);
    assertThat(outcomes).hasSize(1000 - queue).containsOnly(NotificationOutcome.DROPPED);
  }

  @Test
  void closeSendsTheQueuedEvents() {
    var webhookNotifier = webhookNotifier();
    IntStream.range(0, 8).forEach(i -> webhookNotifier.accept(quorumLost(i)));
    webhookNotifier.close();

    assertThat(fakeWebhookServer.messages())
        .containsExactly("0", "1", "2", "3", "4", "5", "6", "7");
    assertThat(outcomes).hasSize(8).containsOnly(NotificationOutcome.SENT);
  }

  @Test
  void closeDropsEventsThatCannotBeDelivered() {
    fakeWebhookServer.enqueueResponse(500);
    backoff = NEVER;
    var webhookNotifier = webhookNotifier();
    IntStream.range(0, 3).forEach(i -> webhookNotifier.accept(quorumLost(i)));
    await().until(() -> fakeWebhookServer.requests().size() == 1);

    long before = System.nanoTime();
    webhookNotifier.close();
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(8));
    assertThat(outcomes).hasSize(3).containsOnly(NotificationOutcome.DROPPED);
    webhookNotifier.accept(quorumLost("after the end"));
    assertThat(outcomes).hasSize(4).containsOnly(NotificationOutcome.DROPPED);
  }

  @Test
  void standbyReplicaSendsNothing() {
    isLeader.set(false);
    webhookNotifier().accept(quorumLost("x"));

    awaitOutcomes(NotificationOutcome.DROPPED);
    assertThat(fakeWebhookServer.requests()).isEmpty();
  }

  @Test
  void changedTokenIsUsedForTheNextEvent() throws Exception {
    var file = Files.writeString(folder.resolve("token"), "first\n");
    tokenFile = Optional.of(file);
    var webhookNotifier = webhookNotifier();
    webhookNotifier.accept(quorumLost("x"));
    awaitOutcomes(NotificationOutcome.SENT);
    Files.writeString(file, "second");
    webhookNotifier.accept(quorumLost("y"));
    awaitOutcomes(NotificationOutcome.SENT, NotificationOutcome.SENT);

    assertThat(fakeWebhookServer.requests())
        .extracting(r -> r.header("Authorization"))
        .containsExactly("Bearer first", "Bearer second");
  }

  @Test
  void deliveryWaitsForAMissingTokenFile() throws Exception {
    var file = folder.resolve("token");
    tokenFile = Optional.of(file);
    attempts = 100;
    backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(50), () -> 1);
    webhookNotifier().accept(quorumLost("x"));
    await().until(() -> !logged.list.isEmpty());
    assertThat(fakeWebhookServer.requests()).isEmpty();
    Files.writeString(file, "late");

    awaitOutcomes(NotificationOutcome.SENT);
    assertThat(logged.list.getFirst().getFormattedMessage())
        .contains("token file %s cannot be read (NoSuchFileException)".formatted(file));
  }

  @Test
  void seriesOfFailuresAndItsEndAreEachLoggedOnce() {
    fakeWebhookServer.enqueueResponse(500, 404, 204, 500);
    var webhookNotifier = webhookNotifier();
    IntStream.range(0, 4).forEach(i -> webhookNotifier.accept(quorumLost(i)));

    await().until(() -> outcomes.size() == 4);
    assertThat(logged.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            ("cannot deliver an event to webhook http://127.0.0.1:%d (HTTP status 500); further"
                    + " failures are not logged until a delivery succeeds")
                .formatted(fakeWebhookServer.port()),
            "webhook http://127.0.0.1:%d accepts events again".formatted(fakeWebhookServer.port()),
            ("cannot deliver an event to webhook http://127.0.0.1:%d (HTTP status 500); further"
                    + " failures are not logged until a delivery succeeds")
                .formatted(fakeWebhookServer.port()),
            "webhook http://127.0.0.1:%d accepts events again".formatted(fakeWebhookServer.port()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://127.0.0.1:1/s3cret-path?key=s3cret-key",
        "http://no-such-host.invalid/s3cret-path?key=s3cret-key",
        "https://127.0.0.1:%d/s3cret-path?key=s3cret-key",
        "http://127.0.0.1:%d/s3cret-path?key=s3cret-key",
      })
  void urlPathAndTokenAreNeverLogged(String address) throws Exception {
    tokenFile = Optional.of(Files.writeString(folder.resolve("token"), "s3cret-token"));
    // A TLS handshake with a plain HTTP server never completes.
    timeout = Duration.ofMillis(500);
    fakeWebhookServer.enqueueResponse(500, 500, 400);
    var webhookNotifier = webhookNotifier(address.formatted(fakeWebhookServer.port()));
    webhookNotifier.accept(quorumLost("x"));
    await().atMost(Duration.ofSeconds(30)).until(() -> outcomes.size() == 1);
    Files.writeString(folder.resolve("token"), "s3cret\nlines");
    webhookNotifier.accept(quorumLost("y"));

    await().until(() -> outcomes.size() == 2);
    assertThat(logged.list).isNotEmpty();
    assertThat(logged.list)
        .allSatisfy(line -> {
          assertThat(line.getFormattedMessage()).doesNotContain("s3cret");
          assertThat(line.getThrowableProxy()).isNull();
          assertThat(String.valueOf(line.getKeyValuePairs())).doesNotContain("s3cret");
        });
  }
}
