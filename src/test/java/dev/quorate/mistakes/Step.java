package dev.quorate.mistakes;

/**
 * The step that remains if the corrected manifest is not enough.
 *
 * @param says the words in which the status, or the rejection of the correction, names the step
 * @param command what {@code RUN} runs; null if the words are the command
 */
record Step(String says, Action action, String command) {

  enum Action {
    /** Runs a command. */
    RUN,
    /** Deletes the resource, and creates a new one from the corrected manifest. */
    RECREATE,
    /** Keeps the first value, because it is permanent. */
    REVERT
  }
}
