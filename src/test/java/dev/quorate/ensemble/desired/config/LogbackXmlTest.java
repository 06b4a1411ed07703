package dev.quorate.ensemble.desired.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.model.spec.LoggingSettings;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.audit.Slf4jAuditLogger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogbackXmlTest {
  @TempDir private static Path runDirectory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plain",
        "a \"quoted\" word",
        "C:\\temp\\",
        "two\nlines",
        "path \\n, not a line",
        "$1 ${HOME} {} %d %msg (x) 'y' größe 😀"
      })
  void messageIsPreservedInAJsonLine(String message) throws Exception {
    var json = json(line(LogFormat.JSON, message, null));

    assertThat(json.path("message").asText()).isEqualTo(message);
    assertThat(json.path("level").asText()).isEqualTo("WARN");
    assertThat(json.path("logger").asText()).isEqualTo("org.apache.zookeeper.SomeLogger");
    assertThat(json.path("thread").asText()).isEqualTo("QuorumPeer[myid=1](plain=[0:0]:2181)");
    assertThat(json.path("time").asText()).isEqualTo("2026-01-02T03:04:05.006Z");
    assertThat(json.path("exception").asText()).isEmpty();
  }

  @Test
  void stackTraceStaysOnOneJsonLine() throws Exception {
    var failure = new IllegalStateException("bad \"thing\"\nin C:\\x", new Exception("cause"));
    var line = line(LogFormat.JSON, "failed", failure);

    assertThat(line.strip().lines()).hasSize(1);
    assertThat(json(line).path("exception").asText())
        .startsWith("java.lang.IllegalStateException: bad \"thing\"\nin C:\\x\n at ")
        .contains("Caused by: java.lang.Exception: cause");
  }

  @Test
  void controlCharactersBecomeSpaces() throws Exception {
    assertThat(json(line(LogFormat.JSON, "a\u0000b\tc\u001bd", null)).path("message").asText())
        .isEqualTo("a b c d");
  }

  @Test
  void textFormatIsHumanReadable() throws Exception {
    assertThat(line(LogFormat.TEXT, "two servers left", null))
        .isEqualTo(
            "2026-01-02T03:04:05.006Z WARN  [QuorumPeer[myid=1](plain=[0:0]:2181)]"
                + " SomeLogger - two servers left\n");
  }

  @Test
  void loggersHaveTheConfiguredLevels() throws Exception {
    var context =
        context(
            LogFormat.TEXT,
            LogLevel.WARN,
            Map.of("org.apache.zookeeper.audit", LogLevel.TRACE, "a<b&\"c", LogLevel.OFF));

    assertThat(context.getLogger("ROOT").getLevel()).isEqualTo(Level.WARN);
    assertThat(context.getLogger("org.apache.zookeeper.audit").getLevel()).isEqualTo(Level.TRACE);
    assertThat(context.getLogger("a<b&\"c").getLevel()).isEqualTo(Level.OFF);
  }

  @Test
  void fourLetterWordCommandsAreLoggedOnlyIfTheUserEnablesThem() throws Exception {
    var logger = "org.apache.zookeeper.server.NIOServerCnxn";

    assertThat(level(LogLevel.INFO, Map.of(), logger)).isEqualTo(Level.WARN);
    assertThat(level(LogLevel.INFO, Map.of(logger, LogLevel.INFO), logger)).isEqualTo(Level.INFO);
    assertThat(level(LogLevel.DEBUG, Map.of(), logger)).isEqualTo(Level.DEBUG);
    assertThat(level(LogLevel.ERROR, Map.of(), logger)).isEqualTo(Level.ERROR);
  }

  @Test
  void auditRecordsAreWrittenUnlessTheAuditLoggerItselfIsTurnedDown() throws Exception {
    assertThat(auditLevel(Map.of())).isEqualTo(Level.INFO);
    assertThat(auditLevel(Map.of("org.apache.zookeeper", LogLevel.OFF))).isEqualTo(Level.INFO);
    assertThat(auditLevel(Map.of("org.apache.zookeeper.audit", LogLevel.ERROR)))
        .isEqualTo(Level.ERROR);
  }

  private static Level auditLevel(Map<String, LogLevel> loggers) throws Exception {
    var loggingSettings =
        new LoggingSettings(LogLevel.WARN, LogFormat.TEXT, new TreeMap<>(loggers));
    return context(LogbackXml.of(loggingSettings, Map.of("audit.enable", "true")))
        .getLogger(Slf4jAuditLogger.class)
        .getEffectiveLevel();
  }

  private static Level level(LogLevel root, Map<String, LogLevel> loggers, String logger)
      throws Exception {
    return context(LogFormat.TEXT, root, loggers).getLogger(logger).getEffectiveLevel();
  }

  private static String line(LogFormat format, String message, Throwable failure) throws Exception {
    var context = context(format, LogLevel.INFO, Map.of());
    var logger = context.getLogger("org.apache.zookeeper.SomeLogger");
    var event = new LoggingEvent("", logger, Level.WARN, message, failure, null);
    event.setThreadName("QuorumPeer[myid=1](plain=[0:0]:2181)");
    event.setInstant(Instant.parse("2026-01-02T03:04:05.006Z"));
    var appender =
        (OutputStreamAppender<ILoggingEvent>) context.getLogger("ROOT").getAppender("stdout");
    return new String(appender.getEncoder().encode(event), UTF_8);
  }

  private static LoggerContext context(
      LogFormat format, LogLevel level, Map<String, LogLevel> loggers) throws Exception {
    return context(
        LogbackXml.of(new LoggingSettings(level, format, new TreeMap<>(loggers)), Map.of()));
  }

  private static LoggerContext context(String xml) throws Exception {
    var context = new LoggerContext();
    context.putProperty("QUORATE_RUN_DIR", runDirectory.toString());
    var configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(new ByteArrayInputStream(xml.getBytes(UTF_8)));
    return context;
  }

  private static JsonNode json(String line) throws Exception {
    return new ObjectMapper().readTree(line);
  }
}
