package dev.quorate.ensemble.status;

import static dev.quorate.testing.ArgoHealth.DEGRADED;
import static dev.quorate.testing.ArgoHealth.HEALTHY;
import static dev.quorate.testing.ArgoHealth.PROGRESSING;
import static dev.quorate.testing.ArgoHealth.SUSPENDED;
import static dev.quorate.testing.Kstatus.CURRENT;
import static dev.quorate.testing.Kstatus.FAILED;
import static dev.quorate.testing.Kstatus.IN_PROGRESS;
import static dev.quorate.testing.KubectlWait.RETURNS;
import static dev.quorate.testing.KubectlWait.WAITS;
import static dev.quorate.testing.ObservedStates.healthy;
import static dev.quorate.testing.ObservedStates.justCreated;
import static dev.quorate.testing.ObservedStates.starting;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.PodFacts.Bootstrap;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.ArgoHealth;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.KubectlWait;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.VolumeStateBuilder;
import java.util.Optional;
import java.util.stream.Stream;

/** The status cases for every state that the operator can distinguish. */
final class StatusCases {
  private static final Violation FOUR_VOTERS =
      new Violation("spec.replicas", "4 voters tolerate no more failures than 3", "write 3 or 5");
  private static final SpecWarning EPHEMERAL =
      new SpecWarning(
          Reason.EPHEMERAL_STORAGE, "spec.storage.type", "all data is lost when the pods go");
  private static final SpecWarning OLD_VERSION =
      new SpecWarning(
          Reason.SPEC_WARNING, "spec.version", "3.9.3 is older than 3.9.4; write 3.9.5");
  private static final Bootstrap FOUND_DATA =
      new Bootstrap(Optional.of(VolumeContent.DATA), Optional.of(false));
  private static final String NOT_FOUND = "docker.io/library/zookeeper:3.9.55: not found";

  private StatusCases() {}

  static Stream<StatusCase> all() {
    return Stream.of(
            forming(),
            serving(),
            outages(),
            specification(),
            RolloutStatusCases.all(),
            WaitingStatusCases.all(),
            scaling(),
            drift(),
            volumes(),
            writes())
        .flatMap(s -> s);
  }

  private static StatusCase withoutPreviousStatus(
      String name, ReconcileSummary summary, Kstatus kstatus, KubectlWait wait, ArgoHealth argo) {
    return new StatusCase(name, null, summary, kstatus, wait, argo);
  }

  /** A case in which the ensemble was still forming one minute earlier. */
  private static StatusCase forming(
      String name, ReconcileSummary summary, Kstatus kstatus, ArgoHealth argo) {
    return new StatusCase(
        name, ReconcileSummaries.threeVoters(starting(3)), summary, kstatus, WAITS, argo);
  }

  /** A case in which the ensemble was healthy one minute earlier. */
  static StatusCase afterHealthy(
      String name, ReconcileSummary summary, Kstatus kstatus, ArgoHealth argo) {
    return new StatusCase(
        name,
        ReconcileSummaries.threeVoters(healthy(3)),
        summary,
        kstatus,
        kstatus == CURRENT ? RETURNS : WAITS,
        argo);
  }

