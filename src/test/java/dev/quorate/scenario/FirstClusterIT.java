package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.EnsembleObjects;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.Manifests;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests the life cycle of a cluster: creation, deletion, and recreation on the retained volumes.
 */
class FirstClusterIT extends EnsembleTestBase {

  private Kubectl kubectl;
  @AutoClose private ClientLoad clientLoad;

  @BeforeAll
  void applyFirstCluster(TestReporter reporter) {
    useCluster(RunningCluster.withoutOperator("first-cluster"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    kubectl = new Kubectl(cluster.local().kubeconfig());
    cluster.await("the operator acts", () -> cluster.operator().output().contains("Started"));
    var applied = Instant.now();
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    reporter.publishEntry("apply to Ready", formatElapsed(applied, Instant.now()));
    var created = cluster.operatorRequests().firstTime("apply statefulsets zk");
    reporter.publishEntry("apply to StatefulSet", formatElapsed(applied, created));
  }

  private static String formatElapsed(Instant start, Instant end) {
    return Duration.between(start, end).toMillis() + " ms";
  }

  @Test
  @Order(1)
  void threeServersFormAQuorum() {
    cluster.await(() -> {
      assertThat(liveMembers.modes()).containsExactlyInAnyOrder("leader", "follower", "follower");
      var status = user.status(ZK).orElseThrow();
      assertThat(status.ready()).isEqualTo("3/3");
      assertThat(status.version()).isEqualTo(Manifests.VERSION);
      assertThat(status.quorum().summary()).isEqualTo("3/3, may lose 1");
      assertThat(liveMembers.leader()).hasValue(status.quorum().leader());
    });
    assertThat(liveMembers.restarts()).isZero();
  }

  @Test
  @Order(2)
  void allConditionsReportHealthy() {
    cluster.await(() ->
        assertThat(user.conditions(ZK))
            .containsExactly(
                "Ready=True EnsembleReady",
                "QuorumAvailable=True LeaderElected",
                "Degraded=False AsExpected",
                "MembershipInSync=True MembershipInSync",
                "UpToDate=True UpToDate",
                "Paused=False AsExpected",
                "Reconciling=False AsExpected",
                "Stalled=False AsExpected",
                "DiagnosisClear=True NoProblemFound",
                "Encrypted=True AsExpected"));
  }

  @Test
  @Order(3)
  void kubectlGetShowsClusterInOneLine() {
    assumeTrue(Kubectl.isInstalled());
    var leader = liveMembers.awaitLeader();
    var table = kubectl.run("get", "zkc").table();
    assertThat(table.getFirst())
        .containsExactly("NAME", "READY", "LEADER", "VERSION", "STATUS", "AGE");
    assertThat(table.getLast()).startsWith(ZK, "3/3", leader, Manifests.VERSION, "EnsembleReady");
    assertThat(kubectl.run("get", "zkc", "-o", "wide").table().getFirst())
        .contains("QUORUM", "REVISION", "ENDPOINT", "MESSAGE");
  }

  @Test
  @Order(4)
  void kubectlDescribeShowsEvents() {
    assumeTrue(Kubectl.isInstalled());
    user.awaitEvents(ZK, "CreatingEnsemble", "EnsembleFormed");
    assertThat(kubectl.run("describe", "zkc", ZK).text()).contains("Events:", "EnsembleFormed");
    assertThat(user.eventReasons(ZK)).doesNotContain("MemberRecovered");
  }

  @Test
  @Order(5)
  void kubectlWaitsForReady() {
    assumeTrue(Kubectl.isInstalled());
    var waited = kubectl.run("wait", "--for=condition=Ready", "zkc/" + ZK, "--timeout=4m");
    assertThat(waited.text()).contains("condition met");
    assertThat(waited.exitCode()).isZero();
  }

  @Test
  @Order(6)
  void invalidChangeIsRejectedWithFieldReasonAndRemedy() {
    assumeTrue(Kubectl.isInstalled());
    var rejected = kubectl.runWithInput(Manifests.ensemble(ZK, 4), "apply", "-f", "-");
    assertThat(rejected.exitCode()).isNotZero();
    assertThat(rejected.text())
        .contains("spec.replicas", "4 voters tolerate no more failures than 3", "use 3 or 5");
  }

  @Test
  @Order(7)
  void violationFoundByOperatorIsReportedInStatusAndDisturbsNoMember() {
    var before = liveMembers.uids();
    user.apply(Manifests.ensemble(ZK, 3).replace("memory: 256Mi", "cpu: 40m, memory: 256Mi"));
    user.awaitCondition(ZK, "Ready", "False InvalidSpec");
    assertThat(user.message(ZK, "Ready"))
        .contains("spec.pod.resources.requests.cpu", "exceeds the limit", "lower the request");
    assertThat(user.condition(ZK, "QuorumAvailable")).isEqualTo("True LeaderElected");
    assertThat(liveMembers.uids()).isEqualTo(before);
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    assertThat(liveMembers.restarts()).isZero();
  }

  /** The admin server reveals who is connected. A user can still see that through the CLI. */
  @Test
  @Order(8)
  void adminServerIsNotReachableFromOutsideThePod() {
    for (var address : liveMembers.addresses().values()) {
      assertThatThrownBy(() -> new Socket(address, ServerPort.ADMIN).close())
          .isInstanceOf(ConnectException.class);
    }
    var top = CliRunner.using(cluster.local().kubeconfig()).run("top", ZK, "--interval=1");
    assertThat(top.out())
        .contains("zk-0", "No connected clients")
        .doesNotContain("unknown", "cannot list clients");
  }

  /** No workload is left behind. */
  @Test
  @Order(9)
  void deletingClusterRemovesEverythingExceptPvcs() throws Exception {
    clientLoad = ClientLoad.start(liveMembers::addresses);
    cluster.await("some data", () -> clientLoad.acknowledged() > 100);
    user.delete(ZK);
    assertThat(new EnsembleObjects(kubernetes, ZK).kindsAndNames())
        .containsExactly(
            "PersistentVolumeClaim/data-zk-0",
            "PersistentVolumeClaim/data-zk-1",
            "PersistentVolumeClaim/data-zk-2");
    assertThat(cluster.local().kubelet().pids()).isEmpty();
  }

  @Test
  @Order(10)
  void recreatedClusterReusesRetainedPvcsWithoutBootstrap(TestReporter reporter) throws Exception {
    var applied = Instant.now();
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    reporter.publishEntry("apply to Ready on kept volumes", formatElapsed(applied, Instant.now()));
    var result = clientLoad.stopAndVerify();
    reporter.publishEntry("acknowledged writes", Integer.toString(result.acknowledged()));
    assertThat(result.failures()).isEmpty();
    assertThat(result.acknowledged()).isGreaterThan(100);
    assertThat(result.lostWrites()).isEmpty();
    for (var pod : List.of("zk-0", "zk-1", "zk-2")) {
      assertThat(liveMembers.startDecisions(pod))
          .satisfiesExactly(
              first -> assertThat(first).contains("bootstraps: the volume is empty"),
              second -> assertThat(second).contains("restarts as a member"));
    }
  }
}
