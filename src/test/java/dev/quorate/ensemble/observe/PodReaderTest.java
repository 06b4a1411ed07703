package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodReaderTest {
  /** The readiness changed at 12:00:05. */
  @ParameterizedTest
  @CsvSource({
    "False, null, 12:00:05, 3",
    "False, null, 12:00:07, 1",
    "False, null, 12:00:08, 0",
    "False, null, 12:00:04, 0",
    "True, null, 12:00:05, 0",
    "False, 2026-07-01T12:00:30Z, 12:00:05, 0"
  })
  void failureIsRecentForThreeSecondsUnlessThePodWasDeleted(
      String ready, String deleted, String now, int secondsLeft) {
    var pod =
        Yaml.parse(
            Pod.class,
            """
            metadata: {name: zk-0, deletionTimestamp: %s}
            status: {conditions: [{type: Ready, status: '%s', lastTransitionTime: '2026-07-01T12:00:05Z'}]}
            """,
            deleted,
            ready);

    assertThat(PodReader.remainingElectionTime(pod, Instant.parse("2026-07-01T" + now + "Z")))
        .hasSeconds(secondsLeft);
  }

  /**
   * The server started at 12:00:05. Readiness that ended at or before that time belongs to the
   * previous run.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | running: {startedAt: '2026-07-01T12:00:05Z'} | 2026-07-01T12:01:00Z | true
          false | running: {startedAt: '2026-07-01T12:00:05Z'} | 2026-07-01T12:01:00Z | true
          false | running: {startedAt: '2026-07-01T12:00:05Z'} | 2026-07-01T12:00:05Z | false
          false | running: {startedAt: '2026-07-01T12:00:05Z'} | 2026-07-01T12:00:00Z | false
          false | running: {startedAt: '2026-07-01T12:00:05Z'} | null                 | false
          false | waiting: {reason: CrashLoopBackOff}          | 2026-07-01T12:01:00Z | false
          false | ''                                           | 2026-07-01T12:01:00Z | false
          """)
  void detectsWhetherTheServerWasReadySinceItsLastStart(
      boolean ready, String state, String transitionTime, boolean served) {
    var status =
        """
        status:
          containerStatuses: [{name: zookeeper, ready: %s, state: {%s}}]
          conditions: [{type: ContainersReady, status: '%s', lastTransitionTime: %s}]
        """
            .formatted(ready, state, ready ? "True" : "False", transitionTime);

    assertThat(read("", status).process().wasReadySinceStart()).isEqualTo(served);
  }

  /** The pod restores the source "a". */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a    | waiting: {reason: CrashLoopBackOff} | 1 | false
          b    | waiting: {reason: CrashLoopBackOff} | 1 | true
          null | ''                                  | 0 | true
          b    | terminated: {exitCode: 1}           | 0 | true
          b    | running: {}                         | 0 | false
          b    | running: {}                         | 1 | true
          null | running: {}                         | 1 | false
          null | terminated: {exitCode: 0}           | 0 | false
          """)
  void restoreIsOutdatedUnlessItRunsOrHasFinished(
      String source, String state, int restarts, boolean outdated) {
    var set =
        Yaml.parse(
            StatefulSet.class,
            "spec: {template: {metadata: {annotations: {%s: %s}}, spec: {}}}",
            Labels.RESTORE_SOURCE,
            source);
    var pod =
        Yaml.parse(
            Pod.class,
            """
            metadata: {name: zk-0, creationTimestamp: '2026-07-01T12:00:00Z', annotations: {%s: a}}
            status: {initContainerStatuses: [{name: %s, state: {%s}, restartCount: %s}]}
            """,
            Labels.RESTORE_SOURCE,
            ResourceKeys.RESTORE_CONTAINER,
            state,
            restarts);

    var facts =
        PodReader.read(pod, Optional.of(set), new VoterHostAliases(Map.of()), Optional.empty());

    assertThat(facts.has(PodFacts.Flag.OUTDATED_RESTORE)).isEqualTo(outdated);
  }

  /** An image pull fails for the init container first, while the ZooKeeper container only waits. */
  @Test
  void waitingReasonOfTheInitContainerAppliesToTheServer() {
    var status =
        """
        status:
          initContainerStatuses: [{name: %s, state: {waiting: {reason: ImagePullBackOff, message: not found}}}]
          containerStatuses: [{name: zookeeper, state: {waiting: {reason: PodInitializing}}}]
        """
            .formatted(ResourceKeys.VOLUMES_CONTAINER);

    assertThat(read("", status).container())
        .isEqualTo(new PodFacts.ContainerState.Waiting("ImagePullBackOff", "not found"));
  }

  @Test
  void unschedulablePodReportsTheReason() {
    var status =
        "status: {conditions: [{type: PodScheduled, status: '%s', reason: Unschedulable, message: full}]}";

    assertThat(read("", status.formatted("False")).startDelay().problem())
        .contains("Unschedulable: full");
    assertThat(read("", status.formatted("True")).startDelay().problem()).isEmpty();
  }

  @Test
  void canaryIsAcceptedOnlyByTheValueAccepted() {
    assertThat(
            read("annotations: {%s: accepted}".formatted(Labels.CANARY), "")
                .has(PodFacts.Flag.CANARY_ACCEPTED))
        .isTrue();
    assertThat(
            read("annotations: {%s: 'true'}".formatted(Labels.CANARY), "")
                .has(PodFacts.Flag.CANARY_ACCEPTED))
        .isFalse();
    assertThat(read("", "").has(PodFacts.Flag.CANARY_ACCEPTED)).isFalse();
  }

  @Test
  void zoneComesFromThePodLabels() {
    assertThat(read("labels: {topology.kubernetes.io/zone: east}", "").placement().zone())
        .contains("east");
    assertThat(read("", "").placement().zone()).isEmpty();
  }

  @Test
  void cpuLimitComesFromTheZooKeeperContainer() {
    assertThat(readWithServerContainer("resources: {limits: {cpu: 500m}}").limits().cpuLimit())
        .hasValue(0.5);
    assertThat(readWithServerContainer("resources: {}").limits().cpuLimit()).isEmpty();
    assertThat(readWithServerContainer("resources: {limits: {cpu: '0'}}").limits().cpuLimit())
        .as("which means none")
        .isEmpty();
    assertThat(read("", "").limits().cpuLimit()).isEmpty();
  }

  @Test
  void memoryLimitIsTheOneThatThePodHasNow() {
    var container =
        "env: [{name: ZK_SERVER_HEAP, value: '230'}], resources: {limits: {memory: 200Mi}}";

    assertThat(readWithServerContainer(container).limits().memory())
        .contains(new PodFacts.Memory(230, 200));
    assertThat(
            readWithServerContainer("env: [{name: ZK_SERVER_HEAP, value: '230'}]")
                .limits()
                .memory())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restore-wait | running: {}               |                                              | true
          restore-wait | waiting: {}               |                                              | true
          restore-wait | terminated: {exitCode: 0} |                                              | false
          copy         | running: {}               |                                              | true
          istio-init   | waiting: {}               |                                              | false
          copy         | running: {}               | zookeeper.quorate.dev/init-containers: copy  | false
          copy         | running: {}               | zookeeper.quorate.dev/revision: abcde-edited | false
          """)
  void initContainerThatIsNotFromTheTemplateIsFoundWhileItHasWorkToDo(
      String name, String state, String annotation, boolean isFound) {
    var pod =
        read(
            "annotations: {%s}".formatted(annotation == null ? "" : annotation),
            "spec: {initContainers: [{name: %s}]}\nstatus: {initContainerStatuses: [{name: %s, state: {%s}}]}"
                .formatted(name, name, state));

    assertThat(pod.startDelay().injectedInitContainer().isPresent()).isEqualTo(isFound);
  }

  @Test
  void juteMaxBufferComesFromTheJvmFlags() {
    var flags = "env: [{name: SERVER_JVMFLAGS, value: -Xms96m %s -XX:+UseG1GC}]";

    assertThat(
            readWithServerContainer(flags.formatted("-Djute.maxbuffer=4194304"))
                .limits()
                .juteMaxBuffer())
        .hasValue(4_194_304);
    assertThat(readWithServerContainer(flags.formatted("")).limits().juteMaxBuffer()).isEmpty();
  }

  private static PodFacts readWithServerContainer(String fields) {
    return read(
        "",
        "spec: {containers: [{name: sidecar, resources: {limits: {cpu: '3'}}}, {name: zookeeper, %s}]}"
            .formatted(fields));
  }

  /** Reads the pod as the informer cache stores it. */
  static PodFacts read(String metadata, String specOrStatus) {
    var pod =
        Yaml.parse(
            Pod.class,
            "metadata: {name: zk-0, creationTimestamp: '2026-07-01T12:00:00Z', %s}\n%s",
            metadata,
            specOrStatus);
    return PodReader.read(
        new InformerCacheTrimmer().trim(pod),
        Optional.empty(),
        new VoterHostAliases(Map.of()),
        Optional.empty());
  }
}
