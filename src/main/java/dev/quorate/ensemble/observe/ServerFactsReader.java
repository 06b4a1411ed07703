package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.ServerFacts.Sync;
import dev.quorate.ensemble.state.ServerFacts.Timings;
import dev.quorate.ensemble.state.ServerFacts.Totals;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrGauge;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import java.util.function.Supplier;

/**
 * Converts a server's responses to four-letter word commands to {@link ServerFacts}. If a response
 * is missing or cannot be parsed, the facts that depend on it are unknown.
 */
public final class ServerFactsReader {
  /** The reason why a report is unknown if the server has answered that it does not serve. */
  public static final String NOT_SERVING = "the server is running, but is not part of a quorum";

  private ServerFactsReader() {}

  /** Reads a server that allows {@code srvr}, {@code mntr} and {@code conf}. */
  public static Probed<ServerFacts> read(MemberReports reports) {
    if (reports.srvr().failedWith(Cause.RESET) || reports.srvr().failedWith(Cause.NO_ANSWER)) {
      return ServerFacts.CLOSES_CONNECTIONS;
    }
    return reports.srvr() instanceof ParsedResponse.NotServing
        ? Probed.known(new ServerFacts.NotServing())
        : toProbed("srvr: ", reports.srvr()).map(srvr -> serving(srvr, reports));
  }

  private static ServerFacts.Serving serving(SrvrReport srvr, MemberReports reports) {
    Probed<MntrReport> mntr = toProbed("mntr: ", reports.mntr());
    Probed<ConfReport> conf = toProbed("conf: ", reports.conf());
    return new ServerFacts.Serving(
        srvr.mode(),
        srvr.zxid(),
        srvr.version(),
        mntr.flatMap(ServerFactsReader::sync),
        conf.flatMap(ServerFactsReader::config),
        mntr.map(m -> load(srvr, m)),
        mntr.map(ServerFactsReader::totals),
        mntr.ifKnown().map(m -> timings(m, conf)).orElse(Timings.NONE),
        conf.ifKnown()
            .map(c -> LogDirectory.of(!c.dataLogDir().equals(c.dataDir())))
            .orElse(LogDirectory.NOT_REPORTED),
        mntr.map(m -> m.value("access_rules_active").orElse(0) == 1));
  }

  /**
   * Whether an external server reports that it follows. The operator did not choose the address, so
   * the content of the response is never included in a message.
   */
  static Probed<Boolean> readFollowing(
      ServerLine.ClientPort port, ParsedResponse<SrvrReport> parsedResponse) {
    String prefix = "srvr to %s: ".formatted(port.address());
    return switch (parsedResponse) {
      case ParsedResponse.Report<SrvrReport>(SrvrReport srvr) ->
          Probed.known(srvr.mode() == ServerMode.FOLLOWER);
      case ParsedResponse.NotServing<SrvrReport> _ -> Probed.known(false);
      case ParsedResponse.Unreadable<SrvrReport> _ ->
          Probed.unknown(prefix + "the response is not from a ZooKeeper server");
      case ParsedResponse.Unanswered<SrvrReport>(var failure) ->
          Probed.unknown(
              failure.cause() == Cause.NOT_ALLOWED
                  ? prefix + "the command is not in 4lw.commands.whitelist"
                  : failure.message());
    };
  }

  /**
   * Reads an adopted member that still runs with its original configuration, which may not
   * whitelist {@code mntr} and {@code conf}.
   *
   * @param configZnode reads the dynamic configuration through a client session; only needed for
   *     the leader
   * @param separateLogDir asks the AdminServer whether the server has a separate dataLogDir
   */
  static Probed<ServerFacts> readAdoptedMember(
      MemberReports reports,
      Supplier<ParsedResponse<QuorumConfig>> configZnode,
      Supplier<ParsedResponse<Boolean>> separateLogDir) {
    var facts = read(reports);
    if (!(facts instanceof Probed.Known<ServerFacts>(ServerFacts.Serving serving))) {
      return facts;
    }
    boolean lacksMntr = reports.mntr().failedWith(Cause.NOT_ALLOWED);
    var sync = lacksMntr ? Probed.known(Sync.ASSUMED_FROM_SERVING) : serving.sync();
    boolean lacksConf = reports.conf().failedWith(Cause.NOT_ALLOWED);
    var config =
        lacksConf && serving.mode() == ServerMode.LEADER
            ? toProbed("conf is not in 4lw.commands.whitelist: ", configZnode.get())
            : serving.config();
    var adopted = serving.withQuorumState(serving.mode(), sync, config);
    ParsedResponse<?> logDir = lacksConf ? separateLogDir.get() : reports.conf();
    return switch (logDir) {
      case ParsedResponse.Unanswered<?>(var failure) -> Probed.unknown(failure.message());
      case ParsedResponse.Report<?>(Boolean isSeparate) ->
          Probed.known(adopted.withLogDirectory(LogDirectory.of(isSeparate)));
      default -> Probed.known(adopted);
    };
  }

