package dev.quorate.cli.bench;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.text.ConditionTone;
import dev.quorate.cli.text.SeverityTone;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ConditionType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks whether the ZookeeperCluster's status and pods allow benchmark load. Missing information
 * blocks the benchmark too, and so does a status from an operator that is not healthy.
 */
public final class ClusterStatusGate {
  private static final String SYNCED = "Synced";

  private final ClusterFacts facts;
  private final List<String> blockers = new ArrayList<>();

  private ClusterStatusGate(ClusterFacts facts) {
    this.facts = facts;
  }

  /**
   * Returns the reasons why no load may be applied, the most informative first; empty if there are
   * none.
   */
  public static List<String> findBlockers(ClusterFacts facts, OperatorHealth operator) {
    var gate = new ClusterStatusGate(facts);
    gate.checkDeletion();
    gate.blockers.addAll(operator.problems());
    gate.blockers.addAll(operator.notes());
    if (operator.problems().isEmpty()) {
      facts.status().ifPresent(gate::checkGeneration);
    }
    facts
        .status()
        .ifPresentOrElse(
            gate::checkStatus, () -> gate.add("the operator has not written a status yet"));
    gate.checkPods();
    return List.copyOf(gate.blockers);
  }

  private void checkDeletion() {
    if (facts.resource().getMetadata().getDeletionTimestamp() != null) {
      blockers.add(facts.name() + " is being deleted");
    }
  }

  private void checkStatus(ZookeeperClusterStatus status) {
    facts.problems().stream()
        .filter(SeverityTone::isSerious)
        .map(ClusterStatusGate::describe)
        .forEach(this::add);
    Arrays.stream(ConditionType.values()).forEach(this::checkCondition);
    facts.blocked().stream().map(ClusterStatusGate::describe).forEach(this::add);
    checkRollout(status.rollout());
    checkQuorum(status.quorum());
    facts.members().forEach(this::checkMember);
  }

  private void add(String reason) {
    blockers.add(reason);
  }

  /** The operator will apply a pending spec change next, possibly by restarting members. */
  private void checkGeneration(ZookeeperClusterStatus status) {
    var generation = facts.resource().getMetadata().getGeneration();
    if (!Objects.equals(generation, status.observedGeneration())) {
      add(
          ("the operator has not reconciled the latest spec change"
                  + " (status is at generation %s, spec at generation %s)")
              .formatted(status.observedGeneration(), generation));
    }
  }

  private static String describe(ProblemStatus problem) {
    return "%s %s%s"
        .formatted(
            problem.level(),
            problem.rule(),
            problem.member() == null ? "" : " (%s)".formatted(problem.member()));
  }

  private static String describe(BlockedStatus blocked) {
    return "the operator is waiting: %s%s, %s"
        .formatted(
            blocked.reason(),
            blocked.member() == null ? "" : " (%s)".formatted(blocked.member()),
            blocked.message());
  }

  private void checkCondition(ConditionType type) {
    // A switch to TLS that is in progress shows in UpToDate.
    if (type == ConditionType.SPEC_WARNINGS
        || type == ConditionType.RESTORED
        || type == ConditionType.ENCRYPTED) {
      return;
    }
    facts
        .condition(type)
        .ifPresentOrElse(
            this::checkCondition, () -> add("the status has no condition " + type.text()));
  }

  private void checkCondition(Condition condition) {
    if (!ConditionTone.isHealthy(condition)) {
      add("%s is %s: %s".formatted(condition.type(), condition.status(), condition.reason()));
    }
  }

  private void checkRollout(RolloutStatus rollout) {
    if (rollout == null || !Objects.equals(rollout.updated(), rollout.total())) {
      add(
          rollout == null
              ? "the status does not show whether a rollout is in progress"
              : "%s of %s members run the current configuration"
                  .formatted(rollout.updated(), rollout.total()));
    } else if (rollout.member() != null) {
      add(rollout.member() + " is being updated");
    }
  }

  private void checkQuorum(QuorumStatus quorum) {
    if (quorum == null || quorum.leader() == null) {
      add("the status shows no leader");
    } else if (!Objects.equals(quorum.synced(), quorum.voters())) {
      add("%s of %s voters are synced".formatted(quorum.synced(), quorum.voters()));
    }
  }

  private void checkMember(MemberStatus member) {
    if (!SYNCED.equals(member.state()) || !Boolean.TRUE.equals(member.ready())) {
      add(
          "%s is %s"
              .formatted(member.name(), Objects.toString(member.state(), "in an unknown state")));
    }
  }

  private void checkPods() {
    switch (facts.pods()) {
      case Probed.Unknown<Map<String, PodSummary>>(String reason) ->
          add("the pods cannot be listed: " + reason);
      case Probed.Known<Map<String, PodSummary>>(Map<String, PodSummary> pods) ->
          facts.memberNames().forEach(name -> checkPod(name, Optional.ofNullable(pods.get(name))));
    }
  }

  private void checkPod(String name, Optional<PodSummary> pod) {
    if (pod.isEmpty()) {
      add(name + " has no pod");
    } else if (!pod.get().isRunning() || !pod.get().ready()) {
      add("pod %s is not ready: %s".formatted(name, pod.get().describe()));
    } else if (facts.members().stream().noneMatch(m -> name.equals(m.name()))) {
      add("the status does not list " + name);
    }
  }
}
