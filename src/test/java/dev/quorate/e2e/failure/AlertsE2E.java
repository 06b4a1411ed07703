package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.GrayFault.Repair;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.local.controllers.Directories;
import dev.quorate.prometheus.AlertVerdict;
import dev.quorate.prometheus.AlertWatch;
import dev.quorate.scenario.load.WritePause;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Judges the shipped alerts by what clients experience, and writes the table of faults, pauses and
 * alerts to {@code target/alerts/table.md}. Two namespaces each have an operator, a Prometheus, and
 * ensembles of one and of three voters. The second operator is down during all faults.
 *
 * <p>The test needs three workers. To select rows: {@code -Dquorate.rows=DRAIN,POWER_OFF}.
 */
@Tag("alerts")
class AlertsE2E {
  private static final Logger LOG = LoggerFactory.getLogger(AlertsE2E.class);
  private static final Path FOLDER = Path.of("target", "alerts");
  private static final String ROWS = System.getProperty("quorate.rows", "");
  private static final String HEADING =
      """
      | Event | Voters | Operator | Longest pause | Critical alerts, from the start of the pause | Result |
      |---|---|---|---|---|---|
      """;

  /** An ensemble that accepts writes this long after a fault has overcome it. */
  private static final Duration TIME_TO_TAKE_EFFECT = Duration.ofSeconds(20);

  /** To save time, these run in the second namespace while the others run in the first. */
  private static final Set<PlannedOperation> SECOND_HALF =
      Set.of(PlannedOperation.SCALE, PlannedOperation.RESTORE, PlannedOperation.STOP);

  private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();
  private final List<MonitoredEnsemble> ensembles = new CopyOnWriteArrayList<>();
  private final List<Row> rows = new CopyOnWriteArrayList<>();
  private RealCluster attended;
  private RealCluster unattended;

  private record Row(
      Enum<?> event,
      MonitoredEnsemble ensemble,
      Instant start,
      Instant repairedAt,
      List<WritePause> pauses) {}

  private interface Task<T> {
    void run(T item) throws Exception;
  }

  @BeforeEach
  void startEnsembles() throws Exception {
    Directories.delete(FOLDER);
    Files.createDirectories(FOLDER);
    try (var cluster = RealCluster.connect()) {
      cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", "crds");
      cluster.kubectl("wait", "--for=condition=Established", "crd", "--all");
      attended = cluster.forNamespace("e2e-alerts-1", FOLDER.resolve("kubeconfig-1"));
      unattended = cluster.forNamespace("e2e-alerts-2", FOLDER.resolve("kubeconfig-2"));
    }
    inParallel(List.of(attended, unattended), this::install);
  }

  private void install(RealCluster cluster) throws Exception {
    var client = cluster.client();
    var folder = FOLDER.resolve(client.getNamespace());
    var namespace = new CampaignNamespace(cluster);
    resources.push(cluster);
    resources.push(namespace);
    namespace.create(Map.of());
    var operators = client.pods().inNamespace(cluster.operatorNamespace());
    var alerts =
        new AlertWatch(folder, client, () -> AlertWatch.targets(operators.list().getItems(), 8080));
    resources.push(alerts);
    resources.push(() -> namespace.saveEvidence(folder));
    inParallel(
        List.of(1, 3),
        voters -> {
          var ensemble = MonitoredEnsemble.start(cluster, voters, alerts);
          resources.push(ensemble.load());
          ensembles.add(ensemble);
        });
  }

  @AfterEach
  void reportAndCleanUp() throws Exception {
    LOG.info("\n{}", writeTable());
    for (var resource : resources) {
      resource.close();
    }
  }

  @Test
  void outagesPageAndPlannedOperationsDoNot() throws Exception {
    inParallel(ensembles, this::performPlannedOperations);
    unattended.kubectlIn(
        unattended.operatorNamespace(), "scale", "deployment/quorate", "--replicas=0");
    for (var fault : selected(AlertFault.values())) {
      injectAndRepair(fault);
    }
    Eventually.holdsAfterDiagnosisWindow(
        "all critical alerts have resolved",
        () -> ensembles.stream().noneMatch(e -> e.alerts().hasCriticalAlert(e.name())),
        () -> "");

    assertThat(rows).as("the rows %s", ROWS).isNotEmpty();
    assertThat(rows.stream().flatMap(row -> violations(row).stream())).isEmpty();
  }

  private static <T extends Enum<T>> List<T> selected(T[] events) {
    return Stream.of(events)
        .filter(event -> ROWS.isEmpty() || List.of(ROWS.split(",", -1)).contains(event.name()))
        .toList();
  }

  private void performPlannedOperations(MonitoredEnsemble ensemble) throws IOException {
    for (var operation : selected(PlannedOperation.values())) {
      if (SECOND_HALF.contains(operation) == ensemble.cluster().equals(unattended)) {
        var start = Instant.now();
        operation.perform(ensemble);
        finishRow(operation, ensemble, start, Instant.now());
      }
    }
  }

