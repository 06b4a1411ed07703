package dev.quorate.cli.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port on the user's machine that serves each connection in a separate thread. */
public abstract class LoopbackServer implements AutoCloseable {
  private final ServerSocket server;

  /** Opens the port, or any free port for 0. */
  LoopbackServer(int port) throws IOException {
    server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
  }

  /** Serves one connection, and closes it. */
  abstract void serve(Socket connection);

  final void accept() {
    while (!server.isClosed()) {
      try {
        var connection = server.accept();
        Background.run(() -> serve(connection));
      } catch (IOException _) {
        // The server socket was closed, which ends the loop.
      }
    }
  }

  public String host() {
    return server.getInetAddress().getHostAddress();
  }

  public int port() {
    return server.getLocalPort();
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
