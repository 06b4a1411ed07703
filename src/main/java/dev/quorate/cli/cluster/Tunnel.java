package dev.quorate.cli.cluster;

import dev.quorate.cli.text.CommandHints;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A loopback port that tunnels to a member. If a transport fails before the member has responded,
 * the next transport gets the same connection from its first byte.
 */
public final class Tunnel extends LoopbackServer implements MemberRoutes.Route {
  private static final Pattern FORBIDDEN =
      Pattern.compile("status code 403|403 Forbidden|is forbidden");
  private static final String PERMISSION_DENIED =
      "permission denied (403); you need get and create on pods/exec or pods/portforward";

  private final List<Transport> transports;

  private final AtomicReference<Transport> lastWorking;
  private final AtomicReference<String> failure = new AtomicReference<>();

  /** One way to carry a connection to a member through the Kubernetes API. */
  @FunctionalInterface
  public interface Transport {
    /** Carries one connection until it ends, and returns the error that ended it, if any. */
    Optional<String> carry(InputStream fromClient, OutputStream toClient);

    /** Releases what the transport keeps between connections. */
    default void close() {}

    /** Returns the message of the innermost cause, which is the API server's own. */
    static String rootCauseMessage(Throwable throwable) {
      Throwable inner = throwable;
      while (inner.getCause() != null) {
        inner = inner.getCause();
      }
      return Objects.requireNonNullElse(inner.getMessage(), inner.toString());
    }
  }

  /** Opens the port. The transports are listed in the order of preference. */
  public Tunnel(List<Transport> transports) throws IOException {
    super(0);
    this.transports = List.copyOf(transports);
    this.lastWorking = new AtomicReference<>(transports.getFirst());

    Background.run(this::accept);
  }

  @Override
  public Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  @Override
  public void close() {
    super.close();
    transports.forEach(Transport::close);
  }

  /** Adds the next step to a message about routes. {@code doctor} does not check permissions. */
  public static CommandException unreachable(String message, CommandHints hints) {
    return new CommandException(
        message.contains(PERMISSION_DENIED)
            ? message
            : message + " To find the cause, run: " + hints.doctor());
  }

  @Override
  void serve(Socket socket) {
    try (socket) {
      var connection = new ReplayableConnection(socket);
      var errors = new ArrayList<String>();
      for (var transport :
          Stream.concat(Stream.of(lastWorking.get()), transports.stream()).distinct().toList()) {
        var error = connection.replayTo(transport);
        if (connection.hasResponse()) {
          lastWorking.set(transport);
        }
        if (connection.hasResponse() || error.isEmpty()) {
          return;
        }
        errors.add(error.get());
      }
      failure.set(
          errors.stream().allMatch(FORBIDDEN.asPredicate())
              ? PERMISSION_DENIED
              : String.join("; ", errors));
    } catch (IOException _) {
      // The local client has disconnected, and gets its own error.
    }
  }
}