  private void injectAndRepair(AlertFault fault) throws Exception {
    var victims = ensembles.stream().collect(Collectors.toMap(e -> e, MonitoredEnsemble::majority));
    List<Repair> repairs = new CopyOnWriteArrayList<>();
    var start = Instant.now();
    Instant repairedAt;
    try {
      repairs.add(fault.injectIntoNodes(attended));
      inParallel(
          ensembles,
          ensemble -> {
            var pods = victims.get(ensemble);
            inParallel(
                pods,
                pod ->
                    repairs.add(
                        fault.injectIntoMember(ensemble, pod, pod.equals(pods.getFirst()))));
            awaitEffect(ensemble, start);
          });
      if (fault == AlertFault.UNSCHEDULABLE) {
        // The alerts must keep firing.
        InstalledOperator.existingIn(attended).failOver();
      }
      repairedAt = Instant.now();
    } finally {
      inParallel(repairs, Repair::close);
    }
    inParallel(ensembles, ensemble -> finishRow(fault, ensemble, start, repairedAt));
  }

  private static void awaitEffect(MonitoredEnsemble ensemble, Instant start) {
    var inEffect = Instant.now().plus(TIME_TO_TAKE_EFFECT);
    ensemble.await(
        "an outage, or writes despite the fault",
        () -> {
          var verdict = ensemble.judgeSince(start);
          var pause = verdict.pauses().getLast();
          boolean hasPaged = verdict.alerts().stream().anyMatch(AlertVerdict.Alert::reportsOutage);
          return pause.start().isAfter(inEffect)
              || pause
                      .duration()
                      .compareTo(hasPaged ? AlertVerdict.OUTAGE : AlertVerdict.TIME_TO_FIRE)
                  > 0;
        });
  }

  /** Only the outage alerts must resolve before the next row. The waits for the others overlap. */
  private void finishRow(
      Enum<?> event, MonitoredEnsemble ensemble, Instant start, Instant repairedAt)
      throws IOException {
    ensemble.awaitRecovery();
    var row = new Row(event, ensemble, start, repairedAt, ensemble.load().writePauses(start));
    rows.add(row);
    LOG.info("{}", format(row));
    writeTable();
  }

  private AlertVerdict verdict(Row row) {
    var ensemble = row.ensemble();
    var nextRow =
        rows.stream()
            .filter(other -> other.ensemble().equals(ensemble))
            .map(Row::start)
            .filter(row.start()::isBefore)
            .findFirst()
            .orElse(Instant.MAX);
    return ensemble.alerts().judge(ensemble.name(), row.pauses(), row.start(), nextRow);
  }

  private List<String> violations(Row row) {
    var verdict = verdict(row);
    if (!(row.event() instanceof AlertFault fault)) {
      return verdict.violationsOfPlannedOperation();
    }
    var violations = new ArrayList<>(verdict.violationsOfFault(row.repairedAt()));
    if (fault.causesOutage(row.ensemble().voters())) {
      if (verdict.longestPause().duration().compareTo(AlertVerdict.OUTAGE) < 0) {
        violations.add("the fault caused no outage");
      }
      if (verdict.pauses().stream().anyMatch(pause -> countPages(verdict, pause) > 1)) {
        violations.add("the alert resolved during the outage");
      }
    }
    return violations;
  }

  /**
   * A fault can cause two outages: a node that returns serves briefly before it deletes its pods.
   */
  private static long countPages(AlertVerdict verdict, WritePause pause) {
    return verdict.alerts().stream()
        .filter(alert -> alert.name().equals("ZookeeperNoQuorum"))
        .map(AlertVerdict.Alert::firstSeen)
        .filter(time -> time.isAfter(pause.start()) && time.isBefore(pause.end()))
        .count();
  }

  private String format(Row row) {
    var violations = violations(row);
    boolean isOperatorDown =
        row.event() instanceof AlertFault && row.ensemble().cluster().equals(unattended);
    return "| %s | %d | %s | %s | %s |"
        .formatted(
            row.event(),
            row.ensemble().voters(),
            isOperatorDown ? "down" : "up",
            verdict(row).describe(),
            violations.isEmpty() ? "ok" : String.join("; ", violations));
  }

  private synchronized String writeTable() throws IOException {
    var table =
        rows.stream().map(this::format).sorted().collect(Collectors.joining("\n", HEADING, "\n"));
    Files.writeString(FOLDER.resolve("table.md"), table);
    return table;
  }

  private static <T> void inParallel(List<T> items, Task<T> task) throws Exception {
    try (var executor = Executors.newCachedThreadPool()) {
      List<Future<?>> results = new ArrayList<>();
      for (T item : items) {
        results.add(
            executor.submit(() -> {
              task.run(item);
              return null;
            }));
      }
      for (var result : results) {
        result.get();
      }
    }
  }
}
