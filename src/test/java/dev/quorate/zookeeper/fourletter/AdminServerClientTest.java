package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading the client connections from a member's AdminServer. */
class AdminServerClientTest {
  private static final String RESPONSE =
      """
      {
        "connections" : [ {
          "remote_socket_address" : "10.1.2.3:41234",
          "interest_ops" : 1,
          "outstanding_requests" : 2,
          "packets_received" : 907,
          "packets_sent" : 907,
          "session_id" : 72057800001454080,
          "last_operation" : "GETD",
          "session_timeout" : 30000,
          "avg_latency" : 0.25,
          "max_latency" : 12
        }, {
          "remote_socket_address" : "10.1.2.4:50000",
          "interest_ops" : 1,
          "outstanding_requests" : 0,
          "packets_received" : 1,
          "packets_sent" : 0,
          "session_id" : 0,
          "last_operation" : "NA"
        } ],
        "secure_connections" : [ ],
        "command" : "connections",
        "error" : null
      }
      """;

  @Test
  void onlyConnectionsWithASessionAreReturned() {
    assertThat(AdminServerClient.parse(RESPONSE, _ -> true))
        .isEqualTo(
            new ParsedResponse.Report<>(
                List.of(
                    new ClientConnection(
                        "10.1.2.3:41234", "0x100002ff4620000", "GETD", 907, 2, 0.25, 12, 30_000))));
  }

  @Test
  void sessionOnTheTlsPortCountsAsWithoutCertificateUnlessTheMemberReportsOne() {
    var response =
        """
        {"connections": [], "secure_connections": [
          {"session_id": 1, "tls": "anonymous"}, {"session_id": 2, "tls": "CN=a"}, {"session_id": 3}]}
        """;

    assertThat(AdminServerClient.parse(response, AdminServerClient::mayLackCertificate))
        .isInstanceOfSatisfying(
            ParsedResponse.Report.class,
            report -> assertThat(report.toString()).contains("0x1", "0x3").doesNotContain("0x2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>", "{}", "[]"})
  void unexpectedResponseBodyIsUnreadable(String body) {
    assertThat(AdminServerClient.parse(body, _ -> true))
        .isInstanceOf(ParsedResponse.Unreadable.class);
  }

  @Test
  void responseWithoutDirectoriesSaysNothingAboutTheLogDirectory() {
    var response = "{\"data_dir\" : \"/data/version-2\", \"data_log_dir\" : \"%s/version-2\"}";

    assertThat(AdminServerClient.parseSeparateLogDir(response.formatted("/data")))
        .isEqualTo(new ParsedResponse.Report<>(false));
    assertThat(AdminServerClient.parseSeparateLogDir(response.formatted("/log")))
        .isEqualTo(new ParsedResponse.Report<>(true));
    assertThat(AdminServerClient.parseSeparateLogDir("{\"error\" : \"not serving\"}"))
        .isInstanceOf(ParsedResponse.Unreadable.class);
  }

  @Test
  void serverThatAcceptsButDoesNotAnswerIsNotMistakenForAClosedPort() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var response =
          new AdminServerClient()
              .hasSeparateLogDir(
                  silent.getInetAddress().getHostAddress(),
                  silent.getLocalPort(),
                  Duration.ofSeconds(2));
      assertThat(response.failedWith(FourLetterResponse.Cause.READ_TIMEOUT)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void unreachableServerIsUnreadable(String address) {
    assertThat(new AdminServerClient().connections(address, 1, Duration.ofSeconds(5)))
        .isEqualTo(new ParsedResponse.Unreadable<>("the member's AdminServer does not respond"));
  }
}
