package dev.quorate.clients;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.facts.ClientPod;
import dev.quorate.facts.Probed;
import dev.quorate.model.Labels;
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
 * Finds the pod at the address of a client, with one request to the API server.
 *
 * @param namespaces in which it is looked for; empty for all
 */
public record ClientPods(KubernetesClient client, Set<String> namespaces) {

  /**
   * Known to be none also for the operator's own pods, which come and go as they need. For the
   * address of a node, it is any pod that uses the host network there.
   */
  public Probed<Optional<ClientPod>> at(String address) {
    try {
      return Probed.known(
          pods(address)
              .filter(ClientPod::isAtItsAddress)
              .filter(pod -> !"quorate".equals(pod.getMetadata().getLabels().get(Labels.NAME)))
              .findFirst()
              .map(pod -> ClientPod.of(pod, users(pod.getMetadata().getNamespace()))));
    } catch (KubernetesClientException e) {
      return Probed.unknown("pods cannot be listed: " + e.getMessage());
    }
  }

  /** From the API server's cache, and by the address as Kubernetes writes it. */
  private Stream<Pod> pods(String address) {
    var options =
        new ListOptionsBuilder()
            .withResourceVersion("0")
            .withFieldSelector("status.podIP=" + shortest(address))
            .build();
    return namespaces.isEmpty()
        ? client.pods().inAnyNamespace().list(options).getItems().stream()
        : namespaces.stream()
            .flatMap(name -> client.pods().inNamespace(name).list(options).getItems().stream());
  }

  private static String shortest(String address) {
    return NetUtil.toAddressString(InetAddress.ofLiteral(address));
  }

  /** None where their definition is not installed, or they may not be read. */
  private Map<String, String> users(String namespace) {
    try {
      return client.resources(ZookeeperUser.class).inNamespace(namespace).list().getItems().stream()
          .filter(user -> user.getStatus() != null && user.getStatus().secretName() != null)
          .collect(
              Collectors.toMap(
                  user -> user.getStatus().secretName(),
                  user -> user.getMetadata().getName(),
                  (one, _) -> one));
    } catch (KubernetesClientException _) {
      return Map.of();
    }
  }
}
