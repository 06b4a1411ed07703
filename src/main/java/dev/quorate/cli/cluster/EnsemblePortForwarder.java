package dev.quorate.cli.cluster;

import dev.quorate.model.HostName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A loopback port that forwards to an ensemble. Each new connection goes to a member that is ready
 * at that time, so a client that reconnects can reach a different member.
 */
public final class EnsemblePortForwarder implements AutoCloseable {
  private static final int BUFFER_SIZE = 8192;

  private final CommandContext context;
  private final ApiConnection apiConnection;
  private final String cluster;
  private final int port;
  private final ServerSocket server;
  private final AtomicReference<String> failure = new AtomicReference<>();
  private volatile Consumer<String> failureListener = _ -> {};

  private EnsemblePortForwarder(
      CommandContext context,
      ApiConnection apiConnection,
      String cluster,
      int port,
      ServerSocket server) {
    this.context = context;
    this.apiConnection = apiConnection;
    this.cluster = cluster;
    this.port = port;
    this.server = server;
  }

  /**
   * Starts forwarding.
   *
   * @param port the members' port
   * @param localPort the local port; 0 for any free port
   */
  public static EnsemblePortForwarder open(
      CommandContext context,
      ApiConnection apiConnection,
      String cluster,
      int port,
      int localPort) {
    try {
      var server = new ServerSocket(localPort, 0, InetAddress.getLoopbackAddress());
      var ensemblePortForwarder =
          new EnsemblePortForwarder(context, apiConnection, cluster, port, server);
      Thread.startVirtualThread(ensemblePortForwarder::accept);
      return ensemblePortForwarder;
    } catch (IOException e) {
      throw new CommandException(
          "Cannot listen on local port %d: %s. Choose a different port with --port."
              .formatted(localPort, e.getMessage()));
    }
  }

  /** Returns the local address that clients connect to. */
  public String address() {
    return HostName.withPort(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  /** Returns why the last connection failed; empty if it did not. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Reports the reason for each connection that fails from now on. */
  public void onFailure(Consumer<String> listener) {
    failureListener = listener;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        var client = server.accept();
        Thread.startVirtualThread(() -> serve(client));
      } catch (IOException _) {
        // The server socket was closed, which ends the loop.
      }
    }
  }

  private void serve(Socket client) {
    try (client;
        var route = openRoute();
        var member = new Socket(route.host(), route.port())) {
      Thread.startVirtualThread(() -> copy(client, member));
      copy(member, client);
      failure.set(route.failure().orElse(null));
    } catch (IOException | RuntimeException e) {
      failure.set(e.getMessage());
    }
    failure().ifPresent(failureListener);
  }

  private MemberRoutes.Route openRoute() {
    var pods = new ClusterReader(apiConnection, context).readWithoutMembers(cluster).requirePods();
    return pods.stream()
        .filter(PodSummary::ready)
        .findAny()
        .map(pod ->
            context.routes().open(apiConnection.client(), apiConnection.namespace(), pod, port))
        .orElseThrow(() -> new CommandException("No member of %s is ready.".formatted(cluster)));
  }

  /** Flushes after every read, and closes the other side at the end of the stream. */
  private static void copy(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER_SIZE];
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        out.write(buffer, 0, read);
        out.flush();
      }
    } catch (IOException _) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException _) {
      // The port accepts no more connections, which is all that matters here.
    }
  }
}
