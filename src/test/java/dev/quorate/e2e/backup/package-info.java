/** Backups, restores and disaster recovery. */
package dev.quorate.e2e.backup;
