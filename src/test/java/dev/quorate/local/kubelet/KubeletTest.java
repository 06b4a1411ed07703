package dev.quorate.local.kubelet;

import static dev.quorate.local.kubelet.PodWorld.NAMESPACE;
import static dev.quorate.local.kubelet.PodWorld.pod;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Kubectl;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What stories take for granted, and would pass without: they see that nothing happens. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class KubeletTest {
  private static final String SERVE = "echo up; exec sleep infinity";

  @AutoClose private PodWorld world;

  @BeforeAll
  void start(@TempDir Path work) {
    world = new PodWorld(work);
  }

  @Test
  void restartsAKilledContainerAndBacksOff() {
    world.create(pod("fragile", SERVE));
    world.until(() -> world.isReady("fragile"));
    var before = world.cluster.kubelet().pid(NAMESPACE, "fragile").orElseThrow();
    world.cluster.kubelet().signal(NAMESPACE, "fragile", "KILL");
    world.until(() -> world.restarts("fragile") == 1 && world.log("fragile").equals("up\n"));
    var last = world.container("fragile").getLastState().getTerminated();
    assertThat(last.getExitCode()).isEqualTo(137);
    assertThat(last.getReason()).isEqualTo("Error");
    assertThat(ProcessHandle.of(before)).isEmpty();
    world.cluster.kubelet().signal(NAMESPACE, "fragile", "KILL");
    world.until(() -> world.waiting("fragile").equals("CrashLoopBackOff"));
    assertThat(world.isReady("fragile")).isFalse();
    world.until(() -> world.restarts("fragile") == 2);
  }

  @Test
  void restartsAContainerThatIsNotAlive() {
    world.create(pod("stuck", SERVE, probe("livenessProbe", "false", 1)));

    world.until(() -> world.restarts("stuck") == 1);
    assertThat(world.container("stuck").getLastState().getTerminated().getExitCode())
        .isEqualTo(143);
  }

  @Test
  void isReadyWhileTheReadinessProbeSucceedsOnceStarted(@TempDir Path flags) throws IOException {
    var probes =
        probe("startupProbe", "ls " + flags + "/started", 100)
            + probe("readinessProbe", "ls " + flags + "/ready", 1);
    world.create(pod("probed", SERVE, probes));
    world.until(() -> world.log("probed").equals("up\n"));
    assertThat(world.container("probed").getStarted()).isNotEqualTo(true);

    Files.createFile(flags.resolve("started"));
    world.until(() -> world.container("probed").getStarted());
    assertThat(world.isReady("probed")).isFalse();
    Files.createFile(flags.resolve("ready"));
    world.until(() -> world.isReady("probed"));
    Files.delete(flags.resolve("ready"));
    world.until(() -> !world.isReady("probed"));
    assertThat(world.restarts("probed")).isZero();
  }

  @Test
  void endsAPodGracefully() {
    world.create(
        pod("polite", "trap 'echo bye; exit 0' TERM; echo up; while true; do sleep 0.05; done"));
    world.until(() -> world.isReady("polite") && world.log("polite").equals("up\n"));
    var pid = world.cluster.kubelet().pid(NAMESPACE, "polite").orElseThrow();
    var log = world.cluster.kubelet().log(NAMESPACE, "polite", "main", false).orElseThrow();
    world.client.pods().withName("polite").delete();
    world.until(() -> world.get("polite") == null);
    assertThat(ProcessHandle.of(pid)).isEmpty();
    assertThat(log).hasContent("up\nbye");
  }

  @Test
  void killsWhatDoesNotEndInTime() {
    world.create(pod("stubborn", "trap '' TERM; echo up; while true; do sleep 0.05; done"));
    world.until(() -> world.log("stubborn").equals("up\n"));
    var pid = world.cluster.kubelet().pid(NAMESPACE, "stubborn").orElseThrow();
    var asked = System.nanoTime();
    world.client.pods().withName("stubborn").withGracePeriod(1).delete();
    assertThat(world.get("stubborn").getMetadata().getDeletionTimestamp()).isNotNull();
    world.until(() -> world.get("stubborn") == null);
    assertThat(Duration.ofNanos(System.nanoTime() - asked)).isGreaterThan(Duration.ofSeconds(1));
    assertThat(ProcessHandle.of(pid)).isEmpty();
  }

  @Test
  void takesChildrenAlongWithTheirContainer() {
    world.create(pod("parent", "sleep 4242 & echo $!; wait"));
    world.until(() -> !world.log("parent").isEmpty());
    var child = Long.parseLong(world.log("parent").strip());
    assertThat(ProcessHandle.of(child)).isPresent();
    world.cluster.kubelet().signal(NAMESPACE, "parent", "KILL");
    world.until(() -> ProcessHandle.of(child).isEmpty());
  }

  private static String probe(String kind, String script, int failures) {
    return "%s: {periodSeconds: 1, failureThreshold: %d, exec: {command: [bash, -c, '%s']}}, "
        .formatted(kind, failures, script);
  }

  /** What the manual and the doctor tell people to type. */
  @Test
  void kubectlReadsLogsRunsCommandsAndFindsEndpoints() {
    var pod = pod("asked", "echo one; " + SERVE);
    pod.getMetadata().setLabels(Map.of("app", "asked"));
    world.create(pod);
    world.until(() -> world.isReady("asked") && world.log("asked").equals("one\nup\n"));
    var kubectl = new Kubectl(world.cluster.kubeconfig());
    world
        .client
        .resource(
            Yaml.of(
                Service.class,
                "{metadata: {name: asked}, spec: {selector: {app: asked}, ports: [{port: 80}]}}"))
        .create();

    assertThat(kubectl.succeed("", "logs", "asked", "--tail=1")).isEqualTo("up\n");
    assertThat(kubectl.runWith("typed", "exec", "-i", "asked", "--", "bash", "-c", "cat; exit 3"))
        .returns(3, Kubectl.Output::exitCode)
        .extracting(Kubectl.Output::text)
        .asString()
        .startsWith("typed");
    world.until(() ->
        kubectl
            .run("get", "endpointslices", "-o=yaml")
            .text()
            .contains(world.get("asked").getStatus().getPodIP()));
  }
}
