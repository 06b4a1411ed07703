package dev.quorate.ensemble.status;

import dev.quorate.api.AdvisoryStatus;
import dev.quorate.api.BlockedStatus;
import dev.quorate.api.FormedStatus;
import dev.quorate.api.ProblemStatus;
import dev.quorate.api.QuorumStatus;
import dev.quorate.api.SourceServerStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the complete status of a {@code ZookeeperCluster} from what one reconciliation observed
 * and did. The status has no values that change continuously, so in steady state it equals the
 * previous one and the operator writes nothing (invariant I12).
 */
public final class StatusComputer {
  private final String runbookLocation;

  /** Creates a computer that refers to runbooks by their path in the repository. */
  public StatusComputer() {
    this("docs/runbooks");
  }

  /**
   * Creates a computer with a custom runbook location.
   *
   * @param runbookLocation the URL or path of the directory with the runbooks of the diagnostic
   *     rules
   */
  public StatusComputer(String runbookLocation) {
    this.runbookLocation = runbookLocation;
  }

  /**
   * Computes the new status.
   *
   * @param previous the resource's current status, or null if it has none; it supplies values such
   *     as timestamps and {@code status.formed}, and no destructive action depends on it (invariant
   *     I11)
   * @param generation the generation of the spec that was reconciled
   * @param diagnosisResult the result of the diagnosis, which affects only the problems and the
   *     DiagnosisClear condition
   */
  public ZookeeperClusterStatus compute(
      ZookeeperClusterStatus previous,
      long generation,
      ReconcileSummary summary,
      DiagnosisResult diagnosisResult,
      RequestReport requests,
      Instant now) {
    var before = StatusView.of(previous);
    var formed = formedStatus(before, summary, now);
    var input = ConditionInput.of(summary, formed.isPresent());
    var problems = problems(input, diagnosisResult, before);
    var diagnosis =
        input.isStopped()
            ? DiagnosisCondition.STOPPED
            : DiagnosisCondition.evaluate(diagnosisResult, problems, before);
    var voters = input.voters();
    int ready = (int) voters.stream().filter(input::isReady).count();
    return new ZookeeperClusterStatus(
        generation,
        new ClusterConditions(input, before, diagnosis, requests)
            .asList(before.conditions(), generation, now),
        countVoterPods(input),
        ready,
        ready + "/" + (voters.isEmpty() ? "?" : voters.size()),
        selector(input),
        runningVersion(input).orElse(null),
        EncryptedCondition.endpoint(input),
        EncryptedCondition.tlsStatus(input).orElse(null),
        formed.orElse(null),
        quorumStatus(input),
        LeaderHistory.of(input, before, now),
        ConfigurationHistory.of(input, before, now),
        MemberStatuses.of(input),
        RolloutProgress.of(input).map(rollout -> rollout.toStatus(before, now)).orElse(null),
        PlanStatusMapper.of(input, before).orElse(null),
        Stream.concat(input.blockers(), requests.notices().stream())
            .map(b -> blockedStatus(b, before, now))
            .toList(),
        problems,
        advisories(summary, before).orElse(null),
        previous == null ? null : previous.operator(),
        Estimates.of(input, Optional.ofNullable(previous).map(ZookeeperClusterStatus::estimates))
            .orElse(null),
        SaslStatuses.of(input, previous).orElse(null),
        previous == null ? null : previous.deletesPvcsOf(),
        PlanStatusMapper.previousApproval(input, before).orElse(null));
  }

  /** Computes the status of an ensemble without destructive requests. */
  public ZookeeperClusterStatus compute(
      ZookeeperClusterStatus previous,
      long generation,
      ReconcileSummary summary,
      DiagnosisResult diagnosisResult,
      Instant now) {
    return compute(previous, generation, summary, diagnosisResult, RequestReport.NONE, now);
  }

  /** Computes the status of an ensemble that has not been diagnosed yet. */
  public ZookeeperClusterStatus compute(
      ZookeeperClusterStatus previous, long generation, ReconcileSummary summary, Instant now) {
    return compute(previous, generation, summary, DiagnosisResult.NONE, now);
  }

  private List<ProblemStatus> problems(
      ConditionInput input, DiagnosisResult diagnosisResult, StatusView before) {
    var diagnosed =
        input.isStopped()
            ? List.<ProblemStatus>of()
            : ProblemStatuses.of(diagnosisResult, before, runbookLocation);
    var revocations =
        diagnosisResult.revocations().toProblem(input.resourceNames(), before, runbookLocation);
    var caRotation =
        CaRotationNotice.find(input).map(notice -> notice.toProblem(before, runbookLocation));
    return ProblemStatuses.append(
        diagnosed, Stream.concat(revocations.stream(), caRotation.stream()).toList());
  }

