package dev.quorate.ensemble.status;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import java.util.List;
import java.util.Set;

/**
 * Computes the Kubernetes events of one reconciliation from the actions that it performed and from
 * the difference between the previous and the new status. Each transition is reported once, because
 * the next reconciliation starts from the status that this one wrote. There are no events in steady
 * state, and a resource without a status has had no transitions yet.
 */
public final class StatusEvents {
  private StatusEvents() {}

  /**
   * Returns the events to publish before the plan is executed: a warning that the only voter will
   * be evicted.
   */
  public static List<ClusterEvent> beforeExecution(Plan plan) {
    return plan.actions().stream()
        .filter(Action.EvictPod.class::isInstance)
        .map(Action.EvictPod.class::cast)
        .filter(Action.EvictPod::outage)
        .map(evict ->
            ClusterEvent.of(
                Reason.OUTAGE_AHEAD,
                evict.pod(),
                "%s; it is the only voter, so the ensemble is unavailable until it is ready again"
                    .formatted(evict.message())))
        .toList();
  }

  /**
   * Returns the events to publish after the plan was executed.
   *
   * @param previous the status before the reconciliation, or null if there was none
   * @param summary what the reconciliation has observed before any action, and planned
   * @param done the actions that changed something
   * @param rulesWithNewClients see {@link DiagnosisResult#rulesWithNewClients}
   */
  public static List<ClusterEvent> of(
      ZookeeperClusterStatus previous,
      ZookeeperClusterStatus current,
      ReconcileSummary summary,
      List<Action> done,
      Set<String> rulesWithNewClients) {
    var before = StatusView.of(previous);
    var after = StatusView.of(current);
    var observed = summary.state();
    var events = new EventCollector();
    new ActionEvents(before, after, events).collect(observed, done);
    new TrustedCaEvents(events).collect(observed, done);
    new SpecEvents(before, after, events).collect();
    new CanaryEvents(before, after, events).collect(summary);
    new PlanEvents(before, after, events).collect();
    new BlockerEvents(before, after, events).collect();
    new QuorumEvents(before, after, events).collect();
    new MemberEvents(before, after, events).collect(observed);
    RequestReport.reportRestored(before, after, events);
    new ProblemEvents(before, after, events).collect(rulesWithNewClients);
    return events.toList();
  }
}
