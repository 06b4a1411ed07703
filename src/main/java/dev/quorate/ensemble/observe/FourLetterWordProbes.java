package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import dev.quorate.zookeeper.fourletter.HashReport;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.session.ConfigZnodeReader;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Probes ZooKeeper servers in parallel with four-letter word commands. Members are addressed by pod
 * IP, because a DNS name may still resolve to the previous pod.
 */
public record FourLetterWordProbes(MemberProbe probe, ExecutorService executor, Duration timeout)
    implements ServerProbes {

  @Override
  public Map<MemberId, Probed<ServerFacts>> probe(SortedMap<MemberId, PodFacts> pods) {
    return queryInParallel(pods, (pod, ip) -> probeFully(pod, ip).facts(), Probed::unknown);
  }

  @Override
  public Map<MemberId, MemberProbeResult> probeWithReports(SortedMap<MemberId, PodFacts> pods) {
    return queryInParallel(
        pods,
        this::probeFully,
        reason -> new MemberProbeResult(Probed.unknown(reason), Optional.empty()));
  }

  @Override
  public Map<MemberId, HashReport> fetchDigests(SortedMap<MemberId, PodFacts> pods) {
    Map<MemberId, HashReport> digests = new TreeMap<>();
    queryInParallel(
            pods,
            (pod, ip) ->
                queryClientPort(
                    pod, (client, port) -> client.digests(ip, port, timeout), digest -> digest),
            ParsedResponse.Unreadable<HashReport>::new)
        .forEach((id, reading) -> {
          if (reading instanceof ParsedResponse.Report<HashReport>(HashReport report)) {
            digests.put(id, report);
          }
        });
    return digests;
  }

  /** Uses only {@code srvr}, which ZooKeeper's default four-letter word whitelist allows. */
  @Override
  public Map<MemberId, Probed<Boolean>> probeExternalVoters(List<ServerLine> externalServers) {
    return queryServers(externalServers, this::probeFollowing);
  }

  @Override
  public Map<MemberId, Probed<ServerFacts>> probeSourceServers(List<ServerLine> servers) {
    return queryServers(servers, this::probeSourceServer);
  }

  private Probed<ServerFacts> probeSourceServer(ServerLine server) {
    var defaultPort = new ServerLine.ClientPort(server.host(), ServerLine.CLIENT_PORT);
    var port = server.plaintextEndpoint().orElse(defaultPort);
    return ServerFactsReader.readSourceServer(
        server.id(), port, probe.probe(port.host(), port.number(), timeout));
  }

  private Probed<Boolean> probeFollowing(ServerLine server) {
    if (server.plaintextEndpoint().isEmpty()) {
      return Probed.unknown("its entry in the dynamic configuration has no plaintext client port");
    }
    var port = server.plaintextEndpoint().get();
    return ServerFactsReader.readFollowing(port, probe.srvr(port.host(), port.number(), timeout));
  }

  private <T> Map<MemberId, Probed<T>> queryServers(
      List<ServerLine> servers, Function<ServerLine, Probed<T>> query) {
    Map<MemberId, Future<Probed<T>>> futures = new LinkedHashMap<>();
    servers.forEach(server -> futures.put(server.id(), executor.submit(() -> query.apply(server))));
    Map<MemberId, Probed<T>> results = new TreeMap<>();
    futures.forEach((id, future) -> results.put(id, await(future, Probed::unknown)));
    return results;
  }

  /**
   * Tries plaintext first because it is cheaper. Whether a member that requires TLS still has a
   * plaintext port depends on the dynamic configuration on its volume, so the operator finds out
   * from a refused connection.
   */
  private <T> T queryClientPort(
      PodFacts pod,
      BiFunction<MemberProbe, Integer, T> query,
      Function<T, ? extends ParsedResponse<?>> firstReading) {
    T plain = query.apply(probe, ServerLine.CLIENT_PORT);
    if (pod.tls() != TlsStage.REQUIRED
        || !pod.clientTls().hasPort()
        || !firstReading.apply(plain).failedWith(Cause.REFUSED)) {
      return plain;
    }
    T encrypted = query.apply(probe.overTls(), ServerLine.TLS_CLIENT_PORT);
    return firstReading.apply(encrypted).failedWith(Cause.REFUSED) ? plain : encrypted;
  }

  private MemberProbeResult probeFully(PodFacts pod, String ip) {
    var reports =
        queryClientPort(
            pod, (client, port) -> client.probe(ip, port, timeout), MemberReports::srvr);
    return new MemberProbeResult(toServerFacts(pod, ip, reports), Optional.of(reports));
  }

  /** Pods of an ensemble that is being adopted may allow only {@code srvr}. */
  private Probed<ServerFacts> toServerFacts(PodFacts pod, String ip, MemberReports reports) {
    return pod.revision().isPresent()
        ? ServerFactsReader.read(reports)
        : ServerFactsReader.readAdoptedMember(
            reports,
            () -> ConfigZnodeReader.read(ip, ServerLine.CLIENT_PORT, timeout),
            () -> new AdminServerClient().hasSeparateLogDir(ip, AdminServerClient.PORT, timeout));
  }

  /**
   * @param onFailure creates the result, from a reason, for a member that could not be queried
   */
  private <T> Map<MemberId, T> queryInParallel(
      SortedMap<MemberId, PodFacts> pods,
      BiFunction<PodFacts, String, T> query,
      Function<String, T> onFailure) {
    Map<MemberId, Future<T>> futures = new LinkedHashMap<>();
    Map<MemberId, T> results = new TreeMap<>();
    pods.forEach((id, pod) -> {
      if (pod.ip().isEmpty()) {
        results.put(id, onFailure.apply("the pod has no IP address yet"));
      } else if (pod.terminating()
          && pod.process().container() instanceof ContainerState.Terminated) {
        // The pod's status keeps its address, but a connection to it would only time out.
        results.put(id, onFailure.apply("the pod is terminating, and its server has exited"));
      } else {
        futures.put(id, executor.submit(() -> query.apply(pod, pod.ip().get())));
      }
    });
    futures.forEach((id, future) -> results.put(id, await(future, onFailure)));
    return results;
  }

  private static <T> T await(Future<T> future, Function<String, T> onFailure) {
    try {
      return future.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return onFailure.apply("the operator was interrupted while it queried the member");
    } catch (ExecutionException e) {
      throw new IllegalStateException("unexpected error while probing a member", e.getCause());
    }
  }
}
