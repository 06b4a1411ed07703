package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberVolume;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the start script starts a member of an ensemble whose server lines have no client
 * ports.
 */
class ClientPortScriptTest extends MemberScriptTestBase {

  /**
   * The operator writes such lines with a trailing semicolon, and ZooKeeper writes them without.
   */
  private List<String> serverLinesEndingIn(String end) {
    return serverLines.stream().map(line -> line.replaceFirst(";.*", end)).toList();
  }

  private void givenEnsembleWithoutClientPorts() throws IOException {
    MemberVolume.ofMember(member, "100000000", serverLinesEndingIn(""));
    ensemble.setFormed(true);
    ensemble.membership(serverLinesEndingIn(";"));
  }

  @ParameterizedTest
  @CsvSource({
    "enforce.auth.schemes=x509, false",
    "enforce.auth.schemes=sasl, true",
    "tickTime=2000, true"
  })
  void memberOpensAClientPortOnlyIfItAcceptsPlaintext(String setting, boolean opens)
      throws Exception {
    givenEnsembleWithoutClientPorts();
    ensemble.writeZooCfg(setting + "\n");

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.2 restarts as a member")
        .endsWith("servers 1, 2, 3");
    assertThat(member.confDir().resolve("zoo.cfg"))
        .content()
        .matches(text -> text.contains("clientPort=2181\nclientPortAddress=") == opens);
    assertThat(member.probe("ready")).isFalse();
    assertThat(member.probeOutput()).contains(opens ? "nothing listens" : "its admin server");
  }

  /**
   * Otherwise every member of a recreated ensemble, whose membership ConfigMap has default lines,
   * would set its data aside.
   */
  @Test
  void dynamicConfigStaysValidWhenTheMembershipConfigMapHasPorts() throws Exception {
    givenEnsembleWithoutClientPorts();
    member.startAndAwaitExit();
    ensemble.membership(serverLines);

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.2 restarts as a member");
  }

  @Test
  void lineWithoutAPortCountsAsTruncatedInAnEnsembleWithPorts() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withRawDynamicConfig(
            "200000003", serverLines.getFirst() + "\n" + serverLinesEndingIn("").get(1));
    ensemble.membership(serverLines);

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .contains("200000003 is incomplete");
  }

  @Test
  void joinerGetsAServerLineWithoutAClientPort() throws Exception {
    ensemble.setFormed(true);
    ensemble.membership(serverLinesEndingIn(";").subList(0, 1));

    member.startAndAwaitExit();

    assertThat(member.confDir().resolve("zoo.cfg.dynamic"))
        .content()
        .endsWith("server.2=%s:2888:3888:observer;\n".formatted(member.fullName()));
  }
}
