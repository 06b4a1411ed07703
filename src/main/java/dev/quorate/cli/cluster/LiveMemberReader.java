package dev.quorate.cli.cluster;

import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrGauge;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Queries the members directly with four-letter word commands and through the AdminServer. Members
 * are queried in parallel, each over its own route.
 */
public final class LiveMemberReader {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(4);

  private final FourLetterClient fourLetterWords = new FourLetterClient(CONNECT_TIMEOUT);
  private final AdminServerClient adminServer = new AdminServerClient();
  private final MemberRoutes routes;
  private final KubernetesClient client;
  private final String namespace;
  private final Duration queryTimeout;

  public LiveMemberReader(MemberRoutes routes, ApiConnection apiConnection) {
    this.routes = routes;
    this.client = apiConnection.client();
    this.namespace = apiConnection.namespace();
    this.queryTimeout = apiConnection.timeout(QUERY_TIMEOUT);
  }

  public Map<String, Probed<LiveMember>> read(Collection<PodSummary> pods) {
    return ParallelMemberQuery.run(pods, this::read);
  }

  /** Reads the client load of each member. */
  public Map<String, Probed<MemberLoad>> readLoads(Collection<PodSummary> pods) {
    return ParallelMemberQuery.run(pods, this::readLoad);
  }

  /** Reads the client connections of each member. */
  public Map<String, Probed<List<ClientConnection>>> readClients(Collection<PodSummary> pods) {
    return ParallelMemberQuery.run(pods, this::readClientsOf);
  }

  /** Reads each member's responses to {@code srvr}, {@code mntr} and {@code conf}. */
  public Map<String, Probed<MemberReports>> readReports(Collection<PodSummary> pods) {
    return ParallelMemberQuery.run(
        pods,
        pod -> {
          try (var route = routes.open(client, namespace, pod, pod.port())) {
            return Probed.known(
                new MemberReports(
                    SrvrReport.read(send(pod, route, FourLetterCommand.SRVR)),
                    MntrReport.read(send(pod, route, FourLetterCommand.MNTR)),
                    ConfReport.read(send(pod, route, FourLetterCommand.CONF))));
          }
        });
  }

  /** Reads how many requests each member has answered since it started. */
  public Map<String, Probed<RequestCount>> readRequestCounts(Collection<PodSummary> pods) {
    return ParallelMemberQuery.run(pods, pod -> readMntr(pod).map(RequestCount::of));
  }

  /** Reads a member's server state and the members that are synced with it. */
  public Probed<MemberSyncState> readSyncState(PodSummary pod, MemberRoutes.Route route) {
    return readMntr(pod, route).map(MemberSyncState::of);
  }

  private Probed<LiveMember> read(PodSummary pod) {
    var commands = List.of(FourLetterCommand.SRVR, FourLetterCommand.CONF);
    try (var route = routes.openFor(client, namespace, pod, commands, queryTimeout)) {
      // The commands are sent one after the other, so that the connection count includes no second
      // connection from the CLI.
      return toProbed(
              SrvrReport.read(send(pod, route, FourLetterCommand.SRVR)),
              FourLetterCommand.SRVR,
              route)
          .map(srvr ->
              toLiveMember(srvr, ConfReport.read(send(pod, route, FourLetterCommand.CONF))));
    }
  }

  /** The AdminServer lists the clients even if the client port has no free connection. */
  private Probed<MemberLoad> readLoad(PodSummary pod) {
    var mntr = readMntr(pod);
    var requests = mntr.map(RequestCount::of);
    var clients = readClientsOf(pod);
    if (mntr instanceof Probed.Unknown<?>(String reason) && clients.ifKnown().isEmpty()) {
      return Probed.unknown(reason);
    }
    Function<MntrGauge, OptionalLong> count =
        gauge -> mntr.ifKnown().map(report -> report.count(gauge)).orElse(OptionalLong.empty());
    return Probed.known(
        new MemberLoad(
            excludeOwnConnection(count.apply(MntrGauge.NUM_ALIVE_CONNECTIONS)),
            count.apply(MntrGauge.GLOBAL_SESSIONS),
            count.apply(MntrGauge.WATCH_COUNT),
            count.apply(MntrGauge.EPHEMERALS_COUNT),
            count.apply(MntrGauge.ZNODE_COUNT),
            count.apply(MntrGauge.OUTSTANDING_REQUESTS),
            clients,
            requests,
            System.nanoTime()));
  }

