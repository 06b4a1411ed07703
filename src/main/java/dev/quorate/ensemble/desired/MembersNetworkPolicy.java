package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NetworkAccess;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicy of the members. It allows traffic from other members, backup pods, the
 * operator and the peers in the spec. Probes need no rule, because they run inside the pod.
 */
final class MembersNetworkPolicy {
  /** The label that Kubernetes sets on every namespace. */
  private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";

  private MembersNetworkPolicy() {}

  static Optional<NetworkPolicy> of(Ensemble ensemble, Topology topology) {
    return ensemble.access().networkAccess().map(access -> of(ensemble, topology, access));
  }

  private static NetworkPolicy of(Ensemble ensemble, Topology topology, NetworkAccess access) {
    var resourceNames = ensemble.names();
    var members = Labels.clusterSelector(resourceNames.cluster());
    List<NetworkPolicyIngressRule> rules = new ArrayList<>();
    rules.add(
        rule(
            Stream.concat(
                    Stream.of(
                        podPeer(members),
                        podPeer(Map.of(Labels.BACKUP_OF, resourceNames.cluster()))),
                    access.members().stream())
                .toList(),
            ServerLine.CLIENT_PORT,
            ServerLine.TLS_CLIENT_PORT,
            ServerLine.QUORUM_PORT,
            ServerLine.ELECTION_PORT));
    rules.add(
        rule(
            List.of(namespacePeer(access.operatorNamespace())), operatorPorts(ensemble, topology)));
    rules.add(
        rule(
            access.clients().isEmpty() ? applicationPeers(ensemble) : access.clients(),
            IntStream.concat(
                    IntStream.of(ServerLine.CLIENT_PORT, ServerLine.TLS_CLIENT_PORT),
                    ensemble.auth().previousTlsPort().stream())
                .distinct()
                .toArray()));
    if (!access.monitoring().isEmpty()) {
      rules.add(rule(access.monitoring(), ServerPort.METRICS));
    }
    return new NetworkPolicyBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, resourceNames.networkPolicy()))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(members)
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .withIngress(rules)
        .endSpec()
        .build();
  }

  /**
   * While the AdminServer address is being changed, the operator must still reach the members that
   * have the previous address.
   */
  private static int[] operatorPorts(Ensemble ensemble, Topology topology) {
    boolean admin =
        !topology.security().has(Security.Flag.ADMIN_ON_LOOPBACK)
            || !AdminServerAddress.isLoopback(ensemble, topology);
    return IntStream.concat(
            IntStream.of(
                ServerLine.CLIENT_PORT, ServerLine.TLS_CLIENT_PORT, ServerLine.ELECTION_PORT),
            admin ? IntStream.of(ServerPort.ADMIN) : IntStream.empty())
        .toArray();
  }

  /** Returns all pods of the namespaces that may have users and znodes in this ensemble. */
  private static List<NetworkPolicyPeer> applicationPeers(Ensemble ensemble) {
    List<NetworkPolicyPeer> peers = new ArrayList<>(List.of(podPeer(Map.of())));
    if (ensemble.access().admittedNamespaces().contains(Ensemble.ALL_NAMESPACES)) {
      peers.add(
          new NetworkPolicyPeerBuilder().withNewNamespaceSelector().endNamespaceSelector().build());
    } else {
      ensemble.access().admittedNamespaces().forEach(name -> peers.add(namespacePeer(name)));
    }
    return peers;
  }

  private static NetworkPolicyPeer podPeer(Map<String, String> labels) {
    return new NetworkPolicyPeerBuilder()
        .withNewPodSelector()
        .withMatchLabels(labels)
        .endPodSelector()
        .build();
  }

  private static NetworkPolicyPeer namespacePeer(String name) {
    return new NetworkPolicyPeerBuilder()
        .withNewNamespaceSelector()
        .addToMatchLabels(NAMESPACE_NAME_LABEL, name)
        .endNamespaceSelector()
        .build();
  }

  private static NetworkPolicyIngressRule rule(List<NetworkPolicyPeer> from, int... ports) {
    return new NetworkPolicyIngressRuleBuilder()
        .withFrom(from)
        .withPorts(
            IntStream.of(ports)
                .mapToObj(
                    port -> new NetworkPolicyPort(null, new IntOrString(port), ServerPort.PROTOCOL))
                .toList())
        .build();
  }
}
