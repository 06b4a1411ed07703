/** Backups, the log archive and restores. */
package dev.quorate.scenario.backup;
