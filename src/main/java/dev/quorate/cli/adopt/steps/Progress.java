package dev.quorate.cli.adopt.steps;

import java.util.function.Supplier;

/** The result of checking a condition that a command waits for. */
sealed interface Progress extends NextStep {
  /** The condition holds. */
  enum Done implements Progress {
    DONE
  }

  /** The condition does not hold yet. The command prints the reason. */
  record Waiting(String reason) implements Progress {}

  static Progress waiting(String reason) {
    return new Waiting(reason);
  }

  /** Checks a second condition, but only if this one holds. */
  default Progress and(Supplier<Progress> next) {
    return this instanceof Done ? next.get() : this;
  }
}
