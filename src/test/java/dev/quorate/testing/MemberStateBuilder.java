package dev.quorate.testing;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.Timings;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedMemberBuilder.ServerState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The builder methods that describe a single member. {@link ObservedStates} adds those that
 * describe the whole ensemble.
 */
abstract class MemberStateBuilder<S extends MemberStateBuilder<S>> {
  final ResourceNames resourceNames;
  final SortedMap<MemberId, ObservedMemberBuilder> members = new TreeMap<>();

  MemberStateBuilder(ResourceNames resourceNames) {
    this.resourceNames = resourceNames;
  }

  abstract S self();

  public S change(int id, Consumer<ObservedMemberBuilder> change) {
    change.accept(
        members.computeIfAbsent(
            new MemberId(id), key -> new ObservedMemberBuilder(resourceNames, key)));
    return self();
  }

  /** The member also claims to be the leader, in the same epoch. */
  public S alsoLeads(int id) {
    return change(id, m -> m.setServing(ServerState.LEADING, ObservedStates.EPOCH));
  }

  public S synced(int id) {
    return change(id, m -> m.setServing(ServerState.FOLLOWING, ObservedStates.EPOCH));
  }

  /** The member has found the leader and is copying its data. */
  public S syncing(int id) {
    return change(id, m -> m.setServing(ServerState.SYNCING, ObservedStates.EPOCH));
  }

  /** The member's server responds but has no leader. */
  public S electing(int id) {
    return change(id, m -> m.setServing(ServerState.ELECTING, 0));
  }

  /** The member's pod is running, but its server does not respond. */
  public S unreachable(int id) {
    return change(
        id, m -> m.setUnresponsive("no answer from " + resourceNames.pod(m.id) + " within 2 s"));
  }

  /** The member's server has reached a connection limit, so its pod is no longer ready. */
  public S full(int id) {
    var result = (Probed.Unknown<ServerFacts>) ServerFacts.CLOSES_CONNECTIONS;
    return change(id, m -> m.setUnresponsive(result.reason())).change(id, m -> m.served = true);
  }

  /** The member's server has been started and has not responded yet. */
  public S justStarted(int id) {
    return change(id, ObservedMemberBuilder::setStarting);
  }

  /** The member's pod is ready, but a network partition keeps the operator from reaching it. */
  public S readyButUnreachable(int id) {
    return unreachable(id).change(id, m -> m.forceReady = true);
  }

  /** The member's readiness probe has not passed, whatever the server reports. */
  public S podNotReady(int id) {
    return change(id, m -> m.forceNotReady = true);
  }

  /** A sidecar in the member's pod is not ready. The server is unchanged. */
  public S sidecarNotReady(int id) {
    return withSidecar(id, Optional.empty(), 0, false, 5);
  }

  /** A sidecar in the member's pod keeps crashing and has just been restarted. */
  public S sidecarRestarted(int id, int times) {
    return sidecarRestarted(id, times, 5);
  }

  /**
   * A sidecar in the member's pod keeps crashing and has been running for the given number of
   * seconds.
   */
  public S sidecarRestarted(int id, int times, int seconds) {
    return withSidecar(id, Optional.of(new Exit(1, "Error", "no route")), times, true, seconds);
  }

  private S withSidecar(int id, Optional<Exit> exit, int restarts, boolean ready, int seconds) {
    var state = new ContainerState.Running(true);
    var since = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
    return change(
        id,
        m ->
            m.podReadinessIssue =
                Optional.of(
                    new PodReadinessIssue.OtherContainer(
                        "proxy", false, ready, state, exit, restarts, since)));
  }

  /** An init container of the member's pod exits with an error. */
  public S initContainerFails(int id, int code, String terminationMessage, int times) {
    var exit = new Exit(code, "Error", terminationMessage);
    return change(
        id,
        m -> {
          m.setWaiting("PodInitializing", "");
          m.podReadinessIssue =
              Optional.of(
                  new PodReadinessIssue.OtherContainer(
                      "permissions",
                      true,
                      false,
                      new ContainerState.Waiting("CrashLoopBackOff", "back-off"),
                      Optional.of(exit),
                      times,
                      Optional.empty()));
        });
  }

