package dev.quorate.testing;

import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodFacts.Phase;
import dev.quorate.ensemble.state.PodFacts.Placement;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.ServerFacts.Sync;
import dev.quorate.ensemble.state.ServerFacts.Totals;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds one {@link ObservedMember} for {@link ObservedStates}, which configures it and knows the
 * other members.
 */
public final class ObservedMemberBuilder {

  /** The state that the member's ZooKeeper server reports. */
  enum ServerState {
    LEADING,
    FOLLOWING,
    SYNCING,
    ELECTING,
    NO_RESPONSE
  }

  private final ResourceNames resourceNames;
  final MemberId id;
  private final String name;
  private final String pvcName;
  ServerState serverState = ServerState.NO_RESPONSE;
  String noResponseReason = "there is no pod to ask";
  String version = "3.9.5";
  long epoch;
  boolean hasPod;
  private Phase phase = Phase.RUNNING;
  public ContainerState container = new ContainerState.Running(true);
  private boolean terminating;
  public boolean forceReady;
  boolean forceNotReady;
  public Optional<String> revision = Optional.empty();
  public Optional<ZooKeeperVersion> podVersion = Optional.empty();
  Optional<String> configMap = Optional.empty();
  private Optional<Exit> lastExit = Optional.empty();
  private Optional<String> problem = Optional.empty();
  public int restarts;
  public Probed<Load> load = Probed.unknown("not asked");
  public Probed<Totals> totals = Probed.unknown("not asked");
  public ServerFacts.Timings timings = ServerFacts.Timings.NONE;
  public LogDirectory logDirectory = LogDirectory.DATA_DIR;
  public boolean served;
  public Probed<Optional<WarningEvent>> warningEvent = Probed.known(Optional.empty());
  public boolean hasPvc;
  int replacedVolumeCount;
  private Optional<String> formedVersion = Optional.empty();
  private SortedSet<MemberId> formedMembers = Collections.emptySortedSet();
  Optional<String> leftVersion = Optional.empty();
  boolean pvcTerminating;
  public Optional<RepairMark> repair = Optional.empty();
  public Optional<String> replaceRequestedOnPodUid = Optional.empty();
  public Optional<String> joinedPodUid = Optional.empty();
  private String restoreFrom = "";
  public Optional<DataLayout> layout;
  public Optional<Instant> runningSince = Optional.empty();
  public Optional<Instant> unreadySince = Optional.empty();
  public Optional<Instant> readySince = Optional.empty();
  public boolean canaryAccepted;
  public boolean evicted;
  public boolean hasSyncGuard = true;
  public boolean reportsSyncGuard;
  public boolean hasAccessRules = true;
  public Probed<Boolean> enforcesAccessRules = Probed.known(true);
  public boolean pvcRequiresAccessRules;
  public boolean hasStableAddresses = true;
  public TlsStage tls = TlsStage.PLAIN;

  /** Empty for the value that the stage implies. */
  public Optional<ClientTls> clientTls = Optional.empty();

  public Optional<String> restartAt = Optional.empty();
  public boolean rejectsPlaintext;
  public AuthStage auth = AuthStage.NONE;
  public Optional<PodReadinessIssue> podReadinessIssue = Optional.empty();
  public PodFacts.Bootstrap bootstrap = PodFacts.Bootstrap.NONE;
  public PodFacts.UserRequests requests = PodFacts.UserRequests.NONE;
  Instant created = ObservedStates.NOW.minusSeconds(60);
  public Optional<String> startAwaited = Optional.empty();
  public Optional<String> ip;
  long lag;
  public String node;
  public String podUidSuffix = "";
  public Optional<String> zone = Optional.empty();
  public OptionalDouble cpuLimit = OptionalDouble.empty();
  public Optional<PodFacts.Memory> memory = Optional.empty();
  public Optional<String> injectedInitContainer = Optional.empty();
  public OptionalLong requestLimit = OptionalLong.empty();

  ObservedMemberBuilder(ResourceNames resourceNames, MemberId id) {
    this.resourceNames = resourceNames;
    this.id = id;
    name = resourceNames.pod(id);
    node = "node-" + id.value();
    ip = Optional.of("127.0.1." + id.value());
    pvcName = resourceNames.pvc("data", id);
    layout = Optional.of(DataLayout.of(resourceNames.origin(), false));
  }

