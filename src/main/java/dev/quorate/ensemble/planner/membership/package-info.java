/**
 * The planning rules that add, remove and stop members, and that handle unmanaged servers. Start
 * with {@link AddMemberRule} and {@link RemoveMemberRule}.
 *
 * <ul>
 *   <li>{@link TopologyResolver}: the list of members.
 *   <li>{@link VoterAddresses}: the addresses at which members reach a voter (decision 33).
 *   <li>{@link ContactPoints}: the servers to which a membership change is sent.
 * </ul>
 */
package dev.quorate.ensemble.planner.membership;
