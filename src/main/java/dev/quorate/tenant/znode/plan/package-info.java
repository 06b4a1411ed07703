/** Decides whether a ZookeeperZnode gets its path, and what its subtree should look like. */
package dev.quorate.tenant.znode.plan;
