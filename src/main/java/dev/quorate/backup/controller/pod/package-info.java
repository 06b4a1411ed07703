/**
 * Builds the pods that take or check a backup, archive the transaction log, or restore a subtree.
 * Start with {@link BackupPod}.
 */
package dev.quorate.backup.controller.pod;
