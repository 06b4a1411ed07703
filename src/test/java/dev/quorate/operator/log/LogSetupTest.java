package dev.quorate.operator.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.FilterReply;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.operator.config.OperatorConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.curator.framework.state.ConnectionStateManager;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

/** Tests the log formats, the library filter and the log levels. */
class LogSetupTest {
  private static final Map<String, String> RECONCILE_MDC =
      Map.of("resource.name", "zk", "resource.namespace", "orders", "resource.uid", "u-1");

  private static final String LIBRARY_LOGGER =
      "io.fabric8.kubernetes.client.informers.impl.cache.Reflector";

  private final LoggerContext context = new LoggerContext();

  @Test
  void textFormatWritesOneLineWithItsKeys() {
    var event =
        event(
            "done", new KeyValuePair("action", "apply zk"), new KeyValuePair("reason", "Forming"));
    assertThat(encode(new TextLogEncoder(), event))
        .isEqualTo(
            "2026-07-01T12:00:00.125Z INFO PlanExecutor: done namespace=orders cluster=zk"
                + " action=\"apply zk\" reason=Forming\n");
  }

  @Test
  void jsonFormatWritesOneObjectWithItsKeys() throws Exception {
    var event = event("said \"no\"\n", new KeyValuePair("action", "a\"b\nc"));
    var line = encode(new JsonLogEncoder(), event);
    assertThat(line).endsWith("}\n").containsOnlyOnce("\n");
    assertThat(new ObjectMapper().readValue(line, new TypeReference<Map<String, Object>>() {}))
        .containsEntry("level", "INFO")
        .containsEntry("loggerName", "dev.quorate.ensemble.execute.PlanExecutor")
        .containsEntry("message", "said \"no\"\n")
        .containsEntry("namespace", "orders")
        .containsEntry("cluster", "zk")
        .containsEntry("action", "a\"b\nc")
        .containsOnlyKeys(
            "timestamp",
            "level",
            "threadName",
            "loggerName",
            "message",
            "namespace",
            "cluster",
            "action");
  }

  @Test
  void eventKeysOverrideTheMdc() {
    var event = event("queued again", new KeyValuePair("cluster", "other"));
    assertThat(encode(new TextLogEncoder(), event))
        .contains("cluster=other")
        .doesNotContain("cluster=zk");
  }

  @Test
  void lineBreaksInAMessageCannotForgeALine() {
    var event = event("first\nsecond", new KeyValuePair("reason", "x\nforged reason=y"));
    assertThat(encode(new TextLogEncoder(), event).lines()).hasSize(1);
  }

  @Test
  void exceptionIsLoggedWithItsStackTrace() {
    var event = event("failed");
    event.setThrowableProxy(new ThrowableProxy(new IllegalStateException("broken")));
    assertThat(encode(new TextLogEncoder(), event))
        .contains(
            "java.lang.IllegalStateException: broken\n\tat dev.quorate.operator.log.LogSetupTest");
  }

