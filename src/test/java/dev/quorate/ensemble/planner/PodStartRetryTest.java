package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.PodFacts.Bootstrap;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the operator makes the kubelet sync a pod whose server has not started. */
class PodStartRetryTest {
  private final PlannerFixture planner = new PlannerFixture();

  /** Three pods of the given age, of which members 1 and 3 have started. */
  private static ObservedStates started(int seconds) {
    var states = ObservedStates.starting(3).justStarted(1).justStarted(3);
    IntStream.rangeClosed(1, 3)
        .forEach(id -> states.podCreatedAt(id, ObservedStates.NOW.minusSeconds(seconds)));
    return states;
  }

  private List<Action.RetryStart> retries(ObservedStates states) {
    return planner.plan(Ensembles.three(), states).actions().stream()
        .filter(Action.RetryStart.class::isInstance)
        .map(Action.RetryStart.class::cast)
        .toList();
  }

  private static Action.RetryStart retryOfSecondPod(String elapsed) {
    return new Action.RetryStart("zk-1", "uid-of-zk-1", elapsed);
  }

  /** The kubelet has given up on the pod's volumes, or has not processed them yet. */
  private static ObservedStates withoutPodIp(int seconds) {
    return started(seconds).creating(2).change(2, m -> m.ip = Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"3,3s", "11,3s", "12,12s", "47,12s", "3600,3072s"})
  void retriesOnceEachTimeThePodAgeQuadruples(int age, String elapsed) {
    var states = withoutPodIp(age);

    assertThat(retries(states)).containsExactly(retryOfSecondPod(elapsed));

    states.change(2, m -> m.startAwaited = Optional.of(elapsed));
    assertThat(retries(states)).isEmpty();
  }

  /** Otherwise the kubelet takes a minute, in which the empty members back off from elections. */
  @Test
  void survivorOfAnEphemeralRecoveryIsSyncedSoThatItGetsTheNewMembershipList() {
    var requested = Ensembles.of(3).ephemeral().recoverFrom(2).build();
    var survivor = requested.names().serverLine(new MemberId(2), Role.VOTER);
    var history = Optional.of(requested.requests().newHistory().orElseThrow().marker());
    var membership = RecordedMemberships.of(List.of(survivor), true, history, false);
    var states =
        ObservedStates.healthy(3)
            .pvcTemplates()
            .electing()
            .crashLooping(1, 48, 2)
            .crashLooping(3, 48, 2)
            .podCreatedAt(2, ObservedStates.NOW.minusSeconds(603))
            .membership(Probed.known(Optional.of(membership)));
    IntStream.rangeClosed(1, 3).forEach(id -> states.change(id, m -> m.hasPvc = false));

    assertThat(planner.plan(requested, states).actions())
        .filteredOn(Action.RetryStart.class::isInstance)
        .containsExactly(retryOfSecondPod("600s"));

    states.change(2, m -> m.startAwaited = Optional.of("600s"));
    assertThat(planner.plan(requested, states).actions())
        .noneMatch(Action.RetryStart.class::isInstance);
  }

  @Test
  void doesNotRetryBeforeTheTimeout() {
    assertThat(retries(withoutPodIp(2))).isEmpty();
  }

  /** The volumes are then available, and the kubelet handles any retries itself. */
  @Test
  void doesNotRetryOnceThePodHasAnIp() {
    assertThat(retries(started(60).creating(2))).isEmpty();
  }

  /** The answer is on the pod, but the kubelet may have read the pod just before it was written. */
  @Test
  void retriesAMemberThatDoesNotStartAfterTheBootstrapAnswer() {
    var states =
        started(12)
            .justStarted(2)
            .change(
                2,
                m ->
                    m.bootstrap =
                        new Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.of(true)))
            .change(
                3,
                m ->
                    m.bootstrap =
                        new Bootstrap(Optional.of(VolumeContent.EMPTY), Optional.empty()));

    assertThat(retries(states)).containsExactly(retryOfSecondPod("12s"));
    assertThat(retries(states.podCreatedAt(2, ObservedStates.NOW.minusSeconds(11)))).isEmpty();

    states.podCreatedAt(2, ObservedStates.NOW.minusSeconds(12)).change(2, m -> m.restarts = 1);
    assertThat(retries(states)).isEmpty();

    states.change(2, m -> m.restarts = 0).electing(2);
    assertThat(retries(states)).isEmpty();
  }
}
