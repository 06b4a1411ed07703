package dev.quorate.testing;

import dev.quorate.model.quorum.ServerLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Finds out whether a running server opens sessions, without the retries of a real client. */
public final class SessionProbe {
  private static final int REQUEST_BYTES = 45;
  private static final int PASSWORD_BYTES = 16;
  private static final int TIMEOUT_MILLIS = 4000;

  private SessionProbe() {}

  /** Whether the server accepts the connection, and closes it in response to a session request. */
  public static boolean isRejected(String host) {
    var request = ByteBuffer.allocate(Integer.BYTES + REQUEST_BYTES);
    // The length, protocol version, last zxid, timeout, session ID and password length.
    request
        .putInt(REQUEST_BYTES)
        .putInt(0)
        .putLong(0)
        .putInt(TIMEOUT_MILLIS)
        .putLong(0)
        .putInt(PASSWORD_BYTES);
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, ServerLine.CLIENT_PORT), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.array());
      return socket.getInputStream().read() < 0;
    } catch (IOException _) {
      return false;
    }
  }
}
