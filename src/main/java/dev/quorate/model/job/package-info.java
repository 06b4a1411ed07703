/**
 * The parameters that the operator passes to backup and restore pods. Start with {@link BackupTask}
 * and {@link RestoreTask}. {@link TaskJson} serializes them, so the names of the record components
 * are JSON keys.
 */
package dev.quorate.model.job;

import dev.quorate.backup.task.BackupTask;
