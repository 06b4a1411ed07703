package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines the stable IP address of each voter, which survives pod restarts. This is the IP of
 * the voter's own Service. If that Service was deleted, it is the address in the pod template's
 * hostAliases, because running pods know no other.
 */
final class VoterAddresses {
  private VoterAddresses() {}

  static SortedMap<MemberId, String> of(Ensemble ensemble, ObservedState state) {
    var resourceNames = ensemble.names();
    var addresses = new TreeMap<MemberId, String>();
    for (MemberId voter : resourceNames.firstVoterIds(Ensemble.MAX_VOTERS)) {
      state
          .findObject("Service", resourceNames.memberService(voter))
          .filter(service -> NameConflictCheck.findConflict(ensemble, service).isEmpty())
          .flatMap(LiveObject::clusterIp)
          .or(() -> findInHostAliases(resourceNames.host(voter), state))
          .ifPresent(address -> addresses.put(voter, address));
    }
    return Collections.unmodifiableSortedMap(addresses);
  }

  /**
   * Decides what the DNS names of the pods resolve to. A name stops resolving to the pod IP only
   * after DNS has returned the stable address. During a migration names resolve to pods, because
   * the source servers may not be able to reach Service IPs.
   *
   * @param voters the number of voter pods
   * @param withStableAddress the voters that have a stable address
   */
  static PodDnsMode podDnsMode(
      Ensemble ensemble, ObservedState state, int voters, Set<MemberId> withStableAddress) {
    var resourceNames = ensemble.names();
    if (!state.podNames().enabled() || resourceNames.origin().migration().isPresent()) {
      return PodDnsMode.POD_ADDRESS;
    }
    boolean allHaveAddress = withStableAddress.containsAll(resourceNames.firstVoterIds(voters));
    return state.podNames().confirmedByDns() && allHaveAddress
        ? PodDnsMode.STABLE_ADDRESS
        : PodDnsMode.BOTH_ADDRESSES;
  }

  private static Optional<String> findInHostAliases(String host, ObservedState state) {
    return state.statefulSet(Role.VOTER).flatMap(StatefulSetFacts::template).stream()
        .flatMap(template -> Optional.ofNullable(template.pod().getSpec()).stream())
        .map(PodSpec::getHostAliases)
        .flatMap(List::stream)
        .filter(alias -> alias.getHostnames().contains(host))
        .map(alias -> alias.getIp())
        .findFirst();
  }
}
