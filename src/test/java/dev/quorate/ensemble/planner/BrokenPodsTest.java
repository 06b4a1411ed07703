package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which pods with an outdated template are deleted while other members are down as well. */
class BrokenPodsTest {
  private static final String OLD = "gfr7t5bwxk";
  private static final String DESIRED = PlannerFixture.revisions(Ensembles.three()).voters();

  private final PlannerFixture steps = new PlannerFixture();

  private List<String> next(ObservedStates states) {
    return steps.nextStepsWithActualRevisions(Ensembles.three(), states);
  }

  /**
   * The node of the second member is lost, so its pod stays terminating until an administrator
   * acts.
   */
  @Test
  void replacesAPodThatNeverRanWhileAnotherIsTerminating() {
    var lost =
        ObservedStates.healthy(3).revision(DESIRED).electing(3).unreachable(2).terminating(2);
    assertThat(next(lost.imageUnavailable(1, "no such image").revision(1, OLD)))
        .containsExactly("delete zk-0");
  }

  /** The running server may be about to vote. */
  @Test
  void keepsARunningPodWhileAnotherIsTerminating() {
    var states = ObservedStates.healthy(3).revision(DESIRED).justStarted(3).revision(3, OLD);
    assertThat(next(states)).containsExactly("delete zk-2");
    assertThat(next(states.terminating(1))).allMatch(step -> step.startsWith("wait for "));
  }

  /** The old template was serving until now, and the new one has not been proven. */
  @Test
  void recentlyExitedServerGetsTimeToRestartWithoutAQuorum() {
    var states =
        ObservedStates.healthy(3)
            .revision(OLD)
            .electing(2)
            .imageUnavailable(1, "no such image")
            .revision(1, DESIRED)
            .crashLooping(3, 137, 1);
    assertThat(next(unready(states, 59))).allMatch(step -> step.startsWith("wait for "));
    assertThat(next(unready(states, 61))).containsExactly("delete zk-2");
  }

  /**
   * A previous leader that cannot read its own log keeps running, and the rolling restart waits for
   * it.
   */
  @Test
  void replacesARunningServerThatHasNotRejoinedTheQuorumForAMinute() {
    var states =
        ObservedStates.healthy(3).revision(OLD).electing(3).change(3, m -> m.served = true);
    assertThat(next(unready(states, 59))).allMatch(step -> step.startsWith("wait for "));
    assertThat(next(unready(states, 61))).containsExactly("delete zk-2");
    assertThat(next(states.revision(3, DESIRED).change(3, m -> m.served = true)))
        .allMatch(step -> step.startsWith("wait for "));
  }

  /** Velero copies the volume's files while its init container runs. */
  @Test
  void keepsAnOutdatedPodUntilItsInjectedInitContainerHasFinished() {
    var states =
        ObservedStates.healthy(3)
            .revision(DESIRED)
            .revision(3, OLD)
            .change(3, m -> m.setWaiting("PodInitializing", ""));

    assertThat(next(states)).containsExactly("delete zk-2");
    assertThat(next(states.change(3, m -> m.injectedInitContainer = Optional.of("restore-wait"))))
        .allMatch(step -> step.startsWith("wait for "));
  }

  /**
   * After a restore of the namespace, the Services have new addresses and no member finds another.
   */
  @Test
  void replacesAStartedPodWithoutAQuorumIfOnlyItsAddressesAreStale() {
    var states = ObservedStates.healthy(3).justStarted(1).justStarted(2).justStarted(3);

    assertThat(next(states.revision(OLD + "-former-addresses")))
        .allMatch(step -> step.startsWith("wait for "));
    assertThat(next(states.revision(DESIRED + "-former-addresses"))).containsExactly("delete zk-0");
  }

  private static ObservedStates unready(ObservedStates states, int seconds) {
    var since = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
    return states.change(3, m -> m.unreadySince = since);
  }

  static Stream<Ensembles> controlledRollouts() {
    return Stream.of(
        Ensembles.of(3).canary(600),
        Ensembles.of(3).rolloutPaused(),
        Ensembles.of(3).requireApproval(),
        Ensembles.of(3)
            .windows(new MaintenanceWindow("0 2 * * 6", Duration.ofHours(1), ZoneOffset.UTC)));
  }

  @ParameterizedTest
  @MethodSource("controlledRollouts")
  void containerRestartDoesNotApplyAChangeThatIsHeldBack(Ensembles spec) {
    var exited = ObservedStates.healthy(3).revision(OLD).crashLooping(3, 137, 1);
    assertKeptFor(60, spec, exited);
    assertKeptFor(300, spec, exited.justStarted(3));
  }

  private void assertKeptFor(int seconds, Ensembles spec, ObservedStates states) {
    assertThat(steps.nextStepsWithActualRevisions(spec.build(), unready(states, seconds - 1)))
        .singleElement()
        .asString()
        .startsWith("wait for ");
    assertThat(steps.nextStepsWithActualRevisions(spec.build(), unready(states, seconds + 1)))
        .containsExactly("delete zk-2");
  }
}
