package dev.quorate.ensemble.observe;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host names of the voters in the dynamic configuration, mapped to the cluster IPs of their
 * Services. A pod gets these as host aliases when it is created, so that it can reach the voters
 * without DNS. A pod's aliases are never updated, so this record also finds pods whose aliases are
 * missing or stale.
 */
record VoterHostAliases(Map<String, String> addresses) {

  /** Reads the aliases of the voters that have a pod or should have one. */
  static VoterHostAliases of(ResourceNames resourceNames, LiveObjects live) {
    int pods =
        live.get(StatefulSet.class, resourceNames.votersStatefulSet())
            .map(StatefulSetReader::replicaCount)
            .orElse(0);
    var addresses = new TreeMap<String, String>();
    for (MemberId voter : resourceNames.firstVoterIds(Math.min(pods, Ensemble.MAX_VOTERS))) {
      live.get(Service.class, resourceNames.memberService(voter))
          .flatMap(LiveObjects::clusterIp)
          .ifPresent(address -> addresses.put(resourceNames.host(voter), address));
    }
    return new VoterHostAliases(addresses);
  }

  /** Whether the pod can resolve every voter without DNS. */
  boolean areAllSetOn(Pod pod) {
    return !addresses.isEmpty()
        && aliases(pod)
            .flatMap(alias -> alias.getHostnames().stream())
            .collect(Collectors.toSet())
            .containsAll(addresses.keySet());
  }

  /** Whether the pod has an alias with an address that the voter's Service no longer has. */
  boolean areStaleOn(Pod pod) {
    return aliases(pod)
        .anyMatch(alias ->
            alias.getHostnames().stream()
                .map(addresses::get)
                .anyMatch(address -> address != null && !address.equals(alias.getIp())));
  }

  private static Stream<HostAlias> aliases(Pod pod) {
    return Optional.ofNullable(pod.getSpec()).stream().flatMap(s -> s.getHostAliases().stream());
  }
}
