package dev.quorate.model.spec;

import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The validated form of a {@code ZookeeperCluster} spec, with all defaults applied. Planning and
 * the rendering of Kubernetes objects read the spec through this record.
 *
 * @param voters the number of voters; odd, 1 to 9
 * @param memberTls whether members should use TLS with each other; true if {@code tls} is present
 * @param tls the TLS settings for clients; empty if they use plaintext
 * @param auth SASL, additional CAs, and the credentials of adopted servers
 */
public record Ensemble(
    ResourceNames names,
    Owner owner,
    Server server,
    int voters,
    Observers observers,
    StorageSettings storage,
    Access access,
    boolean memberTls,
    Optional<TlsSettings> tls,
    Requests requests,
    PodSettings pod,
    ChangeControl changeControl,
    Diagnosis diagnosis,
    AuthSettings auth,
    CommonMetadata commonMetadata) {
  public static final int MAX_VOTERS = 9;
  public static final String ALL_NAMESPACES = "*";

  /** The resource that owns all Kubernetes objects of the cluster. */
  public record Owner(String apiVersion, String kind, String name, String uid, long generation) {}

  /**
   * The ZooKeeper server that every member runs.
   *
   * @param image the full image reference
   * @param config the zoo.cfg keys that the user set; never contains a key that the operator
   *     manages
   */
  public record Server(
      ZooKeeperVersion version,
      String image,
      SortedMap<String, String> config,
      JvmSettings jvm,
      LoggingSettings logging) {
    Server withConfig(SortedMap<String, String> newConfig) {
      return new Server(version, image, newConfig, jvm, logging);
    }
  }

  /**
   * The settings that can delay a change.
   *
   * @param paused whether reconciliation is paused
   * @param approval whether planned steps need manual approval
   */
  public record ChangeControl(Rollout rollout, boolean paused, ApprovalSettings approval) {
    ChangeControl withoutDelays() {
      var immediate =
          new Rollout(
              /* paused= */ false,
              /* canarySoakSeconds= */ 0,
              rollout.progressDeadlineSeconds(),
              MaintenanceWindows.ALWAYS,
              rollout.spreadVoters());
      return new ChangeControl(immediate, /* paused= */ false, ApprovalSettings.NOT_REQUIRED);
    }
  }

  /**
   * The settings of the observers. Empty storage or pod settings mean that those of the voters
   * apply.
   */
  public record Observers(
      int replicas, Optional<StorageSettings> storage, Optional<PodSettings> pod) {}

  /**
   * Who can reach the ensemble, and how.
   *
   * @param networkAccess the NetworkPolicy settings; empty if network access is unrestricted
   * @param admittedNamespaces other namespaces whose applications may have ZookeeperUsers and
   *     ZookeeperZnodes in this ensemble; {@link #ALL_NAMESPACES} for all
   */
  public record Access(
      ClientServiceSettings clientService,
      Optional<NetworkAccess> networkAccess,
      SortedSet<String> admittedNamespaces) {}

  /**
   * The settings of the diagnosis.
   *
   * @param thresholds overrides of the operator's diagnosis thresholds, by rule name
   * @param probeInterval the interval between rounds of the performance probe, which measures the
   *     latency of each member; empty if the probe is disabled
   */
  public record Diagnosis(SortedMap<String, Double> thresholds, Optional<Duration> probeInterval) {}

  /**
   * What the user has asked the operator to do with the members and their data.
   *
   * @param stopped whether all members should be stopped
   * @param restartAt the value of the restart annotation, whose change restarts all members
   * @param restore the backup to bootstrap from; has no effect after the ensemble has had its first
   *     quorum
   * @param newHistory a request to continue from one member's data or from a backup
   * @param layoutConfirmed whether the user has checked the directories of the servers to adopt
   * @param renewCasAt if the next step of a CA rotation was prepared before this time, it does not
   *     wait
   */
  public record Requests(
      boolean stopped,
      Optional<String> restartAt,
      Optional<RestoreSource> restore,
      Optional<NewHistoryRequest> newHistory,
      boolean layoutConfirmed,
      Optional<Instant> renewCasAt) {}

  /** The settings that control how and when members are changed. */
  public record Rollout(
      boolean paused,
      int canarySoakSeconds,
      int progressDeadlineSeconds,
      MaintenanceWindows windows,
      boolean spreadVoters) {}

  public ZooKeeperVersion version() {
    return server.version();
  }

  public String image() {
    return server.image();
  }

  public SortedMap<String, String> config() {
    return server.config();
  }

  public JvmSettings jvm() {
    return server.jvm();
  }

  public LoggingSettings logging() {
    return server.logging();
  }

  public Rollout rollout() {
    return changeControl.rollout();
  }

  public boolean paused() {
    return changeControl.paused();
  }

  public ApprovalSettings approval() {
    return changeControl.approval();
  }

  /**
   * Returns how many voter ordinals get a Service with a stable address. The count covers the next
   * larger ensemble size, because a pod receives these addresses only once, when it is created.
   */
  public static int stableAddressCount(int voters) {
    return Math.clamp(voters + 2L, 0, MAX_VOTERS);
  }

  /** Returns whether applications in the namespace may have users and znodes in this ensemble. */
  public boolean admitsNamespace(String namespace) {
    return namespace.equals(names.namespace())
        || access.admittedNamespaces().contains(namespace)
        || access.admittedNamespaces().contains(ALL_NAMESPACES);
  }

  /** Returns whether a member loses its data when its pod is deleted. */
  public boolean hasEphemeralStorage() {
    return storage instanceof StorageSettings.Ephemeral;
  }

  /** Returns the IDs of the desired voters. */
  public SortedSet<MemberId> voterIds() {
    return ids(Role.VOTER, voters);
  }

  /** Returns the IDs of the desired observers. */
  public SortedSet<MemberId> observerIds() {
    return ids(Role.OBSERVER, observers.replicas());
  }

  /** Returns the IDs of the desired members with the given role. */
  public SortedSet<MemberId> desiredIds(Role role) {
    return role == Role.OBSERVER ? observerIds() : voterIds();
  }

  /** Returns a copy whose storage and pod settings are those of the given role. */
  public Ensemble forRole(Role role) {
    return role == Role.VOTER
        ? this
        : copyWith(
            voters, server, observers.storage().orElse(storage), observers.pod().orElse(pod));
  }

  public Ensemble withVoters(int voterCount) {
    return copyWith(voterCount, server, storage, pod);
  }

  /** Returns a copy that has these zoo.cfg keys, unless the user has set them. */
  public Ensemble withConfigDefaults(Map<String, String> defaults) {
    var merged = new TreeMap<>(defaults);
    merged.putAll(config());
    return copyWith(voters, server.withConfig(merged), storage, pod);
  }

  private Ensemble copyWith(int voters, Server server, StorageSettings storage, PodSettings pod) {
    return new Ensemble(
        names,
        owner,
        server,
        voters,
        observers,
        storage,
        access,
        memberTls,
        tls,
        requests,
        pod,
        changeControl,
        diagnosis,
        auth,
        commonMetadata);
  }

  /**
   * Returns a copy without the settings that only delay a change, such as pauses, maintenance
   * windows and approval.
   */
  public Ensemble withoutDelays() {
    return new Ensemble(
        names,
        owner,
        server,
        voters,
        observers,
        storage,
        access,
        memberTls,
        tls.map(TlsSettings::withoutDelays),
        requests,
        pod,
        changeControl.withoutDelays(),
        diagnosis,
        auth.withoutDelays(),
        commonMetadata);
  }

  /**
   * Returns the TLS stage that members have when no change is in progress. Members that must stay
   * compatible with plaintext servers only accept TLS.
   */
  public TlsStage tlsStage() {
    if (tls.isEmpty()) {
      return memberTls ? TlsStage.REQUIRED : TlsStage.PLAIN;
    }
    return auth.previousServers().filter(servers -> servers.tlsSecret().isEmpty()).isPresent()
        ? TlsStage.ACCEPTING
        : TlsStage.REQUIRED;
  }

  private SortedSet<MemberId> ids(Role role, int count) {
    return new TreeSet<>(names.serverIdMapping().idsOfOrdinalRange(role, 0, count));
  }
}
