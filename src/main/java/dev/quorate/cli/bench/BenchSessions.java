package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The ZooKeeper sessions of a benchmark run: the load clients, spread round-robin over the members,
 * and one session that owns the ephemeral znodes.
 */
public final class BenchSessions implements AutoCloseable {
  private final Client znodeOwner;
  private final List<Client> clients;

  /** A session, and the pod that it connects to. */
  record Client(String pod, MeasuringSession session) {
    Optional<String> connect() {
      return session.connect().map(this::withPodName);
    }

    /** Prefixes a failure message with the pod name. */
    String withPodName(String failure) {
      return pod + ": " + failure;
    }
  }

  private BenchSessions(Client znodeOwner, List<Client> clients) {
    this.znodeOwner = znodeOwner;
    this.clients = clients;
  }

  /** Opens all sessions. Throws if one of them cannot connect. */
  public static BenchSessions open(
      Function<PodSummary, MeasuringSession> sessionFactory, List<PodSummary> pods, int count) {
    var clients =
        IntStream.range(0, count)
            .mapToObj(i -> newClient(sessionFactory, pods.get(i % pods.size())))
            .toList();
    var opened = new BenchSessions(newClient(sessionFactory, pods.getFirst()), clients);
    var failure = opened.connect();
    if (failure.isPresent()) {
      opened.close();
      throw new CommandException(
          "The benchmark did not start: " + failure.get() + ". Nothing was written.");
    }
    return opened;
  }

  /** Creates a client that is not connected yet. */
  public static Client newClient(
      Function<PodSummary, MeasuringSession> sessionFactory, PodSummary pod) {
    return new Client(pod.name(), sessionFactory.apply(pod));
  }

  private Optional<String> connect() {
    return clients.stream()
        .map(Client::connect)
        .flatMap(Optional::stream)
        .findFirst()
        .or(znodeOwner::connect);
  }

  MeasuringSession znodeOwner() {
    return znodeOwner.session();
  }

  List<Client> clients() {
    return clients;
  }

  Map<String, Integer> countByMember() {
    Map<String, Integer> counts = new TreeMap<>();
    clients.forEach(c -> counts.merge(c.pod(), 1, Integer::sum));
    return counts;
  }

  /**
   * Closes the sessions in parallel, because closing a session with an unavailable member is slow.
   */
  @Override
  public void close() {
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      executor.execute(znodeOwner.session()::close);
      clients.forEach(client -> executor.execute(client.session()::close));
    }
  }
}
