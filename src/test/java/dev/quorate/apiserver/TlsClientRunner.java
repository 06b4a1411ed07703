package dev.quorate.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Runs ZooKeeper clients in four languages, each in its own process and with only the files from a
 * user's Secret. All of them verify the member's host name.
 */
final class TlsClientRunner {
  /** This Java version cannot read key stores that newer versions write. */
  static final String OLD_JAVA = "Java 8.0.282";

  static final String KEY_STORES = ", key stores";

  private static final Path SOURCES = Path.of("src/test/resources/clients").toAbsolutePath();
  private static final List<String> JAVA_VERSIONS =
      List.of("8.0.282", "8.0.472", "11.0.30", "21.0.10");

  private final Path programs;
  private final Path work;
  private final String classes;

  /**
   * @param programs the folder that {@code dev/install/tls-test-programs} provides
   * @param work an empty folder
   */
  TlsClientRunner(Path programs, Path work) throws IOException, InterruptedException {
    this.programs = programs;
    this.work = work;
    this.classes = "%s:%s/*".formatted(work, ZooKeeperDistribution.defaultRelease().lib());
    var javac = program("java-%s/bin/javac".formatted(JAVA_VERSIONS.getFirst()));
    assertThat(
            run(
                List.of(
                    javac,
                    "-nowarn",
                    "-cp",
                    classes,
                    "-d",
                    work.toString(),
                    source("Client.java"))))
        .doesNotContain("error");
  }

  /**
   * Makes each client read a znode, and returns the output by client.
   *
   * @param secret the data of the user's Secret
   * @param address the member's address
   */
  SequencedMap<String, String> readWithAllClients(
      Map<String, String> secret, String address, String path)
      throws IOException, InterruptedException {
    var folder = Files.createTempDirectory(work, "secret");
    for (var entry : secret.entrySet()) {
      Files.write(folder.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
    }
    var name = Files.readString(folder.resolve("ZOOKEEPER_HOSTS")).split(":", 2)[0];
    var port = Integer.toString(ServerLine.TLS_CLIENT_PORT);
    var printed = new LinkedHashMap<String, String>();
    for (var client : commands(folder).entrySet()) {
      var command = new ArrayList<>(client.getValue());
      command.addAll(List.of(folder.toString(), name, address, port, path));
      var parts = run(command).split("next configuration\n", -1);
      printed.put(client.getKey(), parts[0]);
      if (parts.length > 1) {
        printed.put(client.getKey() + KEY_STORES, parts[1]);
      }
    }
    return printed;
  }

  private SequencedMap<String, List<String>> commands(Path secret) throws IOException {
    var javas = new LinkedHashMap<String, String>();
    JAVA_VERSIONS.forEach(
        java -> javas.put("Java " + java, program("java-%s/bin/java".formatted(java))));
    javas.put(
        "Java " + Runtime.version().feature(),
        Path.of(System.getProperty("java.home"), "bin", "java").toString());
    var commands = new LinkedHashMap<String, List<String>>();
    var configurations = writeConfigurations(secret);
    javas.forEach((name, java) ->
        commands.put(
            name,
            List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=" + source("logback.xml"),
                "-cp",
                classes,
                "Client",
                configurations)));
    var python = program("python/bin/python");
    commands.put("kazoo", List.of(python, source("client.py"), "kazoo"));
    commands.put("Python's default context", List.of(python, source("client.py"), "default"));
    commands.put("Node.js", List.of(program("node/bin/node"), source("client.js")));
    commands.put("Go", List.of(program("go-client")));
    return commands;
  }

  /**
   * Writes the client configuration from the Secret, and a second one that uses key stores if the
   * Secret has them.
   */
  private static String writeConfigurations(Path secret) throws IOException {
    boolean hasPassword = Files.exists(secret.resolve(ResourceKeys.PASSWORD));
    var published =
        Files.readString(secret.resolve((hasPassword ? "tls." : "") + "client.properties"))
            .replace("/zookeeper-tls", secret.toString());
    var first = Files.writeString(secret.resolve("mounted.properties"), published);
    if (hasPassword) {
      return first.toString();
    }
    var stores =
        """
        zookeeper.ssl.keyStore.location=%1$s/keystore.p12
        zookeeper.ssl.keyStore.password=%2$s
        zookeeper.ssl.trustStore.location=%1$s/truststore.p12
        zookeeper.ssl.trustStore.password=%2$s
        """
            .formatted(secret, Files.readString(secret.resolve("store.password")));
    return first + "," + Files.writeString(secret.resolve("stores.properties"), published + stores);
  }

  private String program(String name) {
    return programs.resolve(name).toString();
  }

  private static String source(String name) {
    return SOURCES.resolve(name).toString();
  }

  private String run(List<String> command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("PYTHONPATH", program("python/kazoo-2.11.0"));
    builder.environment().put("NODE_PATH", program("node/client/node_modules"));
    var process = builder.start();
    process.getOutputStream().close();
    var printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return printed;
  }
}
