package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests when and with which result {@code probe-loop.sh}, the kubelet's probe, exits. Its sleeps
 * are shortened.
 */
@Tag("slow")
class ProbeLoopTest extends MemberScriptTestBase {
  private final List<String> receivedCommands = new CopyOnWriteArrayList<>();

  @BeforeEach
  void shortenSleeps() throws IOException {
    member.withStubProgram("sleep", "exec /bin/sleep 0.01");
  }

  @Test
  void readinessProbeReportsTheFirstSuccessImmediately() throws IOException {
    var probe = member.startKubeletProbe("ready");
    try (var _ = startServingMember()) {
      assertThat(probe.awaitExitCode()).as(probe.output()).isZero();
    }
    assertThat(receivedCommands).containsExactly("srvr");
  }

  @Test
  void readinessProbeKeepsPollingAReadyMemberUntilItStopsServing() throws IOException {
    try (var _ = startServingMember()) {
      assertThat(member.startKubeletProbe("ready").awaitExitCode()).isZero();
    }
    var server = startServingMember();
    var probe = member.startKubeletProbe("ready");
    Eventually.passes(() -> assertThat(receivedCommands).hasSizeGreaterThan(5));
    server.close();

    assertThat(probe.awaitExitCode()).isEqualTo(1);
    // The cause depends on whether the server closes between two polls or during one.
    assertThat(probe.output()).contains("quorate: not ready: ");
  }

  @Test
  void readinessProbeReportsSuccessAgainAfter30Seconds() throws IOException {
    try (var _ = startServingMember()) {
      member.startKubeletProbe("ready").awaitExitCode();
      assertThat(member.withEnv("SECONDS", "30").startKubeletProbe("ready").awaitExitCode())
          .isZero();
    }
  }

  /** Otherwise a member that has just recovered would get no clients for 30 seconds. */
  @Test
  void readinessProbeReportsSuccessImmediatelyAfterAFailure() throws IOException {
    try (var _ = startServingMember()) {
      member.startKubeletProbe("ready").awaitExitCode();
    }
    assertThat(member.startKubeletProbe("ready").awaitExitCode()).isEqualTo(1);
    receivedCommands.clear();
    try (var _ = startServingMember()) {
      assertThat(member.startKubeletProbe("ready").awaitExitCode()).isZero();
    }
    assertThat(receivedCommands).containsExactly("srvr");
  }

  @Test
  void readinessProbeReportsSuccessImmediatelyAfterAContainerStart() throws IOException {
    try (var _ = startServingMember()) {
      member.startKubeletProbe("ready").awaitExitCode();
      assertThat(member.startKubeletProbe("started").awaitExitCode()).isZero();
      receivedCommands.clear();
      assertThat(member.startKubeletProbe("ready").awaitExitCode()).isZero();
    }
    assertThat(receivedCommands).containsExactly("srvr");
  }

  @Test
  void firstReadinessProbeWaitsLongerForTheMemberToJoin() throws IOException {
    var responses = Map.of("ruok", "imok", "srvr", "not currently serving requests");
    try (var _ = new FakeFourLetterWordServer(member, responses, receivedCommands)) {
      assertThat(member.startKubeletProbe("started").awaitExitCode()).isZero();

      for (int checks : List.of(100, 20)) {
        receivedCommands.clear();
        assertThat(member.startKubeletProbe("ready").awaitExitCode()).isEqualTo(1);
        assertThat(receivedCommands).hasSize(checks);
      }
    }
  }

  @Test
  void readinessProbeEndsWithoutAFailureWhenItsContainerStops() throws IOException {
    member.withStubProgram("sleep", "exec /bin/sleep $1");
    var container = startContainer();
    MemberProcess probe;
    try (var _ = startServingMember()) {
      member.startKubeletProbe("ready").awaitExitCode();
      probe = member.startKubeletProbe("ready");
      Eventually.passes(() -> assertThat(receivedCommands).hasSizeGreaterThan(1));
      container.stop();
    }

    assertThat(probe.awaitExitCode()).as(probe.output()).isZero();
    assertThat(member.startKubeletProbe("ready").awaitExitCode()).isZero();
  }

  @Test
  void stoppedContainerMakesNeitherAnUnreadyMemberNorTheNextContainerReady() throws IOException {
    startContainer().stop();
    assertThat(member.startKubeletProbe("ready").awaitExitCode()).isEqualTo(1);

    startContainer();
    try (var _ = startServingMember()) {
      member.startKubeletProbe("ready").awaitExitCode();
    }
    assertThat(member.startKubeletProbe("ready").awaitExitCode()).isEqualTo(1);
  }

  private MemberProcess startContainer() throws IOException {
    member.withStubProgram("zkServer.sh", "echo server runs; exec /bin/sleep 120");
    var container = member.bootstrapping().start();
    container.awaitOutput("server runs");
    return container;
  }

  @Test
  void startupAndLivenessProbesFailIfTheMemberNeverResponds() throws IOException {
    for (var probeName : List.of("started", "alive")) {
      var probe = member.startKubeletProbe(probeName);
      assertThat(probe.awaitExitCode()).isEqualTo(1);
      assertThat(probe.output())
          .isEqualTo(
              "quorate: not alive: nothing listens on %s port 2181\n".formatted(member.address()));
    }
  }

  @Test
  void unknownProbeNameFailsWithUsage() throws IOException {
    var probe = member.startKubeletProbe("healthy");
    assertThat(probe.awaitExitCode()).isEqualTo(1);
    assertThat(probe.output()).isEqualTo("quorate: usage: probe-loop.sh started|alive|ready\n");
  }

  private FakeFourLetterWordServer startServingMember() throws IOException {
    return new FakeFourLetterWordServer(
        member,
        Map.of("ruok", "imok", "srvr", "Zookeeper version: 3.9.5\nMode: follower\n"),
        receivedCommands);
  }
}