  private static Stream<StatusCase> forming() {
    return Stream.of(
        withoutPreviousStatus(
            "first-pass",
            ReconcileSummaries.threeVoters(justCreated(3)),
            IN_PROGRESS,
            WAITS,
            PROGRESSING),
        forming("forming", ReconcileSummaries.threeVoters(starting(3)), IN_PROGRESS, PROGRESSING),
        forming(
            "forming-without-a-node",
            ReconcileSummaries.threeVoters(
                starting(3).pending(3, "Unschedulable: 0/3 nodes are available")),
            IN_PROGRESS,
            PROGRESSING),
        forming(
            "forming-without-the-image",
            ReconcileSummaries.threeVoters(starting(3).electing(1).imageUnavailable(3, NOT_FOUND)),
            FAILED,
            DEGRADED),
        forming(
            "forming-election",
            ReconcileSummaries.threeVoters(starting(3).electing()),
            IN_PROGRESS,
            PROGRESSING),
        new StatusCase(
            "formed-just-now",
            ReconcileSummaries.threeVoters(starting(3)),
            ReconcileSummaries.threeVoters(healthy(3).withoutFormedRecord()),
            CURRENT,
            RETURNS,
            HEALTHY),
        withoutPreviousStatus(
            "created-again-on-kept-volumes",
            ReconcileSummaries.threeVoters(
                healthy(3).formedInStatus(false).creating(1).creating(2).creating(3)),
            IN_PROGRESS,
            WAITS,
            DEGRADED),
        withoutPreviousStatus(
            "earlier-cluster-still-goes",
            ReconcileSummaries.threeVoters(
                justCreated(3).object(statefulSet(true, "uid-of-an-earlier-zk", "zk"))),
            IN_PROGRESS,
            WAITS,
            PROGRESSING),
        withoutPreviousStatus(
            "name-conflict",
            ReconcileSummaries.threeVoters(
                justCreated(3).object(statefulSet(true, "uid-of-other", "other"))),
            FAILED,
            WAITS,
            DEGRADED));
  }

