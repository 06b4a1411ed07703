package dev.quorate.bench;

import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.session.ClientCertificate;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** One client on each member of an ensemble. Each waits for a response before its next request. */
record SequentialClients(List<MeasuringSession> sessions) implements AutoCloseable {
  private static final String ZNODE = "/bench";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Sends one request, and returns why it has failed. */
  interface Request extends Function<MeasuringSession, Optional<String>> {}

  static SequentialClients inPlaintext(Collection<String> addresses) {
    return connect(addresses, ServerLine.CLIENT_PORT, new Login.Anonymous());
  }

  static SequentialClients overTls(BenchCluster cluster, String ensemble) {
    var certificate = ClientCertificate.ofClients(cluster.secretData(ensemble + "-client-tls"));
    return connect(
        cluster.podAddresses(ensemble).values(),
        ServerLine.TLS_CLIENT_PORT,
        new Login.Anonymous(certificate));
  }

  private static SequentialClients connect(Collection<String> addresses, int port, Login login) {
    var sessions =
        addresses.stream()
            .map(address -> new MeasuringSession(address + ":" + port, login, TIMEOUT))
            .toList();
    sessions.forEach(session -> requireSuccess(session.connect()));
    requireSuccess(sessions.getFirst().createEphemeral(ZNODE, new byte[100]));
    return new SequentialClients(sessions);
  }

  static Optional<String> write(MeasuringSession session) {
    return session.write(ZNODE, new byte[100]);
  }

  static Optional<String> read(MeasuringSession session) {
    return session.read(ZNODE);
  }

  /** Lets all clients send requests for a while, and returns the latency of each request. */
  List<Duration> run(Duration duration, Request request) throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<List<Duration>>> tasks =
          sessions.stream()
              .<Callable<List<Duration>>>map(session -> () -> sendUntil(end, session, request))
              .toList();
      return threads.invokeAll(tasks).stream()
          .map(Future::resultNow)
          .flatMap(List::stream)
          .toList();
    }
  }

  private static List<Duration> sendUntil(long end, MeasuringSession session, Request request) {
    List<Duration> times = new ArrayList<>();
    for (long now = System.nanoTime(); now < end; now = System.nanoTime()) {
      requireSuccess(request.apply(session));
      times.add(Duration.ofNanos(System.nanoTime() - now));
    }
    return times;
  }

  private static void requireSuccess(Optional<String> problem) {
    problem.ifPresent(message -> {
      throw new IllegalStateException(message);
    });
  }

  @Override
  public void close() {
    sessions.forEach(MeasuringSession::close);
  }
}
