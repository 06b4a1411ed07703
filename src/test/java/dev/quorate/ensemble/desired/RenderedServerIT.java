package dev.quorate.ensemble.desired;

import static dev.quorate.testing.MemberModes.query;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.LogFormat;
import dev.quorate.api.LogLevel;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.LoggingSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a real server of each supported version applies the rendered files and logs no
 * warning about them.
 */
@Tag("versions")
class RenderedServerIT {
  /** Keys that ZooKeeper parses itself; every other key must arrive as a system property. */
  private static final Set<String> PARSED_BY_ZOOKEEPER =
      Set.of(
          "autopurge.purgeInterval",
          "autopurge.snapRetainCount",
          "connectToLearnerMasterLimit",
          "initLimit",
          "jvm.pause.monitor",
          "maxClientCnxns",
          "metricsProvider.className",
          "metricsProvider.exportJvmInfo",
          "metricsProvider.httpPort",
          "reconfigEnabled",
          "standaloneEnabled",
          "syncLimit",
          "tickTime");

  private static final Pattern BEFORE_LOGGING =
      Pattern.compile("quorate: |JMX disabled|Using config: |NOTE: Picked up|properties\\[");

  static List<String> versions() {
    return ZooKeeperDistribution.versions();
  }

  /**
   * Expected warnings: about a single voter, the missing connection limit, and the AdminServer's
   * internal setup.
   */
  private static final List<String> KNOWN_WARNINGS =
      List.of(
          "No server failure will be tolerated. You need at least 3 servers.",
          "maxCnxns is not configured, using default value 0.",
          "has uncovered http methods for path: /*",
          "contextPath ends with /*",
          "Empty contextPath");

  /**
   * This includes the hourly purge, without which logs and snapshots fill the disk, and the short
   * DNS cache times.
   */
  @ParameterizedTest
  @MethodSource("versions")
  void everyRenderedSettingIsInEffect(String version, @TempDir Path folder) throws Exception {
    try (var pods = ScriptedEnsemble.of(ZooKeeperDistribution.of(version), folder)) {
      var rendered = new RenderedMember(ensemble(version), pods);
      var member = rendered.member();
      var server = member.start();
      Eventually.holds("it is ready", () -> member.probe("ready"));

      Eventually.holds("it is alive", () -> member.probe("alive"));
      assertSettingsApplied(
          rendered.file(ResourceKeys.ZOO_CFG), systemProperties(member.address()));
      Eventually.passes(() ->
          assertThat(query(member, FourLetterCommand.CONF).lines())
              .contains(
                  "tickTime=1500",
                  "initLimit=10",
                  "syncLimit=5",
                  "maxClientCnxns=0",
                  "dataDir=" + member.dataDir().resolve("version-2"),
                  "dataLogDir=" + member.dataLogDir().resolve("version-2"),
                  member.serverLine("participant")));
      Eventually.passes(() ->
          assertThat(query(member, FourLetterCommand.MNTR))
              .contains("zk_peer_state\tleading - broadcast"));
      assertThat(get("http://" + member.address() + ":7000/metrics"))
          .contains("jvm_threads_current");
      assertNoUnexpectedWarnings(server.output());
    }
  }

  /** Asserts that the server's system properties have the values from zoo.cfg. */
  private static void assertSettingsApplied(String zooCfg, JsonNode systemProperties)
      throws IOException {
    var keys = new Properties();
    keys.load(new StringReader(zooCfg));
    for (String key : keys.stringPropertyNames()) {
      if (!PARSED_BY_ZOOKEEPER.contains(key)) {
        assertThat(systemProperties.path("zookeeper." + key).asText())
            .as(key)
            .isEqualTo(keys.getProperty(key));
      }
    }
    assertThat(systemProperties.path("jute.maxbuffer").asText()).isEqualTo("2000000");
    assertThat(systemProperties.path("file.encoding").asText()).isEqualTo("UTF-8");
  }

  /**
   * Asserts that every log line of the server is a JSON object, and that no warning concerns the
   * operator's settings.
   */
  private static void assertNoUnexpectedWarnings(String output) throws IOException {
    assertThat(output)
        .contains("Initial security property: networkaddress.cache.ttl=5")
        .contains("Initial security property: networkaddress.cache.negative.ttl=0")
        .containsPattern("autopurge.purgeInterval set to (1|1h|3600000)\\b")
        .contains("maxNeverUsedIntervalMs=300000");
    for (String line : output.lines().filter(l -> l.startsWith("{")).toList()) {
      var event = new ObjectMapper().readTree(line);
      if (List.of("WARN", "ERROR").contains(event.path("level").asText())) {
        assertThat(KNOWN_WARNINGS).as(line).anyMatch(event.path("message").asText()::contains);
      }
    }
    assertThat(output.lines().filter(l -> !l.startsWith("{")))
        .allMatch(l -> BEFORE_LOGGING.matcher(l).lookingAt());
  }

  private static Ensemble ensemble(String version) {
    return Ensembles.of(1)
        .withName("zk")
        .inNamespace("test")
        .version(version)
        .storage(withLogVolume())
        .config("tickTime", "1500")
        .config("snapCount", "5000")
        .config("jute.maxbuffer", "2000000")
        .jvm(96, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.security.debug=properties")
        .logging(new LoggingSettings(LogLevel.INFO, LogFormat.JSON, new TreeMap<>()))
        .build();
  }

  private static StorageSettings withLogVolume() {
    var persistent = Ensembles.persistent("1Gi");
    return new StorageSettings.Persistent(
        persistent.data(), Optional.of(persistent.data()), persistent.retention());
  }

  private static JsonNode systemProperties(String address) throws Exception {
    return new ObjectMapper()
        .readTree(get("http://" + address + ":8080/commands/system_properties"));
  }

  private static String get(String uri) throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      return client
          .send(
              HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
