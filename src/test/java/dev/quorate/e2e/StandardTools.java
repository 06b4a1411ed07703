package dev.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** The commands that ZooKeeper administrators type out of habit. */
public final class StandardTools {
  private StandardTools() {}

  /** Asserts that each command works on the ensemble {@code zk} in the namespace. */
  public static void assertWork(RealCluster cluster, String namespace) throws IOException {
    assertThat(exec(cluster, namespace, "zkCli.sh ls /")).contains("zookeeper]");
    assertThat(exec(cluster, namespace, "zkServer.sh status"))
        .containsPattern("Mode: (leader|follower)");
    assertThat(exec(cluster, namespace, "echo ruok | nc localhost 2181")).contains("imok");
    assertThat(portForward(namespace, 2181, "srvr")).contains("Mode: ");
  }

  public static String exec(RealCluster cluster, String namespace, String command) {
    return cluster.kubectl("-n", namespace, "exec", "zk-0", "--", "sh", "-c", command);
  }

  /** Sends a request through {@code kubectl port-forward}, and returns the response. */
  public static String portForward(String namespace, int port, String request) throws IOException {
    var kubectl =
        new ProcessBuilder("kubectl", "-n", namespace, "port-forward", "svc/zk-client", ":" + port)
            .redirectErrorStream(true)
            .start();
    try (var output = kubectl.inputReader(UTF_8)) {
      var localPort = output.readLine().replaceFirst("Forwarding from .*:(\\d+) ->.*", "$1");
      try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(localPort))) {
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
      }
    } finally {
      kubectl.destroy();
    }
  }
}
