package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.quorate.api.Condition;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.diagnosis.Diagnosis;
import dev.quorate.ensemble.diagnosis.Problem;
import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how the result of the diagnosis appears in the status, the DiagnosisClear condition and the
 * events.
 */
class ProblemStatusesTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final DiagnosisResult CLEAR = resultOf();
  private static final String RUNBOOKS = "https://git.example.com/runbooks";

  private ZookeeperClusterStatus status;
  private DiagnosisResult diagnosis = DiagnosisResult.NONE;
  private List<ClusterEvent> clusterEvents = List.of();
  private List<String> events = List.of();

  private ProblemStatusesTest reconcileWith(DiagnosisResult result) {
    var before = status;
    var pass = ReconcileSummaries.threeVoters(healthy(3));
    status = new StatusComputer(RUNBOOKS).compute(before, 1, pass, result, NOW);
    clusterEvents =
        StatusEvents.of(before, status, pass, List.of(), result.rulesWithNewClients(diagnosis));
    diagnosis = result;
    events = clusterEvents.stream().map(ProblemStatusesTest::text).toList();
    return this;
  }

  private static String text(ClusterEvent a) {
    return "%s %s %s".formatted(a.type(), a.reason(), a.member().orElse("-"));
  }

  private static DiagnosisResult resultOf(Problem... problems) {
    boolean clear = Stream.of(problems).allMatch(p -> p.level() == Severity.INFO);
    return new DiagnosisResult(List.of(problems), Probed.known(clear), false, Set.of());
  }

  /** The result right after the operator has started. */
  private static DiagnosisResult warmingUp(String... undecided) {
    return new DiagnosisResult(List.of(), Probed.unknown("too early"), true, Set.of(undecided));
  }

  private static Problem problem(String rule, Severity severity, String member) {
    return new Problem(
        "D99",
        rule,
        severity,
        Optional.ofNullable(member),
        NOW.minusSeconds(60),
        "%s is slow (twice)".formatted(member),
        "Look at it",
        "kubectl describe pod zk-1",
        "docs/diagnosis.md#d99",
        Optional.empty(),
        List.of());
  }

  private static final Problem DISK = problem("SlowLogDisk", Severity.WARNING, "zk-1");
  private static final Problem LAG = problem("LaggingMember", Severity.WARNING, "zk-1");
  private static final Problem FEW_VOTERS = problem("FewVoters", Severity.INFO, null);

  private String condition() {
    return ReportedStatus.condition(status, "DiagnosisClear");
  }

  private String message() {
    return status.conditions().stream()
        .filter(c -> c.type().equals("DiagnosisClear"))
        .map(Condition::message)
        .findFirst()
        .orElseThrow();
  }

  private List<String> rules() {
    return status.problems().stream().map(ProblemStatus::rule).toList();
  }

  @Test
  void problemOfTheReplicatedDataCausesOneEvent() {
    var first = problem("TooManyNodes", Severity.WARNING, "zk-0");
    var second = problem("TooManyNodes", Severity.WARNING, "zk-1");
    var third = problem("TooManyNodes", Severity.WARNING, "zk-2");
    var worse = problem("TooManyNodes", Severity.CRITICAL, "zk-2");
    reconcileWith(CLEAR);

    assertThat(reconcileWith(resultOf(first, second)).events)
        .containsExactly("Warning ProblemDetected zk-0");
    assertThat(reconcileWith(resultOf(first, second, third)).events).isEmpty();
    assertThat(status.problems()).hasSize(3);
    assertThat(reconcileWith(resultOf(first, second, worse)).events)
        .containsExactly("Warning ProblemDetected zk-2");
    assertThat(reconcileWith(resultOf(first, second)).events).isEmpty();
    assertThat(reconcileWith(CLEAR).events).containsExactly("Normal ProblemCleared zk-0");
  }

  @Test
  void conditionIsUnknownBeforeTheFirstDiagnosis() {
    reconcileWith(DiagnosisResult.NONE);
    assertThat(condition()).isEqualTo("Unknown NotExamined");
    assertThat(status.problems()).isEmpty();
  }

  @Test
  void conditionIsTrueWithoutProblems() {
    assertThat(reconcileWith(CLEAR).condition()).isEqualTo("True NoProblemFound");
  }

  @Test
  void conditionNamesTheRootCauseAndCountsOtherProblems() {
    reconcileWith(CLEAR).reconcileWith(resultOf(DISK, LAG));

    assertThat(condition()).isEqualTo("False SlowLogDisk");
    assertThat(rules()).containsExactly("SlowLogDisk", "LaggingMember");
    assertThat(message())
        .isEqualTo(
            "zk-1 is slow (twice). Look at it. Next: kubectl describe pod zk-1; runbook:"
                + " https://git.example.com/runbooks/SlowLogDisk.md; status.problems lists 1 more");
    assertThat(events)
        .containsExactly("Warning ProblemDetected zk-1", "Warning ProblemDetected zk-1");
  }

  @Test
  void eventsLinkToTheRunbook() {
    reconcileWith(CLEAR).reconcileWith(resultOf(DISK));

    assertThat(clusterEvents)
        .extracting(ClusterEvent::message)
        .containsExactly(
            "SlowLogDisk: zk-1 is slow (twice). Look at it. Next: kubectl describe pod zk-1;"
                + " runbook: https://git.example.com/runbooks/SlowLogDisk.md");
  }

  @Test
  void truncatedMessageKeepsCommandAndRunbookLink() {
    reconcileWith(CLEAR)
        .reconcileWith(resultOf(problem("SlowLogDisk", Severity.WARNING, "zk-1".repeat(400))));

    String end =
        "…. Next: kubectl describe pod zk-1;"
            + " runbook: https://git.example.com/runbooks/SlowLogDisk.md";
    assertThat(clusterEvents).extracting(ClusterEvent::message).allMatch(m -> m.endsWith(end));
    assertThat(message()).endsWith(end).hasSizeLessThanOrEqualTo(BoundedText.MAX_BYTES);
  }

  /** The status may have been written by an operator version that wrote no runbook links. */
  @Test
  void problemWithoutRunbookIsReportedWithoutLink() {
    reconcileWith(resultOf(DISK));
    status =
        Serialization.unmarshal(
            Serialization.asJson(status).replace("\"runbook\"", "\"unknown\""),
            ZookeeperClusterStatus.class);
    reconcileWith(warmingUp("SlowLogDisk"));
    assertThat(message()).doesNotContain("runbook", "null");
  }

  @Test
  void unchangedProblemCausesNoEventAndNoStatusChange() {
    reconcileWith(CLEAR).reconcileWith(resultOf(DISK));
    var once = status;

    reconcileWith(resultOf(DISK));
    assertThat(status).isEqualTo(once);
    assertThat(events).isEmpty();
  }

  @Test
  void clearedProblemCausesAnEvent() {
    reconcileWith(resultOf(DISK, LAG)).reconcileWith(resultOf(LAG));
    assertThat(events).containsExactly("Normal ProblemCleared zk-1");

    reconcileWith(CLEAR);
    assertThat(events).containsExactly("Normal ProblemCleared zk-1");
    assertThat(condition()).isEqualTo("True NoProblemFound");
  }

  @Test
  void higherSeverityCausesAnEvent() {
    reconcileWith(resultOf(DISK))
        .reconcileWith(resultOf(problem("SlowLogDisk", Severity.CRITICAL, "zk-1")));
    assertThat(events).containsExactly("Warning ProblemDetected zk-1");
  }

  @Test
  void lowerSeverityCausesNoEvent() {
    reconcileWith(resultOf(problem("SlowLogDisk", Severity.CRITICAL, "zk-1")))
        .reconcileWith(resultOf(DISK));
    assertThat(events).isEmpty();
    assertThat(status.problems()).extracting(ProblemStatus::level).containsExactly("Warning");
  }

  @Test
  void metricsHaveTheHighestSeverityPerRule() {
    reconcileWith(
        resultOf(DISK, problem("SlowLogDisk", Severity.CRITICAL, "zk-2"), LAG, FEW_VOTERS));
    assertThat(StatusMetrics.between(null, status).severityByRule())
        .containsExactly(entry("FewVoters", 0), entry("LaggingMember", 1), entry("SlowLogDisk", 2));
  }

  @Test
  void informationalProblemIsListedWithoutAnEvent() {
    reconcileWith(CLEAR).reconcileWith(resultOf(FEW_VOTERS));
    assertThat(rules()).containsExactly("FewVoters");
    assertThat(condition()).isEqualTo("True NoProblemFound");
    assertThat(events).isEmpty();
  }

  @Test
  void restartedOperatorKeepsProblemsUntilTheirRulesAreDecided() {
    reconcileWith(resultOf(DISK, LAG)).reconcileWith(warmingUp("SlowLogDisk", "LaggingMember"));
    assertThat(rules()).containsExactly("SlowLogDisk", "LaggingMember");
    assertThat(condition()).isEqualTo("False SlowLogDisk");

    reconcileWith(warmingUp("SlowLogDisk"));
    assertThat(rules()).containsExactly("SlowLogDisk");

    reconcileWith(CLEAR);
    reconcileWith(warmingUp("SlowLogDisk"));
    assertThat(condition()).isEqualTo("True NoProblemFound");
    assertThat(events).isEmpty();
  }

  @Test
  void conditionIsUnknownWhenNoServerResponds() {
    var silent =
        new DiagnosisResult(List.of(), Probed.unknown("no server answers"), false, Set.of());

    assertThat(reconcileWith(CLEAR).reconcileWith(silent).condition())
        .isEqualTo("Unknown NotExamined");
  }

  @Test
  void knownProblemKeepsItsStartTime() {
    reconcileWith(resultOf(DISK));
    var since = status.problems().getFirst().since();
    var later =
        new Problem(
            "D99",
            "SlowLogDisk",
            Severity.WARNING,
            Optional.of("zk-1"),
            NOW,
            "…",
            "…",
            "…",
            "…",
            Optional.empty(),
            List.of());

    reconcileWith(resultOf(later));
    assertThat(status.problems().getFirst().since()).isEqualTo(since);
  }

  @Test
  void problemsDoNotAffectTheReadyCondition() {
    reconcileWith(CLEAR);
    assertThat(ReportedStatus.condition(status, "Ready")).isEqualTo("True EnsembleReady");

    reconcileWith(resultOf(problem("NoQuorum", Severity.CRITICAL, null)));
    assertThat(ReportedStatus.condition(status, "Ready")).isEqualTo("True EnsembleReady");
    assertThat(Kstatus.of(StatusCase.resource(status, 1))).isEqualTo(Kstatus.CURRENT);
  }

  @Test
  void statusListsAtMostTwentyProblems() {
    var many =
        IntStream.range(0, 20)
            .mapToObj(i -> problem("Rule" + i, Severity.WARNING, "zk-1"))
            .toArray(Problem[]::new);

    reconcileWith(resultOf(DISK))
        .reconcileWith(
            new DiagnosisResult(List.of(many), Probed.known(false), false, Set.of("SlowLogDisk")));
    assertThat(status.problems()).hasSize(20);
  }

  @Test
  void furtherMissingClientCausesAnEventButAReturningOneDoesNot() {
    var pod = new ClientPod("shop/orders-0", List.of("orders"), NOW, false);
    var first = new MissingClient("10.0.3.17", 2, 0, Optional.empty());
    var partlyBack = new MissingClient("10.0.3.17", 2, 1, Optional.empty());
    var second = new MissingClient("10.0.3.1", 1, 0, Optional.of(pod));
    var third = new MissingClient("fd00:0:0:0:0:0:0:1", 1, 0, Optional.empty());
    reconcileWith(CLEAR).reconcileWith(missing(first));

    assertThat(reconcileWith(missing(first, second)).events)
        .containsExactly("Warning ProblemDetected -");
    assertThat(reconcileWith(missing(partlyBack, second)).events).isEmpty();
    assertThat(reconcileWith(missing(second)).events).isEmpty();
    assertThat(reconcileWith(missing(third)).events).containsExactly("Warning ProblemDetected -");
  }

  private static DiagnosisResult missing(MissingClient... clients) {
    var context =
        new DiagnosisContext(
            Ensembles.three().names(), Map.of(), Thresholds.defaults(), Map.of(), false);
    var sample =
        EnsembleSample.of(context, healthy(3).build(), Map.of())
            .withMissingClients(List.of(clients));
    return resultOf(
        Diagnosis.empty().next(sample).problems().stream()
            .filter(problem -> problem.reason().equals("ClientsMissing"))
            .toArray(Problem[]::new));
  }
}
