package dev.quorate.ensemble.desired;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.testing.MemberProcess;
import dev.quorate.testing.MemberVolume;
import dev.quorate.testing.ScriptedMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a recovery keeps old data until its replacement serves, and can use it again. */
@Tag("slow")
class RecoveryScriptTest extends MemberScriptTestBase {
  private static final String SNAPSHOT = "version-2/snapshot.100000002";
  private static final String SET_ASIDE = "set-aside-20260101T235959Z";
  private static final int NOBODY_TO_JOIN = 43;

  private ScriptedMember chosen;

  @BeforeEach
  void givenAFormedEnsemble() throws Exception {
    chosen = voters.get(2);
    ensemble.setFormed(true);
  }

  private void recoverFrom(ScriptedMember voter, String suffix) throws IOException {
    ensemble.membership(List.of(voter.serverLine("participant")));
    ensemble.setHistory(voter.podName() + " " + suffix);
  }

  private MemberProcess startIntactMemberAndAwaitItsWait() throws IOException {
    MemberVolume.ofMember(member, "100000000", serverLines);
    var process = member.start();
    process.awaitOutput("keeps its data until server.3 serves");
    return process;
  }

  private static ServerSocket listen(ScriptedMember voter, int port) throws IOException {
    var socket = new ServerSocket(port, 1, InetAddress.getByName(voter.address()));
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static void answer(ServerSocket clientPort, String response) throws IOException {
    try (var connection = clientPort.accept()) {
      assertThat(connection.getInputStream().readNBytes(4)).asString(US_ASCII).isEqualTo("srvr");
      connection.getOutputStream().write(response.getBytes(US_ASCII));
    }
  }

  /** With the previous membership list, the member would look for its lost peers indefinitely. */
  @Test
  void chosenMemberWaitsForTheCurrentConfigMap() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.withEnv("QUORATE_HISTORY", member.podName() + " first");
    var process = member.start();
    process.awaitOutput("waiting for the kubelet to update the membership list");

    recoverFrom(member, "first");

    process.awaitOutput("starts as the only member");
    assertThat(process.awaitExitCode()).isZero();
  }

  /** Pods with ephemeral storage survive a recovery, and keep their annotation. */
  @Test
  void podDoesNotWaitForItsHistoryAfterALaterRecovery() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.withEnv("QUORATE_HISTORY", member.podName() + " first");
    recoverFrom(member, "first");
    assertThat(member.start().awaitExitCode()).isZero();

    recoverFrom(member, "second");
    var process = member.start();

