package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.cli.cluster.BatchTransport;
import dev.quorate.cli.cluster.ExecTransport;
import dev.quorate.cli.cluster.Tunnel;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.testing.RequiresLinux;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the tunnel with its relay script running as a local process instead of in a member's
 * container.
 */
@RequiresLinux
class TunnelTest {
  private static final byte[] EVERY_BYTE = everyByte();

  private final List<Process> commands = new CopyOnWriteArrayList<>();
  private final ServerSocket member = listen();

  private static ServerSocket listen() {
    try {
      return new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] everyByte() {
    var bytes = new byte[256];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    return bytes;
  }

  @AfterEach
  void cleanUp() throws IOException {
    member.close();
    commands.forEach(Process::destroyForcibly);
  }

  private Tunnel tunnel() throws IOException {
    return tunnel(Process::getOutputStream);
  }

  private Tunnel tunnel(Function<Process, OutputStream> input) throws IOException {
    return new Tunnel(List.of(exec(input)));
  }

  private ExecTransport exec(Function<Process, OutputStream> input) {
    return new ExecTransport(
        () -> start(ExecTransport.relayCommand("127.0.0.1", member.getLocalPort()), input));
  }

  private Tunnel batchTunnel(Duration timeout) throws IOException {
    var words = List.of(FourLetterCommand.SRVR, FourLetterCommand.CONF);
    var line = BatchTransport.command("127.0.0.1", member.getLocalPort(), words, timeout);
    return new Tunnel(List.of(new BatchTransport(() -> start(line, Process::getOutputStream))));
  }

  private ExecWatch start(String[] line, Function<Process, OutputStream> input) {
    try {
      var command = new ProcessBuilder(line).start();
      commands.add(command);
      return new LocalExecWatch(command, input.apply(command));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Socket send(Tunnel tunnel, String word) throws IOException {
    var client = connect(tunnel);
    client.getOutputStream().write(word.getBytes(StandardCharsets.UTF_8));
    return client;
  }

  private static Socket connect(Tunnel tunnel) throws IOException {
    return new Socket(tunnel.host(), tunnel.port());
  }

  @Test
  void tunnelCarriesEveryByteValueInBothDirections() throws IOException {
    try (var tunnel = tunnel();
        var client = connect(tunnel);
        var server = member.accept()) {
      client.getOutputStream().write(EVERY_BYTE);
      assertThat(server.getInputStream().readNBytes(EVERY_BYTE.length)).isEqualTo(EVERY_BYTE);
      server.getOutputStream().write(EVERY_BYTE);
      assertThat(client.getInputStream().readNBytes(EVERY_BYTE.length)).isEqualTo(EVERY_BYTE);
      assertThat(tunnel.failure()).isEmpty();
    }
  }

  @Test
  void batchSendsAllCommandsWithOneProcess() throws IOException {
    try (var tunnel = batchTunnel(Duration.ofSeconds(30))) {
      for (var word : List.of("srvr", "conf")) {
        var response = (" 100% \\ ü\n" + word + "\n\n").getBytes(StandardCharsets.UTF_8);
        try (var client = send(tunnel, word)) {
          try (var server = member.accept()) {
            assertThat(server.getInputStream().readNBytes(4)).asString().isEqualTo(word);
            server.getOutputStream().write(response);
          }
          assertThat(client.getInputStream().readAllBytes()).isEqualTo(response);
        }
      }
      assertThat(commands).hasSize(1);
    }
  }

  @Test
  void batchExitsIfTheMemberIsFrozen() throws IOException {
    try (var tunnel = batchTunnel(Duration.ZERO);
        var client = send(tunnel, "srvr")) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      await().until(() -> !commands.getFirst().isAlive());
    }
  }

  @Test
  void batchReportsARefusedConnection() throws IOException {
    member.close();
    try (var tunnel = batchTunnel(Duration.ZERO);
        var client = send(tunnel, "srvr")) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      assertThat(tunnel.failure().orElseThrow()).contains("exec failed", "Connection refused");
    }
  }

  @Test
  void relayExitsWhenTheMemberClosesTheConnection() throws IOException {
    try (var tunnel = tunnel();
        var client = connect(tunnel)) {
      List<ProcessHandle> running;
      try (var server = member.accept()) {
        server.getOutputStream().write(EVERY_BYTE);
        running = awaitRelay();
      }
      assertThat(client.getInputStream().readAllBytes()).isEqualTo(EVERY_BYTE);
      awaitExit(running);
      assertThat(tunnel.failure()).isEmpty();
    }
  }

  @Test
  void relayExitsWhenTheClientDisconnects() throws IOException {
    try (var tunnel = tunnel()) {
      var client = connect(tunnel);
      try (var server = member.accept()) {
        var running = awaitRelay();
        client.close();
        assertThat(server.getInputStream().readAllBytes()).isEmpty();
        awaitExit(running);
      }
    }
  }

  /** Waits for the shell and its two copy processes, one for each direction. */
  private List<ProcessHandle> awaitRelay() {
    await().until(() -> commands.getFirst().descendants().count() == 2);
    return Stream.concat(
            Stream.of(commands.getFirst().toHandle()), commands.getFirst().descendants())
        .toList();
  }

  /** Leftover processes would be reparented to the ZooKeeper server, which never reaps them. */
  private static void awaitExit(List<ProcessHandle> running) {
    await().until(() -> running.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Test
  void tunnelReportsARefusedConnectionToTheMember() throws IOException {
    member.close();
    try (var tunnel = tunnel();
        var client = connect(tunnel)) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      await().until(() -> tunnel.failure().isPresent());
      assertThat(tunnel.failure().orElseThrow())
          .startsWith("exec failed: ")
          .contains("Connection refused");
    }
  }

  @Test
  void tunnelReportsTheRootCauseOfAnApiServerError() throws IOException {
    var forbidden =
        new ExecTransport(() -> {
          throw new KubernetesClientException("outer", new IOException("403 Forbidden"));
        });
    try (var tunnel = new Tunnel(List.of((_, _) -> Optional.of("no relay"), forbidden));
        var client = connect(tunnel)) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      await().until(() -> tunnel.failure().isPresent());
      assertThat(tunnel.failure()).contains("no relay; exec failed: 403 Forbidden");
    }
  }

  @Test
  void tunnelNamesThePermissionsIfEveryTransportIsForbidden() throws IOException {
    Tunnel.Transport forbidden =
        (_, _) -> Optional.of("exec failed: Unexpected HTTP response status code 403");
    try (var tunnel = new Tunnel(List.of(forbidden));
        var client = connect(tunnel)) {
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
      assertThat(Tunnel.unreachable(tunnel.failure().orElseThrow(), new CommandHints("a", "zk")))
          .hasMessageContaining("pods/exec or pods/portforward")
          .hasMessageNotContaining("doctor");
    }
  }

  /** A transport may read the request before it learns that it cannot reach the member. */
  @Test
  void nextTransportGetsTheBytesThatAFailedTransportHasRead() throws IOException {
    List<byte[]> swallowed = new CopyOnWriteArrayList<>();
    Tunnel.Transport refused =
        (fromClient, _) -> {
          try {
            swallowed.add(fromClient.readNBytes(EVERY_BYTE.length));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return Optional.of("connection refused");
        };
    try (var tunnel = new Tunnel(List.of(refused, exec(Process::getOutputStream)))) {
      for (int connection = 0; connection < 2; connection++) {
        try (var client = connect(tunnel)) {
          client.getOutputStream().write(EVERY_BYTE);
          try (var server = member.accept()) {
            assertThat(server.getInputStream().readNBytes(EVERY_BYTE.length)).isEqualTo(EVERY_BYTE);
            server.getOutputStream().write(EVERY_BYTE);
          }
          assertThat(client.getInputStream().readAllBytes()).isEqualTo(EVERY_BYTE);
        }
      }
      assertThat(swallowed).as("the transport that worked is tried first afterwards").hasSize(1);
      assertThat(tunnel.failure()).isEmpty();
    }
  }

  /**
   * The Kubernetes client throws its own exception in that case, which the JVM would print if it
   * were not caught.
   */
  @Test
  void writeToAnExitedRelayCausesNoUncaughtException() throws Exception {
    var sender = new CompletableFuture<Thread>();
    List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    var failingInput =
        new OutputStream() {
          @Override
          public void write(int single) {
            Thread.currentThread().setUncaughtExceptionHandler((_, e) -> uncaught.add(e));
            sender.complete(Thread.currentThread());
            throw new KubernetesClientException("could not send");
          }

          @Override
          public void write(byte[] bytes, int start, int length) {
            write(bytes[start]);
          }
        };
    try (var tunnel = tunnel(_ -> failingInput);
        var client = connect(tunnel)) {
      client.getOutputStream().write(EVERY_BYTE);
      await().until(sender::isDone);
      sender.get().join();
    }
    assertThat(uncaught).isEmpty();
  }

  /** Presents a local process as a command that runs in a container. */
  private record LocalExecWatch(Process command, OutputStream input) implements ExecWatch {
    @Override
    public OutputStream getInput() {
      return input;
    }

    @Override
    public InputStream getOutput() {
      return command.getInputStream();
    }

    @Override
    public InputStream getError() {
      return command.getErrorStream();
    }

    @Override
    public InputStream getErrorChannel() {
      return InputStream.nullInputStream();
    }

    @Override
    public void close() {
      try {
        command.getOutputStream().close();
      } catch (IOException _) {
        // The command has ended.
      }
    }

    @Override
    public void resize(int columns, int rows) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Integer> exitCode() {
      return command.onExit().thenApply(Process::exitValue);
    }
  }
}
