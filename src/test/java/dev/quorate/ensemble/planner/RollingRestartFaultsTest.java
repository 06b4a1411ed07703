package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedMemberBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every fault that can keep a restarted member from coming back, at each step of a rolling
 * restart of three members. The rollout must stop and report the cause without touching other
 * members, and a reverted spec must fix that member first.
 */
class RollingRestartFaultsTest {
  private static final String OTHER = "gfr7t5bwxk";

  private final PlannerFixture steps = new PlannerFixture();

  /** The state of the member that was restarted with the newest template. */
  @SuppressWarnings("ImmutableEnumChecker") // lambdas are immutable
  enum Fault {
    IMAGE_CANNOT_BE_PULLED(
        Reason.IMAGE_UNAVAILABLE,
        "no such image",
        (states, id) -> states.imageUnavailable(id, "no such image")),
    IMAGE_IS_NOT_ZOOKEEPER(
        Reason.CRASH_LOOP,
        "it is not a ZooKeeper image",
        crashed(127, "line 433: exec: zkServer.sh: not found")),
    CRASH_LOOP(
        Reason.CRASH_LOOP,
        "the configuration cannot be read",
        (states, id) -> states.crashLooping(id, 2, 7)),
    NO_NODE(
        Reason.POD_PENDING,
        "Unschedulable: 0/3 nodes",
        (states, id) -> states.pending(id, "Unschedulable: 0/3 nodes are available")),
    VOLUME_NOT_ATTACHED(
        Reason.VOLUME_UNAVAILABLE,
        "Multi-Attach error",
        (states, id) ->
            states
                .creating(id)
                .change(
                    id, withWarningEvent("FailedAttachVolume", "Multi-Attach error for volume"))),
    NEVER_STARTED(
        Reason.POD_STARTING, "the server does not respond yet", ObservedStates::justStarted),
    NEVER_READY(Reason.MEMBERS_NOT_READY, "its pod is not ready yet", ObservedStates::podNotReady),
    SIDECAR_NOT_READY(
        Reason.MEMBERS_NOT_READY,
        "its pod is not ready: the container proxy is not ready",
        ObservedStates::sidecarNotReady),
    SIDECAR_CRASHES(
        Reason.MEMBERS_NOT_READY,
        "the container proxy exited with code 1 (Error) and is restarting",
        (states, id) -> states.sidecarRestarted(id, 2)),
    INIT_CONTAINER_FAILS(
        Reason.CRASH_LOOP,
        "the init container permissions, which exited with code 1 (Error) and is restarting;"
            + " log: not permitted",
        (states, id) -> states.initContainerFails(id, 1, "not permitted", 2)),
    ANOTHER_RELEASE(
        Reason.VERSION_MISMATCH,
        "the image contains ZooKeeper 3.9.4",
        (states, id) -> states.version(id, "3.9.4")),
    ADMISSION_REFUSES(
        Reason.POD_REFUSED,
        "Kubernetes rejected the pod: pods \"zk\" is forbidden: exceeded quota",
        (states, id) ->
            states
                .podMissing(id)
                .change(
                    id,
                    withWarningEvent(
                        "FailedCreate", "pods \"zk\" is forbidden: exceeded quota: team-a")));

    private final Reason reason;
    private final String cause;
    private final BiConsumer<ObservedStates, Integer> inject;

    Fault(Reason reason, String cause, BiConsumer<ObservedStates, Integer> inject) {
      this.reason = reason;
      this.cause = cause;
      this.inject = inject;
    }

    private static Consumer<ObservedMemberBuilder> withWarningEvent(String reason, String message) {
      return m -> m.warningEvent = Probed.known(Optional.of(new WarningEvent(reason, message)));
    }

    private static BiConsumer<ObservedStates, Integer> crashed(int code, String message) {
      return (states, id) ->
          states.change(id, m -> m.setCrashLooping(new Exit(code, "Error", message), 7));
    }
  }

  /**
   * The second member is the leader and restarts last. The first member then becomes the leader.
   */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  enum Step {
    FIRST_FOLLOWER(1, List.of()),
    SECOND_FOLLOWER(3, List.of(1)),
    LEADER(2, List.of(1, 3));

    private final int id;
    private final List<Integer> alreadyRestarted;

    Step(int id, List<Integer> alreadyRestarted) {
      this.id = id;
      this.alreadyRestarted = alreadyRestarted;
    }

    private String pod() {
      return "zk-" + (id - 1);
    }

    /** Members up to this step run revision {@code updated}, and the others run {@code old}. */
    private ObservedStates states(Fault fault, String old, String updated) {
      var states = ObservedStates.healthy(3).revision(old);
      alreadyRestarted.forEach(done -> states.revisionOfPod(done, updated));
      states.revisionOfPod(id, updated);
      fault.inject.accept(this == LEADER ? states.leader(1) : states, id);
      return states;
    }
  }

