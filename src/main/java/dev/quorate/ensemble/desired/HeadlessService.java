package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds the headless Service that provides the members' DNS names. It publishes addresses that are
 * not ready, because a member becomes ready only after it has reached the other members.
 */
final class HeadlessService {
  private HeadlessService() {}

  static Service of(Ensemble ensemble, Topology topology) {
    return new ServiceBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().membersService()))
        .withNewSpec()
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSelector(selector(ensemble.names(), topology))
        .withPorts(ports(ServerPort.ALL, ensemble, topology))
        .endSpec()
        .build();
  }

  /** The selector matches only the pods that {@link StableAddressEndpointSlice} does not cover. */
  private static Map<String, String> selector(ResourceNames resourceNames, Topology topology) {
    return topology.podDnsMode() == PodDnsMode.STABLE_ADDRESS
        ? Labels.roleSelector(resourceNames.cluster(), Role.OBSERVER)
        : resourceNames.memberSelector();
  }

  /** Includes the TLS port as soon as the spec has TLS for clients, and until members close it. */
  static List<ServicePort> ports(List<ServerPort> ports, Ensemble ensemble, Topology topology) {
    boolean tls = ensemble.tls().isPresent() || topology.clientTls().hasPort();
    boolean adminOnLoopback = AdminServerAddress.isLoopback(ensemble, topology);
    return Stream.concat(ports.stream(), tls ? Stream.of(ServerPort.TLS_CLIENT) : Stream.empty())
        .filter(port -> !adminOnLoopback || port.number() != ServerPort.ADMIN)
        .map(HeadlessService::port)
        .toList();
  }

  private static ServicePort port(ServerPort port) {
    return new ServicePortBuilder()
        .withName(port.name())
        .withPort(port.number())
        .withProtocol(ServerPort.PROTOCOL)
        .build();
  }
}
