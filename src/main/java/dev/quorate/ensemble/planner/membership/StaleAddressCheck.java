package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import java.util.List;

/**
 * Delays the creation of a new ensemble while a pod of another ensemble still uses one of the new
 * Service IPs as the address of its own peer. ZooKeeper servers cannot tell ensembles apart, so no
 * member is created until that pod is gone.
 */
public final class StaleAddressCheck {
  private StaleAddressCheck() {}

  public static List<Blocker> findBlockers(Ensemble ensemble, ObservedState state) {
    if (state.statefulSet(Role.VOTER).isPresent() || state.pods().findAny().isPresent()) {
      return List.of();
    }
    return state.numbering().idsOfOrdinalRange(Role.VOTER, 0, Ensemble.MAX_VOTERS).stream()
        .flatMap(voter ->
            state.findObject("Service", ensemble.names().memberService(voter)).stream()
                .flatMap(service ->
                    service.staleAddressUser().stream()
                        .map(pod ->
                            Blocker.of(
                                Reason.CREATING_ENSEMBLE,
                                ("Service %s has the IP address %s, which pod %s of another ensemble still"
                                        + " uses for one of its own members; waiting until that pod is deleted. To"
                                        + " get a different IP address now, delete the Service")
                                    .formatted(
                                        service.name(), service.clusterIp().orElse(""), pod)))))
        .toList();
  }
}
