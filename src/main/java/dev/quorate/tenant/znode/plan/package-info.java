/**
 * Decides whether a ZookeeperZnode gets its path, what its subtree should look like, and what it
 * reports. Start with {@link ZnodePlanner}.
 */
package dev.quorate.tenant.znode.plan;
