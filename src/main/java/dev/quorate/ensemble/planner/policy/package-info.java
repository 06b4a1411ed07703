/**
 * The gates that a disruption must pass, such as an approval or a maintenance window. Start with
 * {@link DisruptionPolicy}; {@code DecisionOrder} lists the gates in order.
 */
package dev.quorate.ensemble.planner.policy;
