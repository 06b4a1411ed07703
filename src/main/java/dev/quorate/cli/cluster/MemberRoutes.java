package dev.quorate.cli.cluster;

import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Opens routes from the user's machine to the ports of members. A route is a local address that
 * forwards to one port of one member.
 */
public interface MemberRoutes {

  /** Opens a route. A failure to reach the member shows only when the route is used. */
  Route open(KubernetesClient client, String namespace, PodSummary pod, int port);

  /** Opens a route to a server whose container has a different name than a member's. */
  default Route open(
      KubernetesClient client, String namespace, PodSummary pod, String container, int port) {
    return open(client, namespace, pod, port);
  }

  /** Opens a route to the client port that needs to carry only these commands, in this order. */
  default Route openFor(
      KubernetesClient client,
      String namespace,
      PodSummary pod,
      List<FourLetterCommand> commands,
      Duration timeout) {
    return open(client, namespace, pod, pod.port());
  }

  /** A local address that leads to one port of one member. */
  interface Route extends AutoCloseable {
    String host();

    int port();

    /** Returns why the route does not work, once a connection has failed. */
    Optional<String> failure();

    @Override
    void close();
  }
}
