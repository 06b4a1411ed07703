package dev.quorate.model.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerLineTest {
  private static final String SERVER = "server.1=zk-0:2888:3888:participant";

  /**
   * Covers both ports, only the TLS port, and no port, which a server writes if its zoo.cfg has the
   * port.
   */
  @ParameterizedTest
  @ValueSource(strings = {";zk-0:2181", ";zk-0:2181;zk-0:2281", ";;0.0.0.0:2281", ""})
  void parsedLineIsRenderedUnchanged(String clients) {
    assertThat(ServerLine.parse(SERVER + clients).orElseThrow().render())
        .isEqualTo(SERVER + clients);
  }

  @ParameterizedTest
  @CsvSource({
    ";2181;2281, 0.0.0.0:2181",
    ";zk-0:2181;zk-0:2281, zk-0:2181",
    ";;zk-0:2281, zk-0:2281",
    "'', ''"
  })
  void lineForJoinersHasAtMostOneClientPort(String clients, String port) {
    var line = ServerLine.parse(SERVER + clients).orElseThrow();
    assertThat(line.renderForJoiners()).isEqualTo(SERVER + ";" + port);
    assertThat(ServerLine.parse(line.renderForJoiners())).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {";x", ";2181;", ";2181;x", ";2181;2281;2381", ";zk-0:", ";;"})
  void malformedClientPartIsRejected(String clients) {
    assertThat(ServerLine.parse(SERVER + clients)).isEmpty();
  }

  @Test
  void ipv6AddressesAreRenderedInBrackets() {
    var text = "server.1=[fd00::5]:2888:3888:observer;[fd00::5]:2181";
    var line = ServerLine.parse(text).orElseThrow();
    assertThat(line.host()).isEqualTo("fd00::5");
    assertThat(line.render()).isEqualTo(text);
    assertThat(
            ServerLine.parse(text.replace(";[fd00::5]", ";[0:0:0:0:0:0:0:0]"))
                .orElseThrow()
                .plaintextEndpoint())
        .contains(new ServerLine.ClientPort("fd00::5", 2181));
  }

  @Test
  void plaintextEndpointUsesTheHostInsteadOfTheWildcard() {
    assertThat(ServerLine.parse(SERVER + ";2181;2281").orElseThrow().plaintextEndpoint())
        .contains(new ServerLine.ClientPort("zk-0", 2181));
    assertThat(ServerLine.parse(SERVER + ";;2281").orElseThrow().plaintextEndpoint()).isEmpty();
  }
}
