package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.BulkWrites;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.MemberCounters;
import dev.quorate.testing.StatusHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A healthy ensemble under load goes through rolling restarts and replacements, and no critical
 * problem may be reported. {@code -Dquorate.restarts=20} and {@code -Dquorate.replacements=5} set
 * how many.
 */
@Tag("node")
class NoFalseAlertsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-alerts";
  private static final String STABLE_ADDRESSES = "deploy/lasting-pod-names";
  private static final int RESTARTS = Integer.getInteger("quorate.restarts", 20);
  private static final int REPLACEMENTS = Integer.getInteger("quorate.replacements", 5);
  private static final int ZNODES = 40_000;
  private static final int PAUSE_MILLIS = 20;

  /** Longer than the four samples that most rules need, and longer than a data comparison takes. */
  private static final Duration OBSERVATION_PERIOD = Duration.ofSeconds(90);

  private final SortedSet<String> criticalEvents = new TreeSet<>();
  private StatusHistory history;
  private BulkWrites bulk;
  private int restarts;
  private int replacements;
  private long maxMismatches;

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    cluster.kubectl("apply", "-f", STABLE_ADDRESSES);
    env.operator().setEnv("QUORATE_LASTING_POD_NAMES", "true");
    zk.apply(
        TestEnvironment.threeMemberManifest().replace("256Mi", "512Mi").replace("96Mi", "256Mi"));
    history = new StatusHistory(zk.resource());
    zk.awaitReady();
    awaitStableAddresses();
    bulk =
        BulkWrites.start(
            "zk-client.%s.svc.cluster.local:2181".formatted(NAMESPACE), ZNODES, PAUSE_MILLIS);
    load = ClientLoad.start(zk::addresses);
  }

  /** An idle ensemble is reconciled only every few minutes, unless one of its objects changes. */
  private void awaitStableAddresses() {
    await(() -> {
      kubectl("annotate", "--overwrite", "service/zk-client", "example.com/look=" + Instant.now());
      assertThat(kubectl("get", "service/zk-members", "-o", "jsonpath={.spec.selector}"))
          .contains("observer");
    });
  }

  @AfterAll
  void stopWatching() {
    Optional.ofNullable(bulk).ifPresent(BulkWrites::close);
    Optional.ofNullable(history).ifPresent(StatusHistory::close);
    cluster.kubectl("delete", "--ignore-not-found", "-f", STABLE_ADDRESSES);
  }

  @Test
  @Order(1)
  void rollingRestartsCauseNoCriticalProblem(TestReporter reporter) {
    while (restarts < RESTARTS) {
      var before = zk.uids();
      var start = Instant.now();
      kubectl("rollout", "restart", "statefulset/zk");
      await(() -> assertThat(zk.uids()).hasSize(3).doesNotContainAnyElementsOf(before));
      zk.awaitReady();
      reporter.publishEntry("rolling restart " + ++restarts, load.formatTimings(start));
      recordCountersAndEvents();
    }
    assertThat(criticalProblems()).isEmpty();
  }

  /** Replaces each member in turn, including the leader. */
  @Test
  @Order(2)
  void replacementsWithFullSnapshotCauseNoCriticalProblem(TestReporter reporter) {
    while (replacements < REPLACEMENTS) {
      var member = "zk-" + replacements % 3;
      var volume = pvcUid(member);
      var pods = zk.uids();
      long snapshots = snapshotsSentByOthers(member);
      long writes = bulk.acknowledged();
      var start = Instant.now();
      kubectl("annotate", "pod", member, Labels.REPLACE + "=true");
      await(() -> {
        assertThat(pvcUid(member)).isNotEmpty().isNotEqualTo(volume);
        assertThat(zk.uids()).hasSize(3).isNotEqualTo(pods);
      });
      zk.awaitReady();
      reporter.publishEntry("replacement " + ++replacements, load.formatTimings(start));
      recordCountersAndEvents();
      assertThat(snapshotsSentByOthers(member)).as("full snapshots").isGreaterThan(snapshots);
      assertThat(bulk.acknowledged()).as("writes meanwhile").isGreaterThan(writes);
    }
    assertThat(criticalProblems()).isEmpty();
  }

  @Test
  @Order(3)
  void noCriticalProblemFollowsAndNoWriteIsLost(TestReporter reporter) throws Exception {
    var end = Instant.now().plus(OBSERVATION_PERIOD);
    await("the diagnosis has examined the last member", () -> Instant.now().isAfter(end));
    recordCountersAndEvents();
    bulk.stop();
    var result = load.stopAndVerify();
    reporter.publishEntry(
        "summary",
        ("%d rolling restarts, %d replacements, %d writes (%d read back, %d lost), highest digest"
                + " mismatch count %d, critical problems %s, all reported rules %s")
            .formatted(
                restarts,
                replacements,
                bulk.acknowledged() + result.acknowledged(),
                result.acknowledged(),
                result.lostWrites().size(),
                maxMismatches,
                criticalProblems(),
                problems().map(ProblemStatus::rule).distinct().sorted().toList()));
    assertThat(zk.condition("DiagnosisClear"))
        .as("the diagnosis runs")
        .doesNotStartWith("Unknown")
        .isNotEmpty();
    assertThat(criticalProblems()).isEmpty();
    result.assertGuaranteesKept();
  }

  /** Called after every step, because a restart resets a member's counters and events expire. */
  private void recordCountersAndEvents() {
    for (var address : zk.addresses().values()) {
      maxMismatches =
          Math.max(maxMismatches, MemberCounters.read(address, DiagnosticMetric.DIGEST_MISMATCHES));
    }
    cluster.client().v1().events().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(event -> Reason.PROBLEM_DETECTED.text().equals(event.getReason()))
        .filter(event -> namesCriticalRule(event.getMessage()))
        .forEach(event -> criticalEvents.add(event.getMessage()));
  }

  /** An event has no level, so a warning that has become critical shows only in the status. */
  private static boolean namesCriticalRule(String message) {
    return DiagnosticRules.all().stream()
        .anyMatch(
            rule -> rule.severity() == Severity.CRITICAL && message.contains(rule.name() + ": "));
  }

  private Stream<ProblemStatus> problems() {
    return history.statuses().stream()
        .flatMap(status -> Stream.ofNullable(status.problems()))
        .flatMap(List::stream);
  }

  private List<String> criticalProblems() {
    return Stream.concat(
            problems()
                .filter(problem -> Severity.CRITICAL.text().equals(problem.level()))
                .map(problem -> problem.rule() + ": " + problem.message()),
            criticalEvents.stream())
        .distinct()
        .toList();
  }

  /** Returns the UID of the member's PVC, or an empty string while it has none. */
  private String pvcUid(String member) {
    var pvcs = cluster.client().persistentVolumeClaims().inNamespace(NAMESPACE);
    return Optional.ofNullable(pvcs.withName("data-" + member).get())
        .map(pvc -> pvc.getMetadata().getUid())
        .orElse("");
  }

  private long snapshotsSentByOthers(String member) {
    var others = zk.addresses();
    others.remove(member);
    return others.values().stream()
        .mapToLong(address -> MemberCounters.read(address, DiagnosticMetric.SNAP_SYNCS))
        .sum();
  }
}
