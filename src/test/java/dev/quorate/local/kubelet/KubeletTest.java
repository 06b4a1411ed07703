package dev.quorate.local.kubelet;

import static dev.quorate.local.kubelet.KubeletFixture.NAMESPACE;
import static dev.quorate.local.kubelet.KubeletFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Kubectl;
import dev.quorate.testing.RequiresLinux;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the kubelet behavior that integration tests rely on. Those tests often assert that nothing
 * happens, so they would also pass if this behavior were missing.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@RequiresLinux
class KubeletTest {
  private static final String RUN_FOREVER = "echo up; exec sleep infinity";

  @AutoClose private KubeletFixture fixture;

  @BeforeAll
  void start(@TempDir Path workDirectory) {
    fixture = new KubeletFixture(workDirectory);
  }

  @Test
  void killedContainerIsRestartedWithBackoff() {
    fixture.create(pod("fragile", RUN_FOREVER));
    fixture.awaitCondition(() -> fixture.isReady("fragile"));
    var before = fixture.cluster.kubelet().pid(NAMESPACE, "fragile").orElseThrow();
    fixture.cluster.kubelet().signal(NAMESPACE, "fragile", "KILL");
    fixture.awaitCondition(
        () -> fixture.restartCount("fragile") == 1 && fixture.log("fragile").equals("up\n"));
    var last = fixture.containerStatus("fragile").getLastState().getTerminated();
    assertThat(last.getExitCode()).isEqualTo(137);
    assertThat(last.getReason()).isEqualTo("Error");
    assertThat(ProcessHandle.of(before)).isEmpty();
    // The backoff is too short for polling.
    var versions = new CopyOnWriteArrayList<Pod>();
    try (var _ = fixture.watch("fragile", versions::add)) {
      fixture.cluster.kubelet().signal(NAMESPACE, "fragile", "KILL");
      fixture.awaitCondition(() -> versions.stream().anyMatch(KubeletTest::isInBackoff));
    }
    assertThat(versions).filteredOn(KubeletTest::isInBackoff).noneMatch(Readiness::isPodReady);
    fixture.awaitCondition(() -> fixture.restartCount("fragile") == 2);
  }

  private static boolean isInBackoff(Pod pod) {
    var waiting = pod.getStatus().getContainerStatuses().getFirst().getState().getWaiting();
    return waiting != null && waiting.getReason().equals("CrashLoopBackOff");
  }

  @Test
  void containerIsRestartedWhenItsLivenessProbeFails() {
    fixture.create(pod("stuck", RUN_FOREVER, probe("livenessProbe", "false", 1)));

    fixture.awaitCondition(() -> fixture.restartCount("stuck") == 1);
    assertThat(fixture.containerStatus("stuck").getLastState().getTerminated().getExitCode())
        .isEqualTo(143);
  }

  @Test
  void podIsReadyOnlyAfterStartupAndWhileTheReadinessProbeSucceeds(@TempDir Path flags)
      throws IOException {
    var probes =
        probe("startupProbe", "ls " + flags + "/started", 100)
            + probe("readinessProbe", "ls " + flags + "/ready", 1);
    fixture.create(pod("probed", RUN_FOREVER, probes));
    fixture.awaitCondition(() -> fixture.log("probed").equals("up\n"));
    assertThat(fixture.containerStatus("probed").getStarted()).isNotEqualTo(true);

    Files.createFile(flags.resolve("started"));
    fixture.awaitCondition(() -> fixture.containerStatus("probed").getStarted());
    assertThat(fixture.isReady("probed")).isFalse();
    Files.createFile(flags.resolve("ready"));
    fixture.awaitCondition(() -> fixture.isReady("probed"));
    Files.delete(flags.resolve("ready"));
    fixture.awaitCondition(() -> !fixture.isReady("probed"));
    assertThat(fixture.restartCount("probed")).isZero();
  }

  @Test
  void deletedPodTerminatesGracefully() {
    fixture.create(
        pod("polite", "trap 'echo bye; exit 0' TERM; echo up; while true; do sleep 0.05; done"));
    fixture.awaitCondition(() -> fixture.isReady("polite") && fixture.log("polite").equals("up\n"));
    var pid = fixture.cluster.kubelet().pid(NAMESPACE, "polite").orElseThrow();
    var log =
        fixture.cluster.kubelet().findLogFile(NAMESPACE, "polite", "main", false).orElseThrow();
    fixture.client.pods().withName("polite").delete();
    fixture.awaitCondition(() -> fixture.get("polite") == null);
    assertThat(ProcessHandle.of(pid)).isEmpty();
    assertThat(log).hasContent("up\nbye");
  }

  @Test
  void containerIsKilledAfterTheGracePeriod() {
    fixture.create(pod("stubborn", "trap '' TERM; echo up; while true; do sleep 0.05; done"));
    fixture.awaitCondition(() -> fixture.log("stubborn").equals("up\n"));
    var pid = fixture.cluster.kubelet().pid(NAMESPACE, "stubborn").orElseThrow();
    var deletionStart = System.nanoTime();
    fixture.client.pods().withName("stubborn").withGracePeriod(1).delete();
    assertThat(fixture.get("stubborn").getMetadata().getDeletionTimestamp()).isNotNull();
    fixture.awaitCondition(() -> fixture.get("stubborn") == null);
    assertThat(Duration.ofNanos(System.nanoTime() - deletionStart))
        .isGreaterThan(Duration.ofSeconds(1));
    assertThat(ProcessHandle.of(pid)).isEmpty();
  }

  @Test
  void childProcessesAreKilledWithTheirContainer() {
    fixture.create(pod("parent", "sleep 4242 & echo $!; wait"));
    fixture.awaitCondition(() -> !fixture.log("parent").isEmpty());
    var child = Long.parseLong(fixture.log("parent").strip());
    assertThat(ProcessHandle.of(child)).isPresent();
    fixture.cluster.kubelet().signal(NAMESPACE, "parent", "KILL");
    fixture.awaitCondition(() -> ProcessHandle.of(child).isEmpty());
  }

  private static String probe(String kind, String script, int failures) {
    return "%s: {periodSeconds: 1, failureThreshold: %d, exec: {command: [bash, -c, '%s']}}, "
        .formatted(kind, failures, script);
  }

  /** Covers the commands that the documentation and the doctor command recommend to users. */
  @Test
  void kubectlReadsLogsRunsCommandsAndFindsEndpoints() {
    var pod = pod("asked", "echo one; " + RUN_FOREVER);
    pod.getMetadata().setLabels(Map.of("app", "asked"));
    fixture.create(pod);
    fixture.awaitCondition(
        () -> fixture.isReady("asked") && fixture.log("asked").equals("one\nup\n"));
    var kubectl = new Kubectl(fixture.cluster.kubeconfig());
    fixture
        .client
        .resource(
            Yaml.parse(
                Service.class,
                "{metadata: {name: asked}, spec: {selector: {app: asked}, ports: [{port: 80}]}}"))
        .create();

    assertThat(kubectl.runOrFail("", "logs", "asked", "--tail=1")).isEqualTo("up\n");
    assertThat(
            kubectl.runWithInput("typed", "exec", "-i", "asked", "--", "bash", "-c", "cat; exit 3"))
        .returns(3, Kubectl.Output::exitCode)
        .extracting(Kubectl.Output::text)
        .asString()
        .startsWith("typed");
    fixture.awaitCondition(() ->
        kubectl
            .run("get", "endpointslices", "-o=yaml")
            .text()
            .contains(fixture.get("asked").getStatus().getPodIP()));
  }
}
