package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The operator scales, restarts and replaces members under client load. The diagnosis may report
 * that a member is temporarily unavailable, or slow on a busy machine, but nothing else.
 */
@Tag("diagnosis")
class PlannedChangesDiagnosisIT extends EnsembleTestBase {

  /**
   * Rules that report a problem at the first sample that shows it, and that a busy machine cannot
   * trigger.
   */
  private static final List<String> FORBIDDEN_RULES =
      List.of(
          "ConnectionLimit",
          "ContainerRestarted",
          "CorruptData",
          "DataDivergence",
          "DiskFull",
          "KilledForMemory",
          "LeaderFlapping",
          "NotInPeerList",
          "SlowElection",
          "SyncLoops",
          "ThrottlingActive",
          "UnrecoverableError");

  private static final String ONE_OBSERVER = "observers: {replicas: 1}";

  @AutoClose
  @SuppressWarnings("UnusedVariable") // JUnit closes this field.
  private ClientLoad clients;

  @AutoClose private ProblemRecorder reported;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    useCluster(RunningCluster.withoutOperator("own-changes"));
    Map<String, String> settings = new HashMap<>(RunningCluster.FAST_DIAGNOSIS);
    settings.put("QUORATE_DIAGNOSIS_THRESHOLDS", "SlowElection=60000");
    cluster.startOperator(settings);
    reported = new ProblemRecorder(user, ZK);
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    clients = ClientLoad.start(liveMembers::addresses);
  }

  @AfterEach
  void assertNoFalseProblemReported() {
    user.awaitReady(ZK);
    assertThat(reported.rules()).doesNotContainAnyElementsOf(FORBIDDEN_RULES);
  }

  @Test
  @Order(1)
  void scaleUpCausesNoFalseProblem() {
    user.apply(Manifests.ensemble(ZK, 5, ONE_OBSERVER));
  }

  @Test
  @Order(2)
  void rollingRestartCausesNoFalseProblem() {
    user.apply(Manifests.ensemble(ZK, 5, ONE_OBSERVER + "\n  config: {tickTime: \"1900\"}"));
  }

  @Test
  @Order(3)
  void leaderReplacementCausesNoFalseProblem() {
    user.annotatePod(liveMembers.awaitLeader(), Labels.REPLACE, "true");
    user.awaitEvents(ZK, "ReplacingMember");
  }

  @Test
  @Order(4)
  void scaleDownCausesNoFalseProblem() {
    user.apply(threeVoters("config: {tickTime: \"1900\"}"));
  }
}
