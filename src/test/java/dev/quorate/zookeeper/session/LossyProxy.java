package dev.quorate.zookeeper.session;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy that always forwards requests, and can drop the responses. */
public final class LossyProxy implements AutoCloseable {
  private final ServerSocket listener;
  private final String host;
  private final int port;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean dropsResponses;

  private LossyProxy(ServerSocket listener, String host, int port) {
    this.listener = listener;
    this.host = host;
    this.port = port;
  }

  public static LossyProxy to(String host, int port) throws IOException {
    var listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    var proxy = new LossyProxy(listener, host, port);
    Thread.ofVirtual().start(proxy::accept);
    return proxy;
  }

  public String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** From now on, forwards requests and drops responses. */
  void dropResponses() {
    dropsResponses = true;
  }

  /** Closes every connection, and accepts no new ones. */
  public void disconnect() {
    try {
      listener.close();
      for (var socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() {
    try {
      while (true) {
        var client = listener.accept();
        var server = new Socket(InetAddress.ofLiteral(host), port);
        sockets.add(client);
        sockets.add(server);
        Thread.ofVirtual().start(() -> forward(client, server, false));
        Thread.ofVirtual().start(() -> forward(server, client, true));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private void forward(Socket from, Socket to, boolean isResponse) {
    var buffer = new byte[8192];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        if (!(isResponse && dropsResponses)) {
          out.write(buffer, 0, count);
        }
      }
      to.close();
    } catch (IOException e) {
      // One side has closed the connection; the other will follow.
    }
  }

  @Override
  public void close() {
    disconnect();
  }
}
