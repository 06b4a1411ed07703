/**
 * The members of an ensemble and the stages that they run. Start with {@link QuorumConfig}
 * (ZooKeeper's dynamic configuration) and {@link Topology} (what the objects are rendered for).
 */
package dev.quorate.model.quorum;
