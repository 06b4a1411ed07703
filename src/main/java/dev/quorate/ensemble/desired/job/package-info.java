/**
 * Builds the pods that run the backup program: to take, check or restore a backup, or to archive
 * the transaction log. {@code JobPod} builds what they all have in common.
 */
package dev.quorate.ensemble.desired.job;
