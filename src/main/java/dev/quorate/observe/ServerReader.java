package dev.quorate.observe;

import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts;
import dev.quorate.facts.ServerFacts.Load;
import dev.quorate.facts.ServerFacts.Mode;
import dev.quorate.facts.ServerFacts.Sync;
import dev.quorate.facts.ServerFacts.Totals;
import dev.quorate.model.MemberId;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.ServerLine;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.ConfReport;
import dev.quorate.zookeeper.Gauge;
import dev.quorate.zookeeper.MemberReports;
import dev.quorate.zookeeper.MntrReport;
import dev.quorate.zookeeper.Reading;
import dev.quorate.zookeeper.SrvrReport;
import java.util.function.Supplier;

/**
 * From what one member said to facts; each word that was not understood makes its facts unknown.
 */
final class ServerReader {
  private ServerReader() {}

  static Probed<ServerFacts> read(MemberReports reports) {
    return switch (reports.srvr()) {
      case Reading.Report<SrvrReport>(SrvrReport srvr) -> Probed.known(serving(srvr, reports));
      case Reading.NotServing<SrvrReport> _ -> Probed.known(new ServerFacts.NotServing());
      case Reading.Unreadable<SrvrReport>(String why) -> Probed.unknown("srvr: " + why);
      case Reading.Unanswered<SrvrReport>(var failure) -> Probed.unknown(failure.message());
    };
  }

  private static ServerFacts.Serving serving(SrvrReport srvr, MemberReports reports) {
    Probed<MntrReport> mntr = probed("mntr", reports.mntr());
    return new ServerFacts.Serving(
        mode(srvr.mode()),
        srvr.zxid(),
        srvr.version(),
        sync(mntr),
        config(probed("conf", reports.conf())),
        mntr.map(m -> load(srvr, m)),
        mntr.map(ServerReader::totals));
  }

  /**
   * Whether a foreign server says that it follows. Somebody else wrote its address, so nothing is
   * repeated of what answers there.
   */
  static Probed<Boolean> follows(ServerLine.ClientPort port, Reading<SrvrReport> reading) {
    String asked = "srvr to %s: ".formatted(port.address());
    return switch (reading) {
      case Reading.Report<SrvrReport>(SrvrReport srvr) ->
          Probed.known(srvr.mode() == SrvrReport.Mode.FOLLOWER);
      case Reading.NotServing<SrvrReport> _ -> Probed.known(false);
      case Reading.Unreadable<SrvrReport> _ ->
          Probed.unknown(asked + "the answer is not that of a ZooKeeper server");
      case Reading.Unanswered<SrvrReport>(var failure) ->
          Probed.unknown(
              failure.cause() == Answer.Cause.NOT_ALLOWED
                  ? asked + "the word is not allowed there"
                  : failure.message());
    };
  }

  /**
   * Of a member that is still started as before its adoption: words that it does not allow are done
   * without.
   *
   * @param node reads its configuration as a client; only that of a leader matters
   */
  static Probed<ServerFacts> ofFormer(MemberReports reports, Supplier<Reading<QuorumConfig>> node) {
    return read(reports)
        .map(facts ->
            facts instanceof ServerFacts.Serving said
                ? new ServerFacts.Serving(
                    said.mode(),
                    said.zxid(),
                    said.version(),
                    isForbidden(reports.mntr()) ? Probed.known(Sync.BY_ITS_WORD) : said.sync(),
                    isForbidden(reports.conf()) && said.mode() == Mode.LEADER
                        ? probed("conf is not allowed", node.get())
                        : said.config(),
                    said.load(),
                    said.totals())
                : facts);
  }

  private static boolean isForbidden(Reading<?> reading) {
    return reading instanceof Reading.Unanswered<?>(Answer.Failed failed)
        && failed.cause() == Answer.Cause.NOT_ALLOWED;
  }

  /**
   * Of a server of a source. Its name may lead to a member of ours once it is gone, or anywhere, so
   * nothing is repeated of what else answers there.
   */
  static Probed<ServerFacts> ofSource(
      MemberId id, ServerLine.ClientPort port, MemberReports reports) {
    if (reports.conf() instanceof Reading.Report<ConfReport>(ConfReport conf)
        && conf.serverId() != id.value()) {
      return Probed.unknown("server.%d answers at %s".formatted(conf.serverId(), port.address()));
    }
    if (follows(port, reports.srvr()) instanceof Probed.Unknown<Boolean>(String why)) {
      return Probed.unknown(why);
    }
    return read(reports);
  }

  private static Mode mode(SrvrReport.Mode mode) {
    return switch (mode) {
      case LEADER -> Mode.LEADER;
      case FOLLOWER -> Mode.FOLLOWER;
      case OBSERVER -> Mode.OBSERVER;
      case STANDALONE -> Mode.STANDALONE;
      case READ_ONLY -> Mode.READ_ONLY;
    };
  }

  private static Probed<Sync> sync(Probed<MntrReport> mntr) {
    return switch (mntr) {
      case Probed.Unknown<MntrReport>(String why) -> Probed.unknown(why);
      case Probed.Known<MntrReport>(MntrReport report) ->
          report
              .peerState()
              .map(state ->
                  Probed.known(
                      new Sync(
                          state,
                          report.count(Gauge.SYNCED_FOLLOWERS),
                          report.count(Gauge.SYNCED_NON_VOTING_FOLLOWERS),
                          report.count(Gauge.SYNCED_OBSERVERS))))
              .orElseGet(() -> Probed.unknown("mntr reports no peer state"));
    };
  }

  private static Probed<QuorumConfig> config(Probed<ConfReport> conf) {
    return switch (conf) {
      case Probed.Unknown<ConfReport>(String why) -> Probed.unknown(why);
      case Probed.Known<ConfReport>(ConfReport report) ->
          report
              .membership()
              .map(Probed::known)
              .orElseGet(() -> Probed.unknown("conf reports no membership"));
    };
  }

  private static Load load(SrvrReport srvr, MntrReport mntr) {
    return new Load(
        srvr.latency().average(),
        srvr.latency().max(),
        srvr.clientConnections(),
        mntr.count(Gauge.GLOBAL_SESSIONS),
        srvr.outstanding(),
        mntr.count(Gauge.ZNODE_COUNT).orElse(srvr.nodeCount()),
        srvr.received(),
        srvr.sent(),
        mntr.count(Gauge.APPROXIMATE_DATA_SIZE),
        mntr.count(Gauge.LOCAL_SESSIONS).orElse(0));
  }

  private static Totals totals(MntrReport mntr) {
    return new Totals(
        mntr.count(Gauge.LOOKING_COUNT),
        mntr.average("fsynctime"),
        mntr.count(Gauge.DIGEST_MISMATCHES_COUNT));
  }

  private static <T> Probed<T> probed(String word, Reading<T> reading) {
    return switch (reading) {
      case Reading.Report<T>(T report) -> Probed.known(report);
      case Reading.NotServing<T> _ -> Probed.unknown(word + ": the server does not serve");
      case Reading.Unreadable<T>(String why) -> Probed.unknown(word + ": " + why);
      case Reading.Unanswered<T>(var failure) -> Probed.unknown(failure.message());
    };
  }
}
