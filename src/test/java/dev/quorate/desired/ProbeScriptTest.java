package dev.quorate.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.AdminServerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What one question of the probe script tells of a member. */
@Tag("slow")
class ProbeScriptTest extends OneOfThreeVoters {
  private static final String NOT_SERVING =
      "This ZooKeeper instance is not currently serving requests\n";
  private final List<String> asked = new CopyOnWriteArrayList<>();

  @Test
  void aServingMemberIsAliveAndReady() throws Exception {
    try (var _ = answering("imok", "Zookeeper version: 3.9.5\nMode: follower\nNode count: 5\n")) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isTrue();
    }
  }

  /** It answers imok to ruok, but "ZooKeeperServer not running" to clients. */
  @Test
  void aMemberWithoutQuorumIsAliveAndNotReady() throws Exception {
    try (var _ = answering("imok", NOT_SERVING)) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isFalse();
      assertThat(member.probeOutput())
          .isEqualTo("quorate: not ready: the answer to srvr was '" + NOT_SERVING.strip() + "'\n");
    }
  }

  @Test
  void aWordThatIsNotAllowedIsNoSignOfLife() throws Exception {
    try (var _ = answering("ruok is not executed because it is not in the whitelist.\n", "")) {
      assertThat(member.probe("alive")).isFalse();
    }
  }

  /** A name that does not resolve is no success. */
  @Test
  void aMemberThatIsStillWaitingForItsNameIsNotAlive() throws Exception {
    assertThat(member.probe("alive")).isFalse();
    assertThat(member.probeOutput())
        .isEqualTo(
            "quorate: not alive: nothing listens on %s port 2181\n".formatted(member.address()));
  }

  @Test
  void aFrozenMemberIsNotAlive() throws Exception {
    try (var _ = new ServerSocket(2181, 5, InetAddress.ofLiteral(member.address()))) {
      assertThat(member.probe("alive")).isFalse();
      assertThat(member.probeOutput()).isEqualTo("quorate: not alive: the answer to ruok was ''\n");
    }
  }

  /** As when the server ends at that moment; the shell would say more than anybody understands. */
  @Test
  void aConnectionThatBreaksIsAnEmptyAnswer() throws Exception {
    try (var server = new ServerSocket(2181, 5, InetAddress.ofLiteral(member.address()))) {
      serveOne(server, "srvr", connection -> connection.setSoLinger(true, 0));
      assertThat(member.probe("ready")).isFalse();
      assertThat(member.probeOutput()).isEqualTo("quorate: not ready: the answer to srvr was ''\n");
    }
  }

  /** Clients have taken every connection, and nobody else gets one. */
  @Test
  void aFullMemberIsAlive() throws Exception {
    isAliveBy(member.address());
  }

  @Test
  void soIsOneWhoseAdminServerAnswersItsOwnPodAlone() throws Exception {
    var own = member.address().replaceFirst("[0-9]+$", "200");
    member.with(AdminServerAddress.VARIABLE, own);
    isAliveBy(own);
  }

  private void isAliveBy(String address) throws Exception {
    try (var admin = new ServerSocket(8080, 5, InetAddress.ofLiteral(address))) {
      serveOne(
          admin,
          "GET /commands/ruok HTTP/1.0\r\n\r\n",
          connection ->
              connection
                  .getOutputStream()
                  .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isFalse();
    }
  }

  /** Else a node drain would count it among those that may go on without another. */
  @Test
  void aMemberThatOnlyLetsClientsReadIsNotReady() throws Exception {
    try (var _ = answering("imok", "Zookeeper version: 3.9.5\nMode: read-only\n")) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isFalse();
    }
  }

  @Test
  void anUnknownQuestionFails() throws Exception {
    assertThat(member.probe("healthy")).isFalse();
    assertThat(member.probeOutput()).isEqualTo("quorate: usage: probe.sh alive|ready\n");
  }

  /** A probe that changed the membership would do so at every look. */
  @Test
  void asksAndChangesNothing() throws Exception {
    member.probe("ready");
    var before = everyFile();
    try (var _ = answering("imok", "Zookeeper version: 3.9.5\nMode: follower\n")) {
      member.probe("alive");
      member.probe("ready");
    }
    assertThat(asked).containsExactly("ruok", "srvr");
    assertThat(everyFile()).isEqualTo(before);
  }

  private interface Reply {
    void to(Socket connection) throws IOException;
  }

  /** Replies to the first connection once the whole question has arrived, and closes it. */
  private static void serveOne(ServerSocket server, String question, Reply reply) {
    Thread.ofVirtual()
        .start(() -> {
          try (var connection = server.accept()) {
            connection.getInputStream().readNBytes(question.length());
            reply.to(connection);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private List<Path> everyFile() throws IOException {
    try (var files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }

  private AnsweringServer answering(String ruok, String srvr) throws IOException {
    return new AnsweringServer(member, Map.of("ruok", ruok, "srvr", srvr), asked);
  }
}
