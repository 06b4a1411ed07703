package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MemberReports;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalSessionsTest {
  private static final Path RECORDED = Path.of("src/test/resources/zookeeper/words/3.9.5/follower");

  private static Load load(int global, int local) throws IOException {
    var mntr =
        Files.readString(RECORDED.resolve("mntr.txt"))
            .replaceAll("(global_sessions\\s+)\\S+", "$1" + global)
            .replaceAll("(local_sessions\\s+)\\S+", "$1" + local);
    var reports =
        new MemberReports(
            SrvrReport.read(
                new FourLetterResponse.Text(Files.readString(RECORDED.resolve("srvr.txt")))),
            MntrReport.read(new FourLetterResponse.Text(mntr)),
            ConfReport.read(
                new FourLetterResponse.Text(Files.readString(RECORDED.resolve("conf.txt")))));
    var serving = (Serving) ServerFactsReader.read(reports).ifKnown().orElseThrow();
    return serving.load().ifKnown().orElseThrow();
  }

  @Test
  void globalSessionsCountOnceAndLocalSessionsOnEachMember() throws IOException {
    assertThat(Load.totalSessions(List.of(load(2, 50), load(2, 40), load(1, 60)))).hasValue(152);
  }
}
