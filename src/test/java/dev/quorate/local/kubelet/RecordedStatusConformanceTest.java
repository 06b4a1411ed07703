package dev.quorate.local.kubelet;

import static dev.quorate.local.kubelet.KubeletFixture.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.controllers.PodStatuses;
import dev.quorate.testing.RecordedPodStatuses;
import dev.quorate.testing.RequiresLinux;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Injects each recorded fault, and expects the pod statuses that a real kubelet has reported. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@RequiresLinux
class RecordedStatusConformanceTest {
  private static final String NODE = "local";

  @AutoClose private KubeletFixture fixture;
  private Kubelet kubelet;

  @BeforeAll
  void start(@TempDir Path workDirectory) {
    fixture = new KubeletFixture(workDirectory);
    kubelet = fixture.cluster.kubelet();
  }

  @Test
  void firstStart() {
    try (var member = new WatchedMember("first-start", 300)) {
      member.assertFollows(RecordedPodStatuses.FIRST_START, 0);
    }
  }

  @Test
  void crash() {
    try (var member = new WatchedMember("crash", 300)) {
      long killedAt = System.nanoTime();
      kubelet.signal(NAMESPACE, member.pod, "KILL");
      member.await(pod -> server(pod).getState().getWaiting() != null);
      var untilBackOff = Duration.ofNanos(System.nanoTime() - killedAt);
      member.await(RecordedStatusConformanceTest::isReadyAgain);
      member.assertFollows(RecordedPodStatuses.CRASH);
      assertThat(untilBackOff)
          .as("how long the exit is reported as the current state")
          .isGreaterThan(KubeletFixture.INITIAL_BACK_OFF);
    }
  }

  @Test
  void oomKill() {
    try (var member = new WatchedMember("oom-kill", 300)) {
      kubelet.killForMemory(NAMESPACE, member.pod);
      member.await(RecordedStatusConformanceTest::isReadyAgain);
      member.assertFollows(RecordedPodStatuses.OOM_KILL);
    }
  }

  @Test
  void crashLoop() throws IOException {
    try (var member = new WatchedMember("crash-loop", 300)) {
      var command = "echo 'touch /data/broken; exit 1' >/data/commands";
      kubelet.exec(NAMESPACE, member.pod, "zookeeper", List.of("bash", "-c", command));
      member.await(pod -> restarts(pod) == 3 && server(pod).getState().getWaiting() != null);
      member.assertFollows(RecordedPodStatuses.CRASH_LOOP);
    }
  }

  @Test
  void evictionThroughTheApi() {
    try (var member = new WatchedMember("api-eviction", 300)) {
      fixture.client.pods().withName(member.pod).evict();
      member.awaitDeletion();
      member.assertFollows(RecordedPodStatuses.API_EVICTION);
    }
  }

  @Test
  void evictionByTheKubelet() {
    try (var member = new WatchedMember("kubelet-eviction", 300)) {
      kubelet.evictForStorage(NAMESPACE, member.pod);
      member.awaitDeletion();
      member.assertFollows(RecordedPodStatuses.KUBELET_EVICTION);
    }
  }

  @Test
  void nodeReboot() {
    try (var member = new WatchedMember("node-reboot", 300)) {
      kubelet.powerOff(NODE);
      member.await(pod -> restarts(pod) == 1 && server(pod).getReady() && !isReady(pod));
      kubelet.powerOn(NODE);
      member.await(RecordedStatusConformanceTest::isReadyAgain);
      member.assertFollows(RecordedPodStatuses.NODE_REBOOT);
    }
  }

  @Test
  void deadNode() {
    try (var member = new WatchedMember("dead-node", 1)) {
      kubelet.powerOff(NODE);
      member.await(PodStatuses::isTerminating);
      kubelet.powerOn(NODE);
      member.awaitDeletion();
      member.assertFollows(RecordedPodStatuses.DEAD_NODE);
    }
  }

  private static boolean isReadyAgain(Pod pod) {
    return isReady(pod) && restarts(pod) > 1;
  }

  private static boolean isReady(Pod pod) {
    return PodStatuses.isReady(pod);
  }

  private static int restarts(Pod pod) {
    return pod.getStatus().getContainerStatuses().isEmpty() ? 0 : server(pod).getRestartCount();
  }

  private static ContainerStatus server(Pod pod) {
    return pod.getStatus().getContainerStatuses().getFirst();
  }

