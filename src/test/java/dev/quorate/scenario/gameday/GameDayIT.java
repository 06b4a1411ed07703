package dev.quorate.scenario.gameday;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.gameday.GameDay.Fault;
import dev.quorate.scenario.load.HeavyClient;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SlowMachineSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects faults into an ensemble and checks that {@code kubectl zk doctor} identifies each one.
 * Runs only the quick faults unless {@code -Dquorate.gameday=all} selects all ten. {@code
 * -Dquorate.gameday.interval=15s} runs the diagnosis at the operator's default interval.
 *
 * <p>Slowness of the test machine does not count as a fault.
 */
@Tag("gameday")
class GameDayIT extends EnsembleTestBase {
  private static final boolean ALL_FAULTS = "all".equals(System.getProperty("quorate.gameday"));
  private static final String INTERVAL = System.getProperty("quorate.gameday.interval", "1s");
  private static final Path REPORT_FILE = Path.of("target", "game-day.md");

  private GameDay day;

  @BeforeAll
  void startEnsembleWithData() throws Exception {
    useCluster(RunningCluster.withoutOperator("game-day"));
    cluster.startOperator(Map.of("QUORATE_DIAGNOSIS_INTERVAL", INTERVAL));
    applyAndAwaitReady(
        Manifests.ensemble(
            ZK,
            3,
            """
            config: {maxClientCnxns: "%s"}
              %s
            """
                .formatted(
                    GameDayFaults.MAX_CONNECTIONS,
                    SlowMachineSettings.specWithOverrides(GameDayFaults.SLOWNESS_THRESHOLDS))));
    try (var client = new HeavyClient(() -> liveMembers.addresses().values())) {
      client.writeRepeatedly(20);
    }
    day =
        new GameDay(
            new DoctorRunner(CliRunner.using(cluster.local().kubeconfig()), ZK),
            cluster::awaitAfterDiagnosisWindow);
  }

  @AfterAll
  void writeReport(TestReporter reporter) throws IOException {

    var table = day.table();
    reporter.publishEntry("game day", "\n" + String.join("\n", table));
    Files.write(REPORT_FILE, table);
  }

  List<Fault> faults() {
    var gameDayFaults = new GameDayFaults(cluster, ZK);
    return ALL_FAULTS ? gameDayFaults.all() : gameDayFaults.quick();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void doctorReportsOnlyTheInjectedCause(Fault fault, TestReporter reporter) throws Exception {
    reporter.publishEntry(fault.description(), day.play(fault).row());
  }
}
