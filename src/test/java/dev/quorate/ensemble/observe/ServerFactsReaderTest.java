package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerFactsReaderTest {
  private static final Path RECORDED = Path.of("src/test/resources/zookeeper/words/3.9.5");

  /**
   * Both release series and both metrics providers report the values that a canary is evaluated
   * with.
   */
  @ParameterizedTest
  @CsvSource({
    "../3.8.7/follower, 0.01, 1.0",
    "../3.8.7/leader-prometheus, 2.10, 2.11",
    "follower-prometheus, 0.01, 1.0",
    "leader, 0.01, 1.0"
  })
  void totalsAreReadFromAllVersionsAndMetricsProviders(
      String state, double minFsync, double maxFsync) {
    var totals = serving(readRecorded(state)).totals().ifKnown().orElseThrow();
    assertThat(totals.elections()).hasValue(1);
    assertThat(totals.averageFsyncMillis().orElseThrow()).isBetween(minFsync, maxFsync);
    assertThat(totals.digestMismatches()).hasValue(0);
  }

  @Test
  void separateLogDirectoryIsRecognized() {
    var conf = text("follower", "conf").replace("dataLogDir=/data", "dataLogDir=/data/log");
    var facts =
        ServerFactsReader.read(
            new MemberReports(
                SrvrReport.read(recordedResponse("follower", "srvr")),
                MntrReport.read(recordedResponse("follower", "mntr")),
                ConfReport.read(new FourLetterResponse.Text(conf))));
    assertThat(serving(facts).hasSeparateLogDir()).isTrue();
    assertThat(serving(readRecorded("follower")).hasSeparateLogDir()).isFalse();
  }

  private static Probed<ServerFacts> readAdopted(
      FourLetterResponse.Cause confFailure, ParsedResponse<Boolean> adminServer) {
    return ServerFactsReader.readAdoptedMember(
        new MemberReports(
            SrvrReport.read(recordedResponse("standalone", "srvr")),
            MntrReport.read(recordedResponse("standalone", "mntr")),
            ConfReport.read(new FourLetterResponse.Failed(confFailure, "no conf"))),
        ParsedResponse.NotServing::new,
        () -> adminServer);
  }

  @Test
  void adminServerShowsTheLogDirectoryIfConfIsForbidden() {
    assertThat(
            List.<ParsedResponse<Boolean>>of(
                new ParsedResponse.Report<>(true),
                new ParsedResponse.Report<>(false),
                new ParsedResponse.Unreadable<>("disabled")))
        .map(response -> serving(readAdopted(FourLetterResponse.Cause.NOT_ALLOWED, response)))
        .map(ServerFacts.Serving::logDirectory)
        .containsExactly(LogDirectory.SEPARATE, LogDirectory.DATA_DIR, LogDirectory.NOT_REPORTED);
  }

  /** One slow response must not release an adoption that a separate dataLogDir holds. */
  @Test
  void adoptedMemberIsUnknownIfTheQueryForItsLogDirectoryTimesOut() {
    var timeout = FourLetterResponse.Cause.READ_TIMEOUT;
    var slow =
        new ParsedResponse.Unanswered<Boolean>(new FourLetterResponse.Failed(timeout, "slow"));
    assertThat(readAdopted(timeout, slow)).isEqualTo(Probed.unknown("no conf"));
    assertThat(readAdopted(FourLetterResponse.Cause.NOT_ALLOWED, slow))
        .isEqualTo(Probed.unknown("slow"));
  }

  @Test
  void totalsAreUnknownIfMntrTimesOut() {
    var timeout = new FourLetterResponse.Failed(FourLetterResponse.Cause.READ_TIMEOUT, "no answer");
    var facts =
        ServerFactsReader.read(
            new MemberReports(
                SrvrReport.read(recordedResponse("follower", "srvr")),
                MntrReport.read(timeout),
                ConfReport.read(recordedResponse("follower", "conf"))));
    assertThat(serving(facts).totals()).isInstanceOf(Probed.Unknown.class);
  }

  private static Probed<ServerFacts> readRecorded(String state) {
    return ServerFactsReader.read(
        new MemberReports(
            SrvrReport.read(recordedResponse(state, "srvr")),
            MntrReport.read(recordedResponse(state, "mntr")),
            ConfReport.read(recordedResponse(state, "conf"))));
  }

  private static Serving serving(Probed<ServerFacts> facts) {
    return (Serving) facts.ifKnown().orElseThrow();
  }

  private static FourLetterResponse recordedResponse(String state, String command) {
    return new FourLetterResponse.Text(text(state, command));
  }

  private static String text(String state, String command) {
    try {
      return Files.readString(RECORDED.resolve(state).resolve(command + ".txt"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Probed<Boolean> readExternal(FourLetterResponse response) {
    return ServerFactsReader.readFollowing(
        new ServerLine.ClientPort("zk.elsewhere", 2182), SrvrReport.read(response));
  }

  @Test
  void externalServerFollowsOnlyIfItReportsFollowerMode() {
    assertThat(readExternal(new FourLetterResponse.Text(text("follower", "srvr"))))
        .isEqualTo(Probed.known(true));
    assertThat(readExternal(new FourLetterResponse.Text(text("leader", "srvr"))))
        .isEqualTo(Probed.known(false));
    assertThat(
            readExternal(
                new FourLetterResponse.Text(
                    "This ZooKeeper instance is not currently serving requests\n")))
        .isEqualTo(Probed.known(false));
  }

  /**
   * The address may point to anything that the operator can reach, and many users can read the
   * status.
   */
  @Test
  void responseOfAnExternalAddressIsNeverQuoted() {
    assertThat(readExternal(new FourLetterResponse.Text("token: s3cret")))
        .isEqualTo(
            Probed.unknown(
                "srvr to zk.elsewhere:2182: the response is not from a ZooKeeper server"));
    assertThat(
            readExternal(
                new FourLetterResponse.Failed(
                    FourLetterResponse.Cause.NOT_ALLOWED, "says: s3cret")))
        .isEqualTo(
            Probed.unknown(
                "srvr to zk.elsewhere:2182: the command is not in 4lw.commands.whitelist"));
  }
}
