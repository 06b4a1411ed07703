package dev.quorate.ensemble.desired;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import dev.quorate.testing.RequiresLinux;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the script that makes a member's ports reachable on localhost. */
@RequiresLinux
class RelayScriptTest {
  private static final String POD_ADDRESS = "127.0.60.1";
  private static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");

  private ServerSocket member;
  private Process relay;

  @BeforeEach
  void startRelay() throws IOException {
    // The port must be free on localhost too.
    try (var reserved = new ServerSocket(0, 0, LOCALHOST)) {
      member = new ServerSocket(reserved.getLocalPort(), 0, InetAddress.ofLiteral(POD_ADDRESS));
    }
    relay = start();
  }

  private Process start() throws IOException {
    return new ProcessBuilder(
            "perl",
            "src/main/resources/dev/quorate/desired/relay.pl",
            POD_ADDRESS,
            Integer.toString(member.getLocalPort()))
        .start();
  }

  @AfterEach
  void stopRelay() throws IOException {
    relay.destroy();
    member.close();
  }

  private Socket connect() {
    return Eventually.awaitPresent(
        "the relay listens",
        () -> {
          try {
            return Optional.of(new Socket(LOCALHOST, member.getLocalPort()));
          } catch (IOException _) {
            return Optional.empty();
          }
        });
  }

  /** {@code echo ruok | nc localhost 2181} may close its sending side before the response. */
  @Test
  void responseArrivesAfterTheClientHasFinishedSending() throws IOException {
    try (var client = connect()) {
      client.getOutputStream().write("ruok".getBytes(UTF_8));
      client.shutdownOutput();
      try (var server = member.accept()) {
        assertThat(server.getInetAddress()).isEqualTo(LOCALHOST);
        assertThat(server.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("ruok");
        server.getOutputStream().write("imok".getBytes(UTF_8));
      }
      assertThat(client.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("imok");
    }
    Eventually.holds(
        "the connection's processes end", () -> relay.descendants().findAny().isEmpty());
  }

  @Test
  void serverThatDoesNotReadCanStillSend() throws IOException {
    var bytes = new byte[32 << 20];
    new Random(1).nextBytes(bytes);
    try (var senders = Executors.newVirtualThreadPerTaskExecutor();
        var client = connect();
        var server = member.accept()) {
      for (var socket : new Socket[] {client, server}) {
        var _ =
            senders.submit(() -> {
              socket.getOutputStream().write(bytes);
              return null;
            });
      }
      assertThat(client.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);
      assertThat(server.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);
    }
  }

  @Test
  void portThatASidecarUsesIsReported() throws IOException {
    connect().close();
    var second = start();
    try (var output = second.inputReader(UTF_8)) {
      assertThat(output.readLine())
          .startsWith(
              "quorate: port %d is not relayed from localhost".formatted(member.getLocalPort()));
    } finally {
      second.destroy();
    }
  }
}
