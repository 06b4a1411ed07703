package dev.quorate.cli.cluster;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.ServerLine;
import java.util.Optional;

/**
 * The parts of a member's pod that the CLI uses.
 *
 * @param ip its address inside the Kubernetes cluster
 * @param state its phase, or the reason why its container is not running
 * @param restarts the restart count of the ZooKeeper container
 * @param requestedAction the action that a user has requested and the operator has not performed
 *     yet
 * @param needsTls whether its server rejects plaintext sessions, and may have no port for them
 * @param requiresSasl whether its server closes sessions that do not log in
 * @param exit how its ZooKeeper container has exited; empty if that container may have run since
 */
public record PodSummary(
    String name,
    Optional<String> ip,
    String state,
    boolean ready,
    int restarts,
    String node,
    Optional<String> requestedAction,
    boolean needsTls,
    boolean requiresSasl,
    Optional<PodFacts.Exit> exit) {
  public static final String RUNNING = "Running";

  public boolean isRunning() {
    return state.equals(RUNNING);
  }

  /** Returns the port on which the server answers four-letter word commands. */
  int port() {
    return needsTls ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT;
  }

  public String describe() {
    String count = restarts == 1 ? "1 restart" : restarts + " restarts";
    String name = isRunning() && !ready ? RUNNING + ", not ready" : state;
    return restarts == 0 ? name : name + ", " + count;
  }
}
