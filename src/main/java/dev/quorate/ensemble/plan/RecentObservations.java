package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.model.quorum.MemberId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Planner input that comes from monitoring the ensemble over time instead of from its current
 * state, such as how fast its volumes fill up. A freshly started operator may have none of it, so
 * every decision must be safe without it.
 *
 * @param fillingPvcs the PVCs that will be full soon, each with its size in bytes when that was
 *     detected
 * @param lastElection the time of the last leader election that the operator did not cause
 * @param dataComparison the results of comparing the members' data
 * @param firstReady when each member was first ready at its current IP address
 * @param needsAccessRules whether a user, an owned znode or restored access records were seen
 */
public record RecentObservations(
    Map<String, Long> fillingPvcs,
    Optional<Instant> lastElection,
    DataComparisonResult dataComparison,
    Map<MemberId, Instant> firstReady,
    boolean needsAccessRules) {
  public static final RecentObservations NONE = new RecentObservations(Map.of(), Optional.empty());

  /** Creates observations that concern no single member. */
  public RecentObservations(Map<String, Long> fillingPvcs, Optional<Instant> lastElection) {
    this(fillingPvcs, lastElection, DataComparisonResult.NONE, Map.of());
  }

  /** Creates the observations of an ensemble without users and znodes. */
  public RecentObservations(
      Map<String, Long> fillingPvcs,
      Optional<Instant> lastElection,
      DataComparisonResult dataComparison,
      Map<MemberId, Instant> firstReady) {
    this(fillingPvcs, lastElection, dataComparison, firstReady, false);
  }

  public RecentObservations withNeedForAccessRules(boolean isNeeded) {
    return new RecentObservations(fillingPvcs, lastElection, dataComparison, firstReady, isNeeded);
  }
}