  @Test
  void onlyTheCanceledElectionRequestOfAnObserverIsDropped() {
    var logger = "org.apache.zookeeper.server.quorum.QuorumCnxManager";
    var canceled =
        event(logger, Level.ERROR, "Exception while submitting quorum connection request");
    canceled.setThrowableProxy(new ThrowableProxy(new RejectedExecutionException()));
    var failed = event(logger, Level.ERROR, "Exception while listening");
    failed.setThrowableProxy(new ThrowableProxy(new IOException("Address already in use")));

    assertThat(new LibraryWarningFilter().decide(canceled)).isEqualTo(FilterReply.DENY);
    assertThat(new LibraryWarningFilter().decide(failed)).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void libraryWarningIsOneLineWithItsCauses() {
    var event = event(LIBRARY_LOGGER, Level.WARN, "will retry");
    event.setThrowableProxy(
        new ThrowableProxy(new CompletionException(new IllegalStateException("403 forbidden"))));
    assertThat(encode(new TextLogEncoder(), event))
        .endsWith(
            "WARN Reflector: will retry namespace=orders cluster=zk"
                + " cause=\"java.lang.IllegalStateException: 403 forbidden: 403 forbidden\"\n");
    assertThat(new LibraryWarningFilter().decide(event)).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void libraryConnectionWarningIsDropped() {
    var event = event(LIBRARY_LOGGER, Level.WARN, "will retry");
    event.setThrowableProxy(
        new ThrowableProxy(new CompletionException(new ConnectException("refused"))));
    assertThat(new LibraryWarningFilter().decide(event)).isEqualTo(FilterReply.DENY);
  }

  @Test
  void closedTlsConnectionIsDroppedButAFailedHandshakeIsNot() {
    var logger = "org.apache.zookeeper.ClientCnxnSocketNetty";
    var closed = event(logger, Level.ERROR, "Unexpected throwable");
    closed.setThrowableProxy(new ThrowableProxy(new SocketException("Connection reset")));
    var rejected = event(logger, Level.ERROR, "Unexpected throwable");
    rejected.setThrowableProxy(
        new ThrowableProxy(new RuntimeException(new SSLHandshakeException("certificate_expired"))));

    assertThat(new LibraryWarningFilter().decide(closed)).isEqualTo(FilterReply.DENY);
    assertThat(new LibraryWarningFilter().decide(rejected)).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void canceledTlsConnectionAttemptIsDropped() {
    var event =
        event("org.apache.zookeeper.ClientCnxnSocketNetty", Level.WARN, "future isn't success.");
    event.setThrowableProxy(new ThrowableProxy(new CancellationException()));

    assertThat(new LibraryWarningFilter().decide(event)).isEqualTo(FilterReply.DENY);
  }

  @Test
  void missingSnapshotDigestIsDroppedButAMismatchIsNot() {
    var logger = "org.apache.zookeeper.server.DataTree";
    var missing = event(logger, Level.WARN, "Got EOF exception while reading the digest");
    var mismatch = event(logger, Level.WARN, "Digests are not matching");

    assertThat(new LibraryWarningFilter().decide(missing)).isEqualTo(FilterReply.DENY);
    assertThat(new LibraryWarningFilter().decide(mismatch)).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void curatorLogsOnlyErrorsAboutTheStateOfASession() {
    LogSetup.apply(
        context,
        new OperatorConfig.Log(OperatorConfig.Log.Format.TEXT, OperatorConfig.Log.Level.INFO));

    assertThat(context.getLogger(ConnectionStateManager.class).getEffectiveLevel())
        .isEqualTo(Level.ERROR);
  }

  @Test
  void librariesLogAtWarnRegardlessOfTheOperatorsLevel() {
    LogSetup.apply(
        context,
        new OperatorConfig.Log(OperatorConfig.Log.Format.JSON, OperatorConfig.Log.Level.DEBUG));
    assertThat(context.getLogger("dev.quorate.plan").getEffectiveLevel()).isEqualTo(Level.DEBUG);
    assertThat(context.getLogger("io.fabric8.kubernetes").getEffectiveLevel())
        .isEqualTo(Level.WARN);
    assertThat(
            context
                .getLogger("io.fabric8.kubernetes.client.http.HttpLoggingInterceptor")
                .isTraceEnabled())
        .isFalse();
  }

  private LoggingEvent event(String message, KeyValuePair... pairs) {
    return event("dev.quorate.ensemble.execute.PlanExecutor", Level.INFO, message, pairs);
  }

  private LoggingEvent event(String logger, Level level, String message, KeyValuePair... pairs) {
    var event = new LoggingEvent("fqcn", context.getLogger(logger), level, message, null, null);
    event.setInstant(Instant.parse("2026-07-01T12:00:00.125Z"));
    event.setMDCPropertyMap(RECONCILE_MDC);
    event.setKeyValuePairs(List.of(pairs));
    return event;
  }

  private String encode(Encoder<ILoggingEvent> encoder, ILoggingEvent event) {
    encoder.setContext(context);
    encoder.start();
    return new String(encoder.encode(event), StandardCharsets.UTF_8);
  }
}