    assertThat(process.awaitExitCode()).isZero();
    assertThat(process.output()).contains("starts as the only member").doesNotContain("kubelet");
  }

  @Test
  void intactMemberKeepsItsDataUntilTheChosenMemberServes() throws Exception {
    recoverFrom(chosen, "first");
    var process = startIntactMemberAndAwaitItsWait();

    try (var clientPort = listen(chosen, 2181)) {
      answer(clientPort, "This ZooKeeper instance is not currently serving requests\n");
      answer(clientPort, "Mode: read-only\n");
      assertThat(member.dataDir().resolve(SNAPSHOT)).exists();
      answer(clientPort, "Mode: leader\n");
    }

    assertThat(process.awaitExitCode()).isZero();
    assertThat(member.listFiles(member.dataDir(), "set-aside-*")).hasSize(1);
  }

  @Test
  void chosenMemberWithoutAPlaintextPortIsRecognizedByItsQuorumPort() throws Exception {
    recoverFrom(chosen, "first");
    ensemble.membership(List.of(chosen.serverLine("participant").replaceFirst(";.*", ";")));
    var process = startIntactMemberAndAwaitItsWait();

    try (var _ = listen(chosen, 2888)) {
      assertThat(process.awaitExitCode()).isZero();
    }
  }

  @Test
  void secondRecoveryUsesTheDataOfTheWaitingMember() throws Exception {
    recoverFrom(chosen, "first");
    var process = startIntactMemberAndAwaitItsWait();

    recoverFrom(member, "second");

    assertThat(process.awaitExitCode()).isZero();
    assertThat(process.output()).contains("server.2 starts as the only member");
    assertThat(member.dataDir().resolve(SNAPSHOT)).exists();
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** An earlier release has set the member's data aside, although nothing replaced it. */
  private void givenOnlySetAsideData() throws IOException {
    new MemberVolume(member).withMyId(member.id());
    write(member.confDir().resolve("started-as"), "state=joiner\n");
    write(member.dataDir().resolve(SET_ASIDE).resolve(SNAPSHOT), "old data");
  }

  @Test
  void memberWithoutDataNamesItsSetAsideDataAndAdvisesNoDeletion() throws Exception {
    givenOnlySetAsideData();
    recoverFrom(member, "second");

    var process = member.startAndAwaitExit();

    assertThat(process.awaitExitCode()).isEqualTo(NOBODY_TO_JOIN);
    assertThat(process.output()).contains(SET_ASIDE, "kubectl zk recover").doesNotContain("delete");
  }

  @Test
  void recoveryFromSetAsideDataKeepsTheCurrentData() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    write(member.dataDir().resolve(SET_ASIDE).resolve(SNAPSHOT), "old data");
    recoverFrom(member, SET_ASIDE + " 1");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();
    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();

    assertThat(member.dataDir().resolve(SNAPSHOT)).hasContent("old data");
    assertThat(member.listFiles(member.dataDir(), "set-aside-*"))
        .map(name -> member.dataDir().resolve(name).resolve(SNAPSHOT))
        .filteredOn(Files::exists)
        .singleElement()
        .satisfies(snapshot -> assertThat(snapshot).hasContent("a snapshot"));
  }

  /** Earlier releases read the clock once for each volume. */
  @ParameterizedTest
  @ValueSource(strings = {SET_ASIDE, "set-aside-20260102T000000Z"})
  void setAsideDataIsUsedWithItsTransactionLog(String logDirectory) throws Exception {
    member.withLogVolume();
    givenOnlySetAsideData();
    write(member.dataLogDir().resolve(logDirectory).resolve("version-2/log.1"), "old log");
    recoverFrom(member, SET_ASIDE + " 1");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();

    assertThat(member.dataLogDir().resolve("version-2/log.1")).hasContent("old log");
  }

  @Test
  void setAsideDataWithoutItsTransactionLogIsRejected() throws Exception {
    member.withLogVolume();
    givenOnlySetAsideData();
    write(member.dataLogDir().resolve("set-aside-20260105T000000Z/version-2/log.1"), "other log");
    recoverFrom(member, SET_ASIDE + " 1");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(NOBODY_TO_JOIN);

    assertThat(member.dataDir().resolve(SET_ASIDE).resolve(SNAPSHOT)).exists();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void interruptedRecoveryFromSetAsideDataContinues(int failingMove) throws Exception {
    member.withLogVolume();
    MemberVolume.ofMember(member, "100000000", serverLines);
    write(member.dataDir().resolve(SET_ASIDE).resolve(SNAPSHOT), "old data");
    write(member.dataLogDir().resolve(SET_ASIDE).resolve("version-2/log.1"), "old log");
    recoverFrom(member, SET_ASIDE + " 1");
    member.withStubProgram(
        "mv",
        "echo >>moves; (($(wc -l <moves) != %d)) && exec /bin/mv \"$@\"".formatted(failingMove));

    assertThat(member.startAndAwaitExit().awaitExitCode()).isNotZero();
    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();

    assertThat(member.dataDir().resolve(SNAPSHOT)).hasContent("old data");
    assertThat(member.dataLogDir().resolve("version-2/log.1")).hasContent("old log");
  }

  @Test
  void misspelledDirectoryDoesNotStartTheCurrentData() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    recoverFrom(member, "set-aside-2026 1");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(NOBODY_TO_JOIN);

    assertThat(member.confDir().resolve("history")).doesNotExist();
  }

  @Test
  void memberDoesNotStartWithItsOwnDataInsteadOfABackup() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    recoverFrom(member, "");
    ensemble.setHistory("restore nightly");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isEqualTo(NOBODY_TO_JOIN);

    assertThat(member.confDir().resolve("history")).doesNotExist();
  }

  /** The operator and the CLI recognize a lost volume by this message. */
  @ParameterizedTest
  @ValueSource(strings = {"restore nightly", "zk-1 " + SET_ASIDE})
  void volumeThatIsLostAfterARestoreOrRecoveryIsReportedAsEmpty(String history) throws Exception {
    recoverFrom(member, "");
    ensemble.setHistory(history);

    assertThat(member.startAndAwaitExit().output())
        .contains("refused: " + MemberExitCode.EMPTY_VOLUME_MARKER);
  }

  @Test
  void setAsideDataIsDeletedOnlyAfterItsReplacementHasServed() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    var old = member.dataDir().resolve(SET_ASIDE);
    write(old.resolve(SNAPSHOT), "old data");
    member.withStubProgram("df", "echo 95%");
    recoverFrom(member, "first");

    member.startAndAwaitExit();
    member.startAndAwaitExit();
    assertThat(old).exists();

    try (var clientPort = listen(member, 2181)) {
      var probe = member.startKubeletProbe("ready");
      answer(clientPort, "Mode: leader\n");
      assertThat(probe.awaitExitCode()).isZero();
    }
    member.startAndAwaitExit();
    assertThat(old).doesNotExist();
  }

  @Test
  void survivorWithoutItsLogVolumeNamesTheCauseAndKeepsItsSnapshots() throws Exception {
    member.withLogVolume();
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.wipe(member.dataLogDir());
    recoverFrom(member, "first");

    var process = member.startAndAwaitExit();

    assertThat(process.awaitExitCode()).isEqualTo(NOBODY_TO_JOIN);
    assertThat(process.output())
        .contains("the transaction logs are lost")
        .doesNotContain("from before", "run kubectl zk recover.");
    assertThat(member.dataDir().resolve(SNAPSHOT)).exists();
  }

  /** Clients have seen the epoch of the current data, and reject a server with a lower one. */
  @Test
  void epochAfterARecoveryFromSetAsideDataExceedsThatOfTheCurrentData() throws Exception {
    givenOnlySetAsideData();
    write(member.dataDir().resolve("version-2/acceptedEpoch"), "900000000");
    recoverFrom(member, SET_ASIDE + " 1");

    member.startAndAwaitExit();

    assertThat(member.dataDir().resolve("version-2/currentEpoch")).hasContent("900000001");
  }
}
