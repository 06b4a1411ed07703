/**
 * Optional: backups, the log archive and subtree restores. The operator process runs {@code
 * controller}. It passes a {@code task} to a pod, which runs {@code job} or {@code subtree} with
 * the file {@code format} and the {@code storage}.
 */
package dev.quorate.backup;
