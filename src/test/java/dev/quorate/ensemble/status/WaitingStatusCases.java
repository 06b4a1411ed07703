package dev.quorate.ensemble.status;

import static dev.quorate.ensemble.status.StatusCases.afterHealthy;
import static dev.quorate.testing.ArgoHealth.PROGRESSING;
import static dev.quorate.testing.Kstatus.IN_PROGRESS;
import static dev.quorate.testing.KubectlWait.WAITS;
import static dev.quorate.testing.ObservedStates.healthy;

import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Status cases in which a healthy ensemble waits for an approval, a maintenance window or a change
 * slot.
 */
final class WaitingStatusCases {
  private static final MaintenanceWindow SATURDAYS =
      new MaintenanceWindow("0 2 * * 6", Duration.ofHours(4), ZoneId.of("Europe/Berlin"));

  private WaitingStatusCases() {}

  static Stream<StatusCase> all() {
    return Stream.of(
        waitingCase(
            "waiting-for-approval",
            ReconcileSummaries.planned(Ensembles.of(5).requireApproval().build(), outdated())),
        waitingCase(
            "waiting-for-approval-outside-of-windows",
            ReconcileSummaries.planned(
                Ensembles.of(3).requireApproval().windows(SATURDAYS).build(), outdated())),
        waitingCase(
            "approved-for-another-plan",
            ReconcileSummaries.planned(
                Ensembles.of(3).requireApproval("gfr7t5bwxk").build(), outdated())),
        approvedCase(
            "approved-plan-under-way",
            Ensembles.of(3),
            outdated().revision(1, ObservedStates.REVISION).creating(1)),
        approvedCase(
            "approved-plan-waits-for-window", Ensembles.of(3).windows(SATURDAYS), outdated()),
        waitingCase(
            "waiting-for-window",
            ReconcileSummaries.planned(Ensembles.of(3).windows(SATURDAYS).build(), outdated())),
        waitingCase(
            "waiting-for-turn",
            ReconcileSummaries.planned(
                Ensembles.three(),
                outdated(),
                new ChangeSlot.Queued(1, List.of("ns/other"), true))),
        waitingCase(
            "waiting-for-a-later-turn",
            ReconcileSummaries.planned(
                Ensembles.three(),
                outdated(),
                new ChangeSlot.Queued(1, List.of("ns/other"), false))));
  }

  private static StatusCase waitingCase(String name, ReconcileSummary reconcileSummary) {
    return afterHealthy(name, reconcileSummary, IN_PROGRESS, PROGRESSING);
  }

  /** A case in which a user has approved the plan to restart three outdated members. */
  private static StatusCase approvedCase(String name, Ensembles desired, ObservedStates states) {
    var before = ReconcileSummaries.planned(desired.requireApproval().build(), outdated());
    var plan = before.plan().pendingSteps().ifKnown().orElseThrow().orElseThrow();
    var after =
        ReconcileSummaries.planned(
            desired.requireApproval(plan.hash()).build(),
            states.publishedPlan(plan.outline().lines()));
    return new StatusCase(name, before, after, IN_PROGRESS, WAITS, PROGRESSING);
  }

  private static ObservedStates outdated() {
    return healthy(3).revision("0ld0ld0ld0");
  }
}
