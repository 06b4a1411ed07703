/**
 * Decides which objects should exist and which single disruptive step, if any, is safe now. The
 * planner is a pure function from the observed state to a plan, without I/O, clock or logging.
 * Start with {@link DecisionOrder}, which lists every check and rule in order, and {@link Planner}.
 */
package dev.quorate.ensemble.planner;
