package dev.quorate.model;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a migration needs from a source server, which the operator cannot stop or start itself.
 *
 * @param isLast whether the migration cannot be rolled back after this step
 */
public record SourceRequest(Action action, String host, boolean isLast) {
  private static final String LAST_STEP = "; this is the last step";
  private static final Pattern IN_MESSAGE =
      Pattern.compile("(stop|start|^waiting for) server\\.\\d+ \\(([^)]+)\\)");

  /** What must happen to the server. */
  public enum Action {
    STOP("Stop", "stop"),
    START("Start", "start"),
    /** The server must sync with the leader, whether it runs or not. */
    SYNC("Sync", "waiting for");

    private final String text;
    private final String verb;

    Action(String text, String verb) {
      this.text = text;
      this.verb = verb;
    }

    /** Returns the value in the status. */
    public String text() {
      return text;
    }
  }

  /** Reads the fields of the status; empty for an action of a later release. */
  public static Optional<SourceRequest> of(String action, String host, boolean isLast) {
    return Stream.of(Action.values())
        .filter(known -> known.text.equals(action))
        .findFirst()
        .map(known -> new SourceRequest(known, host, isLast));
  }

  /** Reads the Ready message of an operator that is too old to report the request in a field. */
  public static Optional<SourceRequest> parseLegacyMessage(String message) {
    return IN_MESSAGE
        .matcher(message)
        .results()
        .findFirst()
        .flatMap(match ->
            Stream.of(Action.values())
                .filter(known -> known.verb.equals(match.group(1)))
                .findFirst()
                .map(known ->
                    new SourceRequest(known, match.group(2), message.contains(LAST_STEP))));
  }

  /** Returns whether this action is requested for the pod with this name. */
  public boolean is(Action wanted, String pod) {
    return action == wanted && host.startsWith(pod + ".");
  }
}
