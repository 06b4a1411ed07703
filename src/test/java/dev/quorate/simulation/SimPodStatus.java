package dev.quorate.simulation;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.simulation.Member.Mode;
import java.util.Optional;

/**
 * What the kubelet has last reported about a pod and its server container. {@link
 * RecordedStatusSimulationTest} compares it with the reports of a real kubelet.
 *
 * @param lastExit the container's {@code lastState}, which is not always its newest exit
 * @param wasReady whether the container has been ready in its current run
 */
record SimPodStatus(
    Stage stage,
    ContainerState server,
    Optional<Exit> lastExit,
    int restarts,
    boolean ready,
    boolean wasReady) {

  /** The situation of the pod on its node. */
  enum Stage {
    /** The status is not simulated, because it would multiply the states of a search. */
    UNTRACKED,
    ACTIVE,
    /** The node has lost power, so the status is outdated. */
    NODE_OFF,
    /** Kubernetes has noticed that the node is off, and has marked the pod as not ready. */
    NODE_UNREACHABLE,
    /** The node is back, but the init container still shows its result from before the reboot. */
    REBOOTED,
    /** The node is back, and the server container has not started since. */
    RESTARTING,
    /** The pod was deleted, and its containers have stopped. */
    STOPPED,
    /** The kubelet has evicted the pod. */
    EVICTED
  }

  static final Exit KILLED = new Exit(137, "Error", "");
  static final Exit OUT_OF_MEMORY = new Exit(137, "OOMKilled", "");
  static final Exit FAILED = new Exit(1, "Error", "");
  private static final Exit TERMINATED = new Exit(143, "Error", "");
  private static final Exit NOT_LOCATED = new Exit(137, "ContainerStatusUnknown", "");

  private static final ContainerState BACKING_OFF =
      new ContainerState.Waiting("CrashLoopBackOff", "");

  static final SimPodStatus UNTRACKED = unreported(Stage.UNTRACKED);
  static final SimPodStatus NEW = unreported(Stage.ACTIVE);

  private static SimPodStatus unreported(Stage stage) {
    return new SimPodStatus(
        stage, new ContainerState.NotReported(), Optional.empty(), 0, false, false);
  }

  boolean isTracked() {
    return stage != Stage.UNTRACKED;
  }

  boolean isNodeOff() {
    return stage == Stage.NODE_OFF || stage == Stage.NODE_UNREACHABLE;
  }

  boolean hasEnded() {
    return stage == Stage.STOPPED || stage == Stage.EVICTED;
  }

  boolean mayStart() {
    return !isNodeOff() && !hasEnded() && stage != Stage.REBOOTED;
  }

  boolean isRunning() {
    return server instanceof ContainerState.Running;
  }

  /** Whether the container has yet to be created, for the first time or after a reboot. */
  boolean awaitsCreation() {
    return server instanceof ContainerState.Waiting && !server.equals(BACKING_OFF);
  }

  /** Whether the container's last run has ended with this exit, and no new run has started. */
  boolean hasJustExited(Exit exit) {
    return server.equals(new ContainerState.Terminated(exit))
        || (server.equals(BACKING_OFF) && lastExit.equals(Optional.of(exit)));
  }

  PodFacts.Phase phase(boolean isInitializing) {
    if (hasEnded()) {
      return PodFacts.Phase.FAILED;
    }
    boolean hasRun =
        isRunning() || server instanceof ContainerState.Terminated || lastExit.isPresent();
    return hasRun && !isInitializing ? PodFacts.Phase.RUNNING : PodFacts.Phase.PENDING;
  }

  SimPodStatus at(Stage next) {
    return isTracked() ? new SimPodStatus(next, server, lastExit, restarts, ready, wasReady) : this;
  }

  private SimPodStatus unready(ContainerState state, Optional<Exit> last) {
    return new SimPodStatus(stage, state, last, restarts, false, false);
  }

  /** Follows the server process. One that goes down without a known exit was killed. */
  SimPodStatus follow(Mode before, Mode after) {
    if (!isTracked() || !mayStart()) {
      return this;
    }
    if (after == Mode.DOWN) {
      return before != Mode.DOWN && isRunning() ? exited(KILLED) : this;
    }
    var run = started();
    return new SimPodStatus(
        run.stage,
        after.serves() ? new ContainerState.Running(true) : run.server,
        run.lastExit,
        run.restarts,
        after.serves(),
        run.wasReady || after.serves());
  }

  /** Starts the container unless it runs. The runtime knows no exit from before a reboot. */
  SimPodStatus started() {
    if (isRunning()) {
      return this;
    }
    var last =
        server instanceof ContainerState.Terminated(Exit exit) ? Optional.of(exit) : lastExit;
    return new SimPodStatus(
        Stage.ACTIVE,
        new ContainerState.Running(false),
        last.filter(_ -> stage != Stage.RESTARTING),
        last.isPresent() ? restarts + 1 : restarts,
        false,
        false);
  }

  /**
   * Reports an exit as the current state, and keeps the earlier one as the last state. A start
   * script that fails again in the same way changes nothing, so that the simulation comes to rest.
   */
  SimPodStatus exited(Exit exit) {
    if (!isTracked() || !mayStart() || hasJustExited(exit)) {
      return this;
    }
    var run = started();
    return run.unready(new ContainerState.Terminated(exit), run.lastExit);
  }

  SimPodStatus passedStartupProbe() {
    return new SimPodStatus(
        stage, new ContainerState.Running(true), lastExit, restarts, ready, wasReady);
  }

  /** The first restart of a container has no backoff. */
  SimPodStatus backingOff() {
    return restarts > 0 && server instanceof ContainerState.Terminated(Exit exit)
        ? unready(BACKING_OFF, Optional.of(exit))
        : this;
  }

  SimPodStatus waitingForCreation(boolean hasInitContainer) {
    var reason = hasInitContainer ? "PodInitializing" : "ContainerCreating";
    return unready(new ContainerState.Waiting(reason, ""), lastExit);
  }

  /** The kubelet does not learn how the last run ended, so it keeps reporting the earlier exit. */
  SimPodStatus rebooted(boolean hasInitContainer) {
    var booted = at(hasInitContainer ? Stage.REBOOTED : Stage.RESTARTING);
    if (server instanceof ContainerState.Terminated) {
      return booted;
    }
    var last = isRunning() ? lastExit.or(() -> Optional.of(NOT_LOCATED)) : lastExit;
    return booted.unready(server, last).waitingForCreation(hasInitContainer);
  }

  /** The kubelet removes the earlier run of a deleted pod's container. */
  SimPodStatus stopped() {
    var exited = new ContainerState.Terminated(TERMINATED);
    return (isRunning() ? unready(exited, Optional.empty()) : this).at(Stage.STOPPED);
  }

  SimPodStatus evicted() {
    return exited(TERMINATED).at(Stage.EVICTED);
  }

  /** In a pod that has ended, a container that does not exist is reported as terminated. */
  SimPodStatus withoutWaitingContainer() {
    return awaitsCreation() ? unready(new ContainerState.Terminated(NOT_LOCATED), lastExit) : this;
  }
}
