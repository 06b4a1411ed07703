package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.EnsemblePortForwarder;
import dev.quorate.testing.EmbeddedZooKeeper;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the local port of {@code port-forward} with a real server. */
@Tag("slow")
class EnsemblePortForwarderTest {
  /** {@code echo srvr | nc -N} closes its sending side before it reads. */
  @Test
  void clientThatHasFinishedSendingGetsItsResponse(@TempDir Path folder) throws Exception {
    var out = new PrintWriter(Writer.nullWriter());
    try (var served =
            new ApiServerFixture()
                .withCrds()
                .withCluster("default", "zk", ClusterFactsFixture.of("ready").healthy());
        var zooKeeper = EmbeddedZooKeeper.start()) {
      var environment = Map.of("KUBECONFIG", served.kubeconfig(folder).toString());
      var context =
          new CommandContext(
              out,
              out,
              Clock.systemUTC(),
              environment,
              false,
              LocalRoute.to(zooKeeper),
              Thread::sleep);
      try (var api = ApiConnection.open(new ClusterOptions(), context);
          var forwarder = EnsemblePortForwarder.open(context, api, "zk", 2181, 0);
          var client = new Socket(forwarder.host(), forwarder.port())) {
        client.getOutputStream().write("srvr".getBytes(UTF_8));
        client.shutdownOutput();

        assertThat(client.getInputStream()).asString(UTF_8).contains("Mode: standalone");
      }
    }
  }
}
