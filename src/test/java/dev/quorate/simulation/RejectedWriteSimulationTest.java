package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The executor continues after a rejected write, which must never make a later write unsafe. */
@Tag("slow")
class RejectedWriteSimulationTest {

  @ParameterizedTest
  @CsvSource({"3, 3", "1, 3", "3, 1", "3, 5", "5, 3"})
  void noSingleRejectionViolatesAnInvariant(int from, int to) {
    var simOperator = new SimOperator(Set.of());
    var start =
        SimState.serving(from, Math.max(from, to)).withDesiredVoters(to).withOtherTemplate();
    for (SimState before : new Transitions(simOperator, false).reachableWithoutFaults(start)) {
      for (int write = simOperator.reconcile(before).writes() - 1; write >= 0; write--) {
        var rejection = ReconcileFault.of(write, ReconcileFault.Kind.REJECTED);
        SimState after = simOperator.reconcile(before, before, before, rejection, true).simState();
        assertThat(Invariant.findViolated(before, after, Invariant.Actor.PLATFORM))
            .as("write %d rejected in %s", write, before)
            .isEmpty();
      }
    }
  }
}
