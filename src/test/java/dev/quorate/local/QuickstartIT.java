package dev.quorate.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ProcessEnd;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./mvnw -Plocal} runs, as the process that it is. */
class QuickstartIT {
  private static final int MEMBERS = 3;

  @Test
  void startsTheOperatorAgainAndLeavesNoProcessBehindEvenWhenItIsKilled(@TempDir Path folder)
      throws IOException {
    var log = folder.resolve("log");
    var program = start(folder.resolve("with space/work"), log);
    try {
      Eventually.passes(() -> assertThat(log).content().contains("Ctrl-C ends everything"));
      assertThat(Files.readString(log).lines())
          .anyMatch(line -> line.contains("zk-0") && line.endsWith("Ready"))
          .anyMatch(line -> line.contains("zookeepercluster/zk") && line.contains("EnsembleReady"))
          .contains("  kubectl get zkc,pods");
      // The operator begins before the members.
      var operator = programs(program).getFirst();
      operator.destroyForcibly();
      Eventually.passes(
          () -> assertThat(log).content().contains("The operator has ended, and is started again"));
      Eventually.passes(
          () -> assertThat(programs(program)).hasSize(1 + MEMBERS).doesNotContain(operator));
      var children = program.descendants().toList();
      // A warden, the operator, and three members at least.
      assertThat(children).hasSizeGreaterThanOrEqualTo(5);
      program.destroyForcibly();
      Eventually.passes(() -> assertThat(children).noneMatch(ProcessHandle::isAlive));
    } finally {
      ProcessEnd.kill(program);
    }
  }

  /** The JVMs that it has started, the oldest first. */
  private static List<ProcessHandle> programs(Process program) {
    return program
        .descendants()
        .filter(p -> p.info().command().filter(c -> c.endsWith("/java")).isPresent())
        .sorted(Comparator.comparing(p -> p.info().startInstant().orElse(Instant.MAX)))
        .toList();
  }

  private static Process start(Path work, Path log) throws IOException {
    return new ProcessBuilder(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-Djava.io.tmpdir=" + log.getParent(),
                "-Dquorate.zookeeper.homes=" + System.getProperty("quorate.zookeeper.homes"),
                "-cp",
                System.getProperty("java.class.path"),
                LocalClusterMain.class.getName(),
                work.toString()))
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
