/**
 * Random sequences of changes and faults, on the local cluster or a real node. Start with {@link
 * Campaign}.
 */
package dev.quorate.scenario.campaign;
