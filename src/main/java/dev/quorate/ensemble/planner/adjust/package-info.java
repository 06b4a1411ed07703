/**
 * Evaluates the rules, and adjusts their result. Start with {@link RuleEvaluator} and {@link
 * Adjustment}; {@code DecisionOrder} lists the adjustments in order.
 */
package dev.quorate.ensemble.planner.adjust;
