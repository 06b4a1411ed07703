/**
 * Decides who owns the PVCs, and writes that outside of the plan, so that a change to {@code
 * Retain} applies in every state of the ensemble (decision 75). Start with {@link RetentionStep}.
 */
package dev.quorate.ensemble.retention;
