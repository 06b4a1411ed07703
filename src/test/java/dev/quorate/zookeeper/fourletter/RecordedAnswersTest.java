package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the parsers on all recorded responses of real servers. The expected results have one line
 * for each member state.
 */
class RecordedAnswersTest {

  static List<String> versions() {
    return RecordedAnswers.versions();
  }

  @Test
  void everyTestedMinorVersionHasRecordings() {
    assertThat(ZooKeeperDistribution.versions())
        .map(version -> version.substring(0, version.lastIndexOf('.') + 1))
        .allSatisfy(minor -> assertThat(versions()).anyMatch(v -> v.startsWith(minor)));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void parsersReadEveryRecordedMemberState(String version) {
    assertThat(RecordedAnswers.states(version).stream().map(s -> describe(version, s)))
        .containsExactly(
            "first-start-alone: srvr -, mntr -, conf -, ruok imok, isro null, hash -",
            serving("follower", "FOLLOWER", "follower/following - broadcast"),
            serving("follower-prometheus", "FOLLOWER", "follower/following - broadcast"),
            "lagging-voter-waiting: srvr -, mntr -, conf -, ruok imok, isro null, hash -",
            serving("leader", "LEADER", "leader/leading - broadcast"),
            serving("leader-prometheus", "LEADER", "leader/leading - broadcast"),
            "loading: srvr READ_TIMEOUT, mntr READ_TIMEOUT, conf READ_TIMEOUT, ruok READ_TIMEOUT,"
                + " isro READ_TIMEOUT, hash READ_TIMEOUT",
            serving("observer", "OBSERVER", "observer/observing - broadcast"),
            "observer-out-of-quorum: srvr -, mntr -, conf -, ruok imok, isro null, hash -",
            serving("observer-prometheus", "OBSERVER", "observer/observing - broadcast"),
            "out-of-quorum: srvr -, mntr -, conf -, ruok imok, isro null, hash -",
            "read-only: srvr READ_ONLY, mntr read-only/-, conf no membership, ruok imok,"
                + " isro ro, hash NO_ANSWER",
            "short-allow-list: srvr LEADER, mntr NOT_ALLOWED, conf NOT_ALLOWED, ruok NOT_ALLOWED,"
                + " isro NOT_ALLOWED, hash NOT_ALLOWED",
            "standalone: srvr STANDALONE, mntr standalone/-, conf no membership, ruok imok,"
                + " isro rw, hash NO_ANSWER",
            "wiped-voter-waiting: srvr -, mntr -, conf -, ruok imok, isro null, hash -");
  }

  private static String serving(String state, String mode, String mntr) {
    return "%s: srvr %s, mntr %s, conf voters [1, 2, 3] observers [101] version 100000000,"
            .formatted(state, mode, mntr)
        + " ruok imok, isro rw, hash [100000080, 100000100]";
  }

  private static String describe(String version, String state) {
    List<String> words = new ArrayList<>();
    for (var fourLetterCommand :
        List.of(
            FourLetterCommand.SRVR,
            FourLetterCommand.MNTR,
            FourLetterCommand.CONF,
            FourLetterCommand.RUOK,
            FourLetterCommand.ISRO,
            FourLetterCommand.HASH)) {
      var fourLetterResponse = RecordedAnswers.read(version, state, fourLetterCommand);
      words.add(
          fourLetterCommand.text()
              + " "
              + describe(Parsers.read(fourLetterCommand, fourLetterResponse), version));
    }
    return state + ": " + String.join(", ", words);
  }

  private static String describe(ParsedResponse<?> parsedResponse, String version) {
    return switch (parsedResponse) {
      case ParsedResponse.NotServing<?> _ -> "-";
      case ParsedResponse.Unanswered<?>(var failure) -> failure.cause().toString();
      case ParsedResponse.Unreadable<?>(var reason) -> "unreadable: " + reason;
      case ParsedResponse.Report<?>(var report) -> describe(report, version);
    };
  }

  private static String describe(Object report, String version) {
    return switch (report) {
      case SrvrReport srvr -> srvr.mode() + versionMismatch(srvr.version(), version);
      case MntrReport mntr ->
          mntr.serverState()
              + "/"
              + mntr.peerState().orElse("-")
              + versionMismatch(mntr.version(), version);
      case ConfReport conf ->
          conf.membership()
              .map(m ->
                  "voters %s observers %s version %s"
                      .formatted(m.voters(), m.observers(), m.versionHex()))
              .orElse("no membership");
      case HashReport hash -> hash.digests().keySet().stream().map(Long::toHexString).toList() + "";
      default -> report.toString();
    };
  }

  private static String versionMismatch(String reported, String recorded) {
    return reported.equals(recorded) ? "" : " of version " + reported;
  }
}