  public S podMissing(int id) {
    return change(id, ObservedMemberBuilder::setPodMissing);
  }

  public S pending(int id, String reason) {
    return change(id, m -> m.setPending(reason));
  }

  /** The member's container is being created. */
  public S creating(int id) {
    return change(id, m -> m.setWaiting("ContainerCreating", ""));
  }

  public S imageUnavailable(int id, String message) {
    return change(id, m -> m.setWaiting("ImagePullBackOff", message));
  }

  public S crashLooping(int id, int exitCode, int restarts) {
    return change(id, m -> m.setCrashLooping(new Exit(exitCode, "Error", ""), restarts));
  }

  public S podFailed(int id, String reason) {
    return change(id, m -> m.setFailed(reason));
  }

  public S terminating(int id) {
    return change(id, ObservedMemberBuilder::setTerminating);
  }

  /** The member's container exited with the given code and was restarted. */
  public S exited(int id, int exitCode) {
    return change(id, m -> m.recordExit(new Exit(exitCode, "Error", "")));
  }

  /** The member's container exited with the given code at the given time and was restarted. */
  public S exited(int id, int exitCode, Instant time) {
    return change(id, m -> m.recordExit(new Exit(exitCode, "Error", "", Optional.of(time))));
  }

  public S revision(int id, String revision) {
    return change(id, m -> m.setRevision(revision));
  }

  /** Sets the revision of the member's pod, if the member exists. */
  public S revisionOfPod(int id, String revision) {
    return members.containsKey(new MemberId(id)) ? revision(id, revision) : self();
  }

  public S version(int id, String release) {
    return change(id, m -> m.version = release);
  }

  /**
   * Gives all members znodes of 330 bytes each, the times that they measured for this data, and the
   * default {@code initLimit}.
   */
  public S data(long znodes, double snapshotMillis, double loadMillis) {
    var bytes = OptionalLong.of(330 * znodes);
    for (var member : members.values()) {
      member.load =
          Probed.known(new Load(2, 20, 9, OptionalLong.of(9), 0, znodes, 100, 100, bytes, 0));
      member.timings =
          new Timings(
              OptionalDouble.of(snapshotMillis),
              OptionalDouble.of(loadMillis),
              OptionalDouble.of(20_000));
    }
    return self();
  }

  public S load(int id, Load load) {
    return load(id, Probed.known(load));
  }

  public S load(int id, Probed<Load> load) {
    return change(id, m -> m.load = load);
  }

  /** The member's PVC was replaced and has a new UID. */
  public S volumeReplaced(int id) {
    return change(id, m -> m.replacedVolumeCount++);
  }

  /** The member's PVC has no formed record, like a newly created one. */
  public S emptyPvc(int id) {
    return change(id, ObservedMemberBuilder::addEmptyPvc);
  }

  /** The member follows the leader but is behind by the given number of transactions. */
  public S lagging(int id, long transactions) {
    return synced(id).change(id, m -> m.lag = transactions);
  }

  /** A user has requested a restart of the member. */
  public S restartRequested(int id) {
    return change(id, m -> m.requests = new PodFacts.UserRequests(false, true));
  }

  /** Sets the creation timestamp of the member's pod. */
  public S podCreatedAt(int id, Instant time) {
    return change(id, m -> m.created = time);
  }

  /** The member's PVC records that the member has left the ensemble. */
  public S pvcMarkedAsLeft(int id, String version) {
    return emptyPvc(id).change(id, m -> m.leftVersion = Optional.of(version));
  }

  /** The member's PVC is being deleted. */
  public S pvcTerminating(int id) {
    return emptyPvc(id).change(id, m -> m.pvcTerminating = true);
  }
}
