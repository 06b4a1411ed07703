/** Decides what the operator writes and reports for a ZookeeperUser. */
package dev.quorate.tenant.user.plan;