  void setServing(ServerState state, long inEpoch) {
    hasPod = true;
    serverState = state;
    epoch = inEpoch;
    phase = Phase.RUNNING;
    container = new ContainerState.Running(true);
    problem = Optional.empty();
  }

  void setUnresponsive(String reason) {
    serverState = ServerState.NO_RESPONSE;
    noResponseReason = reason;
  }

  void setStarting() {
    setNotRunning(Phase.RUNNING, new ContainerState.Running(false));
    setUnresponsive("connection refused");
  }

  /** The kubelet has not seen the server respond yet, whatever state the server is in. */
  public void setStartupProbePending() {
    container = new ContainerState.Running(false);
    forceNotReady = true;
  }

  void setRevision(String newRevision) {
    revision = Optional.of(newRevision);
    configMap = Optional.of(resourceNames.revisionConfigMap(newRevision));
  }

  void setPodMissing() {
    hasPod = false;
    terminating = false;
    setUnresponsive("there is no pod to ask");
  }

  void setPending(String reason) {
    setNotRunning(Phase.PENDING, new ContainerState.NotReported());
    problem = Optional.of(reason);
  }

  public void setWaiting(String reason, String message) {
    setNotRunning(Phase.PENDING, new ContainerState.Waiting(reason, message));
  }

  public void setCrashLooping(Exit exit, int times) {
    setNotRunning(
        Phase.RUNNING,
        new ContainerState.Waiting("CrashLoopBackOff", "back-off restarting failed container"));
    lastExit = Optional.of(exit);
    restarts = times;
  }

  /** The kubelet reports a new exit like this at first, and keeps the previous one as the last. */
  public void setJustExited(Exit exit) {
    setNotRunning(Phase.RUNNING, new ContainerState.Terminated(exit));
    served = false;
  }

  void setFailed(String reason) {
    setNotRunning(Phase.FAILED, new ContainerState.Terminated(new Exit(137, "Error", "")));
    problem = Optional.of(reason);
  }

  void setTerminating() {
    terminating = true;
  }

  public void recordExit(Exit exit) {
    lastExit = Optional.of(exit);
    served = false;
    restarts++;
  }

  /**
   * Makes the member ready and healthy since the given time, in a pod that was created ten seconds
   * earlier.
   */
  public void setHealthySince(Instant ready) {
    created = ready.minusSeconds(10);
    readySince = Optional.of(ready);
    load =
        Probed.known(
            new Load(2, 20, 9, OptionalLong.of(9), 0, 5, 100, 100, OptionalLong.empty(), 0));
    totals = Probed.known(new Totals(OptionalLong.of(1), OptionalDouble.of(1), OptionalLong.of(0)));
  }

  void addEmptyPvc() {
    hasPvc = true;
    clearFormedRecord();
  }

  void clearFormedRecord() {
    formedVersion = Optional.empty();
    formedMembers = Collections.emptySortedSet();
  }

  /** Gives the member a PVC with the record that the ensemble has formed. */
  void setFormedRecord(QuorumConfig config) {
    hasPvc = true;
    formedVersion = Optional.of(config.versionHex());
    formedMembers = new TreeSet<>(config.voters());
  }

  /** Gives the member a PVC with the record that these voters were allowed to bootstrap. */
  public void setBootstrapRecord(Integer... voters) {
    hasPvc = true;
    formedMembers = new TreeSet<>(Stream.of(voters).map(MemberId::new).toList());
  }

  /** Sets the record of {@code spec.restoreFrom} on the member's PVC. */
  public void setRestoreFromRecord(String record) {
    restoreFrom = record;
  }

  private void setNotRunning(Phase newPhase, ContainerState state) {
    hasPod = true;
    phase = newPhase;
    container = state;
    setUnresponsive("the server does not run");
  }

  boolean isSynced() {
    return serverState == ServerState.LEADING || serverState == ServerState.FOLLOWING;
  }

  ObservedMember build(QuorumConfig config, int synced, int nonVotingFollowers, int observing) {
    return new ObservedMember(
        id,
        podFacts(),
        pvcFacts(),
        serverFacts(config, synced, nonVotingFollowers, observing),
        warningEvent);
  }

