package dev.quorate.cli.cluster;

import dev.quorate.model.ResourceKeys;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Reaches a member's port through the Kubernetes API: by {@code exec}, or else by port forwarding.
 * A user needs the RBAC permission for only one of them. {@code exec} comes first because it is
 * faster, and also reaches a member whose pod has no relay on localhost (decision 21).
 */
public final class TunnelRoutes implements MemberRoutes {
  @Override
  public Route open(KubernetesClient client, String namespace, PodSummary pod, int port) {
    return open(client, namespace, pod, ResourceKeys.SERVER_CONTAINER, port);
  }

  @Override
  public Route open(
      KubernetesClient client, String namespace, PodSummary pod, String container, int port) {
    var resource = client.pods().inNamespace(namespace).withName(pod.name());
    try {
      return new Tunnel(
          List.of(
              new ExecTransport(() -> startRelay(resource, pod, container, port)),
              new PortForwardTransport(resource, port)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ExecWatch startRelay(
      PodResource resource, PodSummary pod, String container, int port) {
    return resource
        .inContainer(container)
        .withReadyWaitTimeout(0) // Members that are not ready are queried too.
        .redirectingInput()
        .redirectingOutput()
        .redirectingError()
        .exec(ExecTransport.relayCommand(pod.ip().orElse("localhost"), port));
  }
}
