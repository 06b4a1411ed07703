/**
 * The operator process. Start with {@link OperatorProcess}, which manages the lifecycle, and {@link
 * OperatorWiring}, which creates the six controllers and their dependencies.
 */
package dev.quorate.operator;
