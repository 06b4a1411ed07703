package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusMetrics;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.ServerLine;
import java.util.Optional;
import java.util.Set;

/**
 * Why an ensemble has no confirmed quorum. The outage alerts rest on this, so it follows the
 * condition QuorumAvailable and does not depend on the diagnosis.
 *
 * @param reason the label of {@code quorate_cluster_outage}; empty while there is a quorum
 * @param hasFormed whether the ensemble has ever had a quorum. The status forgets that when all
 *     ephemeral data is lost.
 */
record Outage(Optional<String> reason, boolean hasFormed, PlannedRestarts restarts) {
  static final Outage NONE = new Outage(Optional.empty(), false, PlannedRestarts.NONE);
  static final String DELETED = "Deleted";
  private static final String RESTARTING = "Restarting";
  private static final Set<String> STOP_REASONS =
      Set.of(Reason.STOPPED.text(), Reason.WAKING.text());
  private static final Set<String> UNFORMED_REASONS =
      Set.of(Reason.FORMING.text(), Reason.INVALID_SPEC.text());

  /** Returns the outage after a reconciliation. */
  Outage next(ReconcileSummary summary, StatusMetrics status) {
    var updated =
        new Outage(
            reason,
            hasFormed || FormationState.of(summary.state()).isFormed(),
            restarts.update(summary));
    return new Outage(
        status.quorumReason().map(text -> updated.classify(text, summary, status)),
        updated.hasFormed,
        updated.restarts);
  }

  /** A poll uses the pods of the last successful reconciliation, so it cannot prove an outage. */
  Outage afterFailure(ObservedState polled) {
    if (polled.quorum().canCommitWrites()) {
      return new Outage(Optional.empty(), true, restarts);
    }
    return hasFormed ? new Outage(Optional.of(Reason.QUORUM_UNKNOWN.text()), true, restarts) : this;
  }

  /** Whether {@code spec.stopped} is the cause. */
  boolean isStop() {
    return reason.filter(STOP_REASONS::contains).isPresent();
  }

  private String classify(String quorumReason, ReconcileSummary summary, StatusMetrics status) {
    if (STOP_REASONS.contains(quorumReason)) {
      return quorumReason;
    }
    if (!hasFormed) {
      return Reason.FORMING.text();
    }
    if (status.isRecovering() && restoresBackup(summary)) {
      return Reason.RESTORING.text();
    }
    if (restartsAllVoters(summary.state())) {
      return RESTARTING;
    }
    return UNFORMED_REASONS.contains(quorumReason) ? Reason.QUORUM_LOST.text() : quorumReason;
  }

  /** A disaster recovery does not count, because its outage was not planned. */
  private static boolean restoresBackup(ReconcileSummary summary) {
    return summary instanceof ReconcileSummary.Planned planned && planned.requestsRestore();
  }

  private boolean restartsAllVoters(ObservedState state) {
    var voters = ServerLine.voterIds(state.recordedServers());
    var restarting = restarts.restartingAt(state.now());
    return !restarting.isEmpty() && restarting.containsAll(voters);
  }
}
