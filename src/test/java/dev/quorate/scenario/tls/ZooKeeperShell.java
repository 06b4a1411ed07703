package dev.quorate.scenario.tls;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.scenario.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code zkCli.sh} of a given ZooKeeper release, configured as {@code docs/how-to/tls.md}
 * describes.
 */
record ZooKeeperShell(RunningCluster cluster, String release) {
  private static final int TIMEOUT_SECONDS = 60;

  /**
   * Creates a znode over TLS and returns the shell's output.
   *
   * @param port the member's port
   */
  String create(String pod, int port, String znode) throws IOException, InterruptedException {
    var folder = Files.createTempDirectory("shell");
    var secret =
        SecretData.decodeAll(
            cluster
                .local()
                .client()
                .secrets()
                .inNamespace("default")
                .withName("zk-client-tls")
                .get()
                .getData());
    var properties =
        """
        zookeeper.client.secure=true
        zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
        zookeeper.ssl.keyStore.location=%s
        zookeeper.ssl.trustStore.location=%s
        zookeeper.ssl.hostnameVerification=false
        """
            .formatted(
                writeFile(folder, secret, ResourceKeys.CLIENT_PEM),
                writeFile(folder, secret, ResourceKeys.MEMBERS_CA));
    var settings = Files.writeString(folder.resolve("client.properties"), properties);
    var printed = folder.resolve("printed").toFile();
    var builder =
        new ProcessBuilder(
                ZooKeeperDistribution.of(release).bin().resolve("zkCli.sh").toString(),
                "-server",
                cluster.liveMembers("zk").addresses().get(pod) + ":" + port,
                "-client-configuration",
                settings.toString(),
                "create",
                znode)
            .redirectErrorStream(true)
            .redirectOutput(printed);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    var process = builder.start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    return Files.readString(printed.toPath());
  }

  private static Path writeFile(Path folder, Map<String, String> texts, String key)
      throws IOException {
    return Files.writeString(folder.resolve(key), texts.get(key));
  }
}
