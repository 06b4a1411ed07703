package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.quorum.TlsStage;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts the state of one member after a planned step, such as a restart, has succeeded. {@link
 * SimulatedState} uses it to preview a plan without executing it.
 */
record SimulatedMember(PlanInput input, ObservedMember member) {

  /** Returns the member as serving: in its current pod, unless that pod is about to be replaced. */
  ObservedMember recovered() {
    return member
        .pod()
        .filter(pod -> !pod.terminating() && !pod.isInTerminalPhase() && !member.isInRepair())
        .map(this::servingIn)
        .orElseGet(this::restarted);
  }

  private ObservedMember servingIn(PodFacts pod) {
    var healthyPod =
        buildPod(
            pod.uid(),
            pod.resourceVersion(),
            settings(pod.revision(), pod.settings().configMap(), pod.tls(), pod.clientTls()),
            pod.ip(),
            pod.userRequests(),
            flagsOfHealthy(pod));
    boolean isCurrent = input.runsDesiredRevision(member);
    var version =
        member
            .serving()
            .map(ServerFacts.Serving::version)
            .orElse(isCurrent ? input.ensemble().version().toString() : "");
    return servingMember(healthyPod, version, member.pvc());
  }

  private static Set<PodFacts.Flag> flagsOfHealthy(PodFacts pod) {
    var flags = EnumSet.of(PodFacts.Flag.VOTER_HOST_ALIASES);
    Stream.of(PodFacts.Flag.NO_SYNC_GUARD, PodFacts.Flag.NO_ACCESS_RULES)
        .filter(pod::has)
        .forEach(flags::add);
    return Set.copyOf(flags);
  }

  /** Returns the member as serving in a new pod. */
  ObservedMember restarted() {
    return servingMember(
        newPod(), input.ensemble().version().toString(), member.pvc().map(this::withoutMarks));
  }

  /** Returns the member after a scale-down. A terminating PVC is gone as well. */
  ObservedMember withoutPod() {
    return new ObservedMember(
        member.id(),
        Optional.empty(),
        member.pvc().filter(pvc -> !pvc.beingDeleted()),
        Probed.unknown("the member has no pod"));
  }

  private PodFacts newPod() {
    var revision = input.desired().revisions().forMember(member.id());
    var configMap = revision.map(input.names()::revisionConfigMap);
    return buildPod(
        "imagined",
        "imagined",
        settings(
            revision.map(Revision::parse),
            configMap,
            input.topology().tls(),
            input.topology().clientTls()),
        member.pod().flatMap(PodFacts::ip),
        PodFacts.UserRequests.NONE,
        Set.of(PodFacts.Flag.VOTER_HOST_ALIASES));
  }

  private PodFacts.Settings settings(
      Optional<Revision> revision, Optional<String> configMap, TlsStage tls, ClientTls clientTls) {
    return new PodFacts.Settings(
        revision,
        configMap,
        Optional.empty(),
        tls,
        clientTls,
        input.topology().auth(),
        input.ensemble().requests().restartAt());
  }

  private PodFacts buildPod(
      String uid,
      String resourceVersion,
      PodFacts.Settings settings,
      Optional<String> ip,
      PodFacts.UserRequests requests,
      Set<PodFacts.Flag> flags) {
    return new PodFacts(
        new PodFacts.Metadata(
            input.names().namespace(),
            input.podName(member.id()),
            uid,
            resourceVersion,
            Instant.EPOCH,
            /* terminating= */ false),
        PodFacts.StartDelay.NONE,
        PodFacts.Phase.RUNNING,
        new PodFacts.Readiness(
            true, Optional.empty(), Optional.of(Instant.EPOCH), Optional.empty()),
        settings,
        ip,
        PodFacts.Placement.UNKNOWN,
        PodFacts.Limits.NONE,
        new PodFacts.ServerProcess(
            new ContainerState.Running(true),
            Optional.of(Instant.EPOCH),
            0,
            Optional.empty(),
            true),
        PodFacts.Bootstrap.NONE,
        requests,
        flags);
  }

  private DataPvcFacts withoutMarks(DataPvcFacts pvc) {
    return new DataPvcFacts(
        pvc.name(),
        pvc.member(),
        pvc.uid(),
        new DataPvcFacts.Records(
            pvc.records().formedVersion(),
            pvc.records().members(),
            pvc.records().leftVersion(),
            "",
            Optional.empty(),
            pvc.records().layout(),
            pvc.records().requiresAccessRules()),
        false,
        Optional.empty(),
        Optional.empty());
  }

  private ObservedMember servingMember(PodFacts pod, String version, Optional<DataPvcFacts> pvc) {
    return new ObservedMember(
        member.id(),
        Optional.of(pod),
        pvc,
        Probed.known(
            new ServerFacts.Serving(
                ServerMode.FOLLOWER,
                0,
                version,
                Probed.unknown("imagined"),
                Probed.unknown("imagined"),
                Probed.unknown("imagined"),
                Probed.unknown("imagined"))));
  }
}
