package dev.quorate.zookeeper.fourletter;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.apache.zookeeper.common.IOUtils;

/**
 * Sends four-letter word commands in plaintext or {@link #overTls over TLS}. Every network failure
 * is returned as a {@link FourLetterResponse.Failed}, and no call takes longer than its timeout. It
 * is safe for any number of threads, including virtual ones; an interrupt closes that thread's
 * connection and ends its call.
 */
public final class FourLetterClient {
  /**
   * Far above the retained part of the longest real response (30 KiB of a leader's {@code mntr}).
   */
  static final int MAX_RESPONSE_BYTES = 1 << 20;

  /** The character that the decoder substitutes for invalid UTF-8. */
  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  private static final String NOT_WHITELISTED_SUFFIX =
      "is not executed because it is not in the whitelist.";

  private final Duration connectTimeout;
  private final HostResolver resolver;
  private final boolean tls;

  /**
   * Creates a plaintext client.
   *
   * @param connectTimeout how long a member may take to accept a connection; it can be short,
   *     because a running member accepts immediately even when it is overloaded
   */
  public FourLetterClient(Duration connectTimeout) {
    this(connectTimeout, new HostResolver(), false);
  }

  private FourLetterClient(Duration connectTimeout, HostResolver resolver, boolean tls) {
    this.connectTimeout = connectTimeout;
    this.resolver = resolver;
    this.tls = tls;
  }

  /**
   * Returns a client for members without a plaintext port. The server certificate is not verified:
   * as in plaintext, nothing secret is sent, and a member with an expired certificate must still be
   * observable.
   */
  public FourLetterClient overTls() {
    return new FourLetterClient(connectTimeout, resolver, true);
  }

  /**
   * Sends one command.
   *
   * @param host an IP address (preferred, because it needs no DNS lookup) or a host name
   * @param timeout the total timeout for the lookup, connecting and reading the whole response
   */
  public FourLetterResponse send(
      String host, int port, FourLetterCommand command, Duration timeout) {
    var request = new FourLetterRequest(host, port, command, Deadline.after(timeout));
    try {
      return send(request);
    } catch (UnknownHostException e) {
      return request.failed(Cause.UNKNOWN_HOST, "the host name does not resolve");
    } catch (SocketTimeoutException e) {
      return request.failed(Cause.CONNECT_TIMEOUT, "timed out while resolving the host name");
    } catch (IOException e) {
      return request.failed(e);
    }
  }

  private FourLetterResponse send(FourLetterRequest request) throws IOException {
    var address = resolver.resolve(request.host(), request.deadline());
    // Uses a channel, because an interrupt closes it on platform threads too.
    try (var channel = SocketChannel.open()) {
      var socket = channel.socket();
      try {
        socket.connect(
            new InetSocketAddress(address, request.port()),
            request.deadline().millisLeft(connectTimeout));
      } catch (SocketTimeoutException e) {
        return request.failed(Cause.CONNECT_TIMEOUT, "timed out while connecting");
      }
      return tls ? sendOverTls(socket, request) : send(socket, request);
    }
  }

  /**
   * Closes the socket at the deadline, because one TLS read consists of many socket reads, each
   * with its own timeout.
   */
  private static FourLetterResponse sendOverTls(Socket plain, FourLetterRequest request)
      throws IOException {
    var done = new CompletableFuture<Void>();
    var _ =
        done.orTimeout(request.deadline().millisLeft(), TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> IOUtils.closeStream(plain));
    try {
      return send(UnverifiedTls.wrap(plain, request), request);
    } catch (IOException e) {
      if (done.isDone()) {
        return request.failed(Cause.READ_TIMEOUT, "timed out on the TLS connection");
      }
      throw e;
    } finally {
      done.complete(null);
    }
  }

  /** Loaded on the first command over TLS, which most installations never send. */
  private static final class UnverifiedTls {
    private static final SSLSocketFactory SOCKET_FACTORY = createSocketFactory();

    private static SSLSocketFactory createSocketFactory() {
      try {
        var context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        return context.getSocketFactory();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("this JVM does not provide TLS", e);
      }
    }

    static Socket wrap(Socket plain, FourLetterRequest request) throws IOException {
      return SOCKET_FACTORY.createSocket(plain, request.host(), request.port(), false);
    }
  }

  private static FourLetterResponse send(Socket socket, FourLetterRequest request)
      throws IOException {
    // Sends exactly four bytes and does not half-close. Unread input makes the server reset the
    // connection when it closes, which can discard the response.
    socket.getOutputStream().write(request.command().bytes());
    var text = new ResponseBuffer();
    var buffer = new byte[8192];
    var stream = socket.getInputStream();
    while (!request.deadline().hasPassed()) {
      socket.setSoTimeout(request.deadline().millisLeft());
      int count;
      try {
        count = stream.read(buffer);
      } catch (SocketTimeoutException e) {
        break;
      }
      if (count < 0) {
        return toResponse(text.toBytes(), request);
      }
      text.add(buffer, count);
      if (text.size() > MAX_RESPONSE_BYTES) {
        return request.failed(
            Cause.TOO_LONG, "the response is larger than " + MAX_RESPONSE_BYTES + " bytes");
      }
    }
    var detail = "timed out while reading, after " + text.size() + " bytes";
    return request.failed(Cause.READ_TIMEOUT, detail);
  }

  private static FourLetterResponse toResponse(byte[] bytes, FourLetterRequest request) {
    if (bytes.length == 0) {
      return request.failed(Cause.NO_ANSWER, "the server closed the connection without a response");
    }
    var text = new String(bytes, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      return request.failed(Cause.NOT_TEXT, "the response is not UTF-8 text");
    }
    return text.strip().endsWith(NOT_WHITELISTED_SUFFIX)
        ? request.failed(Cause.NOT_ALLOWED, "says: " + text.strip())
        : new FourLetterResponse.Text(text);
  }
}
