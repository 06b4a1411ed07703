/**
 * Pure functions that interpret the observed state of members and of the ensemble. Start with
 * {@link MemberHealthCheck}, which explains why a member is not synced.
 *
 * <ul>
 *   <li>{@link FormationState}: whether there has ever been a quorum, which ends the bootstrap
 *       permanently.
 *   <li>{@link LeaderAbsence}: why there is no leader.
 *   <li>{@link MembershipDiff}: which members join and leave, and in which order.
 *   <li>{@link MembershipDrift}: membership changes that the operator did not make (decision 10).
 *   <li>{@link PinnedVersion}: the ZooKeeper version while the spec names none (decision 44).
 *   <li>{@link RestartReason}: why a member must restart (decision 15).
 * </ul>
 */
package dev.quorate.ensemble.state.health;
