package dev.quorate.bench;

import dev.quorate.model.ServerLine;
import dev.quorate.testing.Manifest;
import dev.quorate.zookeeper.ClientCertificate;
import dev.quorate.zookeeper.Login;
import dev.quorate.zookeeper.MeasuringSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * What encryption costs clients and the operator: two ensembles of three that differ in nothing
 * else, one after the other in each round.
 */
final class TlsBench implements Benchmark {
  private static final String PLAIN = "plain";
  private static final String TLS = "tls";
  private static final String NODE = "/bench";
  private static final int ROUNDS = 15;
  private static final Duration TURN = Duration.ofSeconds(2);
  private static final Duration WATCHED = Duration.ofSeconds(60);

  private static final Duration PATIENT = Duration.ofSeconds(30);

  private record Clients(List<MeasuringSession> sessions) implements AutoCloseable {
    @Override
    public void close() {
      sessions.forEach(MeasuringSession::close);
    }
  }

  @Override
  public void measure(Table table) throws Exception {
    var build = OperatorBuild.pack();
    try (var node = Node.start("tls")) {
      try (var operator = build.start(node.environment(), "tls-operator")) {
        node.apply(Manifest.ensemble(PLAIN, 3));
        node.awaitReady(PLAIN);
        rest(table, node, operator, "one ensemble in plaintext");
        node.apply(Manifest.ensemble(TLS, 3, "tls: {clients: Required}"));
        node.awaitReady(TLS);
        try (var plain = clients(node, PLAIN);
            var encrypted = clients(node, TLS)) {
          load(table, plain, encrypted);
        }
        node.delete(PLAIN);
      }
      try (var operator = build.start(node.environment(), "tls-operator")) {
        rest(table, node, operator, "one ensemble with TLS");
      }
    }
    table.note(
        "%d rounds of %d s for each; the servers, the clients and the operator share the processors."
            .formatted(ROUNDS, TURN.toSeconds()));
  }

  private static void rest(Table table, Node node, MeasuredProcess operator, String what)
      throws InterruptedException {
    var quiet = new Quiet(node.api().audit());
    quiet.await();
    var cost = quiet.watch(operator, WATCHED);
    table.add(what + ": operator's share of a processor", Samples.of("%", cost.processor()));
    table.add(what + ": operator's memory", Samples.of("MB", operator.residentMegabytes()));
  }

  /** One client for each member. */
  private static Clients clients(Node node, String ensemble) {

    boolean encrypted = ensemble.equals(TLS);
    var login =
        new Login.Anonymous(
            encrypted
                ? ClientCertificate.ofClients(node.secret(ensemble + "-client-tls"))
                : Optional.empty());
    int port = encrypted ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT;
    var sessions =
        node.addresses(ensemble).values().stream()
            .map(address -> new MeasuringSession(address + ":" + port, login, PATIENT))
            .toList();
    must(sessions.getFirst().connect());
    must(sessions.getFirst().hold(NODE, new byte[100]));
    sessions.forEach(session -> must(session.connect()));
    return new Clients(sessions);
  }

  private static void must(Optional<String> problem) {
    problem.ifPresent(what -> {
      throw new IllegalStateException(what);
    });
  }

  private static void load(Table table, Clients plain, Clients tls) throws Exception {
    measure(table, "write", plain, tls, client -> client.write(NODE, new byte[100]));
    measure(table, "read", plain, tls, client -> client.read(NODE));
  }

  private static void measure(
      Table table,
      String what,
      Clients plain,
      Clients tls,
      Function<MeasuringSession, Optional<String>> request)
      throws Exception {
    turn(plain, request);
    turn(tls, request);
    List<Duration> withoutTls = new ArrayList<>();
    List<Duration> withTls = new ArrayList<>();
    double[] ratios = new double[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      var without = turn(plain, request);
      var with = turn(tls, request);
      ratios[i] = (double) with.size() / without.size();
      withoutTls.addAll(without);
      withTls.addAll(with);
    }
    table.add(what + " in plaintext", Samples.millis(withoutTls));
    table.add(what + " with TLS", Samples.millis(withTls));
    table.add(what + "s a second, TLS / plaintext", Samples.of("", ratios));
  }

  /** How long each request took that all clients sent, one after the other each. */
  private static List<Duration> turn(
      Clients clients, Function<MeasuringSession, Optional<String>> request) throws Exception {
    long end = System.nanoTime() + TURN.toNanos();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<List<Duration>>> work =
          clients.sessions().stream()
              .<Callable<List<Duration>>>map(client -> () -> until(end, client, request))
              .toList();
      return threads.invokeAll(work).stream().map(Future::resultNow).flatMap(List::stream).toList();
    }
  }

  private static List<Duration> until(
      long end, MeasuringSession client, Function<MeasuringSession, Optional<String>> request) {
    List<Duration> times = new ArrayList<>();
    for (long now = System.nanoTime(); now < end; now = System.nanoTime()) {
      must(request.apply(client));
      times.add(Duration.ofNanos(System.nanoTime() - now));
    }
    return times;
  }
}
