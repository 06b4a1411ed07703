package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Determines whether the DNS names of voter pods resolve to stable addresses: the cluster IPs of
 * the voters' own Services, which stay the same when a pod is replaced. Not every DNS server reads
 * EndpointSlices, so this class sends DNS queries until one returns the address from the operator's
 * EndpointSlice.
 *
 * @param enabled whether stable addresses are enabled in the operator's configuration
 * @param resolvesTo whether DNS resolves a host name to an address; false if DNS does not respond
 */
public record StableAddressReader(boolean enabled, BiPredicate<String, String> resolvesTo) {

  StableAddressFacts read(
      ResourceNames resourceNames, LiveObjects live, SortedMap<MemberId, PodFacts> pods) {
    if (!enabled) {
      return StableAddressFacts.DISABLED;
    }
    var slice = live.get(EndpointSlice.class, resourceNames.stableAddressSlice()).orElse(null);
    var service = live.get(Service.class, resourceNames.membersService()).orElse(null);
    if (slice == null || service == null) {
      return StableAddressFacts.UNCONFIRMED;
    }
    if (Labels.roleSelector(resourceNames.cluster(), Role.OBSERVER)
        .equals(service.getSpec().getSelector())) {
      return lastOperatorWrite(slice, service)
          .map(StableAddressFacts::activeSince)
          .orElse(StableAddressFacts.CONFIRMED);
    }
    return isConfirmedByDns(resourceNames, slice, pods)
        ? StableAddressFacts.CONFIRMED
        : StableAddressFacts.UNCONFIRMED;
  }

  /**
   * Queries only the name of a ready pod, which exists in any case. DNS caches would also serve a
   * negative response to clients.
   */
  private boolean isConfirmedByDns(
      ResourceNames resourceNames, EndpointSlice slice, SortedMap<MemberId, PodFacts> pods) {
    return Stream.ofNullable(slice.getEndpoints())
        .flatMap(List::stream)
        .filter(e ->
            pods.values().stream().anyMatch(p -> p.ready() && p.name().equals(e.getHostname())))
        .findFirst()
        .filter(e ->
            resolvesTo.test(
                e.getHostname() + "." + resourceNames.membersDomain(), e.getAddresses().getFirst()))
        .isPresent();
  }

  /** When the operator last changed any of these objects. */
  private static Optional<Instant> lastOperatorWrite(HasMetadata... objects) {
    return Stream.of(objects)
        .flatMap(object -> object.getMetadata().getManagedFields().stream())
        .filter(entry -> Labels.MANAGER.equals(entry.getManager()))
        .flatMap(entry -> Timestamps.parse(entry.getTime()).stream())
        .max(Comparator.naturalOrder());
  }
}