  /**
   * {@code status.formed} keeps its value when the configuration changes. It is removed only with
   * the last copy of ephemeral data, and if a new resource refuses retained PVCs, which the user
   * may delete to start empty.
   */
  private static Optional<FormedStatus> formedStatus(
      StatusView before, ReconcileSummary summary, Instant now) {
    if (!(summary instanceof ReconcileSummary.Planned planned)) {
      return before.formed();
    }
    var plan = planned.plan();
    if (plan.stage().reason() == Reason.RETAINED_DATA_MISMATCH) {
      return before.formed().filter(_ -> planned.state().knownMembership().isPresent());
    }
    if (before.formed().isPresent() && plan.stage().reason() != Reason.EPHEMERAL_DATA_LOST) {
      return before.formed();
    }
    if (mayStillRestore(planned) || waitsForDeletedCluster(plan)) {
      return Optional.empty();
    }
    return plan.formedVersion()
        .map(version ->
            before
                .formed()
                .filter(formed -> version.equals(formed.configVersion()))
                .orElseGet(() -> new FormedStatus(version, Timestamps.format(now))));
  }

  /** The members and PVCs are then those of that cluster, and may disappear with it. */
  private static boolean waitsForDeletedCluster(Plan plan) {
    return plan.outcome() == Plan.Outcome.PRECONDITION_FAILED
        && plan.stage().reason() == Reason.CREATING_ENSEMBLE;
  }

  /**
   * Whether a restore may still be pending. The formed record of previous PVCs must not outlive
   * them in the status, or the backup would never be restored.
   */
  private static boolean mayStillRestore(ReconcileSummary.Planned planned) {
    return planned.validated().ensemble().requests().restore().isPresent()
        && planned.plan().revisions().isEmpty();
  }

  private static int countVoterPods(ConditionInput input) {
    return (int)
        input.state().members().values().stream()
            .filter(m -> m.id().isInRangeOf(Role.VOTER) && m.pod().isPresent())
            .count();
  }

  private static String selector(ConditionInput input) {
    return Labels.roleSelector(input.resourceNames().cluster(), Role.VOTER).entrySet().stream()
        .map(e -> e.getKey() + "=" + e.getValue())
        .collect(Collectors.joining(","));
  }

  private static BlockedStatus blockedStatus(Blocker blocker, StatusView before, Instant now) {
    String member = blocker.member().orElse(null);
    String reason = blocker.reason().text();
    return new BlockedStatus(
        reason,
        member,
        BoundedText.truncate(blocker.message()),
        before.blockedSince(reason, member).orElseGet(() -> Timestamps.format(now)),
        blocker
            .sourceRequest()
            .map(request ->
                new SourceServerStatus(request.action().text(), request.host(), request.isLast()))
            .orElse(null),
        blocker.subject().orElse(null));
  }

  /**
   * Computes {@code status.advisories}: the known vulnerabilities and bugs of the ZooKeeper release
   * that the members run. Returns empty if there is no advisory. An invalid spec keeps the previous
   * ones.
   */
  private static Optional<List<AdvisoryStatus>> advisories(
      ReconcileSummary summary, StatusView before) {
    var advisories =
        switch (summary) {
          case ReconcileSummary.InvalidSpec _ -> before.advisories();
          case ReconcileSummary.Planned planned ->
              planned.validated().advisories().stream()
                  .map(StatusComputer::toAdvisoryStatus)
                  .toList();
        };
    return advisories.isEmpty() ? Optional.empty() : Optional.of(advisories);
  }

  private static AdvisoryStatus toAdvisoryStatus(OpenAdvisory advisory) {
    return new AdvisoryStatus(
        advisory.id(), advisory.description(), advisory.fixedVersion().toString());
  }

  /**
   * Computes {@code status.quorum}: the voter counts, the leader and the version of the committed
   * configuration. While the configuration cannot be read, only the values that are certain are
   * set. Returns null if no voter is known.
   */
  private static QuorumStatus quorumStatus(ConditionInput input) {
    var quorum = input.quorum();
    String leader = quorum.knownLeader().map(input::memberName).orElse(null);
    if (quorum.config() instanceof Probed.Known<QuorumConfig>(QuorumConfig config)) {
      int synced = quorum.synced().size();
      int voters = config.voters().size();
      int mayLose = quorum.tolerableFailures();
      String summary = "%d/%d, may lose %d".formatted(synced, voters, mayLose);
      return new QuorumStatus(
          voters, synced, config.majority(), mayLose, leader, config.versionHex(), summary);
    }
    int voters = input.electionVoters().size();
    if (voters == 0) {
      return null;
    }
    String summary = (leader == null ? "?/%d, no leader seen" : "?/%d").formatted(voters);
    return new QuorumStatus(voters, null, voters / 2 + 1, null, leader, null, summary);
  }

  /**
   * Computes {@code status.version} from the ZooKeeper versions that the members report. If they
   * differ, the desired version comes last, as in {@code 3.8.4 → 3.9.3}.
   */
  private static Optional<String> runningVersion(ConditionInput input) {
    var running = new TreeSet<>(input.state().runningVersions().toList());
    if (running.isEmpty()) {
      return Optional.empty();
    }
    var last =
        input.ensemble().map(Ensemble::version).filter(running::contains).orElse(running.last());
    running.remove(last);
    String others =
        running.stream().map(ZooKeeperVersion::toString).collect(Collectors.joining(", "));
    return Optional.of(others.isEmpty() ? last.toString() : others + " → " + last);
  }
}
