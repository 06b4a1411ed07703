package dev.quorate.cli.adopt.source;

import dev.quorate.ensemble.observe.ServerFactsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.DataSize;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrGauge;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import dev.quorate.zookeeper.session.ConfigZnodeReader;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a serving source server reports to any client.
 *
 * @param answersConfAndMntr whether it allows the {@code conf} and {@code mntr} commands
 * @param settings the zoo.cfg settings that {@code conf} reports
 * @param dataSize without {@code mntr}, only the number of znodes
 */
public record SourceServer(
    String version,
    ServerMode mode,
    Probed<SourceMembership> membership,
    boolean answersConfAndMntr,
    Map<String, String> settings,
    DataSize dataSize) {
  static final Duration TIMEOUT = Duration.ofSeconds(6);

  /** Some versions report the two directories swapped, so they are not among these keys. */
  private static final String REPORTED_SETTINGS =
      "(secureC|c)lientPort|tickTime|maxClientCnxns|(min|max)SessionTimeout|(init|sync)Limit|clientPortListenBacklog";

  /** Only a server with {@code reconfigEnabled} ever has a non-zero config version. */
  boolean isPrepared() {
    return answersConfAndMntr
        && membership.ifKnown().filter(m -> m.config().version() != 0).isPresent();
  }

  /** Queries a server; unknown, with the reason, unless it is serving. */
  static Probed<SourceServer> probe(String host, int port, Duration timeout) {
    var reports = new MemberProbe(new FourLetterClient(timeout)).probe(host, port, timeout);
    return ServerFactsReader.toProbed(reports.srvr())
        .map(srvr ->
            new SourceServer(
                srvr.version(),
                srvr.mode(),
                readMembership(reports, srvr, host, port, timeout),
                !(reports.conf() instanceof ParsedResponse.Unanswered)
                    && !(reports.mntr() instanceof ParsedResponse.Unanswered),
                reportedSettings(reports),
                new DataSize(
                    srvr.nodeCount(),
                    ServerFactsReader.toProbed(reports.mntr())
                        .ifKnown()
                        .map(m -> m.count(MntrGauge.APPROXIMATE_DATA_SIZE).orElse(0))
                        .orElse(0L),
                    0)));
  }

  private static Map<String, String> reportedSettings(MemberReports reports) {
    var settings =
        new TreeMap<>(
            ServerFactsReader.toProbed(reports.conf())
                .ifKnown()
                .map(ConfReport::settings)
                .orElse(Map.of()));
    settings.keySet().removeIf(key -> !key.matches(REPORTED_SETTINGS));
    return settings;
  }

  private static Probed<SourceMembership> readMembership(
      MemberReports reports, SrvrReport srvr, String host, int port, Duration timeout) {
    var reported =
        ServerFactsReader.toProbed(reports.conf()).ifKnown().flatMap(ConfReport::membership);
    if (reported.isPresent()) {
      return Probed.known(new SourceMembership(reported.get(), Map.of()));
    }
    if (srvr.mode() != ServerMode.LEADER) {
      return Probed.unknown("the server does not report its server list");
    }
    return switch (ServerFactsReader.toProbed(ConfigZnodeReader.readText(host, port, timeout))
        .map(SourceMembership::parse)) {
      case Probed.Unknown<Optional<SourceMembership>>(String reason) -> Probed.unknown(reason);
      case Probed.Known<Optional<SourceMembership>>(var parsed) ->
          parsed
              .map(Probed::known)
              .orElse(
                  Probed.unknown(
                      "/zookeeper/config has a line that Quorate does not support, such as a server with several addresses or an ID above 254"));
    };
  }
}
