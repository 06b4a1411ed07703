package dev.quorate.operator;

/**
 * The reason why the operator process exits on its own. After a signal, the JVM sets the exit code
 * instead (143 for SIGTERM).
 *
 * @param message a human-readable explanation
 */
public record OperatorExit(Code code, String message) {

  /** The exit codes of the process. */
  public enum Code {
    FAILED(1, "The operator could not start. The log shows the cause."),
    BAD_CONFIGURATION(
        2, "One or more environment variables are invalid. The log lists all of them."),
    LEASE_LOST(
        3,
        "This replica lost the leader election Lease and stopped immediately, because a"
            + " different replica may be active."),
    BLIND(
        4,
        "An informer (a watch cache) stopped permanently, so the operator could not see"
            + " further changes."),
    NAMESPACES_CHANGED(
        5,
        "A watched namespace, or the operator's Role in it, has disappeared or returned. After the"
            + " restart, the operator manages all watched namespaces that it can read.");

    private final int number;
    private final String description;

    Code(int number, String description) {
      this.number = number;
      this.description = description;
    }

    public int number() {
      return number;
    }

    public String description() {
      return description;
    }
  }
}
