package dev.quorate.health;

import dev.quorate.facts.ClaimFacts;
import dev.quorate.facts.Complaint;
import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.PodFacts.ContainerState;
import dev.quorate.facts.PodFacts.Exit;
import dev.quorate.facts.Probed;
import dev.quorate.facts.QuorumView;
import dev.quorate.facts.ServerFacts;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Excerpt;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import dev.quorate.model.ServerLine;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What is one member doing, and what keeps it from being synced? The pod is asked before the
 * server, because the first cause is the one that a person can act on.
 */
public final class HealthCheck {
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
  private static final String LIMIT_REACHED =
      "killed, because it used more memory than its limit; raise spec.pod.resources.limits.memory";

  private final ObservedMember member;
  private final boolean formed;
  private final QuorumView quorum;

  private HealthCheck(ObservedMember member, boolean formed, QuorumView quorum) {
    this.member = member;
    this.formed = formed;
    this.quorum = quorum;
  }

  public static MemberHealth of(ObservedMember member, ObservedState state) {
    return new HealthCheck(member, Formation.of(state).isFormed(), state.quorum()).health();
  }

  /** Of all members of ours that are listed, or that have or shall have a pod. */
  public static SortedMap<MemberId, MemberHealth> ofListed(
      Ensemble ensemble, ObservedState state, Collection<ServerLine> servers) {
    return of(
        state, servers.stream().filter(ensemble.names()::isOurs).map(ServerLine::id).toList());
  }

  /** Before anything is listed: of the wanted members, and of all that have a pod. */
  public static SortedMap<MemberId, MemberHealth> ofWanted(Ensemble ensemble, ObservedState state) {
    return of(state, ensemble.voterIds());
  }

  private static SortedMap<MemberId, MemberHealth> of(
      ObservedState state, Collection<MemberId> listed) {
    SortedSet<MemberId> ids = new TreeSet<>(listed);
    state.members().values().stream()
        .filter(m -> m.pod().isPresent() || state.isMade(m.id()))
        .map(ObservedMember::id)
        .forEach(ids::add);
    SortedMap<MemberId, MemberHealth> health = new TreeMap<>();
    ids.forEach(id -> health.put(id, of(state.member(id), state)));
    return health;
  }

  private MemberHealth health() {
    boolean isGoing = member.pod().map(PodFacts::terminating).orElse(false);
    boolean confirmed =
        quorum.synced().contains(member.id()) || quorum.observing().contains(member.id());
    if (confirmed && !isGoing) {
      return new MemberHealth(member.id(), Reason.MEMBER_SYNCED, "");
    }
    if (quorum.joinable().contains(member.id()) && !isGoing) {
      return new MemberHealth(
          member.id(),
          Reason.MEMBER_WITHOUT_VOTE,
          "it follows the leader and has its data, and the configuration does not name it");
    }
    Finding finding =
        member
            .pod()
            .map(pod -> podProblem(pod).orElseGet(() -> serverState(pod)))
            .orElseGet(this::missing);
    return new MemberHealth(member.id(), finding.reason(), finding.message());
  }

  private record Finding(Reason reason, String message) {}

  private Finding missing() {
    return switch (member.complaint()) {
      case Probed.Known<Optional<Complaint>>(Optional<Complaint> complaint) ->
          complaint
              .map(c -> new Finding(Reason.POD_REFUSED, "its pod is refused: " + fit(c)))
              .orElse(new Finding(Reason.POD_MISSING, "the pod does not exist"));
      case Probed.Unknown<Optional<Complaint>>(String why) ->
          new Finding(Reason.POD_MISSING, "the pod does not exist; " + why);
    };
  }

  private static String fit(Complaint complaint) {
    return Excerpt.of(complaint.message());
  }

  /** The kubelet tells of volumes in events alone. */
  private Finding beingCreated() {
    var complaint = member.complaint().ifKnown().flatMap(c -> c);
    return complaint
        .filter(c -> VOLUME_PROBLEMS.contains(c.reason()))
        .map(c ->
            new Finding(
                Reason.VOLUME_UNAVAILABLE,
                "a volume cannot be used (%s): %s".formatted(c.reason(), fit(c))))
        .or(() ->
            complaint.map(c ->
                new Finding(
                    Reason.POD_STARTING,
                    "the container is being created (%s): %s".formatted(c.reason(), fit(c)))))
        .orElse(new Finding(Reason.POD_STARTING, "the container is being created"));
  }

  private Optional<Finding> podProblem(PodFacts pod) {
    if (pod.terminating()) {
      return found(Reason.POD_TERMINATING, "the pod is being deleted");
    }
    if (pod.ended()) {
      return found(
          Reason.POD_FAILED, "the pod has ended: " + pod.problem().orElse("no reason given"));
    }
    var first = FirstContainers.problem(member.id(), pod);
    if (first.isPresent()) {
      return first.map(h -> new Finding(h.reason(), h.message()));
    }
    if (pod.container() instanceof ContainerState.Waiting waiting) {
      return waiting(pod, waiting);
    }
    if (pod.container() instanceof ContainerState.Terminated(Exit exit)) {
      return Optional.of(ended(exit, "the server has ended: "));
    }
    return pod.phase() == PodFacts.Phase.PENDING
            && !(pod.container() instanceof ContainerState.Running)
        ? found(Reason.POD_PENDING, pod.problem().orElse("the pod waits for a node"))
        : Optional.empty();
  }

