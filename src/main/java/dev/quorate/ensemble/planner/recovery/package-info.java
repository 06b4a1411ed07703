/**
 * The planning rules that give an ensemble a new history: a restore from a backup, or a recovery
 * after the permanent loss of a majority (decisions 38 and 45). Start with {@link RecoveryRule}.
 */
package dev.quorate.ensemble.planner.recovery;
