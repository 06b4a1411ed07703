package dev.quorate.cli.command;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.OperatorLeaseWatch;
import dev.quorate.cli.screen.ClusterCheckup;
import picocli.CommandLine.Option;

/**
 * Options that locate the operator's leader election Lease, for commands that check whether an
 * operator is running.
 */
public final class LeaseOptions {
  @Option(
      names = "--operator-namespace",
      paramLabel = "NAMESPACE",
      defaultValue = "quorate-system",
      description = "Namespace in which the operator runs (default: ${DEFAULT-VALUE}).")
  private String namespace;

  @Option(
      names = "--lease",
      paramLabel = "NAME",
      defaultValue = "quorate",
      description = "Name of the operator's leader election Lease (default: ${DEFAULT-VALUE}).")
  private String name;

  public String namespace() {
    return namespace;
  }

  /**
   * Collects a cluster's problems, together with the operator's health, which shows whether the
   * status is up to date.
   */
  public ClusterCheckup examine(ClusterFacts facts, ClusterReader reader) {
    var operator = OperatorHealth.of(facts, watch(reader).observe());
    return ClusterCheckup.of(
        facts, operator, reader.describeRequests(facts), reader.findLastChange(facts).orElse(null));
  }

  public OperatorLeaseWatch watch(ClusterReader reader) {
    return reader.watchLease(namespace, name);
  }
}
