package dev.quorate.simulation;

import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.Member.Pod;
import dev.quorate.simulation.SimPodStatus.Stage;
import dev.quorate.simulation.Transitions.Fault;
import dev.quorate.simulation.Transitions.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Simulates the steps in which the kubelet and the node controller report a pod, and the faults of
 * containers and nodes. Each voter has its own node.
 */
final class SimKubelet {
  private SimKubelet() {}

  /** Returns the next report for each pod, and the return of each node that is off. */
  static List<Transition> spontaneous(SimState state) {
    List<Transition> transitions = new ArrayList<>();
    for (int i : trackedPods(state)) {
      var pod = state.member(i).pod().orElseThrow();
      var next = nextReport(pod);
      if (!next.equals(pod)) {
        transitions.add(step("status of " + i, Actor.PLATFORM, state, i, _ -> next));
      }
      if (pod.status().isNodeOff()) {
        transitions.add(step("node returns " + i, Actor.PLATFORM, state, i, SimKubelet::boot));
      }
      if (pod.status().stage() == Stage.EVICTED && !pod.terminating()) {
        transitions.add(
            step("failed pod is deleted " + i, Actor.ADVERSARY, state, i, SimKubelet::delete));
      }
    }
    return transitions;
  }

  /** Returns the faults that differ from a killed process in what the kubelet reports. */
  static List<Fault> faults(SimState state) {
    List<Fault> faults = new ArrayList<>();
    for (int i : trackedPods(state)) {
      if (state.member(i).mode() != Mode.DOWN) {
        faults.add(new Fault("out of memory " + i, s -> exit(s, i, SimPodStatus.OUT_OF_MEMORY)));
        faults.add(new Fault("server fails " + i, s -> exit(s, i, SimPodStatus.FAILED)));
        faults.add(new Fault("node loses power " + i, s -> powerOff(s, i)));
        faults.add(new Fault("kubelet evicts " + i, s -> evict(s, i)));
      } else if (state.member(i).pod().orElseThrow().status().stage() == Stage.NODE_UNREACHABLE) {
        faults.add(new Fault("toleration expires " + i, s -> change(s, i, SimKubelet::delete)));
      }
    }
    return faults;
  }

  private static int[] trackedPods(SimState state) {
    return state
        .membersWhere(m -> m.pod().filter(pod -> pod.status().isTracked()).isPresent())
        .ordinals()
        .toArray();
  }

  private static Pod nextReport(Pod pod) {
    var status = pod.status();
    if (status.isNodeOff()) {
      return pod.with(status.at(Stage.NODE_UNREACHABLE));
    }
    if (status.hasEnded()) {
      return pod.with(status.withoutWaitingContainer());
    }
    if (pod.terminating()) {
      return pod.with(status.stopped()).withMode(Mode.DOWN);
    }
    if (status.stage() == Stage.REBOOTED) {
      return pod.with(status.at(Stage.RESTARTING)).with(pod.bootstrap().withoutReport());
    }
    return pod.with(nextContainerState(pod));
  }

  private static SimPodStatus nextContainerState(Pod pod) {
    var status = pod.status();
    if (status.server() instanceof ContainerState.NotReported) {
      return status.waitingForCreation(pod.bootstrap().enabled());
    }
    if (pod.isInitializing()) {
      return status;
    }
    if (status.awaitsCreation()) {
      return status.started();
    }
    return pod.mode() == Mode.DOWN ? status.backingOff() : status.passedStartupProbe();
  }

  private static Pod boot(Pod pod) {
    return pod.with(pod.status().rebooted(pod.bootstrap().enabled()));
  }

  private static Pod delete(Pod pod) {
    return pod.terminating() ? pod : pod.withTermination(Member.Termination.TO_RESTART);
  }

  /** Ends the member's server, or its start script. */
  static SimState exit(SimState state, int ordinal, Exit exit) {
    return change(state, ordinal, pod -> pod.exited(exit));
  }

  static SimState powerOff(SimState state, int ordinal) {
    return change(
        state,
        ordinal,
        pod ->
            pod.status().hasEnded()
                ? pod
                : pod.with(pod.status().at(Stage.NODE_OFF)).withMode(Mode.DOWN));
  }

  /** The kubelet deletes the emptyDir volumes of a pod that it evicts. */
  private static SimState evict(SimState state, int ordinal) {
    return change(state, ordinal, pod -> pod.with(pod.status().evicted()).withMode(Mode.DOWN))
        .change(ordinal, m -> m.pvc().isPresent() ? m : m.with(Disk.EMPTY));
  }

  private static Transition step(
      String description, Actor actor, SimState state, int ordinal, UnaryOperator<Pod> change) {
    return new Transition(description, actor, () -> change(state, ordinal, change));
  }

  private static SimState change(SimState state, int ordinal, UnaryOperator<Pod> change) {
    var changed = state.change(ordinal, m -> m.withPod(m.pod().map(change)));
    return changed.member(ordinal).mode() == state.member(ordinal).mode()
        ? changed
        : ZabModel.stepDownWithoutQuorum(changed);
  }
}
