package dev.quorate.planner.membership;

import dev.quorate.facts.LiveObject;
import dev.quorate.facts.MemberSet;
import dev.quorate.facts.ObservedState;
import dev.quorate.model.Ensemble;
import dev.quorate.model.MemberId;
import dev.quorate.model.PodNames;
import dev.quorate.model.Role;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which address does each voter have that survives its pods? The one of its own Service. Where
 * somebody has deleted that, the one that pods were told last: those that run know no other.
 */
final class VoterAddresses {
  private VoterAddresses() {}

  static SortedMap<MemberId, String> of(Ensemble ensemble, ObservedState state) {
    var names = ensemble.names();
    var addresses = new TreeMap<MemberId, String>();
    for (MemberId voter : names.numbering().between(Role.VOTER, 0, Ensemble.MOST_VOTERS)) {
      state
          .object("Service", names.memberService(voter))
          .filter(service -> NameConflictCheck.conflict(ensemble, service).isEmpty())
          .flatMap(LiveObject::address)
          .or(() -> told(names.host(voter), state))
          .ifPresent(address -> addresses.put(voter, address));
    }
    return Collections.unmodifiableSortedMap(addresses);
  }

  /**
   * No name is taken from a pod before DNS has shown that it has the other address. Servers of a
   * source may be where no address of a Service is reached.
   *
   * @param voters how many pods there are to be
   * @param addressed who has an address that lasts
   */
  static PodNames podNames(
      Ensemble ensemble, ObservedState state, int voters, Set<MemberId> addressed) {
    var names = ensemble.names();
    if (!state.podNames().wanted() || names.origin().move().isPresent()) {
      return PodNames.TO_PODS;
    }
    boolean eachHasOne = addressed.containsAll(names.numbering().between(Role.VOTER, 0, voters));
    return state.podNames().answered() && eachHasOne ? PodNames.LASTING : PodNames.TO_BOTH;
  }

  private static Optional<String> told(String host, ObservedState state) {
    return state.set(Role.VOTER).flatMap(MemberSet::template).stream()
        .flatMap(template -> Optional.ofNullable(template.pod().getSpec()).stream())
        .map(PodSpec::getHostAliases)
        .flatMap(List::stream)
        .filter(alias -> alias.getHostnames().contains(host))
        .map(alias -> alias.getIp())
        .findFirst();
  }
}
