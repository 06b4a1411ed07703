/**
 * The planning rules that add, remove, stop and recover members, and that handle unmanaged servers.
 * Start with {@link AddMemberRule} and {@link RemoveMemberRule}.
 *
 * <ul>
 *   <li>{@link TopologyResolver}: the list of members.
 *   <li>{@link VoterAddresses}: the addresses at which members reach a voter (decision 33).
 *   <li>{@link ContactPoints}: the servers to which a membership change is sent.
 *   <li>{@link RecoveryRule}: recovery after the permanent loss of a majority (decision 38).
 *   <li>{@link NewHistoryProgress}: the progress of a recovery or restore (decision 38).
 *   <li>{@link RestoreSpaceCheck}: whether the volumes have enough space for a backup (decision
 *       45).
 * </ul>
 */
package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.planner.recovery.NewHistoryProgress;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.planner.recovery.RestoreSpaceCheck;
