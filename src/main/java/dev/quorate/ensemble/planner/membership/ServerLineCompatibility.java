package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;

/**
 * Blocks the plan if the committed configuration has a server line that the desired ZooKeeper
 * version cannot parse. No member would start, so not even the pod template may be changed: any pod
 * that terminates would come back with that version.
 *
 * <p>Only a known configuration is checked. Without a leader it must remain possible to roll back a
 * failed upgrade, and the operator itself never writes such a line.
 */
public final class ServerLineCompatibility {
  private ServerLineCompatibility() {}

  public static List<Blocker> findBlockers(Ensemble ensemble, ObservedState state) {
    return ensemble.version().compareTo(ZooKeeperVersion.V3_10) >= 0
        ? List.of()
        : state.quorum().config().ifKnown().map(QuorumConfig::servers).stream()
            .flatMap(List::stream)
            .filter(server -> server.secureClient().isPresent())
            .map(server -> blocker(ensemble, server))
            .toList();
  }

  private static Blocker blocker(Ensemble ensemble, ServerLine server) {
    return Blocker.of(
        Reason.FOREIGN_MEMBER,
        ("the entry %s has a TLS client port, which prevents ZooKeeper %s members"
                + " from starting. Log in as the superuser (Secret %s) and replace the"
                + " entry: reconfig -add %s; or set spec.version to %s")
            .formatted(
                server.render(),
                ensemble.version(),
                ensemble.names().superuserSecret(),
                server.renderForJoiners(),
                ZooKeeperVersion.V3_10));
  }
}
