package dev.quorate.cli.adopt.steps;

/**
 * What a command has decided from the live state: to finish, to wait or to change something. The
 * code that decides only reads, and {@link Steps#runUntilDone} makes the change.
 */
sealed interface NextStep permits Progress, NextStep.Change {
  /**
   * A change that is safe now.
   *
   * @param afterwards the progress of the command when the change has been made
   */
  record Change(Runnable action, Progress afterwards) implements NextStep {}
}
