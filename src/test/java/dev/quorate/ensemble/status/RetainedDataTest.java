package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a new resource starts nothing on retained PVCs that its spec would misread. */
class RetainedDataTest {
  private static final Ensemble WITHOUT_LOG = Ensembles.three();
  private static final Ensemble WITH_LOG = withLog(Ensembles.of(3)).build();

  @Test
  void omittedLogVolumeIsRefused() {
    var states = retained(1, 2, 3).object(logPvc(0)).object(logPvc(1)).object(logPvc(2));

    assertRefused(
        WITHOUT_LOG,
        states,
        "spec.storage.log: {size: 2Gi}",
        "datalog-zk-0",
        "kubectl delete zkc zk");
    assertStarts(WITH_LOG, states);
  }

  @Test
  void omittedLogVolumeIsRefusedIfSomePvcsAreMissing() {
    var states = retained(2, 3).object(logPvc(0)).object(logPvc(1));

    assertRefused(WITHOUT_LOG, states, "spec.storage.log");
    assertStarts(WITH_LOG, states);
  }

  @Test
  void transactionLogsWithoutTheirDataPvcAreNotIgnored() {
    assertRefused(WITHOUT_LOG, retained().object(logPvc(0)), "spec.storage.log", "datalog-zk-0");
  }

  @Test
  void adoptedPvcsWithoutTheirStatefulSetAreNotServedWithoutTheirLogs() {
    var adopted = Ensembles.of(3).adopted().build();
    var states = ObservedStates.withNames(adopted.names()).emptyPvc(1).object(logPvc(0));

    assertRefused(adopted, states, "with spec.storage.log");
  }

  /** The pods of the deleted resource may still serve, and its PVCs still have their records. */
  @Test
  void dataThatIsDeletedWithAnEarlierResourceDoesNotCountAsFormed() {
    var doomed = new LiveObjectBuilder("PersistentVolumeClaim", "data-zk-0").ownedByCluster("gone");

    for (var states : List.of(retained(1, 2, 3), ObservedStates.healthy(3))) {
      var status = status(WITHOUT_LOG, states.object(doomed.build()));

      assertThat(status.formed()).isNull();
      assertThat(status.blocked().getFirst().message())
          .contains("data-zk-0", "whenDeleted: Delete");
      assertThat(new PlannerFixture().plan(WITHOUT_LOG, states).actions()).isEmpty();
    }
  }

  @Test
  void pvcsThatThisResourceOwnsAreUsed() {
    var own =
        new LiveObjectBuilder("PersistentVolumeClaim", "data-zk-0")
            .ownedByCluster(WITHOUT_LOG.owner().uid());

    assertStarts(WITHOUT_LOG, retained(1, 2, 3).object(own.build()));
  }

  /** For example, the deleted resource's StatefulSet still existed at the first reconciliation. */
  @Test
  void refusalRemovesAnEarlierRecordOfTheFirstQuorumFromTheStatus() {
    var earlier = status(WITHOUT_LOG, retained(1, 2, 3));
    assertThat(earlier.formed()).isNotNull();

    var refused = ReconcileSummaries.planned(WITH_LOG, retained(1, 2, 3));

    assertThat(new StatusComputer().compute(earlier, 2, refused, ObservedStates.NOW).formed())
        .isNull();
  }

  @Test
  void addedLogVolumeIsRefused() {
    assertRefused(WITH_LOG, retained(1, 2, 3), "without spec.storage.log");
    assertStarts(WITHOUT_LOG, retained(1, 2, 3));
  }

  @Test
  void ephemeralStorageIsRefused() {
    var ephemeral = Ensembles.of(3).ephemeral().build();

    assertRefused(
        ephemeral,
        retained(1, 2, 3),
        "spec.storage.type: Persistent",
        "data-zk-0, data-zk-1, data-zk-2",
        "kubectl delete pvc");
  }

  /** Released builds recorded only the voters' IDs. */
  @ParameterizedTest
  @CsvSource({"4, 1 2 3", "4, 2 3", "4, 1 2", "4, 3", "2, 2 3", "11, 1 2 3", "0, 1 2 3"})
  void omittedFirstServerIdIsRefused(int first, String members) {
    var states = ObservedStates.justCreated(3).committed(first, first + 1, first + 2);
    for (String member : members.split(" ", -1)) {
      withReleasedPvcs(states, Integer.parseInt(member));
    }

    assertRefused(WITHOUT_LOG, states, "spec.firstServerId: " + first);
  }

  /** These are the records during the replacement of zk-0, and after a recovery from zk-2. */
  @Test
  void recordWithoutTheFirstVoterDoesNotChangeTheFirstServerId() {
    var replacing = ObservedStates.justCreated(3).committed(2, 3);
    var recovered = ObservedStates.justCreated(3).committed(3);

    assertStarts(WITHOUT_LOG, withReleasedPvcs(replacing, 2, 3));
    assertStarts(WITHOUT_LOG, withReleasedPvcs(recovered, 3));
  }

