package dev.quorate.cli.adopt.source;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.function.BiFunction;

/** Queries ZooKeeper servers from the user's machine. It works for source pods and for members. */
public record SourcePods(KubernetesClient client, MemberRoutes routes, Duration timeout) {
  public SourcePods(ApiConnection api, MemberRoutes routes) {
    this(api.client(), routes, api.timeout(SourceServer.TIMEOUT));
  }

  /**
   * Returns the mode of a server that serves in a quorum or alone; unknown, with the reason, for
   * any other. A follower serves only after it has synced with the leader.
   *
   * @param pod null if the pod does not exist
   */
  public Probed<ServerMode> mode(Pod pod, int port) {
    var mode =
        query(pod, port, (host, localPort) -> ServerFactsReader.toProbed(srvr(host, localPort)))
            .map(SrvrReport::mode);
    return mode.equals(Probed.known(ServerMode.READ_ONLY))
        ? Probed.unknown("it is read-only")
        : mode;
  }

  /** Returns whether a server is a leader or standalone; unknown unless it responds. */
  public Probed<Boolean> leads(Pod pod, int port) {
    return query(
        pod,
        port,
        (host, localPort) -> {
          var response = srvr(host, localPort);
          return response instanceof ParsedResponse.NotServing<?>
              ? Probed.known(false)
              : ServerFactsReader.toProbed(response)
                  .map(SrvrReport::mode)
                  .map(mode -> mode == ServerMode.LEADER || mode == ServerMode.STANDALONE);
        });
  }

  /**
   * Returns whether the running server has the settings of a {@link SourcePreparation}. It reads
   * zoo.cfg, because no command shows {@code reconfigEnabled} until the leader has it too.
   */
  public Probed<Boolean> hasPreparedSettings(Pod pod) {
    return ServerProcess.read(
            new MemberScript.Target(
                client,
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                StatefulSetSettings.serverContainer(pod.getSpec().getContainers()).getName()))
        .map(SourcePreparation::isPrepared);
  }

  private ParsedResponse<SrvrReport> srvr(String host, int port) {
    return new MemberProbe(new FourLetterClient(timeout)).srvr(host, port, timeout);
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
