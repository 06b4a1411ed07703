package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.JoinQueues;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes of pods cancel the promotion of zk-3, while zk-4 waits for its turn. */
class PodComparisonTest {
  private static final String READY = "ready: true, restartCount: 0, state: {running: {}}";

  private final ObservedStates states =
      JoinQueues.waiting(ObservedStates.healthy(3).replicas(5).synced(4), 5);

  private PodComparison afterChangeOf(String name, String metadata, String server) {
    var state = states.build();
    return PodComparison.of(
        state,
        state
            .pods()
            .map(observed ->
                observed.name().equals(name)
                    ? pod(observed.uid(), "newer", metadata, server)
                    : pod(observed.uid(), observed.resourceVersion(), "", READY))
            .toList());
  }

  private static Pod pod(String uid, String version, String metadata, String server) {
    return Yaml.parse(
        Pod.class,
        """
        metadata: {uid: %s, resourceVersion: '%s', %s}
        status: {containerStatuses: [{name: zookeeper, %s}]}
        """,
        uid,
        version,
        metadata,
        server);
  }

  @Test
  void joinerThatBecomesReadyMayJoinButCancelsEveryOtherStep() {
    states.podNotReady(4);

    var comparison = afterChangeOf("zk-3", "", READY);

    assertThat(comparison.allowsJoin()).isTrue();
    assertThat(comparison.isUnchanged()).isFalse();
  }

  @Test
  void waitingPodMayChange() {
    assertThat(afterChangeOf("zk-4", "", "state: {waiting: {}}").allowsJoin()).isTrue();
  }

  @Test
  void anyChangeOfAVoterOrAMissingPodCancelsTheJoin() {
    assertThat(afterChangeOf("zk-0", "", READY).allowsJoin()).isFalse();
    assertThat(PodComparison.of(states.build(), List.of()).allowsJoin()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ready: false, restartCount: 0, state: {running: {}}",
        "ready: true, restartCount: 1, state: {running: {}}",
        "ready: true, restartCount: 0, state: {terminated: {exitCode: 1}}"
      })
  void failureOfTheJoinerCancelsTheJoin(String server) {
    assertThat(afterChangeOf("zk-3", "", server).allowsJoin()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "deletionTimestamp: '2026-07-01T12:00:00Z'",
        "annotations: {zookeeper.quorate.dev/replace: 'true'}"
      })
  void deletionOrReplacementOfTheJoinerCancelsTheJoin(String metadata) {
    assertThat(afterChangeOf("zk-3", metadata, READY).allowsJoin()).isFalse();
  }
}
