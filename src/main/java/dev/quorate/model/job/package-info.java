/**
 * What a restore of the whole ensemble shares with the backup controllers: the storage, and the
 * parameters of a restore pod. Start with {@link RestoreTask}. {@link TaskJson} serializes tasks,
 * so the names of the record components are JSON keys.
 */
package dev.quorate.model.job;
