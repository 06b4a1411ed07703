package dev.quorate.ensemble.status;

import static dev.quorate.ensemble.status.StatusCases.afterHealthy;
import static dev.quorate.testing.ArgoHealth.DEGRADED;
import static dev.quorate.testing.ArgoHealth.PROGRESSING;
import static dev.quorate.testing.Kstatus.FAILED;
import static dev.quorate.testing.Kstatus.IN_PROGRESS;
import static dev.quorate.testing.ObservedStates.healthy;

import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.stream.Stream;

/** Status cases for the phases of a rolling restart. */
final class RolloutStatusCases {
  private static final String CURRENT_REVISION = ObservedStates.REVISION;

  private RolloutStatusCases() {}

  static Stream<StatusCase> all() {
    return Stream.of(
        afterHealthy(
            "old-revision",
            ReconcileSummaries.threeVoters(healthy(3).revision("0ld0ld0ld0")),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "mixed-versions",
            ReconcileSummaries.threeVoters(
                healthy(3)
                    .revision("0ld0ld0ld0")
                    .version(1, "3.9.4")
                    .revision(3, CURRENT_REVISION)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "restarting-a-member",
            ReconcileSummaries.threeVoters(
                healthy(3).revision("0ld0ld0ld0").revision(1, CURRENT_REVISION).creating(1)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy("canary-soaks", canary(1800, 1000, 0), IN_PROGRESS, PROGRESSING),
        afterHealthy("canary-regressed", canary(60, 1000, 1), FAILED, DEGRADED),
        afterHealthy(
            "restart-asked",
            ReconcileSummaries.threeVoters(
                healthy(3).restartRequested(1).restartRequested(2).restartRequested(3)),
            IN_PROGRESS,
            PROGRESSING),
        afterHealthy(
            "progress-deadline-exceeded",
            ReconcileSummaries.threeVoters(
                healthy(3)
                    .revision("0ld0ld0ld0")
                    .revision(1, CURRENT_REVISION)
                    .justStarted(1)
                    .podCreatedAt(1, ObservedStates.NOW.minusSeconds(901))),
            FAILED,
            DEGRADED));
  }

  /**
   * One of three members runs the new revision. The others have been ready for longer than the
   * progress deadline.
   */
  static ReconcileSummary.Planned canary(int soakSeconds, int secondsReady, int restarts) {
    return ReconcileSummaries.planned(
        Ensembles.of(3).canary(soakSeconds).build(),
        canaryStates(secondsReady).change(1, m -> m.restarts = restarts));
  }

  static ObservedStates canaryStates(int secondsReady) {
    var old = ObservedStates.NOW.minusSeconds(9999);
    return healthy(3)
        .revision("0ld0ld0ld0")
        .revision(1, CURRENT_REVISION)
        .change(2, m -> m.setHealthySince(old))
        .change(3, m -> m.setHealthySince(old))
        .change(1, m -> m.setHealthySince(ObservedStates.NOW.minusSeconds(secondsReady)));
  }
}
