package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.List;

/**
 * Builds the per-member Service of each voter, whose IP address stays the same when the pod is
 * replaced. It routes to the pod before the pod is ready, because a member becomes ready only after
 * it has reached the other members.
 */
final class VoterService {
  private static final List<ServerPort> PORTS =
      List.of(ServerPort.CLIENT, ServerPort.QUORUM, ServerPort.ELECTION);

  private VoterService() {}

  /**
   * Builds the Services of all voters. A voter that is removed keeps its Service, because running
   * pods know that address.
   */
  static List<Service> all(Ensemble ensemble, Topology topology) {
    return ensemble.names().firstVoterIds(Ensemble.stableAddressCount(ensemble.voters())).stream()
        .map(id -> of(ensemble, topology, id))
        .toList();
  }

  /**
   * Builds the Service with its current IP address, or the address that it had before it was
   * deleted.
   */
  private static Service of(Ensemble ensemble, Topology topology, MemberId id) {
    var resourceNames = ensemble.names();
    // If the pod's DNS name resolves to this Service, the Service must expose all ports of the pod.
    var ports = topology.podDnsMode() == PodDnsMode.POD_ADDRESS ? PORTS : ServerPort.ALL;
    return new ServiceBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, resourceNames.memberService(id)))
        .withNewSpec()
        .withClusterIP(topology.addresses().get(id))
        .withPublishNotReadyAddresses(true)
        .addToSelector(resourceNames.memberSelector())
        .addToSelector(Labels.POD_NAME, resourceNames.pod(id))
        .withPorts(HeadlessService.ports(ports, ensemble, topology))
        .endSpec()
        .build();
  }
}
