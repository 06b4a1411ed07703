/**
 * Decides what the operator writes and reports for a ZookeeperUser. Start with {@link UserPlanner}.
 */
package dev.quorate.tenant.user.plan;
