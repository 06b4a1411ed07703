package dev.quorate.model.spec;

import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.MemberId;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The validated settings of the Services that clients connect to. Each {@link Service} here is a
 * partial object with the values from {@code spec.clientService}: type, labels, annotations, source
 * ranges and external traffic policy. The name, selector and ports are added when the actual
 * Service is rendered.
 *
 * @param shared the Service that routes to all members
 * @param external one Service per voter, for clients outside the Kubernetes cluster, with its
 *     external host and ports; empty unless the spec requests them
 * @param adoptedPorts the port that clients connect to, by the name of an adopted Service
 */
public record ClientServiceSettings(
    Service shared,
    SortedMap<MemberId, ExternalService> external,
    Map<String, Integer> adoptedPorts) {

  /**
   * The Service that exposes one voter outside the Kubernetes cluster.
   *
   * @param host the external host; empty until the load balancer has an address
   * @param ports the external port for each port of the member; node ports are missing until
   *     Kubernetes has assigned them
   */
  public record ExternalService(
      Service service, Optional<String> host, Map<Integer, Integer> ports) {
    /**
     * Returns the external {@code host:port} of a member's port, or empty if it is not known yet.
     */
    public Optional<String> address(int port) {
      return host.filter(_ -> ports.containsKey(port))
          .map(name -> HostName.withPort(name, ports.get(port)));
    }
  }

  /** Returns the hosts at which external clients reach the members. */
  public Stream<String> externalHosts() {
    return external.values().stream().flatMap(externalService -> externalService.host().stream());
  }
}
