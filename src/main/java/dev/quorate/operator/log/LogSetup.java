package dev.quorate.operator.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import dev.quorate.operator.config.OperatorConfig.Log;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback: one line per event on standard output, as text or JSON, with the keys of the
 * fluent API ({@code namespace}, {@code cluster}, {@code member}, {@code action}, {@code reason}).
 * Libraries log only warnings and errors, regardless of the operator's log level, because their
 * debug output contains whole objects, including Secrets.
 */
public final class LogSetup {
  private static final String OPERATOR_LOGGER = "dev.quorate";

  /** These loggers repeat what the operator logs itself, or log request bodies. */
  private static final List<String> ERROR_ONLY_LOGGERS =
      List.of(
          "io.javaoperatorsdk.operator.processing.event.EventProcessor",
          "io.javaoperatorsdk.operator.processing.event.source.informer.InformerWrapper",
          "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils",
          "io.fabric8.kubernetes.client.http.HttpLoggingInterceptor");

  /** These loggers warn about every normal start and shutdown of the observer in a backup pod. */
  private static final List<String> OBSERVER_LOGGERS =
      List.of(
          "org.apache.zookeeper.server.ServerCnxnFactory",
          "org.apache.zookeeper.server.persistence.FileTxnSnapLog",
          "org.apache.zookeeper.server.quorum.Learner",
          "org.apache.zookeeper.server.quorum.QuorumCnxManager",
          "org.apache.zookeeper.server.quorum.QuorumPeer",
          "org.apache.zookeeper.server.quorum.QuorumPeerConfig");

  /** This logger reports an error when a member stops before a session with it has been closed. */
  private static final String ZOOKEEPER_CLIENT_LOGGER = "org.apache.zookeeper.ClientCnxn";

  /** These loggers warn about sessions that end. The caller handles any request that fails. */
  private static final List<String> CURATOR_SESSION_LOGGERS =
      List.of(
          "org.apache.curator.ConnectionState",
          "org.apache.curator.framework.state.ConnectionStateManager");

  /** This logger warns if it cannot close a watch cleanly, as at a shutdown. */
  private static final String WEB_SOCKET_LOGGER =
      "io.fabric8.kubernetes.client.jdkhttp.JdkWebSocketImpl";

  /** These loggers repeat each error of a backup storage, with the whole response. */
  private static final List<String> AZURE_LOGGERS =
      List.of("com.azure", "com.microsoft", "reactor");

  private LogSetup() {}

  public static void apply(Log settings) {
    apply((LoggerContext) LoggerFactory.getILoggerFactory(), settings);
  }

  static void apply(LoggerContext context, Log settings) {
    context.reset();
    var appender = new ConsoleAppender<ILoggingEvent>();
    appender.setContext(context);
    appender.setEncoder(encoder(settings.format(), context));
    appender.addFilter(new LibraryWarningFilter());
    appender.start();
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(appender);
    ERROR_ONLY_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
    OBSERVER_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
    CURATOR_SESSION_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
    AZURE_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.OFF));
    context.getLogger(WEB_SOCKET_LOGGER).setLevel(Level.ERROR);
    context.getLogger(ZOOKEEPER_CLIENT_LOGGER).setLevel(Level.OFF);
    context.getLogger(OPERATOR_LOGGER).setLevel(Level.valueOf(settings.level().name()));
  }

  private static Encoder<ILoggingEvent> encoder(Log.Format format, LoggerContext context) {
    var encoder =
        switch (format) {
          case TEXT -> new TextLogEncoder();
          case JSON -> new JsonLogEncoder();
        };
    encoder.setContext(context);
    encoder.start();
    return encoder;
  }
}
