package dev.quorate.scenario.tls;

import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.OperatorJvm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * An application that uses Curator with default settings and the connection data that the ensemble
 * publishes. It runs in a separate process because it must resolve host names: Curator follows the
 * client addresses in the dynamic configuration, which contain the plaintext port.
 */
final class CuratorTestApplication implements AutoCloseable {
  private static final String LOST = "the session was lost";
  private static final String WRITTEN = "written";
  private static final int PAUSE_MILLIS = 100;

  private final OperatorJvm process;

  CuratorTestApplication(RunningCluster cluster) throws IOException {
    var client = cluster.local().client();
    var folder = Files.createTempDirectory("tracking");
    var secret = client.secrets().inNamespace("default").withName("zk-client-tls").get().getData();
    for (var file : SecretData.decodeAll(secret).entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    var connection =
        client.configMaps().inNamespace("default").withName("zk-connection").get().getData();
    var properties =
        connection.get("client.properties").replace("/zookeeper-tls", folder.toString());
    process =
        OperatorJvm.start(
            CuratorTestApplication.class,
            Map.of(
                "JDK_JAVA_OPTIONS",
                "-Djdk.net.hosts.file=" + cluster.local().kubelet().files().hostsFile(),
                "PROPERTIES",
                Files.writeString(folder.resolve("client.properties"), properties).toString(),
                "SERVERS",
                connection.get("connectString")));
  }

  /** Writes until the process is killed. */
  public static void main(String[] args) throws Exception {
    writeTo(System.out);
  }

  private static void writeTo(PrintStream out) throws Exception {
    var config = new ZKClientConfig(Path.of(System.getenv("PROPERTIES")));
    try (var client =
        CuratorFrameworkFactory.builder()
            .connectString(System.getenv("SERVERS"))
            .retryPolicy(new RetryForever(PAUSE_MILLIS))
            .zkClientConfig(config)
            .build()) {
      client
          .getConnectionStateListenable()
          .addListener((_, state) -> {
            if (state == ConnectionState.LOST) {
              out.println(LOST);
            }
          });
      client.start();
      while (true) {
        client.create().orSetData().forPath("/tracked", new byte[1]);
        out.println(WRITTEN);
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  /** Returns the number of writes so far. */
  long writeCount() {
    return process.output().lines().filter(WRITTEN::equals).count();
  }

  boolean wasSessionLost() {
    return process.output().contains(LOST);
  }

  @Override
  public void close() {
    process.close();
  }
}
