package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.StatusHistory;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/**
 * Base class for integration tests that share the ensemble {@code zk} in a dedicated local cluster.
 * The test methods run in the given order and build on each other.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class EnsembleTestBase {
  public static final String ZK = "zk";

  @AutoClose protected RunningCluster cluster;
  protected KubernetesClient kubernetes;
  protected ClusterUser user;
  protected LiveMembers liveMembers;
  protected MemberFaultInjector memberFaultInjector;

  /** Null unless the client load was started. */
  protected ClientLoad load;

  public static String threeVoters(String extraSpecLine) {
    return Manifests.ensemble(ZK, 3, extraSpecLine);
  }

  public static String threeVoters(String version, String extraSpecLine) {
    return threeVoters(extraSpecLine).replace(Manifests.VERSION + "\"", version + "\"");
  }

  protected final void useCluster(RunningCluster running) {
    cluster = running;
    kubernetes = cluster.local().client();
    user = cluster.user();
    liveMembers = cluster.liveMembers(ZK);
    memberFaultInjector = new MemberFaultInjector(cluster, ZK);
  }

  /**
   * Starts a cluster with an operator, applies the manifest, and waits until the ensemble is Ready.
   */
  protected final void startEnsemble(String testName, String manifest) {
    useCluster(RunningCluster.withOperator(testName));
    applyAndAwaitReady(manifest);
  }

  /** Like {@link #startEnsemble}, but the operator runs the diagnosis every second. */
  protected final void startEnsembleWithFastDiagnosis(String testName, String manifest) {
    useCluster(RunningCluster.withoutOperator(testName));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    applyAndAwaitReady(manifest);
  }

  /** Like {@link #startEnsemble}, and then starts the client load. */
  protected final void startEnsembleUnderLoad(String testName, String manifest) throws Exception {
    startEnsemble(testName, manifest);
    startLoad();
  }

  protected final void applyAndAwaitReady(String manifest) {
    user.apply(manifest);
    user.awaitReady(ZK);
  }

  /**
   * Starts the client load. From then on, the test class fails if an acknowledged write or a
   * session is lost.
   */
  protected final void startLoad() throws Exception {
    load = ClientLoad.start(liveMembers::addresses);
  }

  @AfterAll
  protected final void assertNoAcknowledgedWriteOrSessionLost(TestReporter reporter)
      throws Exception {
    if (load != null) {
      try (var finishedLoad = load) {
        load = null;
        finishedLoad.assertGuaranteesKept(reporter);
      }
    }
  }

  protected final void awaitWrites() {
    int acknowledgedBefore = load.acknowledged();
    cluster.await("some writes", () -> load.acknowledged() > acknowledgedBefore + 50);
  }

  /**
   * Waits until the committed configuration has the given number of voters and no other pods exist.
   */
  protected final void awaitVoters(int voters) {
    cluster.await(() -> {
      assertThat(liveMembers.voters()).isEqualTo(IntStream.rangeClosed(1, voters).boxed().toList());
      assertThat(liveMembers.pods())
          .isEqualTo(IntStream.range(0, voters).mapToObj(i -> "zk-" + i).toList());
    });
  }

  protected final Optional<ProblemStatus> findProblem(String rule) {
    return user.status(ZK).orElseThrow().problems().stream()
        .filter(p -> p.rule().equals(rule))
        .findFirst();
  }

  /** Waits until all three pods have been replaced and the ensemble is Ready again. */
  protected final void awaitThreeNewPods(List<String> before) {
    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(3).doesNotContainAnyElementsOf(before));
    user.awaitReady(ZK);
  }

  /**
   * Makes a change and asserts that it restarts every member with exactly one leader election.
   *
   * @return the versions that the status reported during the rolling restart
   */
  protected final Set<String> assertRollingRestart(
      String description, Runnable change, TestReporter reporter) {
    var order = liveMembers.followersThenLeader();
    var before = liveMembers.uids();
    long epoch = liveMembers.epoch();
    var start = Instant.now();
    Set<String> versions = new TreeSet<>();

    try (var history = new StatusHistory(user.resource(ZK))) {
      change.run();
      awaitThreeNewPods(before);
      history.statuses().stream()
          .map(ZookeeperClusterStatus::version)
          .filter(Objects::nonNull)
          .forEach(versions::add);
      reporter.publishEntry(
          description + ", writes of the status", Integer.toString(history.countWrites()));
    }

    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(order);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
    if (load != null) {
      reporter.publishEntry(description, load.formatTimings(start));
    }
    return versions;
  }
}
