/**
 * The tasks that the operator passes to backup pods, and their results. Start with {@link
 * BackupTask}. The names of the record components are JSON keys.
 */
package dev.quorate.backup.task;
