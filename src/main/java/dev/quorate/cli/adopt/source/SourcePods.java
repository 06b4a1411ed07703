package dev.quorate.cli.adopt.source;

import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ServerMode;
import dev.quorate.zookeeper.FourLetterClient;
import dev.quorate.zookeeper.MemberProbe;
import dev.quorate.zookeeper.SrvrReport;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.BiFunction;

/** Queries ZooKeeper servers from the user's machine. It works for source pods and for members. */
public record SourcePods(KubernetesClient client, MemberRoutes routes) {

  /**
   * Returns the mode of a serving server; unknown, with the reason, for any other. A follower
   * serves only after it has synced with the leader.
   *
   * @param pod null if the pod does not exist
   */
  public Probed<ServerMode> mode(Pod pod, int port) {
    var probe = new MemberProbe(new FourLetterClient(SourceServer.TIMEOUT));
    return query(
            pod,
            port,
            (host, localPort) ->
                ServerFactsReader.toProbed(probe.srvr(host, localPort, SourceServer.TIMEOUT)))
        .map(SrvrReport::mode);
  }

  <T> Probed<T> query(Pod pod, int port, BiFunction<String, Integer, Probed<T>> query) {
    if (pod == null) {
      return Probed.unknown("its pod does not exist");
    }
    if (pod.isMarkedForDeletion()) {
      return Probed.unknown("its pod is terminating");
    }
    var summary = PodSummaries.of(pod);
    if (pod.getStatus() == null || !"Running".equals(pod.getStatus().getPhase())) {
      return Probed.unknown("its pod is " + summary.describe());
    }
    String container = StatefulSetSettings.serverContainer(pod.getSpec().getContainers()).getName();
    try (var route =
        routes.open(client, pod.getMetadata().getNamespace(), summary, container, port)) {
      var result = query.apply(route.host(), route.port());
      // The local address of the route means nothing to the user, and differs for each query.
      return result instanceof Probed.Unknown<T>(String reason)
          ? Probed.unknown(
              route
                  .failure()
                  .orElse(reason.replace(route.host() + ":" + route.port(), summary.name())))
          : result;
    }
  }
}
