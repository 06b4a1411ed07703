package dev.quorate.ensemble.validation.rule;

import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.Ensemble;

/** Checks that the number of voters is odd. {@link NumberRangeRule} checks its range. */
public final class ReplicaRules {
  private ReplicaRules() {}

  public static void checkVoterCount(ValidationInput input, ValidationReport report) {
    int voters = input.spec().replicas();
    if (voters % 2 == 0 && voters > 0 && voters < Ensemble.MAX_VOTERS) {
      report.reject(
          "spec.replicas",
          voters + " voters tolerate no more failures than " + (voters - 1),
          "use an odd number: " + (voters - 1) + " or " + (voters + 1));
    }
  }
}
