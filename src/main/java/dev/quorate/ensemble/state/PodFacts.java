package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What one reconciliation observed about a member's pod: its status, the settings that its server
 * was started with, and the annotations of the operator and the user. All of it comes from the
 * Kubernetes API; {@link ServerFacts} has what the ZooKeeper server reports.
 *
 * @param bootstrap what the member found on its volumes before the ensemble's first quorum, and
 *     whether it may start empty
 * @param userRequests the actions that the user requested for this pod: restart or replace
 */
public record PodFacts(
    Metadata metadata,
    StartDelay startDelay,
    Phase phase,
    Readiness readiness,
    Settings settings,
    Optional<String> ip,
    Placement placement,
    Limits limits,
    ServerProcess process,
    Bootstrap bootstrap,
    UserRequests userRequests,
    Set<Flag> flags) {
  /** The node's clock sets the time of readiness. If it is behind, waits must not end early. */
  public PodFacts {
    Instant createdAt = metadata.createdAt();
    readiness =
        new Readiness(
            readiness.ready(),
            readiness.unreadySince(),
            readiness.readySince().map(time -> time.isBefore(createdAt) ? createdAt : time),
            readiness.readinessIssue());
  }

  /** What identifies the pod, and whether it is being deleted. */
  public record Metadata(
      String namespace,
      String name,
      String uid,
      String resourceVersion,
      Instant createdAt,
      boolean terminating) {}

  /**
   * What the server was started with.
   *
   * @param revision the hash of the pod template and configuration files that the pod was created
   *     from; empty if its annotation was removed
   * @param configMap name of the configuration ConfigMap that the pod mounts
   * @param version the ZooKeeper version that the pod was created for; empty if an earlier release
   *     created it
   * @param tls the step of the switch between plaintext and TLS that the server runs with
   * @param clientTls whether the server accepts TLS from clients
   * @param auth the SASL stage of the server, and what it does with the credentials of adopted
   *     servers
   * @param restartAt the ensemble's restart annotation when the pod was created
   */
  public record Settings(
      Optional<Revision> revision,
      Optional<String> configMap,
      Optional<ZooKeeperVersion> version,
      TlsStage tls,
      ClientTls clientTls,
      AuthStage auth,
      Optional<String> restartAt) {}

  /**
   * The limits that the server runs with.
   *
   * @param cpuLimit CPU limit of the ZooKeeper container in cores; empty if there is none
   * @param memory empty if the ZooKeeper container has no memory limit
   * @param juteMaxBuffer the {@code jute.maxbuffer} that the server is started with; empty for
   *     ZooKeeper's default
   */
  public record Limits(
      OptionalDouble cpuLimit, Optional<Memory> memory, OptionalLong juteMaxBuffer) {
    public static final Limits NONE =
        new Limits(OptionalDouble.empty(), Optional.empty(), OptionalLong.empty());
  }

  /**
   * The current and the previous run of the ZooKeeper container.
   *
   * @param container the state of the ZooKeeper container
   * @param runningSince when the container was last started; empty if it is not running
   * @param lastExit how the container last terminated, if it was restarted
   * @param wasReadySinceStart whether the server has been ready since the container was last
   *     started
   */
  public record ServerProcess(
      ContainerState container,
      Optional<Instant> runningSince,
      int restarts,
      Optional<Exit> lastExit,
      boolean wasReadySinceStart) {}

  /**
   * Whether the pod is ready, and since when.
   *
   * @param ready whether the ZooKeeper container passes its readiness probe; the pod as a whole may
   *     still be unready
   * @param unreadySince since when the pod has not been ready; empty if it is ready
   * @param readySince since when the pod has been ready; empty if it is not
   * @param readinessIssue what the pod is waiting for, or last waited for, other than the ZooKeeper
   *     container
   */
  public record Readiness(
      boolean ready,
      Optional<Instant> unreadySince,
      Optional<Instant> readySince,
      Optional<PodReadinessIssue> readinessIssue) {}

  /**
   * What keeps the pod from starting.
   *
   * @param startRetryMark the annotation with which the operator last prompted the kubelet to retry
   *     a stuck start. Its value is the pod age that triggered the retry, such as {@code 12s};
   *     empty if there was no retry
   * @param injectedInitContainer an unfinished init container that is not from the pod template
   * @param problem why the pod cannot run, for example {@code Unschedulable: 0/3 nodes…}
   */
  public record StartDelay(
      Optional<String> startRetryMark,
      Optional<String> injectedInitContainer,
      Optional<String> problem) {
    public static final StartDelay NONE =
        new StartDelay(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** A property that the spec, the status or an annotation of the pod has. */
  public enum Flag {
    /**
     * The user allows the rolling restart to continue, regardless of how this pod performs as the
     * canary (the first voter with the change).
     */
    CANARY_ACCEPTED,
    /** The pod was evicted through the Eviction API, for example by a node drain. */
    EVICTED,
    /**
     * The pod has host aliases with the IP addresses of the voters' per-member Services; otherwise
     * it uses DNS.
     */
    VOTER_HOST_ALIASES,
    /** One of the labels that select the members was removed from the pod, or changed. */
    LACKS_LABEL,
    /** The pod is from before the sync guard, so it can send a history with a gap. */
    NO_SYNC_GUARD,
    /** The pod lacks the code that enforces access rules. */
    NO_ACCESS_RULES,
    /** An active sync guard shows in the server's metrics. */
    REPORTS_SYNC_GUARD,
    /**
     * The pod template restores {@code spec.restoreFrom} differently than this pod, whose restore
     * has not started or has failed.
     */
    OUTDATED_RESTORE,
    /** A restart was requested in the pod template after this pod was created. */
    RESTART_IN_TEMPLATE,
    /** The server closes plaintext sessions. */
    REJECTS_PLAINTEXT,
    /** The AdminServer listens only on the loopback interface. */
    ADMIN_ON_LOOPBACK
  }

  public String namespace() {
    return metadata.namespace();
  }

  public String name() {
    return metadata.name();
  }

  public String uid() {
    return metadata.uid();
  }

  public String resourceVersion() {
    return metadata.resourceVersion();
  }

  public Instant createdAt() {
    return metadata.createdAt();
  }

  public boolean terminating() {
    return metadata.terminating();
  }

  public boolean ready() {
    return readiness.ready();
  }

  public Optional<Revision> revision() {
    return settings.revision();
  }

  /** Whether the pod is what a template with this hash would create now. */
  public boolean runsRevision(String hash) {
    return revision().filter(own -> own.isExactly(hash)).isPresent();
  }

  /** The hash of the template that the pod was created from; empty if that was edited. */
  public Optional<String> templateRevision() {
    return revision().filter(revision -> !revision.isEdited()).map(Revision::hash);
  }

  /** The revision for messages. */
  public String describeRevision() {
    return revision().map(Revision::toString).orElse("unknown");
  }

  public TlsStage tls() {
    return settings.tls();
  }

  public ClientTls clientTls() {
    return settings.clientTls();
  }

  public ContainerState container() {
    return process.container();
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /**
   * Where a pod runs.
   *
   * @param node empty until the pod is scheduled
   * @param zone the zone label of the pod, which the API server copies from the node since
   *     Kubernetes 1.35
   */
  public record Placement(Optional<String> node, Optional<String> zone) {
    public static final Placement UNKNOWN = new Placement(Optional.empty(), Optional.empty());
  }

  /** The JVM heap and the memory limit that the pod has now, which may differ from the spec. */
  public record Memory(long heapMebibytes, long limitMebibytes) {}

  /**
   * The handshake between the operator and a member that may have to start with an empty database.
   *
   * @param volumeContent what the member found on its volumes; empty until it has reported, and for
   *     a pod that was created after the ensemble had formed
   * @param allowed the operator's decision; empty until it has decided
   */
  public record Bootstrap(Optional<VolumeContent> volumeContent, Optional<Boolean> allowed) {
    public static final Bootstrap NONE = new Bootstrap(Optional.empty(), Optional.empty());

    /** Whether the member has reported its volumes and is waiting for the operator's decision. */
    public boolean isAwaitingDecision() {
      return volumeContent.isPresent() && allowed.isEmpty();
    }
  }

  /** What a member found on its volumes. */
  public enum VolumeContent {
    EMPTY,
    /** The volumes hold data of an ensemble that has formed, even if only a part of it is left. */
    DATA
  }

  /**
   * The actions that the user requested for a member.
   *
   * @param replace whether to replace the member, including its volumes
   * @param restart whether to restart the member, or every member of its role
   */
  public record UserRequests(boolean replace, boolean restart) {
    public static final UserRequests NONE = new UserRequests(false, false);
  }

  /** Pod phase of the Kubernetes API. */
  public enum Phase {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    UNKNOWN
  }

  /** State of the ZooKeeper container. */
  public sealed interface ContainerState {
    /**
     * The container is not running. The reason comes from the kubelet, for example {@code
     * CrashLoopBackOff}.
     */
    record Waiting(String reason, String message) implements ContainerState {}

    /**
     * The container is running.
     *
     * @param started whether the startup probe has passed
     */
    record Running(boolean started) implements ContainerState {}

    /** The container has terminated. */
    record Terminated(Exit exit) implements ContainerState {}

    /** The kubelet has not reported yet. */
    record NotReported() implements ContainerState {}
  }

  /**
   * How a container terminated.
   *
   * @param finishedAt the time according to the node's clock; empty if it was not reported
   */
  public record Exit(int code, String reason, String message, Optional<Instant> finishedAt) {
    public Exit(int code, String reason, String message) {
      this(code, reason, message, Optional.empty());
    }

    /** Whether the container was killed for exceeding its memory limit. */
    public boolean isOutOfMemory() {
      return "OOMKilled".equals(reason);
    }

    /** Whether the container runtime could not start the container's process. */
    private boolean isStartError() {
      return "StartError".equals(reason);
    }
  }

  /** The {@code host:port} for client sessions. Uses the TLS port if the server offers TLS. */
  public Optional<String> clientAddress() {
    return address(clientTls().hasPort() ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT);
  }

  /** The {@code host:port} for plaintext client sessions. The server may not accept them. */
  public Optional<String> plaintextAddress() {
    return address(ServerLine.CLIENT_PORT);
  }

  private Optional<String> address(int port) {
    return ip.map(address -> HostName.withPort(address, port));
  }

  /**
   * Since when the ZooKeeper container has been unready; empty if another container may have caused
   * the pod to become unready.
   */
  public Optional<Instant> serverUnreadySince() {
    var since = readiness.unreadySince();
    if (since.isEmpty() || readiness.readinessIssue().isEmpty()) {
      return since;
    }
    boolean isIssueOver =
        readiness.readinessIssue().get() instanceof PodReadinessIssue.OtherContainer other
            && other.ready()
            && other.runningSince().filter(since.get()::isAfter).isPresent();
    return isIssueOver ? since : Optional.empty();
  }

  /** How the ZooKeeper container last terminated, whether or not it has been restarted yet. */
  public Optional<Exit> latestExit() {
    return process.container() instanceof ContainerState.Terminated(Exit exit)
        ? Optional.of(exit)
        : process.lastExit();
  }

  /**
   * The exit of the ZooKeeper container, if it is certain that the container has not run since.
   * After a node reboot, the kubelet can report a waiting container with the exit of a much earlier
   * run.
   */
  public Optional<Exit> currentExit() {
    return switch (process.container()) {
      case ContainerState.Terminated(Exit exit) -> Optional.of(exit);
      case ContainerState.Waiting(String reason, _) when reason.equals("CrashLoopBackOff") ->
          process.lastExit();
      default -> Optional.empty();
    };
  }

  /** The version that the pod was created for, if its ZooKeeper container has ever started. */
  public Optional<ZooKeeperVersion> startedVersion() {
    return settings.version().filter(_ -> hasStarted());
  }

  /** When it terminates a pod, the kubelet also reports an exit for a container that never ran. */
  private boolean hasStarted() {
    return process.lastExit().filter(exit -> !exit.isStartError()).isPresent()
        || switch (process.container()) {
          case ContainerState.Running _ -> true;
          case ContainerState.Terminated(Exit exit) ->
              !exit.isStartError() && !"ContainerStatusUnknown".equals(exit.reason());
          case ContainerState.Waiting _, ContainerState.NotReported _ -> false;
        };
  }

  /** The latest exit of the ZooKeeper container, unless the server has been ready since. */
  public Optional<Exit> unrecoveredExit() {
    return latestExit()
        .filter(_ ->
            process.container() instanceof ContainerState.Terminated
                || !process.wasReadySinceStart());
  }

  /**
   * Whether the pod has terminated permanently, so that the StatefulSet controller or the operator
   * has to replace it.
   */
  public boolean isInTerminalPhase() {
    return phase == Phase.FAILED || phase == Phase.SUCCEEDED;
  }
}
