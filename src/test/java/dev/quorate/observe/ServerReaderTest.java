package dev.quorate.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts;
import dev.quorate.facts.ServerFacts.Serving;
import dev.quorate.model.ServerLine;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.ConfReport;
import dev.quorate.zookeeper.MemberReports;
import dev.quorate.zookeeper.MntrReport;
import dev.quorate.zookeeper.SrvrReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerReaderTest {
  private static final Path RECORDED = Path.of("src/test/resources/zookeeper/words/3.9.5");

  /** What a canary is judged by is reported by both lines and by both metrics providers. */
  @ParameterizedTest
  @CsvSource({
    "../3.8.7/follower, 0.01, 1.0",
    "../3.8.7/leader-prometheus, 2.10, 2.11",
    "follower-prometheus, 0.01, 1.0",
    "leader, 0.01, 1.0"
  })
  void everyServerTellsHowItHasFared(String state, double leastFsync, double mostFsync) {
    var totals = serving(whole(state)).totals().ifKnown().orElseThrow();
    assertThat(totals.elections()).hasValue(1);
    assertThat(totals.fsync().orElseThrow()).isBetween(leastFsync, mostFsync);
    assertThat(totals.digestMismatches()).hasValue(0);
  }

  @Test
  void howAServerHasFaredIsUnknownWhenItDoesNotSay() {
    var silence = new Answer.Failed(Answer.Cause.READ_TIMEOUT, "no answer");
    var facts =
        ServerReader.read(
            new MemberReports(
                SrvrReport.read(answer("follower", "srvr")),
                MntrReport.read(silence),
                ConfReport.read(answer("follower", "conf"))));
    assertThat(serving(facts).totals()).isInstanceOf(Probed.Unknown.class);
  }

  private static Probed<ServerFacts> whole(String state) {
    return ServerReader.read(
        new MemberReports(
            SrvrReport.read(answer(state, "srvr")),
            MntrReport.read(answer(state, "mntr")),
            ConfReport.read(answer(state, "conf"))));
  }

  private static Serving serving(Probed<ServerFacts> facts) {
    return (Serving) facts.ifKnown().orElseThrow();
  }

  private static Answer answer(String state, String word) {
    return new Answer.Text(text(state, word));
  }

  private static String text(String state, String word) {
    try {
      return Files.readString(RECORDED.resolve(state).resolve(word + ".txt"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Probed<Boolean> foreignSays(Answer answer) {
    return ServerReader.follows(
        new ServerLine.ClientPort("zk.elsewhere", 2182), SrvrReport.read(answer));
  }

  @Test
  void aForeignServerFollowsWhenItSaysSo() {
    assertThat(foreignSays(new Answer.Text(text("follower", "srvr"))))
        .isEqualTo(Probed.known(true));
    assertThat(foreignSays(new Answer.Text(text("leader", "srvr")))).isEqualTo(Probed.known(false));
    assertThat(
            foreignSays(
                new Answer.Text("This ZooKeeper instance is not currently serving requests\n")))
        .isEqualTo(Probed.known(false));
  }

  /** The address may lead to anything that the operator reaches, and status is read by many. */
  @Test
  void nothingIsRepeatedOfWhatAnswersAtAForeignAddress() {
    assertThat(foreignSays(new Answer.Text("token: s3cret")))
        .isEqualTo(
            Probed.unknown(
                "srvr to zk.elsewhere:2182: the answer is not that of a ZooKeeper server"));
    assertThat(foreignSays(new Answer.Failed(Answer.Cause.NOT_ALLOWED, "says: s3cret")))
        .isEqualTo(Probed.unknown("srvr to zk.elsewhere:2182: the word is not allowed there"));
  }
}
