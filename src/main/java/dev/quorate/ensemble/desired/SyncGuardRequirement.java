package dev.quorate.ensemble.desired;

import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.util.HashSet;

/**
 * Decides whether voters must restart to get the sync guard against ZOOKEEPER-2846. Every new pod
 * has the guard, and it does not enter the revision. So a voter restarts for it at most once,
 * however the ensemble is scaled (invariant I13).
 */
final class SyncGuardRequirement {
  private SyncGuardRequirement() {}

  /**
   * The bug needs a voter that misses a write, which takes three voters, and a fourth server that
   * misses it too. Desired members count, so the restarts precede a scale-up.
   */
  static boolean applies(Ensemble ensemble, Topology topology) {
    var servers = new HashSet<>(ensemble.desiredIds(Role.VOTER));
    servers.addAll(ensemble.desiredIds(Role.OBSERVER));
    topology.servers().stream().map(ServerLine::id).forEach(servers::add);
    long voters = topology.servers().stream().filter(line -> line.role() == Role.VOTER).count();
    return voters >= 3 && servers.size() > 3 && !neverSendsLogFiles(ensemble);
  }

  private static boolean neverSendsLogFiles(Ensemble ensemble) {
    return Double.parseDouble(ensemble.config().getOrDefault("snapshotSizeFactor", "0")) < 0;
  }
}
