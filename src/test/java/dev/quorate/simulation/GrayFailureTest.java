package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.GrayFailure.Kind;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries each gray failure on each member in every state of a rolling restart and of scaling. */
@Tag("slow")
class GrayFailureTest {
  private static final SimState RESTART_OF_THREE = SimState.serving(3, 3).withOtherTemplate();

  @ParameterizedTest
  @CsvSource({"3, 3", "5, 5", "1, 3", "3, 1", "3, 5", "5, 3"})
  void noStepLeavesTheEnsembleWithoutAWorkingMajority(int from, int to) {
    var start = SimState.serving(from, Math.max(from, to)).withDesiredVoters(to);
    assertThat(outages(from == to ? start.withOtherTemplate() : start, Set.of())).isEmpty();
  }

  @Test
  void withoutTheWriteCheckEveryGrayFailureCausesAnOutage() {
    var disabled = Set.of(Safeguard.WRITE_THROUGH_VOTERS, Safeguard.FLUSH_ON_VOTERS);
    assertThat(outages(RESTART_OF_THREE, disabled)).containsExactly(Kind.values());
    assertThat(outages(SimState.serving(3, 3).withDesiredVoters(1), disabled))
        .containsExactly(Kind.values());
    assertThat(outages(SimState.serving(1, 3).withDesiredVoters(3), disabled))
        .containsExactly(Kind.values());
  }

  @Test
  void writeCheckWithoutFlushMissesAHungDisk() {
    assertThat(outages(RESTART_OF_THREE, Set.of(Safeguard.FLUSH_ON_VOTERS)))
        .containsExactly(Kind.DISK_HANGS);
  }

  @Test
  void flushCheckWithoutWriteMissesAOneWayPartition() {
    assertThat(outages(RESTART_OF_THREE, Set.of(Safeguard.WRITE_THROUGH_VOTERS)))
        .containsExactly(Kind.SENDS_NOTHING);
  }

  /** Returns the failures that cause an outage only because of the operator's step. */
  private static Set<Kind> outages(SimState start, Set<Safeguard> disabled) {
    var simOperator = new SimOperator(disabled);
    Set<Kind> outages = EnumSet.noneOf(Kind.class);
    for (SimState before : new Transitions(simOperator, false).reachableWithoutFaults(start)) {
      for (int member : before.synced().ordinals().toArray()) {
        MemberBitSet working = before.synced().without(member);
        for (Kind kind : Kind.values()) {
          var reconcileFault = ReconcileFault.of(new GrayFailure(member, kind));
          SimState after =
              simOperator.reconcile(before, before, before, reconcileFault, true).simState();
          if (haveMajority(working, before) && !haveMajority(working, after)) {
            outages.add(kind);
          }
        }
      }
    }
    return outages;
  }

  private static boolean haveMajority(MemberBitSet working, SimState simState) {
    return working
        .minus(PodLifecycle.terminating(simState))
        .isMajorityOf(simState.committed().voters());
  }
}
