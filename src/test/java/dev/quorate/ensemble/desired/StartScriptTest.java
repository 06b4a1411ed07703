package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberVolume;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the start script chooses between its three modes: restart as a member, bootstrap a new
 * ensemble, or join as an observer.
 */
@Tag("slow")
class StartScriptTest extends MemberScriptTestBase {
  @Test
  void memberBootstrapsOnAnEmptyVolumeWhenTheOperatorAllowsIt() throws Exception {
    var start = member.bootstrapping().startAndAwaitExit();

    assertThat(start.scriptMessages())
        .containsExactly(
            "server.2 bootstraps: the volume is empty, and the ensemble has never formed",
            "initial configuration: servers 1, 2, 3; an empty database is allowed for this start only",
            "starting ZooKeeper as server.2");
    assertThat(start.output())
        .contains("server: ZOOCFGDIR=" + member.confDir() + " arguments=start-foreground");
    assertThat(member.dataDir().resolve("myid")).hasContent("2");
    assertThat(member.dataDir().resolve("initialize")).exists();
    assertThat(member.confDir().resolve("zoo.cfg.dynamic"))
        .hasContent(String.join("\n", serverLines));
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.5, -Xmx1g", "fd00::5, -Djava.net.preferIPv6Addresses=true -Xmx1g"})
  void serverPrefersTheIpFamilyOfItsPod(String address, String flags) throws Exception {
    ensemble.network().addHost(member.fullName(), address);
    member.withEnv("POD_IP", address).withEnv("SERVER_JVMFLAGS", "-Xmx1g");
    member.withStubProgram("zkServer.sh", "echo \"flags: $SERVER_JVMFLAGS\"");
    // The real relay would forward this machine's ports to the made-up address.
    member.withStubProgram("perl", "exit 0");

    assertThat(member.bootstrapping().startAndAwaitExit().output())
        .contains("flags: -XX:OnOutOfMemoryError:= ", "BinaryOutputArchive::write* " + flags);
  }

  @Test
  void memberWithAnEmptyVolumeWaitsForTheBootstrapDecision() throws Exception {
    var start = member.awaitingBootstrapPermission().start();
    start.awaitOutput("waiting for every member to report whether its volumes contain data");
    assertThat(member.dataDir()).isEmptyDirectory();

    member.withBootstrapAllowed(true);

    assertThat(start.awaitExitCode()).isZero();
    assertThat(start.scriptMessages()).anyMatch(line -> line.startsWith("server.2 bootstraps"));
  }

  @Test
  void podOfAnEarlierReleaseBootstrapsWithoutWaitingForADecision() throws Exception {
    assertThat(
            member
                .withEnv("QUORATE_BOOTSTRAP", "true")
                .startAndAwaitExit()
                .scriptMessages()
                .getFirst())
        .startsWith("server.2 bootstraps");
  }

  @Test
  void memberDoesNotBootstrapWhenAnotherVolumeHasData() throws Exception {
    var start =
        member.awaitingBootstrapPermission().withBootstrapAllowed(false).startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .isEqualTo(
            "server.2 joins as an observer: the volume is empty, and the ensemble has already formed");
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void memberWithACompleteVolumeDoesNotWaitForTheBootstrapDecision() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);

    assertThat(member.awaitingBootstrapPermission().startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.2 restarts as a member");
  }

  @Test
  void initializeMarkerIsCreatedOnTheLogVolume() throws Exception {
    member.withLogVolume().bootstrapping().startAndAwaitExit();

    assertThat(member.dataLogDir().resolve("initialize")).exists();
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void memberBootstrapsAgainIfTheFirstAttemptFailedEarly() throws Exception {
    member.bootstrapping().startAndAwaitExit();
    Files.delete(member.dataDir().resolve("initialize"));
    Files.createDirectories(member.dataDir().resolve("version-2"));
    Files.writeString(member.dataDir().resolve("version-2/acceptedEpoch"), "1");

    var secondStart = member.startAndAwaitExit();

    assertThat(secondStart.scriptMessages().getFirst())
        .isEqualTo(
            "server.2 bootstraps again: an earlier attempt stopped before the ensemble formed");
    assertThat(member.dataDir().resolve("initialize")).exists();
    assertThat(member.dataDir().resolve("version-2/acceptedEpoch")).exists();
    assertThat(setAsideDirectories()).isEmpty();
  }

  @Test
  void memberNeverBootstrapsAfterTheEnsembleHasFormed() throws Exception {
    ensemble.setFormed(true);

    var start = member.bootstrapping().startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .isEqualTo(
            "server.2 joins as an observer: the volume is empty, and the ensemble has already formed");
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void podNeverBootstrapsAgainAfterItsVolumeWasWiped() throws Exception {
    member.bootstrapping().startAndAwaitExit();
    member.wipe(member.dataDir());
    member.startAndAwaitExit();

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .isEqualTo(
            "server.2 joins as an observer: the volume is empty, and the volume was wiped after"
                + " this pod bootstrapped");
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void memberNeverBootstrapsOnAVolumeFromAFormedEnsemble() throws Exception {
    new MemberVolume(member).withMyId(2).withDynamicConfig("100000000", serverLines);

    var start = member.bootstrapping().startAndAwaitExit();

    assertThat(start.scriptMessages().getLast()).isEqualTo("starting ZooKeeper as server.2");
    assertThat(start.output())
        .contains(
            "joins as an observer: the volume has a dynamic configuration but no database, and"
                + " this volume has been part of a formed ensemble");
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void podOutsideTheInitialConfigJoinsInsteadOfBootstrapping() throws Exception {
    var fourth = ensemble.voter(3).bootstrapping();

    var start = fourth.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .endsWith("and the initial membership list does not contain server.4 as a voter");
    assertThat(fourth.confDir().resolve("zoo.cfg.dynamic"))
        .hasContent(String.join("\n", serverLines) + "\n" + fourth.serverLine("observer"));
  }

  @Test
  void configuredMemberRestartsOnACompleteVolume() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages())
        .containsExactly(
            "server.2 restarts as a member: its data is complete and it is in the membership"
                + " list; using zoo.cfg.dynamic.100000000 with servers 1, 2, 3",
            "starting ZooKeeper as server.2");
    assertThat(member.confDir().resolve("zoo.cfg"))
        .content()
        .contains("dynamicConfigFile=" + member.confDir().resolve("zoo.cfg.dynamic.100000000"));
  }

  @Test
  void memberWithDataRestartsEvenIfTheBootstrapFlagIsSet() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);

    var start = member.bootstrapping().startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst()).startsWith("server.2 restarts as a member");
    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void leftoverInitializeMarkerIsRemoved() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    Files.createFile(member.dataDir().resolve("initialize"));

    member.startAndAwaitExit();

    assertThat(member.dataDir().resolve("initialize")).doesNotExist();
  }

