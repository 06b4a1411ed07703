package dev.quorate.backup.storage.cloud;

import dev.quorate.backup.storage.RequestLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.commons.io.IOUtils;

/**
 * Forwards connections from a loopback port to a proxy, and adds TLS. The JDK's HTTP client cannot
 * use TLS for its connection to a proxy. The relay adds no login.
 */
final class TlsProxyRelay implements AutoCloseable {
  private final URI proxy;
  private final SSLContext tls;
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final AtomicReference<IOException> failure = new AtomicReference<>();

  TlsProxyRelay(URI proxy, SSLContext tls) throws IOException {
    this.proxy = proxy;
    this.tls = tls;
    Thread.startVirtualThread(this::acceptUntilClosed);
  }

  InetSocketAddress address() {
    return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
  }

  /**
   * Returns why the proxy could not be reached since the last call. The HTTP client sees only a
   * closed connection.
   */
  Optional<IOException> takeFailure() {
    return Optional.ofNullable(failure.getAndSet(null));
  }

  private void acceptUntilClosed() {
    try {
      while (true) {
        var client = listener.accept();
        Thread.startVirtualThread(() -> forward(client));
      }
    } catch (IOException e) {
      failure.set(e);
    }
  }

  private void forward(Socket client) {
    var connection = new Socket();
    try {
      var secured = connect(connection);
      Thread.startVirtualThread(() -> copy(client, secured, client, connection));
      copy(secured, client, client, connection);
    } catch (IOException e) {
      failure.set(e);
      IOUtils.closeQuietly(client, connection);
    }
  }

  private SSLSocket connect(Socket connection) throws IOException {
    int timeout = (int) RequestLimits.CONNECT_TIMEOUT.toMillis();
    connection.connect(new InetSocketAddress(proxy.getHost(), proxy.getPort()), timeout);
    connection.setTcpNoDelay(true);
    var secured =
        (SSLSocket)
            tls.getSocketFactory().createSocket(connection, proxy.getHost(), proxy.getPort(), true);
    var parameters = secured.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secured.setSSLParameters(parameters);
    secured.setSoTimeout(timeout);
    secured.startHandshake();
    secured.setSoTimeout(0);
    return secured;
  }

  /** Closes the plain sockets, because closing one with TLS waits for a blocked write. */
  private static void copy(Socket from, Socket to, Socket... closedAtTheEnd) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The HTTP client reports the closed connection.
    } finally {
      IOUtils.closeQuietly(closedAtTheEnd);
    }
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(listener);
  }
}
