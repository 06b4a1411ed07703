/**
 * Optional: takes over the ensembles of other installations. {@code carryover} converts their
 * settings, and {@code pravega} serves the resource of pravega's operator. The steps of a takeover
 * are in {@code cli.adopt}, and its planning rules in {@code ensemble.planner}.
 */
package dev.quorate.migration;
