package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real Patroni, HDFS, Storm and Spark through a rolling restart, scaling and a crash of the
 * ZooKeeper leader, and then kills their active instance. No acknowledged work may be lost.
 */
@Tag("applications")
class ApplicationFailoverE2E extends NodeTestBase {
  @TempDir private Path folder;

  @BeforeAll
  void startEnsemble() throws IOException {
    setUpInNamespace("e2e-application-failover");
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("spec:\n  replicas", "spec:\n  tls: {clients: Required}\n  replicas"));
  }

  @Test
  void patroni(TestReporter reporter) throws IOException {
    reporter.publishEntry("Patroni", runScenario("patroni", "patroni", PatroniApplication::new));
  }

  @Test
  void hdfs(TestReporter reporter) throws IOException {
    reporter.publishEntry("HDFS", runScenario("hdfs", "hadoop", HdfsApplication::new));
  }

  @Test
  void storm(TestReporter reporter) throws IOException {
    reporter.publishEntry("Storm", runScenario("storm", "storm", StormApplication::new));
  }

  @Test
  void spark(TestReporter reporter) throws IOException {
    reporter.publishEntry("Spark", runScenario("spark", "spark", SparkApplication::new));
  }

  /** Returns a summary of what the application did. */
  private String runScenario(
      String program, String example, Function<ApplicationHost, StandbyApplication> factory)
      throws IOException {
    zk.awaitReady();
    try (var host = new ApplicationHost(program, folder)) {
      host.applyExample(cluster, namespace(), example);
      var application = factory.apply(host);
      application.start();
      awaitProgress(host);
      awaitActiveInstance(application);

      var activations = new LinkedHashMap<String, Long>();
      for (var disturbance : disturbances()) {
        long before = application.activations();
        disturbance.getValue().run();
        awaitActiveInstance(application);
        awaitProgress(host);
        application.assertUndisturbed();
        activations.put(disturbance.getKey(), application.activations() - before);
      }

      int active = awaitActiveInstance(application);
      application.kill(active);
      await("the standby has taken over", () -> application.isActive(otherThan(active)));
      awaitProgress(host);

      var acknowledged = acknowledged(host);
      assertThat(application.storedWork()).containsAll(acknowledged);
      return "failed over, and has all %d pieces of work; elections: %s"
          .formatted(acknowledged.size(), activations);
    }
  }

  private List<Map.Entry<String, Runnable>> disturbances() {
    return List.of(
        Map.entry("rolling restart", this::restart),
        Map.entry("scale to 5", () -> scale(5)),
        Map.entry("scale to 3", () -> scale(3)),
        Map.entry("leader crash", this::crashLeader));
  }

  private void restart() {
    var before = zk.uids();
    kubectlZk("restart", "zk", "--wait");
    assertThat(zk.uids()).doesNotContainAnyElementsOf(before);
  }

  private void scale(int replicas) {
    zk.patchSpec("{\"replicas\":%d}".formatted(replicas));
    kubectlZk("wait", "zk");
    assertThat(zk.uids()).hasSize(replicas);
  }

  private void crashLeader() {
    var before = zk.podFingerprints();
    GrayFault.findServerProcess(zk.addresses().get(zk.leader())).destroyForcibly();
    await("the container has restarted", () -> !zk.podFingerprints().equals(before));
    zk.awaitReady();
  }

  /** Waits until one instance is active and the other is its standby. */
  private static int awaitActiveInstance(StandbyApplication application) {
    return Eventually.awaitPresent(
        "an active instance with a standby",
        () -> {
          int active = application.isActive(1) ? 1 : 2;
          boolean isComplete =
              application.isActive(active) && application.isStandby(otherThan(active));
          return isComplete ? Optional.of(active) : Optional.empty();
        });
  }

  private static int otherThan(int instance) {
    return instance == 1 ? 2 : 1;
  }

  /** Waits for two pieces of work, because the first may have been completed earlier. */
  private void awaitProgress(ApplicationHost host) throws IOException {
    await("the application has completed some work", () -> !acknowledged(host).isEmpty());
    int before = acknowledged(host).size();
    await("the application completes more work", () -> acknowledged(host).size() >= before + 2);
  }

  private static List<String> acknowledged(ApplicationHost host) throws IOException {
    return host.read("acknowledged").lines().toList();
  }
}
