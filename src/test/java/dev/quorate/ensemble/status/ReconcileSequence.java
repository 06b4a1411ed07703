package dev.quorate.ensemble.status;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.testing.ObservedStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates consecutive reconciliations, one second apart, and collects the resulting status and
 * events.
 */
final class ReconcileSequence {
  private final List<String> events = new ArrayList<>();
  private ZookeeperClusterStatus status;
  private long generation = 1;
  private Instant now = ObservedStates.NOW;

  /**
   * Starts a sequence whose first status is already written, and discards the events of that
   * reconciliation.
   */
  static ReconcileSequence startingAfter(ReconcileSummary summary) {
    return new ReconcileSequence().reconcile(summary).clearEvents();
  }

  ReconcileSequence editSpec() {
    generation++;
    return this;
  }

  ReconcileSequence reconcile(ReconcileSummary summary, Action... done) {
    now = now.plusSeconds(1);
    var next = new StatusComputer().compute(status, generation, summary, now);
    StatusEvents.of(status, next, summary, Arrays.asList(done), Set.of()).stream()
        .map(ReconcileSequence::requireDocumented)
        .map(ReconcileSequence::text)
        .forEach(events::add);
    status = next;
    return this;
  }

  ReconcileSequence reconcile(ObservedStates states) {
    return reconcile(ReconcileSummaries.threeVoters(states));
  }

  /** Adds a reconciliation that performed the action. */
  ReconcileSequence reconcileWithAction(ObservedStates states, Action done) {
    var summary = ReconcileSummaries.threeVoters(states);
    var executionResult = new ExecutionResult(List.of(done), Optional.empty());
    return reconcile(
        new ReconcileSummary.Planned(
            summary.validated(), summary.state(), summary.plan(), executionResult),
        done);
  }

  /** Adds a reconciliation that attempted the action and got no response. */
  ReconcileSequence reconcileWithUnknownOutcome(ObservedStates states, Action action) {
    var summary = ReconcileSummaries.threeVoters(states);
    var failure = new ExecutionResult.Failure(action, Reason.OUTCOME_UNKNOWN, "nobody answered");
    var executionResult = new ExecutionResult(List.of(), Optional.of(failure));
    return reconcile(
        new ReconcileSummary.Planned(
            summary.validated(), summary.state(), summary.plan(), executionResult));
  }

  ZookeeperClusterStatus status() {
    return status;
  }

  private ReconcileSequence clearEvents() {
    events.clear();
    return this;
  }

  /** Returns each event as its type, reason, member and message. */
  List<String> events() {
    return List.copyOf(events);
  }

  /** Ensures that the troubleshooting page explains every event that occurs. */
  private static ClusterEvent requireDocumented(ClusterEvent event) {
    if (!EventReasons.all().contains(event.reason())) {
      throw new AssertionError(event.reason() + " is missing in EventReasons");
    }
    return event;
  }

  private static String text(ClusterEvent event) {
    return String.join(
        " ",
        event.type(),
        event.reason().text(),
        event.member().map(m -> m + ":").orElse(":"),
        event.message());
  }

  /** Returns each event without its message. */
  List<String> headlines() {
    return events.stream().map(t -> t.substring(0, t.indexOf(':')).strip()).toList();
  }
}
