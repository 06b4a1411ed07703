package dev.quorate.cli.command;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.OperatorLeaseWatch;
import dev.quorate.cli.screen.ClusterCheckup;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Options that locate the operator's leader election Lease, for commands that check whether an
 * operator is running.
 */
public final class LeaseOptions {
  @Option(
      names = "--operator-namespace",
      paramLabel = "NAMESPACE",
      description = "Namespace in which the operator runs (default: quorate-system).")
  private String namespace;

  @Option(
      names = "--lease",
      paramLabel = "NAME",
      description = "Name of the operator's leader election Lease (default: quorate).")
  private String name;

  private final Map<Location, OperatorLeaseWatch> watches = new HashMap<>();

  private record Location(String namespace, String name) {}

  public String namespace() {
    return Objects.requireNonNullElse(namespace, "quorate-system");
  }

  /**
   * Collects a cluster's problems, together with the operator's health, which shows whether the
   * status is up to date. Unless the options are set, the status selects the installation.
   */
  public ClusterCheckup examine(ClusterFacts facts, ClusterReader reader) {
    var location = locate(facts.resource());
    namespace = location.namespace();
    name = location.name();
    var operator = OperatorHealth.of(facts, watch(reader).observe());
    return ClusterCheckup.of(
        facts, operator, reader.describeRequests(facts), reader.findLastChange(facts).orElse(null));
  }

  /**
   * Returns a warning for each installation that manages one of the clusters and has no active
   * operator. A Lease that is missing or unreadable causes none.
   */
  public List<String> findInactiveOperators(
      List<ZookeeperCluster> clusters, ClusterReader reader, Instant now) {
    return clusters.stream()
        .map(this::locate)
        .distinct()
        .map(location -> watch(location, reader).observeUnlessRenewedRecently(now))
        .flatMap(observed -> observed.ifKnown().flatMap(lease -> lease).stream())
        .flatMap(lease -> OperatorHealth.checkLease(lease).stream())
        .toList();
  }

  public OperatorLeaseWatch watch(ClusterReader reader) {
    return watch(configuredLocation(), reader);
  }

  /** Reuses a watch, because only its first observation takes time. */
  private OperatorLeaseWatch watch(Location location, ClusterReader reader) {
    return watches.computeIfAbsent(
        location, _ -> reader.watchLease(location.namespace(), location.name()));
  }

  private Location locate(ZookeeperCluster cluster) {
    var recorded =
        Optional.ofNullable(cluster.getStatus())
            .map(status -> status.operator())
            .map(owner -> owner.name());
    var parts = recorded.orElse("").split("/", -1);
    return parts.length == 2 && (namespace == null || namespace.equals(parts[0]))
        ? new Location(parts[0], Objects.requireNonNullElse(name, parts[1]))
        : configuredLocation();
  }

  private Location configuredLocation() {
    return new Location(namespace(), Objects.requireNonNullElse(name, "quorate"));
  }
}