  @Test
  void voterThatIsWipedAgainInTheSamePodReportsItAgain() throws Exception {
    ensemble.setFormed(true);
    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(47);
    assertThat(member.startAndAwaitExit().scriptMessages())
        .anyMatch(line -> line.contains("joins"));

    member.wipe(member.dataDir());

    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(47);
    assertThat(member.startAndAwaitExit().scriptMessages())
        .anyMatch(line -> line.contains("joins"));
  }

  @Test
  void wipedVoterReportsItOnceAndThenJoinsAsAnObserver() throws Exception {
    ensemble.setFormed(true);

    var firstStart = member.startAndAwaitExit();

    assertThat(firstStart.awaitExitCode()).isEqualTo(47);
    assertThat(firstStart.scriptMessages().getFirst())
        .startsWith("server.2 is a voter, but the volume is empty. Nothing was changed.");
    assertThat(member.dataDir()).isEmptyDirectory();

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages())
        .containsExactly(
            "server.2 joins as an observer: the volume is empty,"
                + " and this is not the first start of the ensemble",
            "configuration for joining: servers 1, 3, 2 (observer)",
            "starting ZooKeeper as server.2");
    assertThat(setAsideDirectories()).isEmpty();
  }

  @Test
  void dataAndDynamicConfigOfARemovedMemberAreSetAside() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    ensemble.membership(List.of(serverLines.get(0), serverLines.get(2)));

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .isEqualTo(
            "server.2 joins as an observer: the membership list does not contain server.2 (it was"
                + " removed or has not been added yet), and this is not the first start of the ensemble");
    assertThat(setAsideDirectories()).hasSize(1);
    var kept = member.dataDir().resolve(setAsideDirectories().getFirst());
    assertThat(kept.resolve("version-2/snapshot.100000002")).exists();
    assertThat(kept.resolve("conf/zoo.cfg.dynamic.100000000")).exists();
    assertThat(member.dataDir().resolve("version-2")).doesNotExist();
  }

  @Test
  void olderDynamicConfigIsNotUsedIfTheNewestOmitsTheMember() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withDynamicConfig("200000005", List.of(serverLines.get(0), serverLines.get(2)));

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .contains(
            "the newest dynamic configuration zoo.cfg.dynamic.200000005 does not contain server.2");
  }

  @Test
  void dataWithoutADynamicConfigIsSetAside() throws Exception {
    new MemberVolume(member).withMyId(2).withDatabase();

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .contains("the volume has no complete dynamic configuration");
    assertThat(setAsideDirectories()).hasSize(1);
  }

  @Test
  void volumeWithoutMyidIsSetAside() throws Exception {
    new MemberVolume(member).withDatabase().withDynamicConfig("100000000", serverLines);

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst()).contains("the volume has no myid file");
    assertThat(setAsideDirectories()).hasSize(1);
  }

  @Test
  void dataVolumeIsSetAsideIfTheLogVolumeWasWiped() throws Exception {
    member.withLogVolume();
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.wipe(member.dataLogDir());

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst()).contains("but no database");
    assertThat(setAsideDirectories()).hasSize(1);
    assertThat(member.dataDir().resolve("version-2")).doesNotExist();
  }

  @Test
  void logVolumeIsSetAsideIfTheDataVolumeWasWiped() throws Exception {
    member.withLogVolume();
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.wipe(member.dataDir());

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst()).contains("the volume has no myid file");
    assertThat(member.listFiles(member.dataLogDir(), "*")).hasSize(2).contains("myid");
    assertThat(member.dataLogDir().resolve("version-2")).doesNotExist();
  }

  @Test
  void restartedJoinerKeepsItsDataAndGetsANewDynamicConfig() throws Exception {
    var fourth = ensemble.voter(3);
    fourth.startAndAwaitExit();
    new MemberVolume(fourth)
        .withDatabase()
        .withDynamicConfig("300000001", serverLines)
        .withRawDynamicConfig("next", "version=1\n");
    ensemble.membership(serverLines.subList(0, 2));

    var secondStart = fourth.startAndAwaitExit();

    assertThat(secondStart.scriptMessages())
        .contains(
            "keeping the data that was already copied, and rebuilding the dynamic configuration")
        .contains("configuration for joining: servers 1, 2, 4 (observer)");
    assertThat(fourth.dataDir().resolve("version-2/snapshot.100000002")).exists();
    assertThat(fourth.confDir().resolve("zoo.cfg.dynamic.next")).doesNotExist();
    assertThat(fourth.listFiles(fourth.dataDir(), "set-aside-*")).isEmpty();
  }

  @Test
  void joinerThatWasAddedRestartsAsAMember() throws Exception {
    var fourth = ensemble.voter(3);
    fourth.startAndAwaitExit();
    var all =
        List.of(
            serverLines.get(0),
            serverLines.get(1),
            serverLines.get(2),
            fourth.serverLine("participant"));
    new MemberVolume(fourth).withDatabase().withDynamicConfig("300000001", all);
    ensemble.membership(all);

    assertThat(fourth.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.4 restarts as a member");
    assertThat(fourth.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.4 restarts as a member");
  }

  @Test
  void configuredObserverKeepsItsRole() throws Exception {
    var observer = ensemble.observer(0);
    ensemble.membership(
        List.of(serverLines.get(0), serverLines.get(1), observer.serverLine("observer")));

    var start = observer.startAndAwaitExit();

    assertThat(start.scriptMessages())
        .contains("configuration for joining: servers 1, 2, 101 (observer)");
  }

  @Test
  void memberOfARecreatedClusterRestartsFromItsVolume() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);

    member.replacePod().bootstrapping();

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .startsWith("server.2 restarts as a member");
  }

  private List<String> setAsideDirectories() throws Exception {
    return member.listFiles(member.dataDir(), "set-aside-*");
  }
}
