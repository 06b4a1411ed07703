package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.ensemble.status.DiagnosisCondition.ConditionText;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Computes all status conditions of a {@code ZookeeperCluster} for one reconciliation. They are
 * designed for tools that know nothing about ZooKeeper (kstatus, {@code kubectl wait}): exactly one
 * of Ready, Reconciling, Stalled and Paused is True at any time.
 */
final class ClusterConditions {
  private final Map<ConditionType, ConditionText> values = new EnumMap<>(ConditionType.class);

  /**
   * Evaluates every condition.
   *
   * @param diagnosis the DiagnosisClear condition, which affects no other condition
   */
  ClusterConditions(
      ConditionInput input, StatusView before, ConditionText diagnosis, RequestReport requests) {
    var outage = PlannedOutage.evaluate(input, before);
    var quorum =
        outage.orElseGet(() -> requests.describeQuorum(QuorumCondition.evaluate(input, before)));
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
            .filter(_ -> !(input.isStopped() && stalled.isTrue()))
            .map(planned -> ConditionValue.ofFalse(planned.reason(), evaluatedReady.message()))
            .orElse(evaluatedReady);
    put(ConditionType.READY, stalled.isTrue() ? notReady(ready, stalled) : ready);
    put(ConditionType.QUORUM_AVAILABLE, quorum);
    put(ConditionType.DEGRADED, outage.orElseGet(() -> evaluateDegraded(input, quorum)));
    put(ConditionType.MEMBERSHIP_IN_SYNC, membership);
    put(ConditionType.UP_TO_DATE, upToDate);
    put(ConditionType.PAUSED, evaluatePaused(input, stalled));
    put(ConditionType.RECONCILING, evaluateReconciling(input, ready, stalled));
    put(ConditionType.STALLED, stalled);
    values.put(ConditionType.DIAGNOSIS_CLEAR, diagnosis);
    evaluateSpecWarnings(input).ifPresent(w -> put(ConditionType.SPEC_WARNINGS, w));
    EncryptedCondition.evaluate(input).ifPresent(e -> put(ConditionType.ENCRYPTED, e));
    requests
        .restoredCondition(input, before)
        .ifPresent(restored -> values.put(ConditionType.RESTORED, restored));
  }

  private void put(ConditionType type, ConditionValue result) {
    values.put(type, ConditionText.of(result));
  }

  private static ConditionValue notReady(ConditionValue ready, ConditionValue stalled) {
    return ready.isTrue() ? ConditionValue.ofFalse(stalled.reason(), stalled.message()) : ready;
  }

  private static ConditionValue evaluatePaused(ConditionInput input, ConditionValue stalled) {
    if (input.ensemble().isEmpty()) {
      return ConditionValue.ofUnknown(Reason.INVALID_SPEC, "");
    }
    if (input.isStopped() && !stalled.isTrue()) {
      return ConditionValue.ofTrue(Reason.STOPPED, "spec.stopped is true");
    }
    return input.isPaused()
        ? ConditionValue.ofTrue(
            Reason.PAUSED,
            "spec.paused is true, so the operator changes nothing, except to retain PVCs")
        : ConditionValue.asExpected();
  }

  private static ConditionValue evaluateReconciling(
      ConditionInput input, ConditionValue ready, ConditionValue stalled) {
    return ready.isTrue() || stalled.isTrue() || input.isPaused() || input.isStopped()
        ? ConditionValue.asExpected()
        : ConditionValue.ofTrue(ready.reason(), ready.message());
  }

  /**
   * Returns the value of {@code status.conditions}.
   *
   * @param previous the conditions of the previous status; only the transition time is reused, and
   *     only if the condition's status is unchanged
   */
  List<Condition> asList(List<Condition> previous, long generation, Instant now) {
    List<Condition> conditions = new ArrayList<>();
    values.forEach((type, value) ->
        conditions.add(
            new Condition(
                type.text(),
                value.conditionStatus().text(),
                value.reason(),
                BoundedText.truncate(value.message()),
                Conditions.transitionTime(previous, type.text(), value.conditionStatus(), now),
                generation)));
    return List.copyOf(conditions);
  }

  /**
   * Computes the SpecWarnings condition, which lists the validation warnings of a spec that is
   * nevertheless applied. The condition is absent if there are none.
   */
  private static Optional<ConditionValue> evaluateSpecWarnings(ConditionInput input) {
    List<SpecWarning> warnings =
        input.planned().stream().flatMap(p -> p.validated().warnings().stream()).toList();
    if (warnings.isEmpty()) {
      return Optional.empty();
    }
    var reason = warnings.getFirst().reason();
    boolean sameReason = warnings.stream().allMatch(w -> w.reason() == reason);
    return Optional.of(
        ConditionValue.ofTrue(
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
  private static ConditionValue evaluateDegraded(ConditionInput input, ConditionValue quorum) {
    return switch (quorum.status()) {
      case TRUE -> evaluateDegradedWithQuorum(input);
      case UNKNOWN -> ConditionValue.ofUnknown(quorum.reason(), quorum.message());
      case FALSE ->
          input.formed()
              ? ConditionValue.ofTrue(quorum.reason(), quorum.message())
              : ConditionValue.ofFalse(quorum.reason(), "");
    };
  }

  private static ConditionValue evaluateDegradedWithQuorum(ConditionInput input) {
    var unsynced = input.quorum().unsyncedVoters();
    if (unsynced.isEmpty()) {
      return ConditionValue.asExpected();
    }
    boolean wiped =
        unsynced.stream()
            .map(input.health()::get)
            .anyMatch(h -> h != null && h.reason() == Reason.DISK_WIPED);
    String causes =
        unsynced.stream().map(input::describeNotReady).collect(Collectors.joining("; "));
    return ConditionValue.ofTrue(
        wiped ? Reason.DISK_WIPED : Reason.VOTER_NOT_SYNCED,
        QuorumSummary.format(input.quorum()) + "; " + causes);
  }
}
