package dev.quorate.cli.adopt.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ServerMode;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cases in which a StatefulSet's own rolling update loses the quorum. */
class RestartOrderTest {

  /**
   * Each word is a server: L leads, F follows, S is standalone, and D is down or still syncing. A
   * leading * marks an outdated pod, and a trailing ! a dominant weight.
   */
  @ParameterizedTest
  @CsvSource({
    "*L *F *F,       zk-1",
    "*L F F,         zk-0",
    "*F *L D,        zk-2 is not serving",
    "*L *F *F *F D,  zk-4 is not serving",
    "*F *L *D,       zk-2",
    "*D *D *L,       zk-1 is not serving",
    "*D F F,         0 servers report that they are the leader",
    "*L *L *F,       2 servers report that they are the leader",
    "*F *F *L!,      zk-2",
    "*S,             zk-0",
    "*D,             zk-0",
    "D,              zk-0 is not serving",
    "L F F,          done"
  })
  void aServerRestartsOnlyWhileAllOthersServeAndTheLeaderLast(String servers, String expected) {
    var words = servers.split(" ", -1);
    var order =
        new RestartOrder(
            IntStream.range(0, words.length)
                .mapToObj(n ->
                    new RestartOrder.Server(
                        "zk-" + n,
                        words[n].startsWith("*"),
                        mode(words[n]),
                        words[n].endsWith("!")))
                .toList());

    String decision =
        order.checkHealth() instanceof Progress.Waiting(String reason)
            ? reason
            : order.remaining().stream().map(RestartOrder.Server::pod).findFirst().orElse("done");

    assertThat(decision.replace(": syncing", "")).isEqualTo(expected);
  }

  private static Probed<ServerMode> mode(String word) {
    return switch (word.replaceAll("\\W", "")) {
      case "L" -> Probed.known(ServerMode.LEADER);
      case "F" -> Probed.known(ServerMode.FOLLOWER);
      case "S" -> Probed.known(ServerMode.STANDALONE);
      default -> Probed.unknown("syncing");
    };
  }
}
