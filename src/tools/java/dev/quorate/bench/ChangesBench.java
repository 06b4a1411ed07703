package dev.quorate.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * From a command to an ensemble that is Ready again, with the operator that is installed in the
 * cluster of the present {@code KUBECONFIG}: all members restart, two join, two leave.
 */
final class ChangesBench implements Benchmark {
  private static final int RUNS = 5;
  private static final String ENSEMBLE = "zk";

  @Override
  public void measure(Table table) {
    InstalledNode.measure(table, node -> measure(table, node));
  }

  private static void measure(Table table, InstalledNode node) {
    List<Duration> restarts = new ArrayList<>();
    List<Duration> joins = new ArrayList<>();
    List<Duration> leaves = new ArrayList<>();
    node.apply(ENSEMBLE);
    node.awaitReady(ENSEMBLE, members -> members.size() == 3);
    node.restart(ENSEMBLE);
    for (int i = 0; i < RUNS; i++) {
      restarts.add(node.restart(ENSEMBLE));
      joins.add(scale(node, 5));
      leaves.add(scale(node, 3));
    }
    node.delete(ENSEMBLE);
    table.add("three members restart", Budget.max(15_000, "ms"), Samples.millis(restarts));
    table.add("3 → 5 members", Budget.max(15_000, "ms"), Samples.millis(joins));
    table.add("5 → 3 members", Samples.millis(leaves));
  }

  private static Duration scale(InstalledNode node, int members) {
    return node.timed(
        ENSEMBLE, m -> m.size() == members, "scale", "zkc/" + ENSEMBLE, "--replicas=" + members);
  }
}
