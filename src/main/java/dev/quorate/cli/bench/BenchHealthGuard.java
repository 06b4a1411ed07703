package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.OperatorLeaseWatch;
import dev.quorate.cli.cluster.ParallelMemberQuery;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.RouteCache;
import dev.quorate.ensemble.state.Probed;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks whether an ensemble is healthy enough for benchmark load. Every call reads the status and
 * queries the members again.
 */
public record BenchHealthGuard(
    String name,
    ClusterReader reader,
    OperatorLeaseWatch lease,
    LiveMemberReader members,
    RouteCache routes) {

  /**
   * Returns the reasons why no load may be applied now. A failure to read the state is also a
   * reason.
   */
  public List<String> findBlockers() {
    try {
      return findBlockers(reader.readWithoutMembers(name));
    } catch (KubernetesClientException e) {
      return List.of(reader.explain(e));
    } catch (CommandException e) {
      return List.of(e.getMessage());
    }
  }

  private List<String> findBlockers(ClusterFacts facts) {
    List<String> blockers =
        new ArrayList<>(
            ClusterStatusGate.findBlockers(facts, OperatorHealth.of(facts, lease.observe())));
    if (facts.pods()
        instanceof Probed.Known<Map<String, PodSummary>>(Map<String, PodSummary> pods)) {
      var syncStates =
          ParallelMemberQuery.run(
              pods.values(), pod -> members.readSyncState(pod, routes.routeTo(pod)));
      blockers.addAll(MemberSyncGate.findBlockers(facts.members(), syncStates));
    }
    return List.copyOf(blockers);
  }
}
