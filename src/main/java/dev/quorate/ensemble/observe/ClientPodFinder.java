package dev.quorate.ensemble.observe;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pod that has the IP address of a ZooKeeper client, so that the diagnosis and the CLI
 * can name the client. It lists pods with a field selector.
 *
 * @param namespaces the namespaces to search; empty for all
 */
public record ClientPodFinder(KubernetesClient client, Set<String> namespaces) {

  /**
   * Returns the running pod with this address, if there is one. The operator's own pods are
   * ignored, because they connect only when they need to. For a node's address, returns any pod
   * that uses the host network of that node.
   */
  public Probed<Optional<ClientPod>> findByAddress(String address) {
    try {
      return Probed.known(
          listPods(address)
              .filter(ClientPod::ownsItsIp)
              .filter(pod -> !"quorate".equals(pod.getMetadata().getLabels().get(Labels.NAME)))
              .findFirst()
              .map(pod -> ClientPod.of(pod, usersBySecretName(pod.getMetadata().getNamespace()))));
    } catch (KubernetesClientException e) {
      return Probed.unknown("cannot list pods: " + e.getMessage());
    }
  }

  /** Lists from the API server's watch cache, using the address format that Kubernetes stores. */
  private Stream<Pod> listPods(String address) {
    var options =
        new ListOptionsBuilder()
            .withResourceVersion("0")
            .withFieldSelector("status.podIP=" + canonicalAddress(address))
            .build();
    return namespaces.isEmpty()
        ? client.pods().inAnyNamespace().list(options).getItems().stream()
        : namespaces.stream()
            .flatMap(name -> client.pods().inNamespace(name).list(options).getItems().stream());
  }

  private static String canonicalAddress(String address) {
    return NetUtil.toAddressString(InetAddress.ofLiteral(address));
  }

  /** Returns no users if their CRD is not installed or the operator may not list them. */
  private Map<String, String> usersBySecretName(String namespace) {
    try {
      return client.resources(ZookeeperUser.class).inNamespace(namespace).list().getItems().stream()
          .filter(user -> user.getStatus() != null && user.getStatus().secretName() != null)
          .collect(
              Collectors.toMap(
                  user -> user.getStatus().secretName(),
                  user -> user.getMetadata().getName(),
                  (first, _) -> first));
    } catch (KubernetesClientException _) {
      return Map.of();
    }
  }
}
