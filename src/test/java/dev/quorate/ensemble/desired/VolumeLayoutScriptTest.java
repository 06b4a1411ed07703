package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the start script changes nothing on volumes that were written with a different {@code
 * storage.log} or {@code firstServerId}, unless a quorum serves without them.
 */
@Tag("slow")
class VolumeLayoutScriptTest extends MemberScriptTestBase {
  @Test
  void snapshotIsNotServedWithoutItsLogVolume() throws Exception {
    runWithLogVolume();

    member.withoutEnv("QUORATE_DATA_LOG_DIR");

    assertRefusedWithoutChanges("has its transaction logs on a log volume", "spec.storage.log");
    assertThat(member.withLogVolume().startAndAwaitExit().output())
        .contains("restarts as a member");
  }

  @Test
  void dataIsNotSetAsideBecauseOfANewLogVolume() throws Exception {
    writeDatabaseWithLog();

    member.withLogVolume();

    assertRefusedWithoutChanges(
        "has its transaction logs beside its snapshots", "spec.storage.log");
    assertThat(member.withoutEnv("QUORATE_DATA_LOG_DIR").startAndAwaitExit().output())
        .contains("restarts as a member");
  }

  @Test
  void onlyVoterDoesNotReportItsLogsAsLostBecauseOfANewLogVolume() throws Exception {
    ensemble.membership(List.of(member.serverLine("participant")));
    writeDatabaseWithLog();

    member.withLogVolume();

    assertRefusedWithoutChanges("has its transaction logs beside its snapshots");
  }

  /** The configuration of a previous operator may name the data directory as its dataLogDir. */
  @Test
  void logDirectoryThatIsTheDataDirectoryIsNoLogVolume() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    Files.writeString(member.confDir().resolve("zoo.cfg"), "dataDir=/data\ndataLogDir=/data\n");

    assertThat(member.startAndAwaitExit().output()).contains("restarts as a member");
  }

  @Test
  void dataOfAnotherServerIdIsKeptWhileNoQuorumServes() throws Exception {
    new MemberVolume(member).withMyId(5).withDatabase().withDynamicConfig("100000000", serverLines);
    removeFromMembership();

    assertRefusedWithoutChanges("belongs to server.5", "spec.firstServerId: 4");
  }

  @Test
  void dataOfAnotherEnsembleIsKeptWhileNoQuorumServes() throws Exception {
    var otherNames = serverLines.stream().map(line -> line.replace(".test.", ".prod.")).toList();
    MemberVolume.ofMember(member, "100000000", otherNames);
    removeFromMembership();

    assertRefusedWithoutChanges("comes from another cluster", "spec.adopt");
  }

  @Test
  void memberWithADifferentLayoutRejoinsAQuorumThatServesWithoutIt() throws Exception {
    runWithLogVolume();
    member.withoutEnv("QUORATE_DATA_LOG_DIR");
    removeFromMembership();
    assertRefusedWithoutChanges("has its transaction logs on a log volume");

    var serving = Map.of("srvr", "Mode: leader\n");
    try (var _ = new FakeFourLetterWordServer(voters.getLast(), serving, new ArrayList<>())) {
      assertThat(member.startAndAwaitExit().output()).contains("joins as an observer");
    }

    assertThat(member.listFiles(member.dataDir(), "set-aside-*")).hasSize(1);
  }

  @Test
  void observerWithADifferentLayoutCopiesTheDataAgain() throws Exception {
    member = ensemble.observer(0);
    serverLines = new ArrayList<>(serverLines);
    serverLines.add(member.serverLine("observer"));
    ensemble.membership(serverLines);
    writeDatabaseWithLog();
    member.withLogVolume();
    assertRefusedWithoutChanges("while no quorum serves");

    var serving = Map.of("srvr", "Mode: leader\n");
    try (var _ = new FakeFourLetterWordServer(voters.getLast(), serving, new ArrayList<>())) {
      assertThat(member.startAndAwaitExit().output()).contains("joins as an observer");
    }
  }

  /** The other two voters can form the quorum before the kubelet shows this one its permission. */
  @Test
  void voterThatStartsLateInANewEnsembleDoesNotReportAWipedDisk() throws Exception {
    ensemble.setFormed(true);

    assertThat(member.bootstrapping().startAndAwaitExit().output())
        .contains("joins as an observer");

    member.wipe(member.dataDir());
    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(47);
  }

  private void runWithLogVolume() throws IOException {
    MemberVolume.ofMember(member.withLogVolume(), "100000000", serverLines);
    Files.writeString(member.dataLogDir().resolve("version-2/log.100000003"), "transactions");
    assertThat(member.startAndAwaitExit().output()).contains("restarts as a member");
  }

  private void writeDatabaseWithLog() throws IOException {
    MemberVolume.ofMember(member, "100000000", serverLines);
    Files.writeString(member.dataDir().resolve("version-2/log.100000003"), "transactions");
  }

  private void removeFromMembership() throws IOException {
    ensemble.membership(List.of(serverLines.getFirst(), serverLines.getLast()));
  }

  private void assertRefusedWithoutChanges(String... phrases) throws IOException {
    var before = filesOnVolumes();

    var start = member.startAndAwaitExit();

    assertThat(start.awaitExitCode()).as(start.output()).isEqualTo(41);
    assertThat(start.output()).contains(phrases);
    assertThat(filesOnVolumes()).isEqualTo(before);
  }

  private List<Path> filesOnVolumes() throws IOException {
    try (var files = Files.walk(member.dataDir().getParent())) {
      return files
          .filter(file -> file.startsWith(member.dataDir()) || file.startsWith(member.dataLogDir()))
          .sorted()
          .toList();
    }
  }
}
