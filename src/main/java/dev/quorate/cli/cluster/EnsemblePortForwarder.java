package dev.quorate.cli.cluster;

import dev.quorate.model.quorum.HostName;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A loopback port that forwards to an ensemble. Each new connection goes to a member that is ready
 * at that time and responds, so a client that reconnects can reach a different member.
 */
public final class EnsemblePortForwarder extends LoopbackServer {
  /**
   * A frozen member accepts connections, and its pod stays ready for a while. So each member gets a
   * third of this time for its first response.
   */
  private static final Duration RESPONSE_BUDGET = Duration.ofSeconds(10);

  private final CommandContext context;
  private final ApiConnection apiConnection;
  private final String cluster;
  private final int memberPort;
  private final Set<String> silentPods = ConcurrentHashMap.newKeySet();
  private final AtomicReference<String> failure = new AtomicReference<>();
  private volatile Consumer<String> failureListener = _ -> {};

  private EnsemblePortForwarder(
      CommandContext context, ApiConnection apiConnection, String cluster, int port, int localPort)
      throws IOException {
    super(localPort);
    this.context = context;
    this.apiConnection = apiConnection;
    this.cluster = cluster;
    this.memberPort = port;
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

      var ensemblePortForwarder =
          new EnsemblePortForwarder(context, apiConnection, cluster, port, localPort);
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
    return HostName.withPort(host(), port());
  }

  /** Returns why the last connection failed; empty if it did not. */
  public Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Reports the reason for each connection that fails from now on. */
  public void onFailure(Consumer<String> listener) {
    failureListener = listener;
  }

  @Override
  void serve(Socket client) {
    try (client) {
      var connection = new ReplayableConnection(client);
      for (var pods = readyPods().iterator(); pods.hasNext() && !connection.hasResponse(); ) {
        var pod = pods.next();
        // The last member has no time limit, because the tunnel itself may be slow.
        var timeout =
            pods.hasNext() ? apiConnection.timeout(RESPONSE_BUDGET).dividedBy(3) : Duration.ZERO;
        failure.set(connection.replayTo((from, to) -> carry(pod, timeout, from, to)).orElse(null));
      }
    } catch (IOException | RuntimeException e) {
      failure.set(e.getMessage());
    }
    failure().ifPresent(failureListener);
  }

  private List<PodSummary> readyPods() {
    var silent = Set.copyOf(silentPods);
    var pods =
        new ClusterReader(apiConnection, context)
            .readWithoutMembers(cluster).requirePods().stream()
                .filter(PodSummary::ready)
                .sorted(Comparator.comparing(pod -> silent.contains(pod.name())))
                .toList();
    if (pods.isEmpty()) {
      throw new CommandException("No member of %s is ready.".formatted(cluster));
    }
    return pods;
  }

  private Optional<String> carry(
      PodSummary pod, Duration timeout, InputStream fromClient, OutputStream toClient) {
    try (var route =
        context.routes().open(apiConnection.client(), apiConnection.namespace(), pod, memberPort)) {
      try (var member = new Socket(route.host(), route.port())) {
        member.setTcpNoDelay(true);
        member.setSoTimeout((int) timeout.toMillis());
        var receiver = Thread.currentThread();
        Thread.startVirtualThread(() -> send(fromClient, member, receiver));
        var response = new BufferedInputStream(member.getInputStream());
        response.mark(1);
        if (response.read() >= 0) {
          silentPods.remove(pod.name());
          member.setSoTimeout(0);
          response.reset();
          response.transferTo(toClient);
        }
      } catch (SocketTimeoutException _) {
        silentPods.add(pod.name());
        return Optional.of(pod.name() + " does not respond");
      } catch (IOException _) {
        // One side has closed the connection.
      }
      return route.failure();
    }
  }

  private static void send(InputStream fromClient, Socket member, Thread receiver) {
    try (member) {
      if (fromClient.transferTo(member.getOutputStream()) > 0) {
        // A client such as nc closes its sending side, and then waits for the response.
        receiver.join(RESPONSE_BUDGET);
      }
    } catch (IOException | InterruptedException _) {
      // One side has closed the connection.
    }
  }
}
