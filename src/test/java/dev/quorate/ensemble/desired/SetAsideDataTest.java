package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberVolume;
import dev.quorate.testing.ScriptedMember;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests which data the start script sets aside when a member is not configured, which data it
 * keeps, and for how long.
 */
@Tag("slow")
class SetAsideDataTest extends MemberScriptTestBase {
  private void removeFromMembership() throws Exception {
    ensemble.membership(List.of(serverLines.get(0), serverLines.get(2)));
  }

  /** Returns the script's first message. */
  private String startBesideAQuorum() throws Exception {
    var serving = Map.of("srvr", "Mode: leader\n");
    try (var _ = new FakeFourLetterWordServer(voters.getFirst(), serving, new ArrayList<>())) {
      return member.startAndAwaitExit().scriptMessages().getFirst();
    }
  }

  private List<String> setAsideDirectories() throws Exception {
    return member.listFiles(member.dataDir(), "set-aside-*");
  }

  @Test
  void dataOfADifferentMemberIsSetAsideWithItsMyid() throws Exception {
    new MemberVolume(member).withMyId(3).withDatabase().withDynamicConfig("100000000", serverLines);
    removeFromMembership();

    assertThat(startBesideAQuorum())
        .startsWith("server.2 joins as an observer: the volume belongs to another member");
    assertThat(member.dataDir().resolve("myid")).hasContent("2");
    var kept = member.dataDir().resolve(setAsideDirectories().getFirst());
    assertThat(kept.resolve("myid")).hasContent("3");
    assertThat(member.listFiles(kept, "*")).containsExactly("conf", "myid", "version-2");
  }

  @Test
  void dataOfADifferentClusterIsSetAside() throws Exception {
    MemberVolume.ofMember(
        member,
        "100000000",
        serverLines.stream().map(line -> line.replace(".test.", ".prod.")).toList());
    removeFromMembership();

    assertThat(startBesideAQuorum()).contains("server.2 joins as an observer");
    assertThat(setAsideDirectories()).hasSize(1);
  }

  @Test
  void joinerDataFromADeletedClusterWithTheSameNameIsSetAside() throws Exception {
    var fourth = joinerWithData();
    ensemble.setClusterUid("second");

    fourth.replacePod().startAndAwaitExit();

    assertThat(fourth.listFiles(fourth.dataDir(), "set-aside-*")).hasSize(1);
    assertThat(fourth.dataDir().resolve("version-2")).doesNotExist();
  }

  /** An earlier version of the script did not record which cluster the member copied from. */
  @Test
  void joinerDataFromAnUnknownClusterIsSetAside() throws Exception {
    var fourth = joinerWithData();
    Files.writeString(fourth.confDir().resolve("started-as"), "state=joiner\n");

    fourth.startAndAwaitExit();

    assertThat(fourth.listFiles(fourth.dataDir(), "set-aside-*")).hasSize(1);
  }

  @Test
  void joinerDataIsSetAsideIfTheMembershipConfigMapHasNoClusterUid() throws Exception {
    ensemble.setClusterUid("");
    var fourth = joinerWithData();

    fourth.startAndAwaitExit();

    assertThat(fourth.listFiles(fourth.dataDir(), "set-aside-*")).hasSize(1);
  }

  /** Returns a member that started to join and stopped before it was added to the configuration. */
  private ScriptedMember joinerWithData() throws Exception {
    var joiner = ensemble.voter(3);
    joiner.startAndAwaitExit();
    new MemberVolume(joiner).withDatabase().withDynamicConfig("300000001", serverLines);
    return joiner;
  }

  @Test
  void voterKeepsItsDataWhenTheClusterIsRecreatedOnItsVolumes() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.startAndAwaitExit();
    ensemble.setClusterUid("second");

    member.replacePod().bootstrapping();

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.2 restarts as a member");
    assertThat(setAsideDirectories()).isEmpty();
  }

  /**
   * The member has followed the leader since it was removed, and a leader has confirmed that it has
   * all data.
   */
  @Test
  void removedMemberThatIsRejoiningKeepsItsData() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withDynamicConfig("200000005", List.of(serverLines.get(0), serverLines.get(2)));
    List<String> joining = new ArrayList<>(serverLines);
    joining.set(1, member.serverLine("observer"));
    ensemble.membership(joining);

    assertThat(member.startAndAwaitExit().scriptMessages())
        .anyMatch(line -> line.startsWith("keeping the data"));
    assertThat(setAsideDirectories()).isEmpty();
    assertThat(member.dataDir().resolve("version-2/snapshot.100000002")).exists();
  }

  @Test
  void setAsideDataIsKeptForAWeek() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    createDirectoryWithAge("set-aside-20260101T000000Z", Duration.ofDays(8));
    createDirectoryWithAge("set-aside-20260102T000000Z", Duration.ofDays(6));
    createDirectoryWithAge("somebody-elses", Duration.ofDays(900));

    var messages = member.startAndAwaitExit().scriptMessages();

    assertThat(messages)
        .contains(
            member.dataDir().resolve("set-aside-20260101T000000Z")
                + " is older than 7 days; deleting it");
    assertThat(setAsideDirectories()).containsExactly("set-aside-20260102T000000Z");
    assertThat(member.dataDir().resolve("somebody-elses")).exists();
  }

  @Test
  void setAsideDataIsKeptWhileTheMemberHasNoOtherData() throws Exception {
    createDirectoryWithAge("set-aside-20260101T000000Z", Duration.ofDays(8));

    member.startAndAwaitExit();

    assertThat(setAsideDirectories()).containsExactly("set-aside-20260101T000000Z");
  }

  @Test
  void oldestSetAsideDataIsDeletedWhenDiskSpaceIsLow() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    createDirectoryWithAge("set-aside-20260101T000000Z", Duration.ofDays(2));
    createDirectoryWithAge("set-aside-20260102T000000Z", Duration.ofDays(1));
    member.withStubProgram("df", "[[ -e $2/set-aside-20260101T000000Z ]] && echo 95% || echo 50%");

    member.startAndAwaitExit();

    assertThat(setAsideDirectories()).containsExactly("set-aside-20260102T000000Z");
  }

  private void createDirectoryWithAge(String name, Duration age) throws Exception {
    var folder = Files.createDirectories(member.dataDir().resolve(name));
    Files.setLastModifiedTime(folder, FileTime.from(Instant.now().minus(age)));
  }
}
