/**
 * Builds the pod that tries a restore before the ensemble stops. {@link JobPod} builds what it has
 * in common with the pods of the backup controllers.
 */
package dev.quorate.ensemble.desired.job;