  private Optional<PodFacts> podFacts() {
    return hasPod
        ? Optional.of(
            new PodFacts(
                new PodFacts.Metadata(
                    "default", name, "uid-of-" + name + podUidSuffix, "100", created, terminating),
                new PodFacts.StartDelay(startAwaited, injectedInitContainer, problem),
                phase,
                new PodFacts.Readiness(
                    (isSynced() || serverState == ServerState.SYNCING || forceReady)
                        && !forceNotReady,
                    unreadySince,
                    readySince,
                    podReadinessIssue),
                new PodFacts.Settings(
                    revision.map(Revision::parse),
                    configMap,
                    podVersion,
                    tls,
                    clientTls.orElse(ClientTls.impliedBy(tls)),
                    auth,
                    restartAt),
                ip,
                new Placement(Optional.ofNullable(node), zone),
                new PodFacts.Limits(cpuLimit, memory, requestLimit),
                new PodFacts.ServerProcess(container, runningSince, restarts, lastExit, served),
                bootstrap,
                requests,
                flags()))
        : Optional.empty();
  }

  private Optional<DataPvcFacts> pvcFacts() {
    return hasPvc
        ? Optional.of(
            new DataPvcFacts(
                pvcName,
                id,
                "uid-of-" + pvcName + (replacedVolumeCount == 0 ? "" : "-" + replacedVolumeCount),
                new DataPvcFacts.Records(
                    formedVersion,
                    new TreeSet<>(formedMembers),
                    leftVersion,
                    restoreFrom,
                    joinedPodUid,
                    layout.filter(_ -> !formedMembers.isEmpty()),
                    pvcRequiresAccessRules),
                pvcTerminating,
                repair,
                replaceRequestedOnPodUid))
        : Optional.empty();
  }

  private Probed<ServerFacts> serverFacts(
      QuorumConfig config, int synced, int nonVotingFollowers, int observing) {
    return switch (serverState) {
      case NO_RESPONSE -> Probed.unknown(noResponseReason);
      case ELECTING -> Probed.known(new ServerFacts.NotServing());
      case LEADING ->
          serving(
              ServerMode.LEADER,
              new Sync(
                  "leading - broadcast",
                  OptionalLong.of(synced - 1L + nonVotingFollowers),
                  OptionalLong.of(nonVotingFollowers),
                  OptionalLong.of(observing)),
              config);
      case FOLLOWING -> serving(followerMode(config), followerSync(config, "broadcast"), config);
      case SYNCING ->
          serving(followerMode(config), followerSync(config, "synchronization"), config);
    };
  }

  /**
   * A member that is not in the dynamic configuration is a non-voting follower, whatever its future
   * role is.
   */
  private ServerMode followerMode(QuorumConfig config) {
    return config.observers().contains(id) ? ServerMode.OBSERVER : ServerMode.FOLLOWER;
  }

  private Sync followerSync(QuorumConfig config, String phase) {
    String peerState = followerMode(config) == ServerMode.OBSERVER ? "observing" : "following";
    return new Sync(
        peerState + " - " + phase,
        OptionalLong.empty(),
        OptionalLong.empty(),
        OptionalLong.empty());
  }

  private Probed<ServerFacts> serving(ServerMode mode, Sync sync, QuorumConfig config) {
    return Probed.known(
        new Serving(
            mode,
            (epoch << 32) + 1007 - lag,
            version,
            Probed.known(sync),
            Probed.known(config),
            load,
            totals,
            timings,
            logDirectory,
            enforcesAccessRules));
  }

  private Set<PodFacts.Flag> flags() {
    var flags = EnumSet.noneOf(PodFacts.Flag.class);
    if (!hasSyncGuard) {
      flags.add(PodFacts.Flag.NO_SYNC_GUARD);
    }
    if (!hasAccessRules) {
      flags.add(PodFacts.Flag.NO_ACCESS_RULES);
    }
    if (reportsSyncGuard) {
      flags.add(PodFacts.Flag.REPORTS_SYNC_GUARD);
    }
    if (canaryAccepted) {
      flags.add(PodFacts.Flag.CANARY_ACCEPTED);
    }
    if (hasStableAddresses) {
      flags.add(PodFacts.Flag.VOTER_HOST_ALIASES);
    }
    if (rejectsPlaintext) {
      flags.add(PodFacts.Flag.REJECTS_PLAINTEXT);
    }
    if (evicted) {
      flags.add(PodFacts.Flag.EVICTED);
    }
    return Set.copyOf(flags);
  }
}
