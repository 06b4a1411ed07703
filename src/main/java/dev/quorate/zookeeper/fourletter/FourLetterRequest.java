package dev.quorate.zookeeper.fourletter;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Locale;
import javax.net.ssl.SSLHandshakeException;

/**
 * One four-letter word command for one member. It builds the {@link FourLetterResponse.Failed} for
 * each kind of network error.
 */
record FourLetterRequest(String host, int port, FourLetterCommand command, Deadline deadline) {

  FourLetterResponse failed(Cause cause, String detail) {
    return new FourLetterResponse.Failed(
        cause, "%s to %s:%d: %s".formatted(command.text(), host, port, detail));
  }

  FourLetterResponse failed(IOException e) {
    return switch (e) {
      case ClosedByInterruptException _ -> interrupted();
      case InterruptedIOException _ -> interrupted();
      case NoRouteToHostException _ -> failed(Cause.UNREACHABLE, "no route to host");
      case ConnectException _ when messageContains(e, "refused") ->
          failed(Cause.REFUSED, "connection refused");
      case SocketException _ when Thread.currentThread().isInterrupted() -> interrupted();
      case SocketException _ when messageContains(e, "unreachable") ->
          failed(Cause.UNREACHABLE, "network unreachable");
      case SSLHandshakeException _ when e.getCause() instanceof EOFException ->
          failed(Cause.NO_ANSWER, "the server closed the connection during the TLS handshake");
      // A channel reports a failed write as a plain IOException.
      case IOException _ when messageContains(e, "reset") || messageContains(e, "broken pipe") ->
          failed(Cause.RESET, "connection reset");
      default -> failed(Cause.IO_ERROR, e.toString());
    };
  }

  private FourLetterResponse interrupted() {
    Thread.currentThread().interrupt();
    return failed(Cause.INTERRUPTED, "interrupted");
  }

  private static boolean messageContains(IOException e, String part) {
    return String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains(part);
  }
}
