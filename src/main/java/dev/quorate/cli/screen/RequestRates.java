package dev.quorate.cli.screen;

import dev.quorate.cli.cluster.MemberLoad;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/**
 * The request rates of clients, computed from two samples (readings) of the members' counters.
 * ZooKeeper's own counters start when a client connects, which may be months ago.
 *
 * @param before the first sample, by pod name
 * @param after the second sample, by pod name
 */
public record RequestRates(
    Map<String, Probed<MemberLoad>> before, Map<String, Probed<MemberLoad>> after) {
  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  /** Returns the requests per second to a member; empty if one of its samples is missing. */
  public OptionalDouble memberRate(String pod) {
    return loadOf(before, pod)
        .flatMap(load -> load.requests().ifKnown())
        .flatMap(earlier ->
            loadOf(after, pod)
                .flatMap(load -> load.requests().ifKnown())
                .map(count -> count.perSecond(earlier)))
        .orElse(OptionalDouble.empty());
  }

  /**
   * Returns the requests per second of a client in the second sample; empty if the first sample has
   * no client counts for that member.
   */
  public OptionalDouble clientRate(String pod, ClientConnection client) {
    var earlier = loadOf(before, pod).filter(load -> load.clients().ifKnown().isPresent());
    if (earlier.isEmpty()) {
      return OptionalDouble.empty();
    }
    double seconds =
        (loadOf(after, pod).orElseThrow().nanos() - earlier.get().nanos()) / NANOS_PER_SECOND;
    long sent = client.received() - receivedPackets(earlier.get(), client);
    return OptionalDouble.of(Math.max(0, sent) / seconds);
  }

  private static Optional<MemberLoad> loadOf(Map<String, Probed<MemberLoad>> loads, String pod) {
    return Optional.ofNullable(loads.get(pod)).flatMap(Probed::ifKnown);
  }

  /** Returns 0 for a client that connected after this sample. */
  private static long receivedPackets(MemberLoad load, ClientConnection client) {
    return load.clients().ifKnown().orElse(List.of()).stream()
        .filter(c -> c.address().equals(client.address()) && c.session().equals(client.session()))
        .mapToLong(ClientConnection::received)
        .findFirst()
        .orElse(0);
  }
}
