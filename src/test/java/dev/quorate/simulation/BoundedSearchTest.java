package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Explores the orders of events during a change, with one member failure, one operator crash and
 * one client write. The search is not exhaustive: it stops after {@code -Dquorate.states} states.
 */
@Tag("slow")
class BoundedSearchTest {
  private static final int STATES = Integer.getInteger("quorate.states", 600);

  @ParameterizedTest
  @CsvSource({"3, 1", "1, 3", "3, 5"})
  void scalingIsSafeAndConvergesInTheExploredOrders(int voters, int desired) {
    search("%d to %d".formatted(voters, desired), scaled(voters, desired));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void rollingRestartIsSafeAndConvergesInTheExploredOrders(int voters) {
    search("roll of " + voters, SimState.serving(voters, voters).withOtherTemplate());
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "1, 3"})
  void scalingWithARestartIsSafeAndConvergesInTheExploredOrders(int voters, int desired) {
    search(
        "%d to %d, and a roll".formatted(voters, desired),
        scaled(voters, desired).withOtherTemplate());
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "1, 3", "3, 5"})
  void scalingAfterAPasswordChangeIsSafeAndConverges(int voters, int desired) {
    search(
        "%d to %d after the Secret was replaced".formatted(voters, desired),
        scaled(voters, desired).withOtherPassword());
  }

  /** Neither voter can restart safely, and no member can be removed without the password. */
  @Test
  void passwordChangeWithTwoVotersIsSafeAndConverges() {
    search(
        "2 to 1 after the Secret was replaced",
        SimState.serving(2, 3).withDesiredVoters(1).withOtherPassword());
  }

  private static SimState scaled(int voters, int desired) {
    return SimState.serving(voters, Math.max(voters, desired)).withDesiredVoters(desired);
  }

  private static void search(String description, SimState first) {
    var simOperator = new SimOperator(Set.of());
    for (boolean deletePvcs : List.of(false, true)) {
      var faultBudget = FaultBudget.NONE.faults(1).crashes(1).writes(1);
      var result =
          new StateSpaceSearch(
                  simOperator,
                  new Transitions(simOperator, deletePvcs),
                  List.of(),
                  EnumSet.allOf(Invariant.class))
              .run(first, faultBudget, STATES);
      LoggerFactory.getLogger(BoundedSearchTest.class)
          .info(
              "{}: {} states, {}",
              description,
              result.states(),
              result.complete() ? "all" : "and there are more");
      assertThat(result.counterexample()).isEmpty();
    }
  }
}
