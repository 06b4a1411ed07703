package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.BackgroundPrograms;
import dev.quorate.e2e.Command;
import dev.quorate.e2e.RealCluster;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.GoPrograms;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Stands in for the pods of an example in {@code deploy/clients}. It runs the functions of the
 * application's script in {@code src/test/resources/applications}, with the address from the
 * connection ConfigMap, and with the settings and the credentials of the example.
 */
final class ApplicationHost implements AutoCloseable {
  private final String name;
  private final Path folder;
  private final Map<String, String> environment = new HashMap<>();
  private final BackgroundPrograms programs = new BackgroundPrograms();

  /**
   * Prepares the programs.
   *
   * @param name the name of the script, and of the program in {@code dev/install/test-program}
   */
  ApplicationHost(String name, Path folder) {
    this.name = name;
    this.folder = folder;
    environment.put("PROGRAM", GoPrograms.ensureBuilt("test-program", name).toString());
    environment.put("JAVA_HOME", GoPrograms.ensureBuilt("test-program", "java").toString());
    environment.put(
        "SCRIPTS", Path.of("src/test/resources/applications").toAbsolutePath().toString());
    environment.put("WORK", folder.toString());
  }

  /** Creates the user and the znode of an example, and reads what its pods would get. */
  void applyExample(RealCluster cluster, String namespace, String example) throws IOException {
    var client = cluster.client();
    try (var manifest = Files.newInputStream(Path.of("deploy/clients", example + ".yaml"))) {
      for (HasMetadata object : client.load(manifest).items()) {
        switch (object) {
          case ConfigMap settings -> settings.getData().forEach(this::addSetting);
          case StatefulSet pods ->
              pods.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                  .filter(variable -> variable.getValue() != null)
                  .forEach(variable -> addSetting(variable.getName(), variable.getValue()));
          default -> client.resource(object).inNamespace(namespace).create();
        }
      }
    }
    cluster.kubectlIn(
        namespace,
        "wait",
        "--for=condition=Ready",
        "--timeout=4m",
        "zkuser/" + example,
        "zkznode/" + example);
    var secret = client.secrets().inNamespace(namespace).withName(example + "-zookeeper");
    Eventually.passes(() -> {
      for (var entry : secret.get().getData().entrySet()) {
        Files.write(folder.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
      }
      assertThat(read("ZOOKEEPER_CHROOT")).endsWith(example);
    });
    environment.putAll(
        client.configMaps().inNamespace(namespace).withName("zk-connection").get().getData());
    environment.put("ZOOKEEPER_CHROOT", read("ZOOKEEPER_CHROOT"));
    environment.merge("ZOOKEEPER", read("ZOOKEEPER_CHROOT"), String::concat);
    environment.put("STORE_PASSWORD", read("store.password"));
  }

  /** A key such as {@code core-site.xml} becomes the variable {@code core_site_xml}. */
  private void addSetting(String key, String value) {
    environment.put(key.replaceAll("\\W", "_"), value.replace("/zookeeper-tls", folder.toString()));
  }

  /** Runs a function, such as {@code "state 1"}, to its end, and returns the output. */
  String run(String function) {
    var program = new ProcessBuilder(command(function));
    program.environment().putAll(environment);
    return Command.run(program).strip();
  }

  /** Runs functions in the background. */
  void start(String... functions) throws IOException {
    for (String function : functions) {
      programs.start(programName(function), environment, command(function));
    }
  }

  void kill(String function) {
    programs.kill(programName(function));
  }

  /** Counts the lines with this text in the logs of background functions. */
  long countLogLines(String text, String... functions) throws IOException {
    long count = 0;
    for (String function : functions) {
      count +=
          Files.readString(programs.log(programName(function)))
              .lines()
              .filter(line -> line.contains(text))
              .count();
    }
    return count;
  }

  /** Reads a file in the working directory of the functions. */
  String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private String programName(String function) {
    return name + "-" + function.replace(' ', '-');
  }

  private String[] command(String function) {
    return new String[] {
      "bash", "-euc", "cd \"$WORK\"; . \"$SCRIPTS/%s.sh\"; %s".formatted(name, function)
    };
  }

  @Override
  public void close() {
    programs.close();
  }
}
