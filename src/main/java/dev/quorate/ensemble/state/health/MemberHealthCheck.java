package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.LogExcerpt;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines the {@link MemberHealth} of a member: its state and, if it is not synced, the cause.
 * The pod is checked before the ZooKeeper server, because the user can act only on the root cause.
 */
public final class MemberHealthCheck {
  static final Set<String> IMAGE_PROBLEMS =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "ImageInspectError",
          "RegistryUnavailable");
  static final Set<String> CONTAINER_PROBLEMS =
      Set.of(
          "CrashLoopBackOff",
          "RunContainerError",
          "StartError",
          "CreateContainerError",
          "CreateContainerConfigError");

  private static final Set<String> VOLUME_PROBLEMS =
      Set.of("FailedMount", "FailedAttachVolume", "FailedMapVolume");
  private static final String MEMORY_LIMIT_EXCEEDED =
      "the container exceeded its memory limit; raise spec.pod.resources.limits.memory";

  private final ObservedMember member;
  private final boolean formed;
  private final QuorumView quorum;
  private final boolean mayBeFull;

  private MemberHealthCheck(ObservedMember member, ObservedState state) {
    this.member = member;
    this.formed = FormationState.of(state).isFormed();
    this.quorum = state.quorum();
    this.mayBeFull = state.mayBeFull(member);
  }

  public static MemberHealth of(ObservedMember member, ObservedState state) {
    return new MemberHealthCheck(member, state).evaluate();
  }

  /** Checks all managed members that are in {@code servers}, have a pod or are about to get one. */
  public static SortedMap<MemberId, MemberHealth> ofConfigured(
      Ensemble ensemble, ObservedState state, Collection<ServerLine> servers) {
    return of(
        state, servers.stream().filter(ensemble.names()::isManaged).map(ServerLine::id).toList());
  }

  /** Checks the desired members and all that have a pod. Used while the membership is unknown. */
  public static SortedMap<MemberId, MemberHealth> ofDesired(
      Ensemble ensemble, ObservedState state) {
    return of(state, ensemble.voterIds());
  }

  private static SortedMap<MemberId, MemberHealth> of(
      ObservedState state, Collection<MemberId> expected) {
    SortedSet<MemberId> ids = new TreeSet<>(expected);
    state.members().values().stream()
        .filter(m -> m.pod().isPresent() || state.isWithinReplicas(m.id()))
        .map(ObservedMember::id)
        .forEach(ids::add);
    SortedMap<MemberId, MemberHealth> health = new TreeMap<>();
    ids.forEach(id -> health.put(id, of(state.member(id), state)));
    return health;
  }

  private MemberHealth evaluate() {
    boolean confirmed = quorum.isSyncedOrObserving(member.id());
    if (confirmed && !member.isTerminating()) {
      return health(Reason.MEMBER_SYNCED, "");
    }
    if (quorum.joinable().contains(member.id()) && !member.isTerminating()) {
      return health(
          Reason.MEMBER_WITHOUT_VOTE,
          "the member follows the leader and has its data, but is not in the dynamic configuration");
    }
    return member.pod().map(this::assessPod).orElseGet(this::assessMissingPod);
  }

  private MemberHealth assessMissingPod() {
    return switch (member.warningEvent()) {
      case Probed.Known<Optional<WarningEvent>>(Optional<WarningEvent> warning) ->
          warning
              .map(c -> health(Reason.POD_REFUSED, "Kubernetes rejected the pod: " + excerpt(c)))
              .orElse(health(Reason.POD_MISSING, "the pod does not exist"));
      case Probed.Unknown<Optional<WarningEvent>>(String detail) ->
          health(Reason.POD_MISSING, "the pod does not exist; " + detail);
    };
  }

  private static String excerpt(WarningEvent warning) {
    return LogExcerpt.of(warning.message());
  }

  /** The kubelet reports volume problems only in events. */
  private MemberHealth assessContainerCreation() {
    var warning = member.knownWarning();
    if (warning.isEmpty()) {
      return health(Reason.POD_STARTING, "the container is being created");
    }
    String cause = "(%s): %s".formatted(warning.get().reason(), excerpt(warning.get()));
    return VOLUME_PROBLEMS.contains(warning.get().reason())
        ? health(Reason.VOLUME_UNAVAILABLE, "a volume cannot be attached or mounted " + cause)
        : health(Reason.POD_STARTING, "the container is being created " + cause);
  }

  private MemberHealth assessPod(PodFacts pod) {
    if (pod.terminating()) {
      return health(Reason.POD_TERMINATING, "the pod is being deleted" + describeLostNode(pod));
    }
    if (pod.isInTerminalPhase()) {
      return health(
          Reason.POD_FAILED,
          "the pod has terminated: " + pod.startDelay().problem().orElse("no reason reported"));
    }
    var initProblem = InitContainerCheck.findProblem(member.id(), pod);
    if (initProblem.isPresent()) {
      return initProblem.get();
    }
    if (pod.container() instanceof ContainerState.Waiting waiting) {
      return assessWaitingContainer(pod, waiting);
    }
    if (pod.container() instanceof ContainerState.Terminated(Exit exit)) {
      return assessExit(exit, "the server has exited: ");
    }
    return pod.phase() == PodFacts.Phase.PENDING
            && !(pod.container() instanceof ContainerState.Running)
        ? health(
            Reason.POD_PENDING,
            pod.startDelay().problem().orElse("the pod is waiting to be scheduled on a node"))
        : assessServer(pod);
  }

  /** Only the node controller marks a pod with ready containers as not ready, without a reason. */
  private static String describeLostNode(PodFacts pod) {
    var node = pod.placement().node();
    var withoutReason = new PodReadinessIssue.NotReadyCondition("", "");
    if (node.isEmpty() || !pod.readiness().readinessIssue().equals(Optional.of(withoutReason))) {
      return "";
    }
    String taint =
        ShellLine.format(
            "kubectl taint node %s node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
            node.get());
    return ", but its node %s does not respond. Repair the node, or power it off and run %s"
        .formatted(node.get(), taint);
  }

  private MemberHealth assessWaitingContainer(PodFacts pod, ContainerState.Waiting waiting) {
    if (IMAGE_PROBLEMS.contains(waiting.reason())) {
      return health(
          Reason.IMAGE_UNAVAILABLE,
          "the image cannot be pulled (%s): %s".formatted(waiting.reason(), waiting.message()));
    }
    if (CONTAINER_PROBLEMS.contains(waiting.reason())) {
      return pod.process()
          .lastExit()
          .map(exit -> assessExit(exit, "the server exited and is restarting: "))
          .orElseGet(() ->
              health(
                  Reason.CRASH_LOOP,
                  "the container cannot start (%s%s): %s"
                      .formatted(waiting.reason(), describeCause(waiting), waiting.message())));
    }
    return pod.startDelay()
        .problem()
        .map(problem -> health(Reason.POD_PENDING, problem))
        .orElseGet(this::assessContainerCreation);
  }

  private static String describeCause(ContainerState.Waiting waiting) {
    return CrashCause.of(waiting.message()).map(cause -> ", " + cause.explanation()).orElse("");
  }

  private MemberHealth assessServer(PodFacts pod) {
    return switch (member.server()) {
      case Probed.Known<ServerFacts>(ServerFacts.NotServing _) -> assessNotServing(pod);
      case Probed.Known<ServerFacts>(ServerFacts.Serving serving) ->
          unlessDiskWasEmpty(
              pod,
              Reason.MEMBER_SYNCING,
              "the server is serving as %s (%s), but no leader has confirmed that it is synced"
                  .formatted(
                      serving.mode().name().toLowerCase(Locale.ROOT),
                      serving
                          .sync()
                          .ifKnown()
                          .map(ServerFacts.Sync::peerState)
                          .orElse("state unknown")));
      case Probed.Unknown<ServerFacts>(String detail) when member.closesConnections() ->
          health(
              Reason.MEMBER_UNREACHABLE,
              detail
                  + (mayBeFull
                      ? ", as it does at the limit maxCnxns or maxClientCnxns; if spec.config sets"
                          + " one, raise it as the runbook ConnectionLimit describes"
                      : "; it has no connection limit, so check whether a proxy or firewall resets"
                          + " the operator's connections"));
      case Probed.Unknown<ServerFacts>(String detail) ->
          hasStarted(pod)
              ? health(
                  Reason.MEMBER_UNREACHABLE,
                  "the server has started but does not respond: " + detail)
              : unlessDiskWasEmpty(
                  pod, Reason.POD_STARTING, "the server does not respond yet: " + detail);
    };
  }

  /**
   * A server gives the same response while it is electing a leader and while it is syncing from the
   * leader.
   */
  private MemberHealth assessNotServing(PodFacts pod) {
    if (!quorum.isAvailable()) {
      return unlessDiskWasEmpty(
          pod, Reason.MEMBER_ELECTING, "the server is running but has not found a leader");
    }
    return hadData()
        ? unlessDiskWasEmpty(
            pod,
            Reason.MEMBER_ELECTING,
            "the server is running but not serving yet: it is connecting to"
                + " the leader or copying the leader's data")
        : unlessDiskWasEmpty(
            pod,
            Reason.MEMBER_SYNCING,
            "the member is new and is copying the leader's data before it serves");
  }

  private boolean hadData() {
    return member.pvc().map(DataPvcFacts::hasFormed).orElse(true);
  }

  private static boolean hasStarted(PodFacts pod) {
    return pod.ready() || pod.container().equals(new ContainerState.Running(true));
  }

  /** Returns the given state of a starting server, unless its last exit reported an empty disk. */
  private MemberHealth unlessDiskWasEmpty(PodFacts pod, Reason reason, String message) {
    return !pod.process().wasReadySinceStart()
            && pod.process().lastExit().filter(DataLossCheck::isEmptyDiskExit).isPresent()
        ? assessEmptyDisk()
        : health(reason, message);
  }

  private MemberHealth assessExit(Exit exit, String prefix) {
    return DataLossCheck.isEmptyDiskExit(exit)
        ? assessEmptyDisk()
        : health(Reason.CRASH_LOOP, prefix + describe(exit));
  }

  /**
   * A voter that first starts after the others have formed the ensemble also finds its disk empty.
   * Before the ensemble has formed, only a pod that has already started once reports an empty disk.
   */
  private MemberHealth assessEmptyDisk() {
    if (!formed) {
      return health(
          Reason.DISK_WIPED,
          "the data volume was empty again before the first quorum formed, so the"
              + " member cannot vote; delete the pod to start over");
    }
    return hadData()
        ? health(
            Reason.DISK_WIPED,
            "the data volume was found empty; the member votes again"
                + " after it has copied the leader's data")
        : health(
            Reason.MEMBER_SYNCING,
            "the data volume is empty; the member copies the leader's data before it votes");
  }

  private static String describe(Exit exit) {
    // The kernel kills without warning, so the last log line is unrelated.
    boolean isLogUnrelated = exit.isOutOfMemory() && CrashCause.of(exit.message()).isEmpty();
    String summary = isLogUnrelated ? "" : TerminationSummary.of(exit.message());
    // Callers continue the sentence.
    String suffix = summary.isEmpty() ? "" : "; log: " + summary.replaceFirst("\\.$", "");
    return "exit code %d (%s%s)%s".formatted(exit.code(), exit.reason(), explainExit(exit), suffix);
  }

  /**
   * The termination message is more specific than the exit code: a full heap and a missing
   * directory have the same code.
   */
  private static String explainExit(Exit exit) {
    return CrashCause.of(exit.message())
        .map(cause -> cause.explanation(exit.message()))
        .or(() -> exit.isOutOfMemory() ? Optional.of(MEMORY_LIMIT_EXCEEDED) : Optional.empty())
        .or(() -> MemberExitCode.explanation(exit.code()))
        .map(meaning -> ", " + meaning)
        .orElse("");
  }

  private MemberHealth health(Reason reason, String message) {
    return new MemberHealth(member.id(), reason, message);
  }
}