  private Optional<Finding> waiting(PodFacts pod, ContainerState.Waiting waiting) {
    if (IMAGE_PROBLEMS.contains(waiting.reason())) {
      return found(
          Reason.IMAGE_UNAVAILABLE,
          "the image cannot be pulled (%s): %s".formatted(waiting.reason(), waiting.message()));
    }
    if (CONTAINER_PROBLEMS.contains(waiting.reason())) {
      return pod.lastExit()
          .map(exit -> ended(exit, "the server ended and is restarted: "))
          .or(() ->
              found(
                  Reason.CRASH_LOOP,
                  "the container does not start (%s%s): %s"
                      .formatted(waiting.reason(), cause(waiting), waiting.message())));
    }
    return pod.problem()
        .map(problem -> new Finding(Reason.POD_PENDING, problem))
        .or(() -> Optional.of(beingCreated()));
  }

  private static String cause(ContainerState.Waiting waiting) {
    return CrashCause.of(waiting.message()).map(cause -> ", " + cause.meaning()).orElse("");
  }

  private Finding serverState(PodFacts pod) {
    return switch (member.server()) {
      case Probed.Known<ServerFacts>(ServerFacts.NotServing _) -> notServing(pod);
      case Probed.Known<ServerFacts>(ServerFacts.Serving serving) ->
          awaited(
              pod,
              Reason.MEMBER_SYNCING,
              "serves as %s (%s), but no leader confirms that it is synced"
                  .formatted(
                      serving.mode().name().toLowerCase(Locale.ROOT),
                      serving
                          .sync()
                          .ifKnown()
                          .map(ServerFacts.Sync::peerState)
                          .orElse("state unknown")));
      case Probed.Unknown<ServerFacts>(String why) ->
          hasStarted(pod)
              ? new Finding(
                  Reason.MEMBER_UNREACHABLE, "it was started, but does not answer: " + why)
              : awaited(pod, Reason.POD_STARTING, "the server does not answer yet: " + why);
    };
  }

  /** A server says the same while it looks for a leader and while it copies the leader's data. */
  private Finding notServing(PodFacts pod) {
    if (!quorum.isAvailable()) {
      return awaited(pod, Reason.MEMBER_ELECTING, "the server runs, but has not found a leader");
    }
    return hadData()
        ? awaited(
            pod,
            Reason.MEMBER_ELECTING,
            "the server runs, but does not serve yet: it is connecting to the leader or copying its"
                + " data")
        : awaited(
            pod, Reason.MEMBER_SYNCING, "it is new, and copies the leader's data before it serves");
  }

  private boolean hadData() {
    return member.claim().map(ClaimFacts::hasFormed).orElse(true);
  }

  private static boolean hasStarted(PodFacts pod) {
    return pod.ready() || pod.container().equals(new ContainerState.Running(true));
  }

  /** What is seen of a server on its way, unless its last end told more. */
  private Finding awaited(PodFacts pod, Reason reason, String message) {
    return !pod.served() && pod.lastExit().filter(LostData::foundTheDiskEmpty).isPresent()
        ? startsEmpty()
        : new Finding(reason, message);
  }

  private Finding ended(Exit exit, String what) {
    return LostData.foundTheDiskEmpty(exit)
        ? startsEmpty()
        : new Finding(Reason.CRASH_LOOP, what + describe(exit));
  }

  /**
   * A voter that starts for the first time after the others have formed finds its disk empty too.
   * Before anybody has formed, only a pod that has begun once already tells of an empty disk.
   */
  private Finding startsEmpty() {
    if (!formed) {
      return new Finding(
          Reason.DISK_WIPED,
          "its disk was found empty again before the ensemble formed, so it has no vote; delete the"
              + " pod, and the next one begins anew");
    }
    return hadData()
        ? new Finding(
            Reason.DISK_WIPED,
            "its disk was found empty; it votes again when a leader has resynced it")
        : new Finding(
            Reason.MEMBER_SYNCING,
            "its volume is empty; it copies the data from a leader before it votes");
  }

  private static String describe(Exit exit) {
    String words = LastWords.of(exit.message());
    String said = words.isEmpty() ? "" : "; it said: " + words;
    return "exit code %d (%s%s)%s".formatted(exit.code(), exit.reason(), meaning(exit), said);
  }

  /** What it said is more than its code: that of a full heap is the one of a missing directory. */
  private static String meaning(Exit exit) {
    return CrashCause.of(exit.message())
        .map(cause -> cause.meaning(exit.message()))
        .or(() -> exit.isOutOfMemory() ? Optional.of(LIMIT_REACHED) : Optional.empty())
        .or(() -> ExitCode.meaning(exit.code()))
        .map(meaning -> ", " + meaning)
        .orElse("");
  }

  private static Optional<Finding> found(Reason reason, String message) {
    return Optional.of(new Finding(reason, message));
  }
}
