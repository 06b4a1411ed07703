package dev.quorate.ensemble.planner.cure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;

/** What the manual tells a user to do if the operator cannot roll out a change safely. */
enum Procedure implements Consumer<TroubledEnsemble> {
  DELETE_THE_POD,
  STOP_AND_START;

  /** Matches the heading of the section, and links to it. */
  static final String IN_MANUAL = "(?i)the.problem.blocks.the.change.that.would.fix.it";

  /** Checks that the change waits, and that the procedure completes it. */
  @Override
  public void accept(TroubledEnsemble ensemble) {
    ensemble.rollOut();
    assertThat(ensemble.nextSteps()).isNotEmpty().allMatch(step -> step.startsWith("wait for "));
    switch (this) {
      case DELETE_THE_POD -> ensemble.recreateAffectedPods();
      case STOP_AND_START -> ensemble.stopAndStart();
    }
    ensemble.rollOut();
    ensemble.assertAllMembersHaveTheChange();
  }
}
