package dev.quorate.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.io.IOUtils;

/**
 * Forwards connections to a plaintext server on the loopback interface. Each new connection gets
 * the next enqueued fault.
 */
final class FaultyLink implements AutoCloseable {
  private static final int BYTES_BEFORE_A_FAULT = 1 << 18;

  private final URI server;
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  /** What happens to one connection. */
  interface Fault {
    void apply(Socket client, Socket server) throws IOException;
  }

  FaultyLink(URI server) throws IOException {
    this.server = server;
    Thread.startVirtualThread(this::acceptUntilClosed);
  }

  /** Closes the connection in the middle of a request. */
  static void interruptUpload(Socket client, Socket server) throws IOException {
    stallUpload(client, server);
    IOUtils.closeQuietly(client, server);
  }

  /** Stops reading in the middle of a request. */
  static void stallUpload(Socket client, Socket server) throws IOException {
    Thread.startVirtualThread(() -> copy(server, client));
    copyStart(client, server);
  }

  /** Closes the connection in the middle of a response. */
  static void interruptDownload(Socket client, Socket server) throws IOException {
    stallDownload(client, server);
    IOUtils.closeQuietly(client, server);
  }

  /** Stops sending in the middle of a response. */
  static void stallDownload(Socket client, Socket server) throws IOException {
    Thread.startVirtualThread(() -> copy(client, server));
    copyStart(server, client);
  }

  /** Answers a small request in the place of the server. */
  static Fault respond(int status) {
    return (client, server) -> {
      skipHeaders(client.getInputStream());
      client
          .getOutputStream()
          .write(
              "HTTP/1.1 %d Stub\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                  .formatted(status)
                  .getBytes(UTF_8));
      client.shutdownOutput();
      server.close();
    };
  }

  private static void skipHeaders(InputStream in) throws IOException {
    var headers = new StringBuilder();
    while (!headers.toString().endsWith("\r\n\r\n")) {
      headers.append((char) IOUtils.toByteArray(in, 1)[0]);
    }
  }

  void enqueue(Fault... next) {
    faults.addAll(List.of(next));
  }

  boolean hasAppliedAllFaults() {
    return faults.isEmpty();
  }

  /** Returns the URL of the server, with the port of this link. */
  URI address() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort() + server.getPath());
  }

  private void acceptUntilClosed() {
    try {
      while (true) {
        var client = listener.accept();
        var upstream = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        sockets.addAll(List.of(client, upstream));
        client.setTcpNoDelay(true);
        upstream.setTcpNoDelay(true);
        var fault = faults.poll();
        Thread.startVirtualThread(
            () -> serve(client, upstream, fault == null ? FaultyLink::forward : fault));
      }
    } catch (IOException _) {
      // The test has closed the link.
    }
  }

  private static void serve(Socket client, Socket server, Fault fault) {
    try {
      fault.apply(client, server);
    } catch (IOException _) {
      IOUtils.closeQuietly(client, server);
    }
  }

  private static void forward(Socket client, Socket server) {
    Thread.startVirtualThread(() -> copy(client, server));
    copy(server, client);
  }

  private static void copyStart(Socket from, Socket to) throws IOException {
    IOUtils.copyLarge(from.getInputStream(), to.getOutputStream(), 0, BYTES_BEFORE_A_FAULT);
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException _) {
      IOUtils.closeQuietly(from, to);
    }
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(listener);
    sockets.forEach(IOUtils::closeQuietly);
  }
}
