package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Uses pod statuses as the kubelet writes them for pods with additional containers. */
class PodReadinessIssueFinderTest {
  private static final String SERVER_RUNS =
      "{name: zookeeper, ready: true, started: true, state: {running: {startedAt:"
          + " \"2026-07-01T12:00:05Z\"}}}";
  private static final String SERVER_WAITS =
      "{name: zookeeper, ready: false, state: {waiting: {reason: PodInitializing}}}";
  private static final String FAILED = "{exitCode: 1, reason: Error, message: not permitted}";
  private static final String BACK_OFF =
      "state: {waiting: {reason: CrashLoopBackOff, message: back-off}}, lastState: {terminated: "
          + FAILED
          + "}";

  private static PodFacts pod(String init, String containers, String conditions) {
    var yaml =
        """
        metadata: {name: zk-0, creationTimestamp: "2026-07-01T12:00:00Z"}
        spec:
          initContainers:
            - {name: permissions, image: busybox}
            - {name: mesh, image: mesh, restartPolicy: Always}
          containers: [{name: zookeeper}, {name: proxy}]
        status:
          initContainerStatuses: [%s]
          containerStatuses: [%s]
          conditions: [%s]
        """
            .formatted(init, containers, conditions);
    var fromCache =
        PodReader.read(
            new InformerCacheTrimmer().trim(Serialization.unmarshal(yaml, Pod.class)),
            Optional.empty(),
            new VoterHostAliases(Map.of()),
            Optional.empty());
    assertThat(
            PodReader.read(
                Serialization.unmarshal(yaml, Pod.class),
                Optional.empty(),
                new VoterHostAliases(Map.of()),
                Optional.empty()))
        .isEqualTo(fromCache);
    return fromCache;
  }

  private static String condition(String type, String status, String suffix) {
    return "{type: %s, status: \"%s\", lastTransitionTime: \"2026-07-01T12:%s}"
        .formatted(type, status, suffix);
  }

  private static Optional<String> issueContainerName(PodFacts pod) {
    return pod.readiness().readinessIssue().map(o -> ((PodReadinessIssue.OtherContainer) o).name());
  }

  @Test
  void unreadySidecarIsReportedWhileTheServerStaysReady() {
    var pod =
        pod(
            "",
            SERVER_RUNS + ", {name: proxy, ready: false, state: {running: {}}}",
            condition("Ready", "False", "00:00Z\""));
    assertThat(pod.ready()).isTrue();
    assertThat(pod.serverUnreadySince()).as("that is the proxy's time").isEmpty();
    assertThat(pod.readiness().unreadySince()).isPresent();
    assertThat(issueContainerName(pod)).contains("proxy");
  }

  @Test
  void failingInitContainerIsReported() {
    var pod =
        pod(
            "{name: permissions, restartCount: 3, " + BACK_OFF + "}, {name: mesh}",
            SERVER_WAITS,
            "");
    assertThat(pod.readiness().readinessIssue())
        .contains(
            new PodReadinessIssue.OtherContainer(
                "permissions",
                true,
                false,
                new ContainerState.Waiting("CrashLoopBackOff", "back-off"),
                Optional.of(new Exit(1, "Error", "not permitted")),
                3,
                Optional.empty()));
  }

  @Test
  void nativeSidecarIsReportedUntilItIsStartedAndReady() {
    String done = "{name: permissions, ready: true, state: {terminated: {exitCode: 0}}}, ";
    String starting = done + "{name: mesh, started: false, state: {running: {}}}";
    assertThat(issueContainerName(pod(starting, SERVER_WAITS, ""))).contains("mesh");
    String started = done + "{name: mesh, started: true, ready: %s, state: {running: {}}}";
    assertThat(issueContainerName(pod(started.formatted("false"), SERVER_RUNS, "")))
        .contains("mesh");
    assertThat(issueContainerName(pod(started.formatted("true"), SERVER_RUNS, ""))).isEmpty();
  }

  @Test
  void unmetReadinessGateIsReportedFromThePodCondition() {
    var pod =
        pod(
            "",
            SERVER_RUNS,
            condition(
                "Ready",
                "False",
                "00:00Z\", reason: ReadinessGatesNotReady, message: gate mesh is closed"));
    assertThat(pod.readiness().readinessIssue())
        .contains(
            new PodReadinessIssue.NotReadyCondition(
                "ReadinessGatesNotReady", "gate mesh is closed"));
  }

  /** The readiness gate was unmet long before the server became unready. */
  @Test
  void serverUnreadyTimeIsTheLaterOfBothConditions() {
    var pod =
        pod(
            "",
            SERVER_RUNS.replace("ready: true", "ready: false"),
            condition("Ready", "False", "00:00Z\"")
                + ", "
                + condition("ContainersReady", "False", "30:00Z\""));
    assertThat(pod.serverUnreadySince()).contains(Instant.parse("2026-07-01T12:30:00Z"));
  }
}
