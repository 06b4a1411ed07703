/**
 * The planning rules that remove a member temporarily so that it rejoins with fresh data (decision
 * 13). Start with {@link DataRepairRule} for damaged data and {@link ReplaceMemberRule} for a
 * replacement that the user has requested. {@link RejoinSteps} has their shared steps. {@link
 * MissingObjects} finds deleted Kubernetes objects while the spec is not applied.
 */
package dev.quorate.ensemble.planner.repair;
