package dev.quorate.ensemble.validation;

import dev.quorate.api.ClientServiceSpec;
import dev.quorate.api.ServiceType;
import dev.quorate.api.TrafficPolicy;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.rule.PerMemberServiceRules;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServiceClientPort;
import dev.quorate.model.spec.ClientServiceSettings;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the {@link ClientServiceSpec} of a valid spec to {@link ClientServiceSettings}. A spec
 * field that affects only a Service needs to be mapped only here.
 *
 * @param liveServices looks up a live Service by name
 */
record ClientServiceMapper(
    ClientServiceSpec spec,
    ResourceNames resourceNames,
    Function<String, Optional<Service>> liveServices) {

  ClientServiceSettings toClientService(int voters) {
    SortedMap<MemberId, ClientServiceSettings.ExternalService> external = new TreeMap<>();
    if (spec.perMember() != null) {
      resourceNames.firstVoterIds(voters).forEach(id -> external.put(id, externalService(id)));
    }
    var shared = service(spec.type(), SpecValues.sortedMapOrEmpty(spec.annotations()));
    shared.getSpec().setTrafficDistribution(trafficDistribution());
    return new ClientServiceSettings(shared, external, adoptedPorts());
  }

  private String trafficDistribution() {
    return switch (spec.trafficDistribution()) {
      case null -> null;
      case PREFER_CLOSE -> "PreferClose";
      case PREFER_SAME_ZONE -> "PreferSameZone";
      case PREFER_SAME_NODE -> "PreferSameNode";
    };
  }

  private Map<String, Integer> adoptedPorts() {
    Map<String, Integer> ports = new TreeMap<>();
    for (String name : resourceNames.origin().previousServices()) {
      liveServices
          .apply(name)
          .flatMap(ServiceClientPort::find)
          .ifPresent(port -> ports.put(name, port.getPort()));
    }
    return ports;
  }

  private Service service(ServiceType type, Map<String, String> annotations) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withAnnotations(annotations)
        .withLabels(SpecValues.sortedMapOrEmpty(spec.labels()))
        .endMetadata()
        .withNewSpec()
        .withType(typeName(SpecValues.orDefault(type, ServiceType.CLUSTER_IP)))
        .withLoadBalancerSourceRanges(
            type == ServiceType.LOAD_BALANCER
                ? SpecValues.listOrEmpty(spec.loadBalancerSourceRanges())
                : List.of())
        .withExternalTrafficPolicy(trafficPolicy(type))
        .endSpec()
        .build();
  }

  /**
   * Returns null for the default policy, and for a ClusterIP Service, on which Kubernetes rejects
   * the field.
   */
  private String trafficPolicy(ServiceType type) {
    boolean external = type == ServiceType.LOAD_BALANCER || type == ServiceType.NODE_PORT;
    return external && spec.externalTrafficPolicy() == TrafficPolicy.LOCAL ? "Local" : null;
  }

  private ClientServiceSettings.ExternalService externalService(MemberId id) {
    var perMember = spec.perMember();
    var annotations = new TreeMap<>(SpecValues.sortedMapOrEmpty(perMember.annotations()));
    annotations.replaceAll(
        (_, value) -> PerMemberServiceRules.expandMemberPlaceholder(value, resourceNames.pod(id)));
    var service = liveServices.apply(resourceNames.externalService(id));
    return new ClientServiceSettings.ExternalService(
        service(perMember.type(), annotations),
        Optional.ofNullable(perMember.host())
            .map(host -> PerMemberServiceRules.expandMemberPlaceholder(host, resourceNames.pod(id)))
            .or(() -> service.flatMap(ClientServiceMapper::loadBalancerHost))
            .flatMap(HostName::normalize),
        service.map(live -> externalPorts(live, perMember.type())).orElse(Map.of()));
  }

  private static Optional<String> loadBalancerHost(Service service) {
    return Optional.ofNullable(service.getStatus()).map(ServiceStatus::getLoadBalancer).stream()
        .flatMap(balancer -> balancer.getIngress().stream())
        .flatMap(ingress -> Stream.of(ingress.getHostname(), ingress.getIp()))
        .filter(Objects::nonNull)
        .findFirst();
  }

  private static Map<Integer, Integer> externalPorts(Service service, ServiceType type) {
    Function<ServicePort, Integer> externalPort =
        type == ServiceType.NODE_PORT ? ServicePort::getNodePort : ServicePort::getPort;
    return service.getSpec().getPorts().stream()
        .filter(port -> externalPort.apply(port) != null)
        .collect(
            Collectors.toUnmodifiableMap(ServicePort::getPort, externalPort, (first, _) -> first));
  }

  private static String typeName(ServiceType type) {
    return switch (type) {
      case CLUSTER_IP -> "ClusterIP";
      case NODE_PORT -> "NodePort";
      case LOAD_BALANCER -> "LoadBalancer";
    };
  }

  /** Returns a warning if per-member Services exist but still wait for a load balancer address. */
  static List<SpecWarning> pendingAddressWarnings(Ensemble ensemble) {
    var waiting =
        ensemble.access().clientService().external().entrySet().stream()
            .filter(
                entry -> entry.getValue().host().isEmpty() && !entry.getValue().ports().isEmpty())
            .map(entry -> ensemble.names().externalService(entry.getKey()))
            .toList();
    return waiting.isEmpty()
        ? List.of()
        : List.of(
            new SpecWarning(
                Reason.SPEC_WARNING,
                "spec.clientService.perMember",
                "no load balancer address has been assigned to %s yet; check the events with %s"
                    .formatted(
                        String.join(", ", waiting),
                        ShellLine.format(
                            "kubectl describe service %s -n %s",
                            waiting.getFirst(), ensemble.names().namespace()))));
  }
}
