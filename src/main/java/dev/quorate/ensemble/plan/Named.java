package dev.quorate.ensemble.plan;

/**
 * A check of {@code DecisionOrder}, or its result, with the name that the plan and the debug log
 * show. The name is that of the class or method to read.
 */
public record Named<T>(String name, T value) {}
