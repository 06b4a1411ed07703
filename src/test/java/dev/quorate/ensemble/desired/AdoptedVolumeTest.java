package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the start script on a volume adopted from a Helm chart, which has data but no dynamic
 * configuration file.
 */
class AdoptedVolumeTest extends MemberScriptTestBase {

  private String startDecision() throws IOException {
    return member
        .withEnv("QUORATE_ADOPTED", "true")
        .startAndAwaitExit()
        .scriptMessages()
        .getFirst();
  }

  /**
   * If it started as a joiner, a leader with a static configuration would never promote it again.
   */
  @Test
  void adoptedMemberKeepsItsDataAndVoteWithoutADynamicConfigFile() throws Exception {
    new MemberVolume(member).withMyId(2).withDatabase();

    for (int start = 0; start < 2; start++) {
      assertThat(startDecision()).startsWith("server.2 restarts as a member");
      assertThat(member.confDir().resolve("zoo.cfg.dynamic"))
          .hasContent(String.join("\n", serverLines));
    }
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
    assertThat(member.listFiles(member.dataDir(), "set-aside-*")).isEmpty();
  }

  @Test
  void adoptedMemberWithoutADatabaseDoesNotStartAsAVoter() throws Exception {
    new MemberVolume(member).withMyId(2);

    assertThat(startDecision()).doesNotContain("restarts as a member");
  }

  @Test
  void standaloneServerGetsItsIdWhateverItsVolumeSays() throws Exception {
    ensemble.membership(List.of(member.serverLine("participant")));
    new MemberVolume(member).withMyId(0).withDatabase();

    assertThat(startDecision()).startsWith("server.2 restarts as a member");
    assertThat(member.dataDir().resolve("myid")).hasContent("2");
  }

  @Test
  void onlyServerThatFindsNoDataPointsToTheSubPath() throws Exception {
    ensemble.membership(List.of(member.serverLine("participant")));

    assertThat(startDecision()).contains("the volume is empty", "check that spec.adopt.subPath");
  }

  @Test
  void volumeOfAnotherServerOfTheEnsembleIsStillRejected() throws Exception {
    new MemberVolume(member).withMyId(1).withDatabase();

    assertThat(startDecision()).contains("belongs to server.1");
  }

  @Test
  void dynamicConfigurationMayHaveTheShortHostNamesOfTheSource() throws Exception {
    var shortNames =
        serverLines.stream().map(line -> line.replaceFirst("\\.svc\\.[^:]*", "")).toList();
    assertThat(shortNames).isNotEqualTo(serverLines);
    MemberVolume.ofMember(member, "100000000", shortNames);

    assertThat(startDecision()).startsWith("server.2 restarts as a member");
  }

  /** The data that a joiner has copied so far looks the same, but may be incomplete. */
  @Test
  void memberThatWasJoiningStartsAsAnObserver() throws Exception {
    new MemberVolume(member).withMyId(2).withDatabase();
    Files.writeString(
        Files.createDirectories(member.confDir()).resolve("started-as"), "state=joiner\n");

    assertThat(startDecision()).startsWith("server.2 joins as an observer");
  }
}
