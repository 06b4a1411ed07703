package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.Optional;

/**
 * Everything that was observed about one member: its pod, its data PVC and what its ZooKeeper
 * server reports. The pod is empty if it does not exist. The server facts are unknown if the server
 * could not be queried.
 *
 * @param warningEvent the latest warning event about creating or starting the pod; read only if
 *     that takes unusually long
 */
public record ObservedMember(
    MemberId id,
    Optional<PodFacts> pod,
    Optional<DataPvcFacts> pvc,
    Probed<ServerFacts> server,
    Probed<Optional<WarningEvent>> warningEvent) {

  /** How validation, the admission plugins and webhooks word a denial. */
  private static final List<String> DENIALS = List.of("is invalid", "is forbidden", "denied");

  /** Creates a member without a warning event. */
  public ObservedMember(
      MemberId id, Optional<PodFacts> pod, Optional<DataPvcFacts> pvc, Probed<ServerFacts> server) {
    this(id, pod, pvc, server, Probed.known(Optional.empty()));
  }

  /** Returns a copy without the values that change while the ensemble is idle. */
  ObservedMember withoutVolatileFields() {
    return new ObservedMember(
        id, pod, pvc, server.map(ServerFacts::withoutVolatileFields), warningEvent);
  }

  ObservedMember withServerFacts(Probed<ServerFacts> newServerFacts) {
    return new ObservedMember(id, pod, pvc, newServerFacts, warningEvent);
  }

  /**
   * Whether the pod was created from the desired pod template. False if there is no pod, if the pod
   * has no revision annotation (invariant I2), or if no member of this role is desired.
   */
  public boolean runsDesiredRevision(Revisions desired) {
    return pod.filter(facts -> desired.acceptedFor(id.role()).anyMatch(facts::runsRevision))
            .isPresent()
        && !needsSyncGuard(desired)
        && !needsAccessRules(desired);
  }

  /** Whether the member must restart to get the sync guard. No server syncs from an observer. */
  public boolean needsSyncGuard(Revisions desired) {
    return desired.requiresSyncGuard()
        && id.role() == Role.VOTER
        && pod.filter(facts -> facts.has(PodFacts.Flag.NO_SYNC_GUARD)).isPresent();
  }

  /** Whether the member must restart to enforce access rules. */
  public boolean needsAccessRules(Revisions desired) {
    return desired.rolesWithAccessRules().contains(id.role()) && lacksAccessRules();
  }

  /** Whether the member's pod lacks the code that enforces access rules. */
  public boolean lacksAccessRules() {
    return pod.filter(facts -> facts.has(PodFacts.Flag.NO_ACCESS_RULES)).isPresent();
  }

  /** Whether a data repair has been started for the current pod. */
  public boolean isInRepair() {
    var markedPodUid = pvc.flatMap(DataPvcFacts::repair).map(RepairMark::podUid);
    return markedPodUid.isPresent() && markedPodUid.equals(pod.map(PodFacts::uid));
  }

  /** Whether the current pod started without a vote, because its PVC had no current data. */
  public boolean hasJoinedInCurrentPod() {
    return pvc.filter(
            c -> !c.hasFormed() || c.records().joinedPodUid().equals(pod.map(PodFacts::uid)))
        .isPresent();
  }

  /** Whether a PVC with current data has been deleted, and exists only as long as the pod. */
  public boolean losesPvcWithPod() {
    return pod.isPresent()
        && pvc.filter(c -> c.beingDeleted() && c.records().leftVersion().isEmpty()).isPresent();
  }

  /** Whether the server answers that it has no leader, or is still syncing with one. */
  public boolean isElecting() {
    return server.equals(Probed.known(new ServerFacts.NotServing()));
  }

  /** Whether the server runs, but new connections to it are closed without an answer. */
  public boolean closesConnections() {
    return server.equals(ServerFacts.CLOSES_CONNECTIONS)
        && pod.filter(p -> !p.terminating())
            .filter(p -> p.container().equals(new PodFacts.ContainerState.Running(true)))
            .isPresent();
  }

  public boolean isTerminating() {
    return pod.filter(PodFacts::terminating).isPresent();
  }

  /** Whether the current pod has to be deleted before the member joins again. */
  public boolean isPodToBeReplaced() {
    return pod.map(p -> p.userRequests().replace()).orElse(false) || isInRepair();
  }

  /**
   * What the current pod reported about the content of its volumes; empty if it has not reported.
   */
  public Optional<PodFacts.VolumeContent> reportedVolumeContent() {
    return pod.filter(p -> !p.terminating())
        .map(PodFacts::bootstrap)
        .flatMap(PodFacts.Bootstrap::volumeContent);
  }

  /** The facts that the server reported, if it is serving. */
  public Optional<ServerFacts.Serving> serving() {
    return server
        .ifKnown()
        .flatMap(f -> f instanceof ServerFacts.Serving s ? Optional.of(s) : Optional.empty());
  }

  /**
   * Identifies the data volume: the UID of the PVC, or of the pod with ephemeral storage. Empty
   * without both.
   */
  public String volumeUid() {
    return pvc.map(DataPvcFacts::uid).or(() -> pod.map(PodFacts::uid)).orElse("");
  }

  /** Returns empty both if there is no warning event, and if the events could not be read. */
  public Optional<WarningEvent> knownWarning() {
    return warningEvent.ifKnown().orElse(Optional.empty());
  }

  /**
   * Returns how admission answered the last attempt to create the missing pod, if it denied it. The
   * cause may have ended since. A timeout or an unreachable webhook is no denial.
   */
  public Optional<String> podDenial() {
    return knownWarning()
        .filter(event -> pod.isEmpty() && event.reason().equals("FailedCreate"))
        .map(WarningEvent::message)
        .filter(message -> DENIALS.stream().anyMatch(message::contains));
  }
}
