/**
 * Converts the settings of an ensemble that runs without Quorate to the spec of a ZookeeperCluster,
 * and lists what has no counterpart. Both {@code kubectl zk adopt check} and the controller for
 * pravega's resource use it. Start with {@link PravegaCarryOver}.
 */
package dev.quorate.migration.carryover;
