package dev.quorate.local.kubelet;

import static dev.quorate.local.kubelet.KubeletFixture.NAMESPACE;
import static dev.quorate.local.kubelet.KubeletFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.testing.RequiresLinux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs pod commands against a process that the test has started outside any pod. In the scripts,
 * {@code PID} stands for its process ID and {@code NAME} for a word that only its command line
 * contains.
 */
@RequiresLinux
class HostSignalGuardTest {
  private final String processMarker = "guarded-" + UUID.randomUUID();
  private final ProcessSupervisor processSupervisor = new ProcessSupervisor();
  private Process unrelatedProcess;

  @BeforeEach
  void startUnrelatedProcess() throws IOException {
    unrelatedProcess = new ProcessBuilder("bash", "-c", "sleep 600; :", processMarker).start();
  }

  @AfterEach
  void stopProcesses() {
    unrelatedProcess.descendants().forEach(ProcessHandle::destroyForcibly);
    unrelatedProcess.destroyForcibly();
    processSupervisor.close();
  }

  /** These cases must hold on every machine and for every user, even without PID namespaces. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill PID",
        "kill -9 PID",
        "kill -s KILL PID",
        "kill -- -PID",
        "{ sleep 0; kill PID; } & wait $!",
        "bash -c 'kill PID'",
        "sh -c 'kill PID'",
        "/bin/sh -c 'kill PID'",
        "/bin/kill PID",
        "/usr/bin/kill PID",
        "env kill PID",
        "echo PID | xargs kill",
        "pkill -f NAME",
        "/usr/bin/pkill -f NAME",
        "killall -r NAME",
      })
  void podCannotSignalAProcessThatItDidNotStart(String script, @TempDir Path nodeDirectory)
      throws IOException {
    run(
        nodeDirectory,
        script,
        outcome ->
            assertThat(outcome)
                .contains("refused: pods of the local Kubernetes share the process numbers")
                .contains("kubectl delete pod zk-0")
                .doesNotEndWith("exit code 0"));
    assertThat(unrelatedProcess.isAlive()).isTrue();
  }

  @Test
  void podCannotSignalTheHostsInitProcess(@TempDir Path nodeDirectory) throws IOException {
    // Signal 0 has no effect if the guard fails.
    run(
        nodeDirectory,
        "kill -0 1",
        outcome -> assertThat(outcome).contains("refused").endsWith("exit code 1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep 600 & kill $!; wait $!",
        "sleep 600 & kill -s TERM $(jobs -p); wait $!",
        "sleep 600 & kill %1; wait $!",
        "(kill $$); sleep 600",
        "sleep 600 & job=$!; { kill $job; } & wait $! || kill -KILL $job; wait $job",
      })
  void podCanSignalItsOwnProcesses(String script, @TempDir Path nodeDirectory) throws IOException {
    run(nodeDirectory, script, outcome -> assertThat(outcome).endsWith("exit code 143"));
  }

  /** Runs the script both as a container's main command and as an auxiliary command. */
  private void run(Path nodeDirectory, String script, Consumer<String> check) throws IOException {
    var processLauncher = createLauncher(nodeDirectory, script);
    check.accept(runAndCapture(processLauncher));
    check.accept(runAndCapture(processLauncher.forAuxiliaryCommand(processLauncher.command())));
  }

  private ProcessLauncher createLauncher(Path nodeDirectory, String script) throws IOException {
    var files = new NodeFiles(nodeDirectory);
    files.install();
    var command =
        new MountTable(HostSignalGuard.replacementPaths(files.programDirectory()))
            .translate(fillPlaceholders(script));
    return new ProcessLauncher(
        processSupervisor,
        List.of("bash", "-c", command),
        files.environment(List.of(), "zk-0", nodeDirectory),
        nodeDirectory);
  }

  private static String runAndCapture(ProcessLauncher processLauncher) throws IOException {
    var process = processLauncher.startPiped();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit code " + ProcessWaiter.awaitExit(process);
  }

  private String fillPlaceholders(String script) {
    return script
        .replace("PID", Long.toString(unrelatedProcess.pid()))
        .replace("NAME", processMarker);
  }

  /** {@code builtin kill} bypasses the guard, as does any program that sends signals directly. */
  @Test
  void execCommandSeesNoOtherProcessesIfPidNamespacesAreSupported(@TempDir Path workDirectory)
      throws IOException {
    assumeThat(HostSignalGuard.supportsPidNamespaces()).isTrue();
    try (var fixture = new KubeletFixture(workDirectory)) {
      fixture.create(pod("alone", "exec sleep 600"));
      fixture.awaitCondition(() -> fixture.isReady("alone"));
      for (var script : List.of("builtin kill PID", "ls -d /proc/PID")) {
        var command = List.of("bash", "-c", fillPlaceholders(script));
        var process =
            fixture.cluster.kubelet().exec(NAMESPACE, "alone", "main", command).orElseThrow();
        assertThat(process.getErrorStream()).asString(StandardCharsets.UTF_8).contains("No such");
        assertThat(ProcessWaiter.awaitExit(process)).isNotZero();
      }
      assertThat(unrelatedProcess.isAlive()).isTrue();
    }
  }
}
