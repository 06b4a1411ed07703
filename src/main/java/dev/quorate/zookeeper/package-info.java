/**
 * The only package that talks to ZooKeeper. It has the four-letter word commands with one parser
 * for each response, the administrator's session for reconfigs and barrier writes, and the session
 * in which the performance probe and the benchmark measure. Start with {@link MemberProbe} and
 * {@link AdminSession}.
 *
 * <p>Expected failures are returned as values, not thrown, because the planner has to reason about
 * them. What a response means for the ensemble is decided elsewhere.
 */
package dev.quorate.zookeeper;

import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.session.AdminSession;
