package dev.quorate.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.local.LocalCluster;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ServerJvm;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the settings that a running server really uses, from its own responses and from its command
 * line.
 */
public record EffectiveSettings(LocalCluster cluster, String address, String pod) {

  /**
   * Returns the value of a {@code conf} key, a system property or a JVM option, or the log format.
   */
  public Optional<String> get(String key) {
    if (key.startsWith("-XX:")) {
      return commandLine()
          .filter(argument -> argument.startsWith(key + "="))
          .map(argument -> argument.substring(key.length() + 1))
          .findFirst();
    }
    if (key.equals("log")) {
      return Optional.of(lastLogLine().startsWith("{") ? "JSON" : "Text");
    }
    return conf(key).or(() -> systemProperty(key));
  }

  private Optional<String> conf(String key) {
    return MemberModes.query(address, FourLetterCommand.CONF)
        .lines()
        .filter(line -> line.startsWith(key + "="))
        .map(line -> line.substring(key.length() + 1))
        .findFirst();
  }

  /** Returns all settings of ZooKeeper, except paths and addresses, which differ between pods. */
  public Map<String, String> all() {
    var settings = MemberModes.settings(address);
    systemProperties()
        .forEachEntry((key, value) -> {
          var text = key.matches(".*([dD]igest|[pP]assword)") ? "set" : value.asText();
          if (key.matches("(zookeeper|jute)\\..*") && !text.matches(".*/.*|127\\..*")) {
            settings.put(key, text);
          }
        });
    return settings;
  }

  private Optional<String> systemProperty(String key) {
    return Optional.ofNullable(systemProperties().get(key)).map(JsonNode::asText);
  }

  private JsonNode systemProperties() {
    try (var response =
        URI.create("http://%s:8080/commands/system_properties".formatted(adminAddress()))
            .toURL()
            .openStream()) {
      return new ObjectMapper().readTree(response);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the address of the admin server, which only the environment of the pod contains. */
  private String adminAddress() {
    return readProcFile("environ")
        .filter(variable -> variable.startsWith(AdminServerAddress.ENV_VAR + "="))
        .map(variable -> variable.substring(variable.indexOf('=') + 1))
        .findFirst()
        .orElse(address);
  }

  private Stream<String> commandLine() {
    return readProcFile("cmdline");
  }

  private Stream<String> readProcFile(String file) {
    long pid = ServerJvm.findPid(cluster.kubelet().pid("default", pod).orElseThrow());
    return Stream.of(read(Path.of("/proc", Long.toString(pid), file)).split("\0"));
  }

  private String lastLogLine() {
    return read(cluster.kubelet().logFiles("default", pod).getLast())
        .lines()
        .reduce("", (_, line) -> line);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