  private static final Set<Fault> SYNCED =
      Set.of(Fault.NEVER_READY, Fault.SIDECAR_NOT_READY, Fault.SIDECAR_CRASHES);

  static Stream<Arguments> everyFaultAtEveryStep() {
    return Stream.of(Fault.values())
        .flatMap(fault -> Stream.of(Step.values()).map(step -> Arguments.of(fault, step)));
  }

  /**
   * Once the last member is synced, the rollout has nothing to wait for. The Ready condition
   * reports the fault.
   */
  static Stream<Arguments> everyFaultThatStopsARoll() {
    return everyFaultAtEveryStep()
        .filter(a -> !SYNCED.contains(a.get()[0]) || a.get()[1] != Step.LEADER);
  }

  private static String desiredRevision(Ensemble ensemble) {
    return PlannerFixture.revisions(ensemble).voters();
  }

  @ParameterizedTest
  @MethodSource("everyFaultThatStopsARoll")
  void rolloutStopsAtTheFaultyMemberAndReportsTheCause(Fault fault, Step step) {
    var three = Ensembles.three();
    var states = step.states(fault, OTHER, desiredRevision(three));
    assertThat(steps.nextStepsWithActualRevisions(three, states))
        .containsExactly("wait for %s %s".formatted(fault.reason.text(), step.pod()));
    var plan = steps.planWithActualRevisions(three, states);
    assertThat(plan.blockers().getFirst().message()).contains(fault.cause);
    assertThat(plan.stage().message()).contains(fault.cause);
  }

  @ParameterizedTest
  @MethodSource("everyFaultAtEveryStep")
  void revertedSpecFixesTheFaultyMemberFirst(Fault fault, Step step) {
    var three = Ensembles.three();
    var next =
        steps.nextStepsWithActualRevisions(
            three, step.states(fault, desiredRevision(three), OTHER));
    switch (fault) {
      // Kubernetes creates the pod from the corrected template.
      case ADMISSION_REFUSES ->
          assertThat(next).containsExactly("wait for PodRefused " + step.pod());
      // The member serves like the others, so it restarts in the normal order.
      case ANOTHER_RELEASE -> assertThat(next).singleElement().asString().startsWith("evict ");
      case NEVER_READY, SIDECAR_NOT_READY, SIDECAR_CRASHES ->
          assertThat(next).containsExactly("evict " + step.pod());
      default -> assertThat(next).containsExactly("delete " + step.pod());
    }
  }

  @Test
  void waitsForAnOutdatedMemberThatIsTemporarilyUnready() {
    var three = Ensembles.three();
    var states = ObservedStates.healthy(3).revision(OTHER).podNotReady(3);
    assertThat(steps.nextStepsWithActualRevisions(three, states.change(3, m -> m.served = true)))
        .containsExactly("wait for MembersNotReady zk-2");
  }

  @Test
  void missingPermissionToListEventsIsReported() {
    var three = Ensembles.three();
    var states =
        ObservedStates.healthy(3)
            .revision(desiredRevision(three))
            .podMissing(1)
            .change(1, m -> m.warningEvent = Probed.unknown("the operator may not list events"));
    assertThat(steps.planWithActualRevisions(three, states).blockers().getFirst())
        .isEqualTo(
            Blocker.of(
                Reason.POD_MISSING,
                "zk-0",
                "the pod does not exist; the operator may not list events"));
  }

  /** Every pod has the same unready sidecar, so members must not wait for each other. */
  @Test
  void correctedSpecReachesMembersWhosePodsWereNeverReady() {
    var three = Ensembles.three();
    var states = ObservedStates.healthy(3).revision(OTHER);
    List.of(1, 2, 3).forEach(states::sidecarNotReady);
    assertThat(steps.nextStepsWithActualRevisions(three, states)).containsExactly("evict zk-0");
    assertThat(steps.planWithActualRevisions(three, states).actions())
        .filteredOn(Action.EvictPod.class::isInstance)
        .allMatch(a -> ((Action.EvictPod) a).alreadyUnavailable(), "no budget would let it go");

    states.revisionOfPod(1, desiredRevision(three));
    assertThat(steps.nextStepsWithActualRevisions(three, states))
        .as("the correction does not help")
        .containsExactly("wait for MembersNotReady zk-0");
  }

  @Test
  void oldSidecarRestartDoesNotBlockTheRollout() {
    var three = Ensembles.three();
    var states = ObservedStates.healthy(3).revision(OTHER).sidecarRestarted(3, 1, 60);
    assertThat(steps.nextStepsWithActualRevisions(three, states)).containsExactly("evict zk-0");
  }

  @Test
  void unreadySidecarDoesNotCauseARestart() {
    var three = Ensembles.three();
    var states = ObservedStates.healthy(3).sidecarNotReady(1).sidecarRestarted(2, 9);
    assertThat(steps.nextSteps(three, states)).isEmpty();
  }
}
