package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.ensemble.status.DiagnosisCondition.ConditionValue;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.ConditionType;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Computes all status conditions of a {@code ZookeeperCluster} for one reconciliation. They are
 * designed for tools that know nothing about ZooKeeper (kstatus, {@code kubectl wait}): exactly one
 * of Ready, Reconciling, Stalled and Paused is True at any time.
 */
final class ClusterConditions {
  private final Map<ConditionType, ConditionValue> values = new EnumMap<>(ConditionType.class);

  private ClusterConditions() {}

  /**
   * Evaluates every condition.
   *
   * @param diagnosis the DiagnosisClear condition, which affects no other condition
   */
  static ClusterConditions of(
      ConditionInput input, StatusView before, ConditionValue diagnosis, RequestReport requests) {
    var outage = PlannedOutage.evaluate(input, before);
    var quorum = outage.orElseGet(() -> requests.describeQuorum(QuorumCondition.evaluate(input)));
    var membership = MembershipCondition.evaluate(input);
    var upToDate = UpToDateCondition.evaluate(input);
    var stalled = StalledCondition.evaluate(input);
    var evaluatedReady =
        requests.describeReady(
            ReadyCondition.evaluate(
                input, new ReadyCondition.OtherConditions(quorum, membership, upToDate, stalled)),
            input,
            stalled.isTrue());
    var ready =
        outage
            .map(planned -> ConditionResult.ofFalse(planned.reason(), evaluatedReady.message()))
            .orElse(evaluatedReady);
    var clusterConditions = new ClusterConditions();
    clusterConditions.put(ConditionType.READY, stalled.isTrue() ? notReady(ready, stalled) : ready);
    clusterConditions.put(ConditionType.QUORUM_AVAILABLE, quorum);
    clusterConditions.put(
        ConditionType.DEGRADED, outage.orElseGet(() -> evaluateDegraded(input, quorum)));
    clusterConditions.put(ConditionType.MEMBERSHIP_IN_SYNC, membership);
    clusterConditions.put(ConditionType.UP_TO_DATE, upToDate);
    clusterConditions.put(ConditionType.PAUSED, evaluatePaused(input, stalled));
    clusterConditions.put(ConditionType.RECONCILING, evaluateReconciling(input, ready, stalled));
    clusterConditions.put(ConditionType.STALLED, stalled);
    clusterConditions.values.put(ConditionType.DIAGNOSIS_CLEAR, diagnosis);
    evaluateSpecWarnings(input)
        .ifPresent(w -> clusterConditions.put(ConditionType.SPEC_WARNINGS, w));
    EncryptedCondition.evaluate(input)
        .ifPresent(e -> clusterConditions.put(ConditionType.ENCRYPTED, e));
    requests
        .restoredCondition(input, before)
        .ifPresent(restored -> clusterConditions.values.put(ConditionType.RESTORED, restored));
    return clusterConditions;
  }

  private void put(ConditionType type, ConditionResult result) {
    values.put(type, ConditionValue.of(result));
  }

  private static ConditionResult notReady(ConditionResult ready, ConditionResult stalled) {
    return ready.isTrue() ? ConditionResult.ofFalse(stalled.reason(), stalled.message()) : ready;
  }

  private static ConditionResult evaluatePaused(ConditionInput input, ConditionResult stalled) {
    if (input.ensemble().isEmpty()) {
      return ConditionResult.ofUnknown(Reason.INVALID_SPEC, "");
    }
    if (input.isStopped() && !stalled.isTrue()) {
      return ConditionResult.ofTrue(Reason.STOPPED, "spec.stopped is true");
    }
    return input.isPaused()
        ? ConditionResult.ofTrue(
            Reason.PAUSED, "spec.paused is true, so the operator changes nothing")
        : ConditionResult.asExpected();
  }

  private static ConditionResult evaluateReconciling(
      ConditionInput input, ConditionResult ready, ConditionResult stalled) {
    return ready.isTrue() || stalled.isTrue() || input.isPaused() || input.isStopped()
        ? ConditionResult.asExpected()
        : ConditionResult.ofTrue(ready.reason(), ready.message());
  }

  /**
   * Returns the value of {@code status.conditions}.
   *
   * @param previous the conditions of the previous status; only the transition time is reused, and
   *     only if the condition's status is unchanged
   */
  List<Condition> asList(List<Condition> previous, long generation, Instant now) {
    return values.entrySet().stream()
        .map(e -> toCondition(e.getKey(), e.getValue(), previous, generation, now))
        .toList();
  }

  private static Condition toCondition(
      ConditionType type,
      ConditionValue value,
      List<Condition> previous,
      long generation,
      Instant now) {
    String status = value.conditionStatus().text();
    return new Condition(
        type.text(),
        status,
        value.reason(),
        BoundedText.truncate(value.message()),
        previousTransitionTime(type, status, previous)
            .orElseGet(() -> StatusTimestamps.format(now)),
        generation);
  }

  private static Optional<String> previousTransitionTime(
      ConditionType type, String status, List<Condition> previous) {
    return previous.stream()
        .filter(c -> type.text().equals(c.type()) && status.equals(c.status()))
        .map(Condition::lastTransitionTime)
        .filter(time -> time != null)
        .findFirst();
  }

  /**
   * Computes the SpecWarnings condition, which lists the validation warnings of a spec that is
   * nevertheless applied. The condition is absent if there are none.
   */
  private static Optional<ConditionResult> evaluateSpecWarnings(ConditionInput input) {
    List<SpecWarning> warnings =
        input.planned().stream().flatMap(p -> p.validated().warnings().stream()).toList();
    if (warnings.isEmpty()) {
      return Optional.empty();
    }
    var reason = warnings.getFirst().reason();
    boolean sameReason = warnings.stream().allMatch(w -> w.reason() == reason);
    return Optional.of(
        ConditionResult.ofTrue(
            sameReason ? reason : Reason.SPEC_WARNING,
            warnings.stream()
                .map(w -> w.field() + ": " + w.message())
                .collect(Collectors.joining("; "))));
  }

  /**
   * Computes the Degraded condition, which reports reduced fault tolerance. It is True while a
   * voter of the committed configuration is not synced, and while there is no quorum. An ensemble
   * that has never formed is not degraded.
   */
  private static ConditionResult evaluateDegraded(ConditionInput input, ConditionResult quorum) {
    return switch (quorum.status()) {
      case TRUE -> evaluateDegradedWithQuorum(input);
      case UNKNOWN -> ConditionResult.ofUnknown(quorum.reason(), quorum.message());
      case FALSE ->
          input.formed()
              ? ConditionResult.ofTrue(quorum.reason(), quorum.message())
              : ConditionResult.ofFalse(quorum.reason(), "");
    };
  }

  private static ConditionResult evaluateDegradedWithQuorum(ConditionInput input) {
    var unsynced = input.quorum().unsyncedVoters();
    if (unsynced.isEmpty()) {
      return ConditionResult.asExpected();
    }
    boolean wiped =
        unsynced.stream()
            .map(input.health()::get)
            .anyMatch(h -> h != null && h.reason() == Reason.DISK_WIPED);
    return ConditionResult.ofTrue(
        wiped ? Reason.DISK_WIPED : Reason.VOTER_NOT_SYNCED,
        QuorumSummary.format(input.quorum()) + "; " + describeUnsynced(input, unsynced));
  }

  private static String describeUnsynced(ConditionInput input, SortedSet<MemberId> ids) {
    return ids.stream()
        .map(id -> input.memberName(id) + ": " + input.notReadyMessage(id))
        .collect(Collectors.joining("; "));
  }
}