  private Probed<MntrReport> readMntr(PodSummary pod) {
    try (var route = routes.open(client, namespace, pod, pod.port())) {
      return readMntr(pod, route);
    }
  }

  private Probed<MntrReport> readMntr(PodSummary pod, MemberRoutes.Route route) {
    return toProbed(
        MntrReport.read(send(pod, route, FourLetterCommand.MNTR)), FourLetterCommand.MNTR, route);
  }

  private static OptionalLong excludeOwnConnection(OptionalLong connections) {
    return connections.isPresent()
        ? OptionalLong.of(Math.max(0, connections.getAsLong() - 1))
        : connections;
  }

  /** Converts a reading to its content, or to the reason why there is none. */
  private static <R> Probed<R> toProbed(
      ParsedResponse<R> parsedResponse,
      FourLetterCommand fourLetterCommand,
      MemberRoutes.Route route) {
    return parsedResponse instanceof ParsedResponse.Unanswered<R>(var failed)
        ? Probed.unknown(describeFailure(route, fourLetterCommand, failed))
        : ServerFactsReader.toProbed(parsedResponse);
  }

  /** A failure of the route explains more than the missing response. */
  private static <T> Probed<T> toProbed(ParsedResponse<T> response, MemberRoutes.Route route) {
    return !(response instanceof ParsedResponse.Report) && route.failure().isPresent()
        ? Probed.unknown(route.failure().get())
        : ServerFactsReader.toProbed(response);
  }

  private Probed<List<ClientConnection>> readClientsOf(PodSummary pod) {
    try (var route = routes.open(client, namespace, pod, AdminServerClient.PORT)) {
      var response = adminServer.connections(route.host(), route.port(), queryTimeout);
      return toProbed(response, route);
    }
  }

  /** Reads the JSON response to a command of a member's AdminServer. */
  public Probed<String> query(PodSummary pod, String command) {
    try (var route = routes.open(client, namespace, pod, AdminServerClient.PORT)) {
      return toProbed(adminServer.query(route.host(), route.port(), command, queryTimeout), route);
    }
  }

  /** Returns the raw output of every four-letter word command, for the support bundle. */
  public Map<FourLetterCommand, String> readRawOutputs(PodSummary pod) {
    Map<FourLetterCommand, String> outputs = new LinkedHashMap<>();
    try (var route = routes.open(client, namespace, pod, pod.port())) {
      for (var fourLetterCommand : FourLetterCommand.values()) {
        outputs.put(
            fourLetterCommand,
            switch (send(pod, route, fourLetterCommand)) {
              case FourLetterResponse.Text(String text) -> text;
              case FourLetterResponse.Failed failed ->
                  describeFailure(route, fourLetterCommand, failed) + "\n";
            });
      }
    }
    return outputs;
  }

  private FourLetterResponse send(
      PodSummary pod, MemberRoutes.Route route, FourLetterCommand fourLetterCommand) {
    return (pod.needsTls() ? fourLetterWords.overTls() : fourLetterWords)
        .send(route.host(), route.port(), fourLetterCommand, queryTimeout);
  }

  /**
   * Does not use the failure's own message, which names the local end of the tunnel and would not
   * help the user.
   */
  private static String describeFailure(
      MemberRoutes.Route route, FourLetterCommand command, FourLetterResponse.Failed failed) {
    var cause = failed.cause().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return route.failure().orElse("no response to %s: %s".formatted(command.text(), cause));
  }

  private static LiveMember toLiveMember(SrvrReport srvr, ParsedResponse<ConfReport> conf) {
    Map<String, String> settings =
        conf instanceof ParsedResponse.Report<ConfReport>(ConfReport report)
            ? report.settings()
            : Map.of();
    return new LiveMember(
        srvr.mode(),
        srvr.zxid(),
        srvr.latency(),
        srvr.clientConnections(),
        srvr.outstanding(),
        ConfReport.number(settings, ConfReport.DATA_SIZE),
        ConfReport.number(settings, ConfReport.LOG_SIZE));
  }
}
