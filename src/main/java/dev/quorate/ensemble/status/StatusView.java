package dev.quorate.ensemble.status;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.ConfigurationChangeStatus;
import dev.quorate.api.FormedStatus;
import dev.quorate.api.LeaderStatus;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A null-safe view of a {@link ZookeeperClusterStatus}. A stored status may be missing or may have
 * been written by another client, so no field is assumed to be set.
 */
record StatusView(
    Optional<Long> generation,
    List<Condition> conditions,
    Optional<FormedStatus> formed,
    Optional<String> leader,
    List<LeaderStatus> leaderHistory,
    List<ConfigurationChangeStatus> configurationHistory,
    List<MemberStatus> members,
    Optional<RolloutStatus> rollout,
    Optional<PlanStatus> plan,
    Optional<String> previousApproval,
    List<BlockedStatus> blocked,
    List<ProblemStatus> problems,
    List<AdvisoryStatus> advisories) {

  /**
   * Creates the view.
   *
   * @param status null if the resource has no status
   */
  static StatusView of(ZookeeperClusterStatus status) {
    var stored = Optional.ofNullable(status);
    return new StatusView(
        stored.map(ZookeeperClusterStatus::observedGeneration),
        withoutNulls(stored.map(ZookeeperClusterStatus::conditions)),
        stored.map(ZookeeperClusterStatus::formed).filter(f -> f.configVersion() != null),
        stored.map(ZookeeperClusterStatus::quorum).map(QuorumStatus::leader),
        withoutNulls(stored.map(ZookeeperClusterStatus::leaderHistory)),
        withoutNulls(stored.map(ZookeeperClusterStatus::configurationHistory)),
        withoutNulls(stored.map(ZookeeperClusterStatus::members)),
        stored.map(ZookeeperClusterStatus::rollout),
        stored.map(ZookeeperClusterStatus::plan),
        stored.map(ZookeeperClusterStatus::previousApproval),
        withoutNulls(stored.map(ZookeeperClusterStatus::blocked)),
        withoutNulls(stored.map(ZookeeperClusterStatus::problems)),
        withoutNulls(stored.map(ZookeeperClusterStatus::advisories)));
  }

  private static <T> List<T> withoutNulls(Optional<List<T>> list) {
    return list.orElse(List.of()).stream().filter(Objects::nonNull).toList();
  }

  Optional<Condition> condition(ConditionType type) {
    return Conditions.find(conditions, type);
  }

  boolean isMissing() {
    return conditions.isEmpty();
  }

  boolean isTrue(ConditionType type) {
    return hasStatus(type, ConditionValue.ConditionStatus.TRUE);
  }

  boolean hasStatus(ConditionType type, ConditionValue.ConditionStatus expected) {
    return condition(type).map(c -> expected.text().equals(c.status())).orElse(false);
  }

  boolean hasReason(ConditionType type, Reason reason) {
    return condition(type).filter(c -> reason.text().equals(c.reason())).isPresent();
  }

  boolean hasAnyReason(ConditionType type, Set<Reason> reasons) {
    return reasons.stream().anyMatch(reason -> hasReason(type, reason));
  }

  Optional<MemberStatus> member(String name) {
    return members.stream().filter(m -> name.equals(m.name())).findFirst();
  }

  Optional<String> rolloutSince(String revision) {
    return rollout.filter(r -> revision.equals(r.revision())).map(RolloutStatus::startedAt);
  }

  Optional<String> rolloutReason() {
    return rollout.map(RolloutStatus::reason);
  }

  Optional<String> blockedSince(String reason, String member) {
    return blocked.stream()
        .filter(b -> reason.equals(b.reason()) && Objects.equals(member, b.member()))
        .map(BlockedStatus::since)
        .filter(Objects::nonNull)
        .findFirst();
  }
}
