package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.desired.RestoreFromAnnotation;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that the PVCs of a previous ensemble are never silently used instead of {@code
 * spec.restoreFrom}.
 */
class RestoreOnOldVolumesTest {
  private static final Ensemble DESIRED = restoring("nightly").build();
  private static final Ensemble EARLIER = restoring("nightly").uid("earlier").build();

  private static RestoreSource backup(String name) {
    var storage =
        new BackupStorage(
            "ns/zk",
            new BackupStorageType.Pvc("backups"),
            Optional.empty(),
            BackupStorage.PodIdentity.DEFAULT);
    return new RestoreSource(
        new JobImage("quorate:1", List.of()), Optional.of(name), Optional.empty(), storage);
  }

  private static Ensembles restoring(String name) {
    return Ensembles.of(3).restore(backup(name));
  }

  private static ObservedStates withPvcsOf(
      Ensemble earlier, ObservedStates states, int... members) {
    var record = RestoreFromAnnotation.desiredValue(earlier, "");
    for (int id : members) {
      states.pvcWithFormedRecord(id).change(id, member -> member.setRestoreFromRecord(record));
    }
    return states;
  }

  private static ObservedStates withPvcsOf(Ensemble earlier, int... members) {
    return withPvcsOf(earlier, ObservedStates.justCreated(3), members);
  }

  @Test
  void onlyARestoreThatReplaysTheLogWaitsForTheLogPodOfADeletedEnsemble() {
    var logPod =
        new LiveObjectBuilder("Pod", "nightly-log")
            .managed(false)
            .flags(Set.of(LiveObject.Flag.ARCHIVES_LOG));
    var states = ObservedStates.justCreated(3).object(logPod.build());
    var nightly = backup("nightly");
    var latest =
        new RestoreSource(
            nightly.image(),
            nightly.backup(),
            Optional.of(RestoreSource.LATEST),
            nightly.storage());
    var newest =
        new RestoreSource(nightly.image(), Optional.empty(), Optional.empty(), nightly.storage());

    for (var source : List.of(latest, newest)) {
      assertThat(status(Ensembles.of(3).restore(source).build(), states).blocked())
          .anyMatch(blocked -> blocked.message().contains("waits until pod nightly-log"));
    }
    assertThat(status(DESIRED, states).blocked())
        .noneMatch(blocked -> blocked.message().contains("nightly-log"));
  }

  private static ZookeeperClusterStatus status(Ensemble ensemble, ObservedStates states) {
    return new StatusComputer()
        .compute(null, 1, ReconcileSummaries.planned(ensemble, states), ObservedStates.NOW);
  }

  private static List<String> blockedReasons(Ensemble ensemble, ObservedStates states) {
    return status(ensemble, states).blocked().stream().map(BlockedStatus::reason).toList();
  }

  @Test
  void dataThatWasNeverRestoredBlocksAndIsNotRecordedAsFormed() {
    var status = status(DESIRED, withPvcsOf(Ensembles.of(3).build(), 2, 3));

    assertThat(status.blocked())
        .singleElement()
        .asString()
        .contains("RestoreRefused", "data-zk-1, data-zk-2", "remove spec.restoreFrom");
    assertThat(status.formed()).isNull();
  }

  @Test
  void statusDoesNotLiftTheBlock() {
    var states = withPvcsOf(Ensembles.of(3).build(), 1, 2, 3).formedInStatus(true);

    assertThat(blockedReasons(DESIRED, states)).containsExactly("RestoreRefused");
  }

  @Test
  void configMapOfTheDeletedResourceDoesNotLiftTheBlock() {
    var leftOver =
        new LiveObjectBuilder("ConfigMap", DESIRED.names().membershipConfigMap())
            .uid("uid-of-membership")
            .controllerUid(Optional.of("earlier"))
            .controllerName(Optional.of("zk"))
            .build();

    assertThat(blockedReasons(DESIRED, ObservedStates.healthy(3).object(leftOver)))
        .containsExactly("RestoreRefused");
  }

  @Test
  void differentBackupOrMissingPvcBlocksTheRestore() {
    assertThat(blockedReasons(restoring("weekly").build(), withPvcsOf(EARLIER, 1, 2, 3)))
        .containsExactly("RestoreRefused");
    assertThat(blockedReasons(DESIRED, withPvcsOf(EARLIER, 2, 3)))
        .containsExactly("RestoreRefused");
  }

  @Test
  void restoreAnnotationIsNotAppliedAgainOnRetainedVolumes() {
    var annotated = restoring("nightly").restoreInPlace(backup("nightly")).build();

    assertThat(status(annotated, withPvcsOf(EARLIER, 1, 2, 3)).blocked())
        .singleElement()
        .asString()
        .contains("RestoreRefused", "remove the annotation");
  }

  @Test
  void manifestOfAnEarlierDrillIsRefusedUntilTheUserFollowsARemedy() {
    assertThat(status(DESIRED, withPvcsOf(EARLIER, 1, 2, 3)).blocked())
        .singleElement()
        .asString()
        .contains("RestoreRefused", "kubectl delete pvc", "remove spec.restoreFrom");

    assertThat(blockedReasons(Ensembles.of(3).build(), withPvcsOf(EARLIER, 1, 2, 3)))
        .doesNotContain("RestoreRefused");
    assertThat(blockedReasons(DESIRED, ObservedStates.justCreated(3)))
        .doesNotContain("RestoreRefused");
  }

  @Test
  void ensembleThatHasLostItsObjectsContinuesWithItsOwnPvcs() {
    assertThat(blockedReasons(DESIRED, withPvcsOf(DESIRED, 1, 2, 3)))
        .doesNotContain("RestoreRefused");
  }

  @Test
  void ensembleThatAlreadyServesInheritedDataStaysReadyWithAWarning() {
    var serving = status(DESIRED, withPvcsOf(EARLIER, ObservedStates.healthy(3), 1, 2, 3));

    assertThat(serving.blocked())
        .singleElement()
        .asString()
        .contains("SpecWarning", "spec.restoreFrom was not applied", "restore test");
    assertThat(serving.conditions())
        .filteredOn(condition -> condition.type().equals("Ready"))
        .extracting(Condition::status)
        .containsExactly("True");
  }

  @Test
  void restoreFromIsRecordedOnceWithoutAWarningOrARestart() {
    var steps = new PlannerFixture();
    var first = steps.plan(DESIRED, ObservedStates.healthy(3));
    var later = steps.plan(DESIRED, withPvcsOf(DESIRED, ObservedStates.healthy(3), 1, 2, 3));

    assertThat(first.actions())
        .noneMatch(Action::isDisruptive)
        .filteredOn(action ->
            action instanceof Action.AnnotatePvc annotate
                && annotate.annotations().containsKey(Labels.RESTORE_FROM)
                && annotate.annotations().containsKey(Labels.FORMED))
        .hasSize(3);
    assertThat(later.actions()).noneMatch(Action.AnnotatePvc.class::isInstance);
    assertThat(later.blockers()).isEmpty();
  }
}
