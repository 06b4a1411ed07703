package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.manifest.AdoptionMode;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the NetworkPolicies allow the connections that a takeover needs, and proposes
 * policies for those that they block. Policies add up, so nothing has to be deleted. No proposal
 * selects a pod that is unrestricted today, because that would block its other traffic.
 */
final class NetworkPolicyReview {
  private static final List<Integer> SERVER_PORTS =
      List.of(ServerLine.QUORUM_PORT, ServerLine.ELECTION_PORT);
  private static final int DNS_PORT = 53;

  private final String cluster;
  private final PodTraffic servers;
  private final PodTraffic members;
  private final PodTraffic operator;
  private final boolean membersUseTls;

  /** The members' ports that replace each client port of the source. */
  private final Map<Integer, List<Integer>> clientPorts = new TreeMap<>();

  NetworkPolicyReview(SourceEnsemble source, AdoptionMode mode, Map<String, String> memberLabels) {
    var objects = source.objects().orElseThrow();
    var statefulSet = objects.statefulSet();
    var policies = objects.neighborsOfType(NetworkPolicy.class).toList();
    cluster = mode.name();
    membersUseTls = source.credentials().needsTls();
    clientPorts.put(
        SourceEnsembleReader.clientPort(source.settings()), List.of(ServerLine.CLIENT_PORT));
    // A Service that names its target port sends TLS clients to the members' own TLS port.
    source
        .settings()
        .tlsClientPort()
        .ifPresent(port ->
            clientPorts.put(port, Stream.of(port, ServerLine.TLS_CLIENT_PORT).distinct().toList()));
    servers =
        new PodTraffic(
            source.namespace(),
            objects.podLabels(),
            statefulSet.getSpec().getSelector(),
            StatefulSetSettings.serverContainer(statefulSet).getPorts().stream()
                .filter(port -> port.getName() != null)
                .collect(Collectors.toMap(port -> port.getName(), port -> port.getContainerPort())),
            policies);
    members =
        new PodTraffic(
            mode.namespace(),
            memberLabels,
            new LabelSelector(List.of(), Map.of(Labels.CLUSTER, cluster)),
            Stream.concat(ServerPort.ALL.stream(), Stream.of(ServerPort.TLS_CLIENT))
                .collect(Collectors.toMap(ServerPort::name, ServerPort::number)),
            policies);
    operator =
        new PodTraffic(
            OperatorDefaults.builtIn().namespace(),
            Map.of(Labels.NAME, Labels.MANAGER),
            new LabelSelector(),
            Map.of(),
            List.of());
  }

  /** Returns the policies that must be added first; empty if nothing is blocked. */
  List<NetworkPolicy> policiesToAdd() {
    return Stream.concat(
            Stream.of(
                propose("migration-source", servers, List.of(members)),
                propose("migration-members", members, List.of(servers, members))),
            servers.policies().stream().map(this::proposeForClients))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns a warning if the members will accept connections that the source does not. */
  Optional<String> findLostProtection() {
    return Optional.of(
            "No NetworkPolicy selects the members, so any pod can connect to them. To restrict that, set spec.networkPolicy after you have finished.")
        .filter(_ -> servers.isIngressRestricted() && !members.isIngressRestricted());
  }

  private Optional<NetworkPolicy> propose(String suffix, PodTraffic pods, List<PodTraffic> peers) {
    var spec = new NetworkPolicySpec();
    spec.setPodSelector(pods.selector());
    for (var peer : peers) {
      if (!SERVER_PORTS.stream().allMatch(port -> pods.acceptsFrom(peer, port))) {
        spec.getIngress()
            .add(new NetworkPolicyIngressRule(List.of(peer.asPeer()), ports(SERVER_PORTS)));
      }
      if (!SERVER_PORTS.stream().allMatch(port -> pods.mayConnectTo(peer, port))) {
        spec.getEgress()
            .add(new NetworkPolicyEgressRule(ports(SERVER_PORTS), List.of(peer.asPeer())));
      }
    }
    var operatorPorts =
        membersUseTls && pods.equals(members)
            ? List.of(ServerLine.CLIENT_PORT, ServerLine.TLS_CLIENT_PORT)
            : List.of(ServerLine.CLIENT_PORT);
    if (!operatorPorts.stream().allMatch(port -> pods.acceptsFrom(operator, port))) {
      spec.getIngress()
          .add(new NetworkPolicyIngressRule(List.of(operator.asPeer()), ports(operatorPorts)));
    }
    if (pods.equals(members)) {
      addRulesOfSource(spec);
    }
    return toPolicy(suffix, pods, spec);
  }

  /** An egress rule may select the source by a label or a namespace that members do not have. */
  private Optional<NetworkPolicy> proposeForClients(NetworkPolicy policy) {
    var selector =
        Objects.requireNonNullElseGet(policy.getSpec().getPodSelector(), LabelSelector::new);
    if (policy.getSpec().getEgress().isEmpty() || selector.equals(servers.selector())) {
      return Optional.empty();
    }
    var clients =
        new PodTraffic(
            policy.getMetadata().getNamespace(),
            selector.getMatchLabels(),
            selector,
            Map.of(),
            servers.policies());
    var spec = new NetworkPolicySpec();
    spec.setPodSelector(selector);
    clientPorts.forEach((sourcePort, memberPorts) -> {
      if (clients.mayConnectTo(servers, sourcePort)
          && !memberPorts.stream().allMatch(port -> clients.mayConnectTo(members, port))) {
        spec.getEgress()
            .add(new NetworkPolicyEgressRule(ports(memberPorts), List.of(members.asPeer())));
      }
    });
    return toPolicy("clients-" + policy.getMetadata().getName(), clients, spec);
  }

  /** The members also need DNS, and must admit every client that the source admits. */
  private void addRulesOfSource(NetworkPolicySpec spec) {
    clientPorts.forEach((sourcePort, memberPorts) ->
        memberPorts.forEach(port -> admitClients(spec, sourcePort, port)));
    if (!members.mayUsePort(DNS_PORT)) {
      spec.getEgress()
          .add(
              new NetworkPolicyEgressRule(
                  Stream.of("UDP", "TCP")
                      .map(protocol ->
                          new NetworkPolicyPort(null, new IntOrString(DNS_PORT), protocol))
                      .toList(),
                  List.of()));
    }
  }

  private void admitClients(NetworkPolicySpec spec, int sourcePort, int memberPort) {
    for (var clients : servers.admittedPeers(sourcePort)) {
      if (members.admittedPeers(memberPort).stream()
          .noneMatch(known -> known.isEmpty() || known.equals(clients))) {
        spec.getIngress().add(new NetworkPolicyIngressRule(clients, ports(List.of(memberPort))));
      }
    }
  }

  private Optional<NetworkPolicy> toPolicy(String suffix, PodTraffic pods, NetworkPolicySpec spec) {
    var types = spec.getPolicyTypes();
    if (!spec.getIngress().isEmpty()) {
      types.add("Ingress");
    }
    if (!spec.getEgress().isEmpty()) {
      types.add("Egress");
    }

    return Optional.of(
            new NetworkPolicyBuilder()
                .withNewMetadata()
                .withName(cluster + "-" + suffix)
                .withNamespace(pods.namespace())
                .endMetadata()
                .withSpec(spec)
                .build())
        .filter(_ -> !types.isEmpty());
  }

  private static List<NetworkPolicyPort> ports(List<Integer> numbers) {
    return numbers.stream()
        .map(number -> new NetworkPolicyPort(null, new IntOrString(number), ServerPort.PROTOCOL))
        .toList();
  }
}
