package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.Optional;

/**
 * Builds the EndpointSlice that makes the DNS names of the voters' pods resolve to the IP addresses
 * of their per-member Services (decision 53). These addresses are stable: they survive a pod
 * restart, so a client's DNS cache stays valid. The EndpointSlice changes only with the number of
 * voters, so a pod restart does not depend on the operator.
 */
final class StableAddressEndpointSlice {
  private StableAddressEndpointSlice() {}

  static Optional<EndpointSlice> of(Ensemble ensemble, Topology topology) {
    var addresses = topology.addresses();
    if (topology.podDnsMode() == PodDnsMode.POD_ADDRESS || addresses.isEmpty()) {
      return Optional.empty();
    }
    var resourceNames = ensemble.names();
    return Optional.of(
        new EndpointSliceBuilder()
            .withMetadata(
                ObjectMetadata.builder(ensemble, resourceNames.stableAddressSlice())
                    .addToLabels("kubernetes.io/service-name", resourceNames.membersService())
                    // This label makes service proxies ignore the EndpointSlice.
                    .addToLabels("service.kubernetes.io/headless", "")
                    .addToLabels(Labels.SLICE_MANAGED_BY, Labels.MANAGER)
                    .build())
            .withAddressType(addresses.firstEntry().getValue().contains(":") ? "IPv6" : "IPv4")
            .withEndpoints(
                resourceNames.firstVoterIds(topology.voterReplicas()).stream()
                    .filter(addresses::containsKey)
                    .map(id -> endpoint(resourceNames.pod(id), addresses.get(id)))
                    .toList())
            .withPorts(
                HeadlessService.ports(ServerPort.ALL, ensemble, topology).stream()
                    .map(StableAddressEndpointSlice::port)
                    .toList())
            .build());
  }

  private static Endpoint endpoint(String pod, String address) {
    return new EndpointBuilder()
        .withHostname(pod)
        .withAddresses(address)
        .withNewConditions()
        .withReady(true)
        .endConditions()
        .build();
  }

  private static EndpointPort port(ServicePort port) {
    return new EndpointPortBuilder()
        .withName(port.getName())
        .withPort(port.getPort())
        .withProtocol(port.getProtocol())
        .build();
  }
}