  @Test
  void pvcsOfAnEnsembleThatNeverStartedAcceptAnySpec() {
    var states = ObservedStates.justCreated(3).emptyPvc(1).object(logPvc(0));

    assertStarts(WITHOUT_LOG, states);
    assertStarts(Ensembles.of(3).ephemeral().build(), states);
  }

  @Test
  void recordedLayoutDecidesWhicheverPvcsExist() {
    assertRefused(WITHOUT_LOG, recorded(DataLayout.of(WITH_LOG)), "with spec.storage.log");
    assertStarts(WITH_LOG, recorded(DataLayout.of(WITH_LOG)));
    assertStarts(WITHOUT_LOG, recorded(DataLayout.of(WITHOUT_LOG)).object(logPvc(0)));
  }

  @Test
  void messageNamesEverySettingThatDiffers() {
    assertRefused(
        WITHOUT_LOG,
        recorded(new DataLayout(0, false, true, "data")),
        "with spec.firstServerId: 0 and with spec.adopt and with spec.adopt.subPath: data");
  }

  @Test
  void layoutIsRecordedOnReleasedPvcsWithoutADisruption() {
    var states = withReleasedPvcs(ObservedStates.healthy(3), 1, 2, 3);

    assertThat(new PlannerFixture().plan(WITHOUT_LOG, states).actions())
        .noneMatch(Action::isDisruptive)
        .filteredOn(Action.AnnotatePvc.class::isInstance)
        .extracting(action -> ((Action.AnnotatePvc) action).annotations())
        .hasSize(3)
        .allSatisfy(annotations ->
            assertThat(annotations)
                .containsEntry(Labels.LAYOUT, "firstServerId=1,log=false,adopt=false,subPath=")
                .containsKeys(Labels.FORMED, Labels.MEMBERS));
  }

  /** The CRD rejects the edit that would make the spec fit. */
  @Test
  void orphanedStatefulSetWithOtherVolumesNeedsANewResource() {
    var orphan = new LiveObjectBuilder("StatefulSet", "zk").controllerUid(Optional.empty()).build();
    var states = ObservedStates.healthy(3).object(orphan);

    assertThat(status(WITH_LOG, states).blocked())
        .singleElement()
        .satisfies(blocked -> {
          assertThat(blocked.reason()).isEqualTo("RetainedDataMismatch");
          assertThat(blocked.message())
              .contains("kubectl delete zkc zk", "--cascade=orphan", "without spec.storage.log");
        });
    assertThat(new PlannerFixture().plan(WITH_LOG, states).actions()).isEmpty();
    assertStarts(WITHOUT_LOG, states);
  }

  private static Ensembles withLog(Ensembles ensembles) {
    var storage = Ensembles.persistent("1Gi");
    return ensembles.storage(
        new StorageSettings.Persistent(
            storage.data(), Optional.of(storage.data()), storage.retention()));
  }

  private static ObservedStates retained(int... members) {
    var states = ObservedStates.justCreated(3);
    return withReleasedPvcs(states, members);
  }

  /** Adds PVCs as earlier releases left them, without a record of the layout. */
  private static ObservedStates withReleasedPvcs(ObservedStates states, int... members) {
    for (int id : members) {
      states.pvcWithFormedRecord(id).change(id, member -> member.layout = Optional.empty());
    }
    return states;
  }

  private static ObservedStates recorded(DataLayout layout) {
    return retained(1).change(1, member -> member.layout = Optional.of(layout));
  }

  private static LiveObject logPvc(int ordinal) {
    return new LiveObjectBuilder("PersistentVolumeClaim", "datalog-zk-" + ordinal)
        .uid("uid-of-log-" + ordinal)
        .storageRequest(Optional.of(new Quantity("2Gi")))
        .build();
  }

  private static ZookeeperClusterStatus status(Ensemble ensemble, ObservedStates states) {
    return new StatusComputer()
        .compute(null, 1, ReconcileSummaries.planned(ensemble, states), ObservedStates.NOW);
  }

  private static void assertRefused(Ensemble ensemble, ObservedStates states, String... phrases) {
    var status = status(ensemble, states);

    assertThat(status.blocked())
        .extracting(BlockedStatus::reason)
        .containsExactly("RetainedDataMismatch");
    assertThat(status.blocked().getFirst().message()).contains(phrases);
    assertThat(new PlannerFixture().plan(ensemble, states).actions()).isEmpty();
    // The record would outlive the PVCs, and forbid an empty start after their deletion.
    assertThat(status.formed()).isNull();
  }

  private static void assertStarts(Ensemble ensemble, ObservedStates states) {
    assertThat(new PlannerFixture().plan(ensemble, states).actions())
        .anyMatch(Action.Apply.class::isInstance);
  }
}