  /** Returns one line for each change of the fields that the operator reads. */
  private static List<String> changes(List<Pod> versions) {
    List<String> lines = new ArrayList<>();
    for (var pod : versions) {
      var line = describe(pod);
      boolean isReported = !pod.getStatus().getContainerStatuses().isEmpty();
      if (isReported && (lines.isEmpty() || !lines.getLast().equals(line))) {
        lines.add(line);
      }
    }
    return lines;
  }

  private static String describe(Pod pod) {
    var status = pod.getStatus();
    var conditions =
        Stream.of("Ready", "ContainersReady", "DisruptionTarget")
            .flatMap(type -> PodStatuses.findCondition(pod, type).stream())
            .map(c -> words(c.getType() + "=" + c.getStatus(), c.getReason()));
    var containers =
        Stream.concat(
                status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
            .map(c ->
                words(
                    describe(c.getState()),
                    "last=" + describe(c.getLastState()),
                    "restarts=" + c.getRestartCount(),
                    c.getStarted() ? "started" : null,
                    c.getReady() ? "ready" : null));
    var phase =
        words(
            status.getPhase(),
            status.getReason(),
            PodStatuses.isTerminating(pod) ? "deleting" : null);
    return Stream.concat(Stream.of(phase), Stream.concat(conditions, containers))
        .collect(Collectors.joining(" | "));
  }

  private static String describe(ContainerState state) {
    if (state != null && state.getTerminated() != null) {
      var exit = state.getTerminated();
      var message = Objects.requireNonNullElse(exit.getMessage(), "").strip();
      return "terminated(%s)".formatted(words(exit.getExitCode(), exit.getReason(), message));
    }
    if (state != null && state.getWaiting() != null) {
      return "waiting(%s)".formatted(state.getWaiting().getReason());
    }
    return state != null && state.getRunning() != null ? "running" : "none";
  }

  private static String words(Object... words) {
    return Stream.of(words)
        .filter(Objects::nonNull)
        .map(Object::toString)
        .collect(Collectors.joining(" "))
        .strip();
  }

  /** The recorded StatefulSet on the local cluster, and every version of its first pod. */
  private final class WatchedMember implements Watcher<Pod>, AutoCloseable {
    private final String name;
    private final String pod;
    private final List<Pod> versions = new CopyOnWriteArrayList<>();
    private final Watch watch;
    private final int firstReady;
    private volatile boolean deleted;
    private int end;

    WatchedMember(String name, int tolerationSeconds) {
      this.name = name;
      this.pod = name + "-0";
      watch = fixture.client.pods().withLabel("app", name).watch(this);
      var statefulSet = RecordedPodStatuses.statefulSet(name, NODE, tolerationSeconds);
      var spec = statefulSet.getSpec().getTemplate().getSpec();
      // The pauses only let the real kubelet, which polls, see each state.
      Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
          .forEach(container -> {
            container.setImage("shell");
            container.getCommand().replaceAll(part -> part.replaceAll("sleep \\d", "sleep 0.5"));
          });
      spec.getContainers().getFirst().getStartupProbe().setInitialDelaySeconds(1);
      fixture.client.resource(statefulSet).create();
      await(RecordedStatusConformanceTest::isReady);
      firstReady = end - 1;
    }

    @Override
    public void eventReceived(Action action, Pod version) {
      if (!deleted) {
        versions.add(version);
        deleted = action == Action.DELETED;
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new IllegalStateException("the watch of " + pod + " has ended", cause);
    }

    /** Waits for the next version that meets the condition, which then ends the sequence. */
    void await(Predicate<Pod> condition) {
      fixture.awaitCondition(() -> {
        while (end < versions.size()) {
          if (condition.test(versions.get(end++))) {
            return true;
          }
        }
        return false;
      });
    }

    void awaitDeletion() {
      fixture.awaitCondition(() -> deleted);
      end = versions.size();
    }

    void assertFollows(RecordedPodStatuses recording) {
      assertFollows(recording, firstReady);
    }

    void assertFollows(RecordedPodStatuses recording, int start) {
      assertThat(String.join("\n", changes(List.copyOf(versions).subList(start, end))))
          .isEqualTo(String.join("\n", changes(recording.pods())));
      assertThat(deleted).isEqualTo(recording.endsWithDeletion());
    }

    @Override
    public void close() {
      watch.close();
      kubelet.powerOn(NODE);
      fixture.client.apps().statefulSets().withName(name).delete();
    }
  }
}
