/**
 * The only package that talks to ZooKeeper: {@code fourletter} probes the members, {@code session}
 * connects and reconfigures, and {@code znode} reads and writes data.
 *
 * <p>Expected failures are returned as values, not thrown, because the planner has to reason about
 * them. What a response means for the ensemble is decided elsewhere.
 */
package dev.quorate.zookeeper;
