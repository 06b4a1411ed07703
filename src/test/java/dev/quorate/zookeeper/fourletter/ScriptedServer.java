package dev.quorate.zookeeper.fourletter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP server on the loopback address that runs a test's script for every connection. */
public final class ScriptedServer implements AutoCloseable {
  public static final String HOST = "127.0.0.1";

  /**
   * Handles one accepted connection. The connection is closed at the end of the test at the latest.
   */
  @FunctionalInterface
  public interface Script {
    void run(Socket connection) throws Exception;
  }

  private final ServerSocket server;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

  private ScriptedServer(ServerSocket server) {
    this.server = server;
  }

  public static ScriptedServer running(Script script) {
    var server = new ScriptedServer(listen(50));
    Thread.ofVirtual().start(() -> server.serve(script));
    return server;
  }

  /**
   * Returns a server that reads a four-letter command, responds with these bytes and closes the
   * connection.
   */
  static ScriptedServer answering(byte[] bytes) {
    return running(connection -> {
      connection.getInputStream().readNBytes(4);
      connection.getOutputStream().write(bytes);
      connection.close();
    });
  }

  /** Returns a server that never accepts, and whose backlog is full. */
  static ScriptedServer withFullBacklog() throws IOException {
    var server = new ScriptedServer(listen(1));
    for (int i = 0; i < 2; i++) {
      server.connections.add(new Socket(InetAddress.ofLiteral(HOST), server.port()));
    }
    return server;
  }

  /** Returns a port on which nothing listens. */
  public static int closedPort() throws IOException {
    try (var server = listen(1)) {
      return server.getLocalPort();
    }
  }

  public int port() {
    return server.getLocalPort();
  }

  private static ServerSocket listen(int backlog) {
    try {
      return new ServerSocket(0, backlog, InetAddress.ofLiteral(HOST));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(Script script) {
    while (!server.isClosed()) {
      try {
        var connection = server.accept();
        connections.add(connection);
        Thread.ofVirtual().start(() -> runScript(script, connection));
      } catch (IOException e) {
        return;
      }
    }
  }

  private static void runScript(Script script, Socket connection) {
    try {
      script.run(connection);
    } catch (Exception _) {
      // The client has disconnected, which some tests do on purpose.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (var connection : connections) {
      connection.close();
    }
  }
}
