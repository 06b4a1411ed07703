package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.Member.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates the first start of an ensemble, and starts on retained volumes. No member may vote with
 * an empty database while another has data (I7), whatever fails and whichever record is lost.
 */
@Tag("slow")
class BootstrapSimulationTest {
  private static final int STATES = Integer.getInteger("quorate.states", 600);
  private static final int SCHEDULES = Integer.getInteger("quorate.schedules", 250);
  private static final Set<Invariant> ALL = EnumSet.allOf(Invariant.class);

  private static StateSpaceSearch.Result search(
      Set<Safeguard> disabled, SimState first, FaultBudget faultBudget, Set<Invariant> invariants) {
    var simOperator = new SimOperator(disabled);
    return new StateSpaceSearch(
            simOperator, new Transitions(simOperator, false), List.of(), invariants)
        .run(first, faultBudget, STATES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void bootstrapIsSafeAndConvergesInTheExploredOrders(int voters) {
    var faultBudget = FaultBudget.NONE.faults(1).crashes(1).writes(1).losses(1);
    assertThat(
            search(Set.of(), SimState.newlyCreated(voters, voters), faultBudget, ALL)
                .counterexample())
        .isEmpty();
  }

  @Test
  void bootstrapIsSafeAndConvergesInRandomSchedules() {
    var simOperator = new SimOperator(Set.of());
    for (int i = 0; i < SCHEDULES; i++) {
      assertThat(new RandomSchedule(RandomSchedule.FIRST_SEED + i, simOperator).runNew()).isEmpty();
    }
  }

  /**
   * In these schedules, the members form a quorum that the operator does not see. Then the
   * StatefulSet and the membership ConfigMap are lost, and {@code spec.replicas} is lowered.
   */
  @ParameterizedTest
  @ValueSource(ints = {3059, 8862, 11830})
  void initialVotersSurviveTheLossOfAllObjectsButThePvcs(int seed) {
    assertThat(new RandomSchedule(seed, new SimOperator(Set.of())).runNew()).isEmpty();
  }

  /**
   * In these schedules, the operator stops the pods because {@code spec.replicas} was lowered. It
   * does not know that a PVC without a record has data, or that it has just allowed the bootstrap.
   */
  @ParameterizedTest
  @ValueSource(ints = {4300, 17806})
  void unseenDataSurvivesAReductionOfTheInitialVoters(int seed) {
    assertThat(new RandomSchedule(seed, new SimOperator(Set.of())).runNew()).isEmpty();
  }

  /** In these schedules, the membership ConfigMap is lost while the pods are still stopping. */
  @ParameterizedTest
  @ValueSource(ints = {5167, 17331})
  void initialVotersChangeOnlyAfterAllPodsHaveStopped(int seed) {
    assertThat(new RandomSchedule(seed, new SimOperator(Set.of())).runNew()).isEmpty();
  }

  @Test
  void votingWithoutADatabaseLosesAWrite() {
    var written = ZabModel.commitWrite(SimState.serving(3, 3), MemberBitSet.first(2));
    var wiped = written.change(1, m -> m.withMode(Mode.DOWN).with(Disk.EMPTY));
    var faultBudget = FaultBudget.NONE.faults(1);
    assertThat(search(Set.of(), wiped, faultBudget, ALL).counterexample()).isEmpty();
    var counterexample =
        search(Set.of(Safeguard.DATABASE_BEFORE_VOTE), wiped, faultBudget, ALL).counterexample();
    assertThat(counterexample.map(Counterexample::violation)).contains("NOTHING_LOST");
  }

  /** Returns a new ensemble in which a volume with data is bound to the first member's PVC. */
  private static SimState onOneVolumeWithData() {
    var voterConfig = VoterConfig.at(1, 1, MemberBitSet.first(3));
    var disk = Disk.synced(1, voterConfig);
    return SimState.newlyCreated(3, 3)
        .withCommitted(voterConfig, 1)
        .change(0, m -> new Member(1, Optional.of(Member.Pvc.of(0)), disk, Optional.empty()));
  }

  /**
   * Two of three members have no data, so the ensemble cannot serve without intervention, but
   * nothing is lost.
   */
  @Test
  void bootstrapWithoutVolumeReportsLosesData() {
    var invariants = EnumSet.complementOf(EnumSet.of(Invariant.CONVERGES));
    var first = onOneVolumeWithData();
    var violation =
        search(Set.of(Safeguard.VOLUMES_REPORTED), first, FaultBudget.NONE, invariants)
            .counterexample();
    assertThat(violation.map(Counterexample::violation)).contains("NOTHING_LOST");
    assertThat(
            search(Set.of(), first, FaultBudget.NONE.faults(1).crashes(1), invariants)
                .counterexample())
        .isEmpty();
  }
}
