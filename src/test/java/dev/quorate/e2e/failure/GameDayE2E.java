package dev.quorate.e2e.failure;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.gameday.DoctorRunner;
import dev.quorate.scenario.gameday.GameDay;
import dev.quorate.scenario.gameday.GameDay.Fault;
import dev.quorate.testing.SlowMachineSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects faults into an ensemble on a real node and checks that {@code kubectl zk doctor}
 * identifies each one. It is run manually, like its counterpart on the local cluster. {@code
 * -Dquorate.gameday.interval=15s} runs the diagnosis at the operator's default interval.
 *
 * <p>The thresholds are the defaults, except for those that an overloaded machine exceeds by
 * itself.
 */
@Tag("node")
class GameDayE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-game-day";
  private static final String INTERVAL = System.getProperty("quorate.gameday.interval", "1s");
  private static final Path REPORT_FILE = Path.of("target", "game-day-real.md");

  private CliRunner cliRunner;
  private GameDay day;

  @BeforeAll
  void startHealthyEnsemble() throws IOException {
    setUpInNamespace(NAMESPACE);
    env.operator().setEnv("QUORATE_DIAGNOSIS_INTERVAL", INTERVAL);
    zk.apply(
        TestEnvironment.exampleManifest("quickstart")
            + """
              config: {maxClientCnxns: "%d"}
              %s
            """
                .formatted(
                    RealClusterFaults.MAX_CONNECTIONS,
                    SlowMachineSettings.specWithOverrides(Map.of("LongPauses", 20_000))));
    zk.awaitReady();
    cliRunner = CliRunner.using(cluster.kubeconfig());
    // The clients of the faults never return, so the operator correctly reports them for six hours.
    var doctor =
        new DoctorRunner(cliRunner, "zk", "--namespace=" + NAMESPACE).ignoring("ClientsMissing");
    day = new GameDay(doctor, (description, condition) -> await(description, condition));
  }

  @AfterAll
  void writeReport(TestReporter reporter) throws IOException {
    if (day != null) {
      var table = day.table();
      reporter.publishEntry("game day", "\n" + String.join("\n", table));
      Files.write(REPORT_FILE, table);
    }
  }

  @Test
  @Order(1)
  void benchRunsThroughKubernetesApi(TestReporter reporter) {
    await(
        "a load to the end",
        () -> {
          var bench = cliRunner.run("bench", "zk", "--namespace=" + NAMESPACE, "--duration", "10s");
          reporter.publishEntry("bench", "\n" + bench.out() + bench.err());
          return bench.exitCode() == 0;
        });
  }

  List<Fault> faults() {
    return new RealClusterFaults(cluster, zk).all();
  }

  @ParameterizedTest
  @Order(2)
  @MethodSource("faults")
  void doctorReportsOnlyTheInjectedCause(Fault fault, TestReporter reporter) throws Exception {
    reporter.publishEntry(fault.description(), day.play(fault).row());
  }
}
