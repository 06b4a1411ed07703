package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberProcess;
import dev.quorate.testing.MemberVolume;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Tests how a member answers the operator's question whether its volumes are empty. */
class ConfirmEmptyScriptTest extends MemberScriptTestBase {
  private static final int CONFIRMED_EMPTY = 48;

  private MemberProcess startWaitingServer(String onStart) throws Exception {
    var process =
        member.withStubProgram("zkServer.sh", onStart + "; echo started; exec sleep 60").start();
    process.awaitOutput("started");
    return process;
  }

  @Test
  void emptyMemberConfirmsWithoutStartingItsServer() throws Exception {
    ensemble.askToConfirmEmpty();

    var process = member.startAndAwaitExit();

    assertThat(process.awaitExitCode()).isEqualTo(CONFIRMED_EMPTY);
    assertThat(process.output()).doesNotContain("server: ");
  }

  @Test
  void emptyMemberStopsItsServerToConfirm() throws Exception {
    var process = startWaitingServer("true");

    ensemble.askToConfirmEmpty();

    assertThat(process.awaitExitCode()).isEqualTo(CONFIRMED_EMPTY);
  }

  @Test
  void memberThatHasCopiedDataDoesNotConfirm() throws Exception {
    member.withStubProgram(
        "zkServer.sh",
        "mkdir -p $QUORATE_DATA_DIR/version-2; touch $QUORATE_DATA_DIR/version-2/snapshot.1;"
            + " echo true >$QUORATE_MEMBERSHIP_DIR/confirm-empty");

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();
    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();
  }

  @Test
  void memberWithDataDoesNotConfirm() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    ensemble.askToConfirmEmpty();

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();
  }

  /** Deleting the pod would delete that data too. */
  @Test
  void memberWithSetAsideDataDoesNotConfirm() throws Exception {
    var database = member.dataDir().resolve("set-aside-20260101T000000Z/version-2");
    Files.writeString(Files.createDirectories(database).resolve("snapshot.1"), "a snapshot");
    ensemble.askToConfirmEmpty();

    assertThat(member.startAndAwaitExit().awaitExitCode()).isZero();
  }
}
