package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.AdminServerAddress;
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

/** Tests the result of a single liveness or readiness check by {@code probe.sh}. */
@Tag("slow")
class ProbeScriptTest extends MemberScriptTestBase {
  private static final String NOT_SERVING =
      "This ZooKeeper instance is not currently serving requests\n";
  private final List<String> receivedCommands = new CopyOnWriteArrayList<>();

  @Test
  void servingMemberIsAliveAndReady() throws Exception {
    try (var _ =
        startFakeServer("imok", "Zookeeper version: 3.9.5\nMode: follower\nNode count: 5\n")) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isTrue();
    }
  }

  /** The server answers ruok with imok, but gives clients "ZooKeeperServer not running". */
  @Test
  void memberWithoutQuorumIsAliveAndNotReady() throws Exception {
    try (var _ = startFakeServer("imok", NOT_SERVING)) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isFalse();
      assertThat(member.probeOutput())
          .isEqualTo(
              "quorate: not ready: the response to srvr was '" + NOT_SERVING.strip() + "'\n");
    }
  }

  @Test
  void memberThatRejectsRuokIsNotAlive() throws Exception {
    try (var _ =
        startFakeServer("ruok is not executed because it is not in the whitelist.\n", "")) {
      assertThat(member.probe("alive")).isFalse();
    }
  }

  /** A DNS name that does not resolve must not count as success. */
  @Test
  void memberThatStillWaitsForItsDnsNameIsNotAlive() throws Exception {
    assertThat(member.probe("alive")).isFalse();
    assertThat(member.probeOutput())
        .isEqualTo(
            "quorate: not alive: nothing listens on %s port 2181\n".formatted(member.address()));
  }

  @Test
  void frozenMemberIsNotAlive() throws Exception {
    try (var _ = new ServerSocket(2181, 5, InetAddress.ofLiteral(member.address()))) {
      assertThat(member.probe("alive")).isFalse();
      assertThat(member.probeOutput())
          .isEqualTo("quorate: not alive: the response to ruok was ''\n");
    }
  }

  /**
   * This happens if the server exits at that moment. The shell's own error message would be
   * confusing.
   */
  @Test
  void resetConnectionIsReportedAsAnEmptyResponse() throws Exception {
    try (var server = new ServerSocket(2181, 5, InetAddress.ofLiteral(member.address()))) {
      serveOne(server, "srvr", connection -> connection.setSoLinger(true, 0));
      assertThat(member.probe("ready")).isFalse();
      assertThat(member.probeOutput())
          .isEqualTo("quorate: not ready: the response to srvr was ''\n");
    }
  }

  /** Clients have used up all connections, so the probe gets none on the client port. */
  @Test
  void memberWithoutFreeConnectionsIsAliveIfItsAdminServerResponds() throws Exception {
    assertAliveThroughAdminServer(member.address());
  }

  @Test
  void livenessCheckUsesTheConfiguredAdminServerAddress() throws Exception {
    var adminAddress = member.address().replaceFirst("[0-9]+$", "200");
    member.withEnv(AdminServerAddress.ENV_VAR, adminAddress);
    assertAliveThroughAdminServer(adminAddress);
  }

  private void assertAliveThroughAdminServer(String address) throws Exception {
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

  /** Otherwise a node drain would count it as healthy and could evict a different member. */
  @Test
  void readOnlyMemberIsNotReady() throws Exception {
    try (var _ = startFakeServer("imok", "Zookeeper version: 3.9.5\nMode: read-only\n")) {
      assertThat(member.probe("alive")).isTrue();
      assertThat(member.probe("ready")).isFalse();
    }
  }

  @Test
  void unknownProbeNameFailsWithUsage() throws Exception {
    assertThat(member.probe("healthy")).isFalse();
    assertThat(member.probeOutput()).isEqualTo("quorate: usage: probe.sh alive|ready\n");
  }

  /** A probe runs constantly, so it must never change the membership or anything else. */
  @Test
  void probeSendsOnlyRuokAndSrvrAndCreatesNoFiles() throws Exception {
    member.probe("ready");
    var before = listAllFiles();
    try (var _ = startFakeServer("imok", "Zookeeper version: 3.9.5\nMode: follower\n")) {
      member.probe("alive");
      member.probe("ready");
    }
    assertThat(receivedCommands).containsExactly("ruok", "srvr");
    assertThat(listAllFiles()).isEqualTo(before);
  }

  private interface Reply {
    void sendTo(Socket connection) throws IOException;
  }

  /** Replies to the first connection after the whole request has arrived, and closes it. */
  private static void serveOne(ServerSocket server, String request, Reply reply) {
    Thread.ofVirtual()
        .start(() -> {
          try (var connection = server.accept()) {
            connection.getInputStream().readNBytes(request.length());
            reply.sendTo(connection);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private List<Path> listAllFiles() throws IOException {
    try (var files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }

  private FakeFourLetterWordServer startFakeServer(String ruok, String srvr) throws IOException {
    return new FakeFourLetterWordServer(
        member, Map.of("ruok", ruok, "srvr", srvr), receivedCommands);
  }
}