  /**
   * Reads a server of the source ensemble. Once that server is gone, its host name may resolve to a
   * managed member or to any other host, so an unexpected response is never included in a message.
   */
  static Probed<ServerFacts> readSourceServer(
      MemberId id, ServerLine.ClientPort port, MemberReports reports) {
    if (reports.conf() instanceof ParsedResponse.Report<ConfReport>(ConfReport conf)
        && conf.serverId() != id.value()) {
      return Probed.unknown(
          "a different server, server.%d, responds at %s"
              .formatted(conf.serverId(), port.address()));
    }
    return readFollowing(port, reports.srvr()).flatMap(_ -> read(reports));
  }

  private static Probed<Sync> sync(MntrReport report) {
    if (report.peerState().isEmpty()) {
      return Probed.unknown("the mntr response has no peer state");
    }
    return Probed.known(
        new Sync(
            report.peerState().get(),
            report.count(MntrGauge.SYNCED_FOLLOWERS),
            report.count(MntrGauge.SYNCED_NON_VOTING_FOLLOWERS),
            report.count(MntrGauge.SYNCED_OBSERVERS)));
  }

  private static Probed<QuorumConfig> config(ConfReport conf) {
    return conf.membership()
        .map(Probed::known)
        .orElseGet(() -> Probed.unknown("the conf response has no membership"));
  }

  private static Load load(SrvrReport srvr, MntrReport mntr) {
    return new Load(
        srvr.latency().average(),
        srvr.latency().max(),
        srvr.clientConnections(),
        mntr.count(MntrGauge.GLOBAL_SESSIONS),
        srvr.outstanding(),
        mntr.count(MntrGauge.ZNODE_COUNT).orElse(srvr.nodeCount()),
        srvr.received(),
        srvr.sent(),
        mntr.count(MntrGauge.APPROXIMATE_DATA_SIZE),
        mntr.count(MntrGauge.LOCAL_SESSIONS).orElse(0));
  }

  private static Timings timings(MntrReport mntr, Probed<ConfReport> conf) {
    var initLimit =
        conf.ifKnown().stream()
            .flatMapToDouble(report ->
                ConfReport.number(report.settings(), "initLimit").stream()
                    .map(ticks -> ticks * report.tickTime()))
            .findFirst();
    return new Timings(mntr.average("snapshottime"), mntr.average("dbinittime"), initLimit);
  }

  private static Totals totals(MntrReport mntr) {
    return new Totals(
        mntr.count(MntrGauge.LOOKING_COUNT),
        mntr.average("fsynctime"),
        mntr.count(MntrGauge.DIGEST_MISMATCHES_COUNT));
  }

  /** Returns the report in a response, or the reason why there is none. */
  public static <T> Probed<T> toProbed(ParsedResponse<T> response) {
    return toProbed("", response);
  }

  /**
   * @param prefix names the command; the message of a missing response already does
   */
  private static <T> Probed<T> toProbed(String prefix, ParsedResponse<T> response) {
    return switch (response) {
      case ParsedResponse.Report<T>(T report) -> Probed.known(report);
      case ParsedResponse.NotServing<T> _ -> Probed.unknown(prefix + NOT_SERVING);
      case ParsedResponse.Unreadable<T>(String reason) -> Probed.unknown(prefix + reason);
      case ParsedResponse.Unanswered<T>(var failure) -> Probed.unknown(failure.message());
    };
  }
}