  private static Stream<StatusCase> serving() {
    return Stream.of(
        afterHealthy("ready", ReconcileSummaries.threeVoters(healthy(3)), CURRENT, HEALTHY),
        new StatusCase(
            "ready-alone",
            null,
            ReconcileSummaries.planned(Ensembles.of(1).build(), healthy(1)),
            CURRENT,
            RETURNS,
            HEALTHY),
        afterHealthy(
            "one-voter-down",
            ReconcileSummaries.threeVoters(healthy(3).unreachable(1)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "one-voter-syncing",
            ReconcileSummaries.threeVoters(healthy(3).syncing(1)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "one-voter-leaving",
            ReconcileSummaries.threeVoters(healthy(3).terminating(1)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "one-pod-missing",
            ReconcileSummaries.threeVoters(healthy(3).podMissing(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "one-pod-not-ready",
            ReconcileSummaries.threeVoters(healthy(3).podNotReady(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "sidecar-not-ready",
            ReconcileSummaries.threeVoters(healthy(3).sidecarNotReady(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "init-container-fails",
            ReconcileSummaries.threeVoters(
                healthy(3).initContainerFails(3, 1, "chown: not permitted", 5)),
            FAILED,
            DEGRADED),
        afterHealthy(
            "healing",
            ReconcileSummaries.threeVoters(
                healthy(3).podFailed(3, "The node was low on resource: memory")),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "crashed-once",
            ReconcileSummaries.threeVoters(healthy(3).crashLooping(3, 137, 1)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "crash-loop",
            ReconcileSummaries.threeVoters(healthy(3).crashLooping(3, 10, 7)),
            FAILED,
            DEGRADED),
        afterHealthy(
            "image-gone",
            ReconcileSummaries.threeVoters(healthy(3).imageUnavailable(3, NOT_FOUND)),
            FAILED,
            DEGRADED),
        afterHealthy(
            "wiped-voter",
            ReconcileSummaries.threeVoters(healthy(3).electing(3).exited(3, 47)),
            IN_PROGRESS,
            PROGRESSING));
  }

  private static Stream<StatusCase> outages() {
    return Stream.of(
        afterHealthy(
            "two-voters-down",
            ReconcileSummaries.threeVoters(healthy(3).electing(1).podMissing(2).unreachable(3)),
            IN_PROGRESS,
            DEGRADED),
        afterHealthy(
            "nobody-can-be-asked",
            ReconcileSummaries.threeVoters(
                healthy(3).readyButUnreachable(1).readyButUnreachable(2).readyButUnreachable(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "no-leader",
            ReconcileSummaries.threeVoters(healthy(3).electing()),
            IN_PROGRESS,
            DEGRADED),
        withoutPreviousStatus(
            "one-volume-came-back",
            ReconcileSummaries.threeVoters(
                healthy(3)
                    .withoutFormedRecord()
                    .electing()
                    .exited(2, 47)
                    .exited(3, 47)
                    .change(1, m -> m.bootstrap = FOUND_DATA)),
            IN_PROGRESS,
            WAITS,
            PROGRESSING),
        afterHealthy(
            "two-leaders",
            ReconcileSummaries.threeVoters(healthy(3).alsoLeads(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "no-pods-left",
            ReconcileSummaries.threeVoters(healthy(3).podMissing(1).podMissing(2).podMissing(3)),
            IN_PROGRESS,
            DEGRADED),
        afterHealthy(
            "member-list-unreadable",
            ReconcileSummaries.threeVoters(
                healthy(3).electing().membership(Probed.unknown("no server line"))),
            IN_PROGRESS,
            DEGRADED));
  }

  private static Stream<StatusCase> scaling() {
    return Stream.of(
        afterHealthy(
            "a-voter-is-added",
            ReconcileSummaries.planned(
                Ensembles.of(5).build(),
                healthy(3).replicas(4).syncing(4).revision(4, ObservedStates.REVISION)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "a-voter-is-removed",
            ReconcileSummaries.planned(Ensembles.three(), healthy(5)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "a-joiner-takes-too-long",
            ReconcileSummaries.planned(
                Ensembles.of(5).build(),
                healthy(3)
                    .replicas(4)
                    .syncing(4)
                    .revision(4, ObservedStates.REVISION)
                    .podCreatedAt(4, ObservedStates.NOW.minusSeconds(1000))),
            FAILED,
            DEGRADED));
  }

  private static Stream<StatusCase> volumes() {
    var larger = Ensembles.of(3).storage(Ensembles.persistent("20Gi")).build();
    var smaller = Ensembles.of(3).storage(Ensembles.persistent("5Gi")).build();
    var fast = Ensembles.of(3).storage(Ensembles.persistent("10Gi", "fast")).build();
    var expanding =
        ReconcileSummaries.planned(larger, volumesOfThree().requested("data-zk-0", "20Gi").build());
    return Stream.of(
        afterHealthy("a-volume-grows", expanding, IN_PROGRESS, PROGRESSING),
        afterHealthy(
            "a-volume-cannot-grow",
            ReconcileSummaries.withFailedAction(
                ReconcileSummaries.planned(larger, volumesOfThree().build()),
                a -> a instanceof Action.GrowClaim,
                Reason.VOLUME_CANNOT_GROW,
                "expand PVC data-zk-0 from 10Gi to 20Gi: 403 the class must support resize; set"
                    + " spec.storage.data.size back to 10Gi"),
            FAILED,
            DEGRADED),
        afterHealthy(
            "the-set-is-replaced",
            ReconcileSummaries.planned(
                larger, volumesOfThree().allProvisioned("20Gi").terminating().build()),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "a-volume-cannot-shrink",
            ReconcileSummaries.planned(smaller, volumesOfThree().build()),
            FAILED,
            DEGRADED),
        afterHealthy(
            "backup-unreadable",
            ReconcileSummaries.planned(
                RestoreTrials.DESIRED,
                healthy(3).object(RestoreTrials.failed(RestoreTrials.DESIRED)).build()),
            FAILED,
            DEGRADED),
        afterHealthy(
            "volumes-of-another-class",
            ReconcileSummaries.planned(fast, volumesOfThree().templatesOf(fast).build()),
            FAILED,
            DEGRADED));
  }

  private static VolumeStateBuilder volumesOfThree() {
    return VolumeStateBuilder.of(Role.VOTER, healthy(3).build());
  }

  private static Stream<StatusCase> specification() {
    var paused = Ensembles.of(3).paused().build();
    return Stream.of(
        afterHealthy(
            "paused", ReconcileSummaries.planned(paused, healthy(3)), IN_PROGRESS, SUSPENDED),
        afterHealthy(
            "paused-while-down",
            ReconcileSummaries.planned(paused, healthy(3).podMissing(1).podMissing(2)),
            IN_PROGRESS,
            SUSPENDED),
        afterHealthy(
            "invalid-while-serving",
            ReconcileSummaries.invalidSpec(healthy(3), FOUR_VOTERS),
            FAILED,
            DEGRADED),
        afterHealthy(
            "invalid-while-down",
            ReconcileSummaries.invalidSpec(healthy(3).podMissing(1).podMissing(2), FOUR_VOTERS),
            FAILED,
            DEGRADED),
        withoutPreviousStatus(
            "invalid-before-creation",
            ReconcileSummaries.invalidSpec(justCreated(0), FOUR_VOTERS),
            FAILED,
            WAITS,
            DEGRADED),
        afterHealthy(
            "version-mismatch",
            ReconcileSummaries.threeVoters(
                healthy(3).version(1, "3.9.4").version(2, "3.9.4").version(3, "3.9.4")),
            FAILED,
            DEGRADED),
        afterHealthy(
            "warnings",
            ReconcileSummaries.threeVoters(healthy(3), EPHEMERAL, OLD_VERSION),
            CURRENT,
            HEALTHY));
  }

  private static Stream<StatusCase> writes() {
    return Stream.of(
        afterHealthy(
            "api-refuses-at-rest",
            ReconcileSummaries.withFailedAction(
                ReconcileSummaries.threeVoters(healthy(3)),
                ReconcileSummaries.applies("Service"),
                Reason.API_REFUSED,
                "apply Service zk-client: 403 services is forbidden"),
            FAILED,
            DEGRADED),
        forming(
            "api-refuses-while-forming",
            ReconcileSummaries.withFailedAction(
                ReconcileSummaries.threeVoters(justCreated(3).withoutFormedRecord()),
                ReconcileSummaries.applies("StatefulSet"),
                Reason.API_REFUSED,
                "apply StatefulSet zk: 403 exceeded quota: pods=3"),
            FAILED,
            DEGRADED),
        afterHealthy(
            "situation-changed",
            ReconcileSummaries.withFailedAction(
                ReconcileSummaries.threeVoters(healthy(3).podFailed(3, "Evicted")),
                Action::isDisruptive,
                Reason.SITUATION_CHANGED,
                "pod zk-2 is left alone, because meanwhile it is another pod"),
            IN_PROGRESS,
            PROGRESSING));
  }

  private static LiveObject statefulSet(boolean managed, String ownerUid, String owner) {
    return new LiveObjectBuilder("StatefulSet", "zk")
        .uid("uid")
        .managed(managed)
        .controllerUid(Optional.of(ownerUid))
        .controllerName(Optional.of(owner))
        .build();
  }

  private static Stream<StatusCase> drift() {
    return Stream.of(
        afterHealthy(
            "a-member-was-given-another-address",
            ReconcileSummaries.threeVoters(
                healthy(3).committed(configWithServer(3, "zk-2.elsewhere"))),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "foreign-member",
            ReconcileSummaries.threeVoters(
                healthy(3).committed(configWithServer(7, "elsewhere")).externalSynced(1)),
            FAILED,
            DEGRADED),
        afterHealthy(
            "foreign-voter-away",
            ReconcileSummaries.threeVoters(healthy(3).committed(configWithServer(7, "elsewhere"))),
            IN_PROGRESS,
            PROGRESSING));
  }

  /**
   * Returns a dynamic configuration to which this server was added externally, in addition to the
   * managed members or instead of one.
   */
  private static QuorumConfig configWithServer(int id, String host) {
    var resourceNames = Ensembles.three().names();
    var managed =
        Stream.of(1, 2, 3)
            .filter(ordinal -> ordinal != id)
            .map(MemberId::new)
            .map(member -> resourceNames.serverLine(member, Role.VOTER));
    var configured = ServerLine.of(new MemberId(id), host, Role.VOTER);
    return new QuorumConfig(1L << 32, Stream.concat(managed, Stream.of(configured)).toList());
  }
}
