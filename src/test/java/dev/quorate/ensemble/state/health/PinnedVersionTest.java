package dev.quorate.ensemble.state.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the version records through a sequence of reconciliations, and then reverts the spec. */
class PinnedVersionTest {
  private static final ZooKeeperVersion OLD = new ZooKeeperVersion(3, 9, 5);
  private static final ZooKeeperVersion NEW = new ZooKeeperVersion(3, 10, 0);
  private static final ZooKeeperVersion MISSPELLED = new ZooKeeperVersion(3, 10, 66);

  private Optional<RecordedMembership> recorded = recordOf(OLD, Optional.empty());

  @Test
  void upgradeThatIsHeldBackIsWithdrawn() {
    reconcile(NEW, running(OLD));
    reconcile(NEW, running(OLD));

    assertThat(pinned(running(OLD))).contains(OLD);
  }

  @Test
  void versionWithoutAnImageIsWithdrawn() {
    reconcile(NEW, running(OLD));
    reconcile(NEW, withPod(1, NEW).imageUnavailable(1, "not found"));

    assertThat(pinned(withPod(1, NEW).imageUnavailable(1, "not found"))).contains(OLD);
  }

  /** The kubelet reports the first reason when it terminates a pod that never had a container. */
  @ParameterizedTest
  @ValueSource(strings = {"ContainerStatusUnknown", "StartError"})
  void exitOfAContainerThatNeverStartedProvesNothing(String reason) {
    reconcile(NEW, running(OLD));

    assertThat(pinned(withPod(1, NEW).change(1, m -> m.setJustExited(new Exit(137, reason, "")))))
        .contains(OLD);
  }

  @Test
  void stoppedEnsembleReturnsToItsVersion() {
    reconcile(NEW, stopped());

    assertThat(pinned(stopped())).contains(OLD);
  }

  @Test
  void versionStaysIfAMemberStartedItWhileTheOperatorWasDown() {
    reconcile(NEW, running(OLD));

    assertThat(pinned(withPod(1, NEW))).contains(NEW);
    assertThat(pinned(withPod(1, NEW).unreachable(1))).contains(NEW);
    assertThat(pinned(withPod(1, NEW).crashLooping(1, 1, 3))).contains(NEW);
  }

  @Test
  void versionStaysAfterThePodThatRanItIsGone() {
    reconcile(NEW, running(OLD));
    reconcile(NEW, withPod(1, NEW).crashLooping(1, 1, 3));

    assertThat(pinned(running(OLD).podMissing(1))).contains(NEW);
    assertThat(pinned(stopped())).contains(NEW);
  }

  @Test
  void versionStaysIfOnlyAnObserverHasRunIt() {
    reconcile(NEW, running(OLD));

    assertThat(pinned(withPod(101, NEW).observerReplicas(1))).contains(NEW);
  }

  @Test
  void versionReturnsIfAPodStartsItRightAfterTheRevert() {
    reconcile(NEW, running(OLD));
    reconcile(OLD, withPod(1, NEW).creating(1));

    assertThat(pinned(withPod(1, NEW).terminating(1))).contains(NEW);
  }

  @Test
  void secondVersionIsWithdrawnToTheOneThatHasRun() {
    reconcile(NEW, running(OLD));
    reconcile(MISSPELLED, withPod(1, NEW));

    assertThat(pinned(withPod(1, MISSPELLED).imageUnavailable(1, "not found"))).contains(NEW);
  }

  @Test
  void downgradeStaysOnlyOnceAllMembersServeWithIt() {
    recorded = recordOf(NEW, Optional.empty());
    reconcile(OLD, running(NEW));

    assertThat(pinned(withPod(3, NEW))).contains(NEW);
    assertThat(pinned(running(OLD).podMissing(3))).contains(NEW);
    assertThat(pinned(running(OLD).crashLooping(3, 1, 3))).contains(NEW);
    assertThat(pinned(stopped())).contains(NEW);

    reconcile(OLD, running(OLD));
    assertThat(pinned(stopped())).contains(OLD);
  }

  @Test
  void newEnsembleGetsTheDefaultUntilAMemberStarts() {
    recorded = Optional.empty();
    reconcile(OLD, ObservedStates.justCreated(3));
    reconcile(OLD, ObservedStates.starting(3));

    assertThat(pinned(ObservedStates.starting(3))).isEmpty();
    assertThat(pinned(running(OLD).electing())).contains(OLD);
  }

  @Test
  void versionOfACustomImageCountsOnceTheSpecNamesIt() {
    assertThat(pinned(running(OLD).version(1, NEW.toString()))).contains(OLD);

    reconcile(NEW, running(OLD).version(1, NEW.toString()));

    assertThat(pinned(running(OLD).version(1, NEW.toString()))).contains(NEW);
  }

  /** Earlier releases recorded no previous version, and their pods name none. */
  @Test
  void recordOfAnEarlierReleaseStaysInForce() {
    for (var version : List.of(new ZooKeeperVersion(3, 8, 6), OLD, NEW)) {
      recorded = recordOf(version, Optional.empty());
      reconcile(version, ObservedStates.healthy(3));

      assertThat(recorded).isEqualTo(recordOf(version, Optional.empty()));
      assertThat(pinned(ObservedStates.healthy(3))).contains(version);
    }
  }

  @Test
  void lostRecordDowngradesNoMember() {
    recorded = Optional.empty();
    var template =
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .addToAnnotations(Labels.VERSION, NEW.toString())
            .endMetadata()
            .build();

    assertThat(pinned(running(OLD))).contains(OLD);
    assertThat(pinned(ObservedStates.healthy(3).version(1, NEW.toString()))).contains(NEW);
    assertThat(pinned(withPod(1, NEW).crashLooping(1, 1, 3))).contains(NEW);
    assertThat(pinned(stopped().template(Role.VOTER, new ObservedPodTemplate(template, Map.of()))))
        .contains(NEW);
  }

  private void reconcile(ZooKeeperVersion desired, ObservedStates states) {
    recorded = recordOf(desired, observe(states).previousOf(desired));
  }

  private Optional<ZooKeeperVersion> pinned(ObservedStates states) {
    return observe(states).find();
  }

  private PinnedVersion observe(ObservedStates states) {
    return new PinnedVersion(
        states.membership(Probed.known(recorded)).build(), Ensembles.three().names());
  }

  private static ObservedStates running(ZooKeeperVersion version) {
    var states = ObservedStates.healthy(3);
    List.of(1, 2, 3).forEach(id -> start(states, id, version));
    return states;
  }

  /** All other members run the old version. */
  private static ObservedStates withPod(int id, ZooKeeperVersion version) {
    return start(running(OLD).synced(id), id, version);
  }

  private static ObservedStates start(ObservedStates states, int id, ZooKeeperVersion version) {
    return states
        .version(id, version.toString())
        .change(id, member -> member.podVersion = Optional.of(version));
  }

  private static ObservedStates stopped() {
    return ObservedStates.healthy(3).podMissing(1).podMissing(2).podMissing(3).replicas(0);
  }

  private static Optional<RecordedMembership> recordOf(
      ZooKeeperVersion version, Optional<ZooKeeperVersion> previous) {
    return Optional.of(
        new RecordedMembership(
            List.of(),
            true,
            Optional.empty(),
            false,
            true,
            version,
            previous,
            Optional.empty(),
            false,
            MemberRecords.NONE,
            AccessRulesStage.NONE));
  }
}
