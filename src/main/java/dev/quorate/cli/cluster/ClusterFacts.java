package dev.quorate.cli.cluster;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.api.StorageType;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Everything that the CLI has read about one ZookeeperCluster: the input of its screens.
 *
 * @param pods the members' pods by name; unknown if they may not be read
 * @param live what each member reported, by pod name
 * @param volumes the volume sizes, by pod name
 * @param applications the ZookeeperUsers and ZookeeperZnodes, those that are not ready first
 * @param backups the ZookeeperBackupSchedules and the newest ZookeeperBackups, and the unfinished
 *     ZookeeperRestores
 * @param failingBackups the schedules and restore checks that are neither ready nor just starting
 * @param unread which users, znodes, backups or restores could not be listed, and why
 * @param now when the facts were read
 */
public record ClusterFacts(
    ZookeeperCluster resource,
    Probed<Map<String, PodSummary>> pods,
    Map<String, Probed<LiveMember>> live,
    Map<String, VolumeSizes> volumes,
    List<ApplicationSummary> applications,
    List<ApplicationSummary> backups,
    List<ApplicationSummary> failingBackups,
    List<String> unread,
    Instant now) {

  public String name() {
    return resource.getMetadata().getName();
  }

  public String namespace() {
    return resource.getMetadata().getNamespace();
  }

  public Optional<ZookeeperClusterStatus> status() {
    return Optional.ofNullable(resource.getStatus());
  }

  private <T> List<T> statusList(Function<ZookeeperClusterStatus, List<T>> getter) {
    return status().map(getter).orElse(List.of());
  }

  public List<Condition> conditions() {
    return statusList(ZookeeperClusterStatus::conditions);
  }

  public Optional<Condition> condition(ConditionType type) {
    return Conditions.find(conditions(), type);
  }

  /** Returns the leader's pod according to the status. */
  public Optional<String> reportedLeader() {
    return status().map(ZookeeperClusterStatus::quorum).map(quorum -> quorum.leader());
  }

  /** Returns the value of an annotation of the resource. */
  public Optional<String> annotation(String key) {
    return Optional.ofNullable(resource.getMetadata().getAnnotations()).map(all -> all.get(key));
  }

  /** Returns the entries of {@code spec.config} that have a value. */
  public static Map<String, String> configOf(ZookeeperCluster cluster) {
    var config = new HashMap<>(Objects.requireNonNullElse(cluster.getSpec().config(), Map.of()));
    config.values().removeIf(Objects::isNull);
    return config;
  }

  public boolean hasEphemeralStorage() {
    var storage = resource.getSpec().storage();
    return storage != null && storage.type() == StorageType.EPHEMERAL;
  }

  public boolean hasQuorum() {
    return condition(ConditionType.QUORUM_AVAILABLE).filter(Conditions::isTrue).isPresent();
  }

  /** Returns whether a restore or recovery has stopped the members, or is stopping them. */
  public boolean isRecovering() {
    return condition(ConditionType.READY)
        .filter(c -> Reason.RECOVERING.text().equals(c.reason()))
        .isPresent();
  }

  /** Describes the unfinished ZookeeperRestores, each with the command that cancels it. */
  public List<String> unfinishedRestores() {
    return backups.stream()
        .filter(summary -> summary.resource().startsWith(UnfinishedRestores.PREFIX))
        .map(ApplicationSummary::message)
        .toList();
  }

  /** Returns whether the operator cannot continue without manual action. */
  public boolean isStalled() {
    return condition(ConditionType.STALLED).filter(Conditions::isTrue).isPresent();
  }

  public List<MemberStatus> members() {
    return statusList(ZookeeperClusterStatus::members);
  }

  public List<ProblemStatus> problems() {
    return statusList(ZookeeperClusterStatus::problems);
  }

  public List<BlockedStatus> blocked() {
    return statusList(ZookeeperClusterStatus::blocked);
  }

  /** Returns the known defects of the ZooKeeper version that the members run. */
  public List<AdvisoryStatus> advisories() {
    return statusList(ZookeeperClusterStatus::advisories);
  }

  /** Returns the plan for the current spec. */
  public Optional<PlanStatus> plan() {
    return status().filter(_ -> isReconciled()).map(ZookeeperClusterStatus::plan);
  }

  /** Returns the names of all members that have a pod or appear in the status. */
  public SortedSet<String> memberNames() {
    var names = podsWithoutStatus();
    members().forEach(m -> names.add(m.name()));
    return names;
  }

  /** Returns the names of the pods that do not appear in the status. */
  public SortedSet<String> podsWithoutStatus() {
    SortedSet<String> names = new TreeSet<>(pods.ifKnown().map(Map::keySet).orElse(Set.of()));
    members().forEach(m -> names.remove(m.name()));
    return names;
  }

  /**
   * Returns all pods. Throws a {@link CommandException} with the reason if they could not be read.
   */
  public Collection<PodSummary> requirePods() {
    return switch (pods) {
      case Probed.Known<Map<String, PodSummary>>(Map<String, PodSummary> all) -> all.values();
      case Probed.Unknown<Map<String, PodSummary>>(String reason) ->
          throw new CommandException(reason);
    };
  }

  /** Returns whether the pods and all related resources could be listed. */
  public boolean isComplete() {
    return unread.isEmpty() && pods instanceof Probed.Known<?>;
  }

  /** Returns whether the status describes the current spec. */
  public boolean isReconciled() {
    Long generation = resource.getMetadata().getGeneration();
    Long observed = status().map(ZookeeperClusterStatus::observedGeneration).orElse(null);
    return observed != null && (generation == null || observed >= generation);
  }

  public Optional<PodSummary> pod(String name) {
    return pods.ifKnown().map(all -> all.get(name));
  }

  /** Returns the pending action on a member: "restart" or "replacement". */
  public Optional<String> pendingAction(String pod) {
    return pod(pod)
        .flatMap(PodSummary::requestedAction)
        .or(() ->
            members().stream()
                .filter(m -> pod.equals(m.name()) && isOutdated(m))
                .findFirst()
                .map(_ -> "restart"));
  }

  private boolean isOutdated(MemberStatus member) {
    boolean isObserver = member.id() != null && new MemberId(member.id()).role() == Role.OBSERVER;
    var desiredRevision =
        status()
            .map(ZookeeperClusterStatus::rollout)
            .map(isObserver ? RolloutStatus::observerRevision : RolloutStatus::revision);
    return member.revision() != null
        && desiredRevision.filter(r -> !r.equals(member.revision())).isPresent();
  }

  public Optional<LiveMember> liveMember(String pod) {
    return Optional.ofNullable(live.get(pod)).flatMap(Probed::ifKnown);
  }

  /**
   * Returns the member that reports itself as leader; if there are two, the one with the higher
   * epoch.
   */
  public Optional<LiveMember> leader() {
    return live.values().stream()
        .flatMap(probed -> probed.ifKnown().stream())
        .filter(LiveMember::isLeader)
        .max((a, b) -> Long.compareUnsigned(a.zxid(), b.zxid()));
  }
}
