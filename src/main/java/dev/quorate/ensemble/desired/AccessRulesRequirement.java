package dev.quorate.ensemble.desired;

import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.util.Set;

/**
 * Decides which members must restart to enforce access rules. Every new pod has the code, and it
 * does not enter the revision. So a member restarts for it at most once, and a restart for any
 * other change counts too (invariant I13).
 */
final class AccessRulesRequirement {
  private AccessRulesRequirement() {}

  /**
   * With fewer than three voters, the restart of one is an outage. While external servers are
   * members, a restart would gain nothing.
   */
  static Set<Role> roles(Ensemble ensemble, Topology topology) {
    if (topology.accessRules() == AccessRulesStage.NONE
        || !topology.servers().stream().allMatch(ensemble.names()::isManagedInAnyDomain)) {
      return Set.of();
    }
    return topology.voterIds().size() >= 3 ? Set.of(Role.values()) : Set.of(Role.OBSERVER);
  }
}
