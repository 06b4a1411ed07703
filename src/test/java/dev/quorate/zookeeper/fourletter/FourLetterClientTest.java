package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class FourLetterClientTest {
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);

  private final FourLetterClient client = new FourLetterClient(Duration.ofSeconds(5));

  @Test
  void wholeResponseIsReturned() throws Exception {
    try (var server = ScriptedServer.answering(utf8("imok"))) {
      assertThat(send(server, LONG_TIMEOUT)).isEqualTo(new FourLetterResponse.Text("imok"));
    }
  }

  @Test
  void fragmentedResponseEndingInAHalfCloseIsAccepted() throws Exception {
    try (var server =
        ScriptedServer.running(connection -> {
          for (var piece : new String[] {"im", "o", "k"}) {
            write(connection, piece);
          }
          connection.shutdownOutput();
        })) {
      assertThat(send(server, LONG_TIMEOUT)).isEqualTo(new FourLetterResponse.Text("imok"));
    }
  }

  /** Simulates the response after 30,000 top-level znodes have been created and deleted. */
  @Test
  void perNamespaceReadAndWriteMetricsAreDropped() throws Exception {
    var answer = new StringBuilder("zk_version\t3.9.5\n");
    for (int node = 0; node < 30_000; node++) {
      answer.append("zk_avg_node-%d_write_per_namespace\t0.5\n".formatted(node));
      answer.append("zk_read_per_namespace_sum{key=\"node-%d\"}\t7.0\n".formatted(node));
    }
    answer.append("zk_app_quota_count_limit_per_namespace\t9\nzk_server_state\tleader\n");
    try (var server = ScriptedServer.answering(utf8(answer.toString()))) {
      assertThat(send(server, LONG_TIMEOUT))
          .isEqualTo(
              new FourLetterResponse.Text(
                  """
                  zk_version\t3.9.5
                  zk_app_quota_count_limit_per_namespace\t9
                  zk_server_state\tleader
                  """));
    }
  }

  /** A truncated response must not look complete. */
  @Test
  void incompleteLastLineIsKept() throws Exception {
    var truncated = "zk_version\t3.9.5\nzk_avg_app_write_per_namespace\t0.";
    try (var server = ScriptedServer.answering(utf8(truncated))) {
      assertThat(send(server, LONG_TIMEOUT)).isEqualTo(new FourLetterResponse.Text(truncated));
    }
  }

  @Test
  void clientSendsExactlyFourBytes() throws Exception {
    var received = new CompletableFuture<String>();
    try (var server =
        ScriptedServer.running(connection -> {
          connection.shutdownOutput();
          received.complete(
              new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        })) {
      send(server, LONG_TIMEOUT);

      assertThat(received.get()).isEqualTo("srvr");
    }
  }

  @Test
  void closedPortIsReportedAsRefused() throws Exception {
    int port = ScriptedServer.closedPort();

    assertFailed(
        send(ScriptedServer.HOST, port, LONG_TIMEOUT), Cause.REFUSED, "connection refused");
  }

  @Test
  void unresolvableNameIsReportedAsUnknownHost() {
    // A label this long is never sent to a DNS server.
    var name = "x".repeat(64) + ".invalid";

    assertFailed(
        send(name, 2181, LONG_TIMEOUT), Cause.UNKNOWN_HOST, "the host name does not resolve");
  }

  @Test
  void hostNameIsResolved() throws Exception {
    try (var server = ScriptedServer.answering(utf8("imok"))) {
      assertThat(send("localhost", server.port(), LONG_TIMEOUT))
          .isEqualTo(new FourLetterResponse.Text("imok"));
    }
  }

  @Test
  void connectingStopsAtTheConnectTimeout() throws Exception {
    var shortTimeoutClient = new FourLetterClient(SHORT_TIMEOUT);
    try (var server = ScriptedServer.withFullBacklog()) {
      var fourLetterResponse =
          shortTimeoutClient.send(
              ScriptedServer.HOST, server.port(), FourLetterCommand.SRVR, LONG_TIMEOUT);

      assertFailed(fourLetterResponse, Cause.CONNECT_TIMEOUT, "timed out while connecting");
    }
  }

  @Test
  void silentServerCausesAReadTimeout() throws Exception {
    try (var server = ScriptedServer.running(_ -> {})) {
      assertFailed(
          send(server, SHORT_TIMEOUT),
          Cause.READ_TIMEOUT,
          "timed out while reading, after 0 bytes");
      var overTls =
          client
              .overTls()
              .send(ScriptedServer.HOST, server.port(), FourLetterCommand.SRVR, SHORT_TIMEOUT);
      assertFailed(overTls, Cause.READ_TIMEOUT, "timed out on the TLS connection");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void slowResponseTimesOutAtTheOverallDeadline(boolean tls) throws Exception {
    try (var server =
        ScriptedServer.running(connection -> {
          // The header of a long TLS record.
          connection.getOutputStream().write(new byte[] {0x16, 0x03, 0x03, 0x30, 0x00});
          while (true) {
            write(connection, "x");
            Thread.sleep(20);
          }
        })) {
      long start = System.nanoTime();

      var fourLetterResponse =
          (tls ? client.overTls() : client)
              .send(ScriptedServer.HOST, server.port(), FourLetterCommand.SRVR, SHORT_TIMEOUT);

      assertFailed(fourLetterResponse, Cause.READ_TIMEOUT, "timed out");
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
    }
  }

  @Test
  void endlessResponseIsRejectedAsTooLong() throws Exception {
    try (var server =
        ScriptedServer.running(connection -> {
          while (true) {
            write(connection, "zk_x\t1\n".repeat(1000));
          }
        })) {
      assertFailed(send(server, LONG_TIMEOUT), Cause.TOO_LONG, "larger than 1048576 bytes");
    }
  }

  @Test
  void partialResponseIsDiscardedOnConnectionReset() throws Exception {
    try (var server =
        ScriptedServer.running(connection -> {
          write(connection, "Zookeeper version: 3.9.5");
          connection.setSoLinger(true, 0);
          connection.close();
        })) {
      assertFailed(send(server, LONG_TIMEOUT), Cause.RESET, "connection reset");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Connection reset by peer", "Broken pipe"})
  void failedWriteIsReportedAsConnectionReset(String errorMessage) {
    var fourLetterRequest =
        new FourLetterRequest(
            ScriptedServer.HOST, 2181, FourLetterCommand.SRVR, Deadline.after(LONG_TIMEOUT));

    assertFailed(
        fourLetterRequest.failed(new IOException(errorMessage)), Cause.RESET, "connection reset");
  }

  @Test
  void emptyResponseIsReportedAsNoAnswer() throws Exception {
    try (var server = ScriptedServer.answering(new byte[0])) {
      assertFailed(
          send(server, LONG_TIMEOUT),
          Cause.NO_ANSWER,
          "the server closed the connection without a response");
    }
  }

  /** A member at its connection limit does this. */
  @Test
  void connectionThatIsClosedDuringTheTlsHandshakeIsReportedAsNoAnswer() throws Exception {
    try (var server = ScriptedServer.running(Socket::shutdownOutput)) {
      assertFailed(
          client
              .overTls()
              .send(ScriptedServer.HOST, server.port(), FourLetterCommand.SRVR, LONG_TIMEOUT),
          Cause.NO_ANSWER,
          "the server closed the connection during the TLS handshake");
    }
  }

  @Test
  void commandOutsideTheWhitelistIsReportedAsNotAllowed() throws Exception {
    var text = "srvr is not executed because it is not in the whitelist.\n";
    try (var server = ScriptedServer.answering(utf8(text))) {
      assertFailed(send(server, LONG_TIMEOUT), Cause.NOT_ALLOWED, "says: " + text.strip());
    }
  }

  @Test
  void binaryResponseIsReportedAsNotText() throws Exception {
    byte[] tlsAlert = {0x15, 0x03, 0x03, 0x00, 0x02, 0x02, (byte) 0x80};
    try (var server = ScriptedServer.answering(tlsAlert)) {
      assertFailed(send(server, LONG_TIMEOUT), Cause.NOT_TEXT, "not UTF-8 text");
    }
  }

  @Test
  void interruptEndsTheCallOnAVirtualThread() throws Exception {
    assertInterruptible(Thread.ofVirtual());
  }

  @Test
  void interruptEndsTheCallOnAPlatformThread() throws Exception {
    assertInterruptible(Thread.ofPlatform());
  }

  private void assertInterruptible(Thread.Builder builder) throws Exception {
    var accepted = new CountDownLatch(1);
    try (var server = ScriptedServer.running(_ -> accepted.countDown())) {
      var fourLetterResponse = new AtomicReference<FourLetterResponse>();
      var interruptFlag = new AtomicBoolean();
      var caller =
          builder.start(() -> {
            fourLetterResponse.set(send(server, LONG_TIMEOUT));
            interruptFlag.set(Thread.currentThread().isInterrupted());
          });
      accepted.await();
      caller.interrupt();
      caller.join();

      assertFailed(fourLetterResponse.get(), Cause.INTERRUPTED, "interrupted");
      assertThat(interruptFlag).as("interrupt flag is kept").isTrue();
    }
  }

  private FourLetterResponse send(ScriptedServer server, Duration timeout) {
    return send(ScriptedServer.HOST, server.port(), timeout);
  }

  private FourLetterResponse send(String host, int port, Duration timeout) {
    return client.send(host, port, FourLetterCommand.SRVR, timeout);
  }

  private static void assertFailed(
      FourLetterResponse fourLetterResponse, Cause cause, String detail) {
    assertThat(fourLetterResponse)
        .isInstanceOfSatisfying(
            FourLetterResponse.Failed.class,
            failed -> {
              assertThat(failed.cause()).isEqualTo(cause);
              assertThat(failed.message()).startsWith("srvr to ").contains(detail);
            });
  }

  private static void write(Socket connection, String text) throws Exception {
    OutputStream stream = connection.getOutputStream();
    stream.write(utf8(text));
    stream.flush();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
