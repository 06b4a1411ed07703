package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks that the planner avoids failures that users of other ZooKeeper operators have experienced.
 */
class KnownOperatorFailuresTest {
  private final PlannerFixture steps = new PlannerFixture();

  private List<String> next(int desired, ObservedStates states) {
    return steps.nextSteps(Ensembles.of(desired).build(), states);
  }

  /**
   * If admission control rejects the pod, for example, the next member would not come back either.
   */
  @Test
  void noMemberIsDisruptedWhileAPodCannotBeRecreated() {
    for (int desired : List.of(3, 5)) {
      assertThat(next(desired, ObservedStates.healthy(3).podMissing(1)))
          .containsExactly("wait for PodMissing zk-0");
    }
    assertThat(next(3, ObservedStates.healthy(5).podMissing(1).replicas(5)))
        .containsExactly("wait for PodMissing zk-0");
  }

  @Test
  void scalingRequestedBeforeTheFirstQuorumIsAppliedAfterIt() {
    assertThat(next(5, ObservedStates.starting(3))).noneMatch(step -> step.startsWith("make"));
    assertThat(steps.configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
    assertThat(next(5, ObservedStates.healthy(3).withoutFormedRecord()))
        .containsExactly("make 5 pods");
    assertThat(steps.lastTopology().formed()).isTrue();
    assertThat(next(1, ObservedStates.healthy(3).withoutFormedRecord()).getFirst())
        .startsWith("leave [3]");
  }

  /** The member restarted during its removal and never becomes ready again. */
  @Test
  void podOfARemovedMemberIsDeletedEvenIfNotRunning() {
    for (var states :
        List.of(
            ObservedStates.healthy(5).crashLooping(5, 2, 9),
            ObservedStates.healthy(5).unreachable(5),
            ObservedStates.healthy(5).imageUnavailable(5, "no such image"))) {
      assertThat(next(3, states.committed(1, 2, 3, 4))).containsExactly("keep 4 pods, not [5]");
    }
  }

  @Test
  void scaleDownWaitsUntilTheRemainingVotersAreSynced() {
    assertThat(next(1, ObservedStates.healthy(3).podMissing(1)))
        .containsExactly("wait for PodMissing zk-0");
    assertThat(next(1, ObservedStates.healthy(3).leader(3).syncing(1)))
        .containsExactly("wait for MemberSyncing zk-0");
  }

  /** The annotations must not be applied only when the Service is created. */
  @Test
  void serviceAnnotationsAreAppliedOnEveryChange() {
    var edited =
        Ensembles.of(3)
            .clientService(
                Ensembles.sharedService(
                    "ClusterIP", new TreeMap<>(Map.of("dns", "zk")), new TreeMap<>()))
            .build();
    var annotations =
        plan(edited, ObservedStates.healthy(3)).actions().stream()
            .filter(Action.Apply.class::isInstance)
            .map(action -> ((Action.Apply) action).desired())
            .filter(object -> object instanceof Service)
            .filter(object -> object.getMetadata().getName().equals("zk-client"))
            .map(service -> service.getMetadata().getAnnotations())
            .toList();
    assertThat(annotations).singleElement().satisfies(a -> assertThat(a).containsKey("dns"));
  }

  @Test
  void joinContinuesAfterTheProgressDeadline() {
    var late =
        ObservedStates.healthy(3)
            .replicas(4)
            .syncing(4)
            .podCreatedAt(4, ObservedStates.NOW.minusSeconds(9_000));
    assertThat(next(5, late)).containsExactly("wait for " + Reason.JOINING_TAKES_LONG + " zk-3");
    assertThat(next(5, late.synced(4)).getFirst()).startsWith("join server.4=");
    assertThat(next(3, late)).containsExactly("keep 3 pods, not [4]");
  }

  private Plan plan(Ensemble ensemble, ObservedStates states) {
    return steps.plan(ensemble, states);
  }
}
